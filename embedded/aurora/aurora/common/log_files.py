# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of one process of a task, read in pieces: each run in turn, and the rotated files of a run from old to new."""

import codecs
import itertools
import re
from collections.abc import Callable, Iterator
from typing import Any

from .sandbox_files import DROPPED

Piece = dict[str, Any]
PIECE, BACKWARDS = 256 * 1024, 64 * 1024  # bytes of one request
LARGE_PIECE = 1024 * 1024  # the most that an observer sends as plain bytes
RAW = "Aurora-Piece"  # the header of such an answer, with the other keys of a piece as JSON
MOST_FILES = 1000  # of one run
LOST_OUTPUT = "a part of {} is missing, because the agent could not write it. Its disk may have been full"


def decode_piece(data: bytes, errors: str = "replace") -> Piece:
    """Return the text and its length in bytes. It breaks off before a letter that is there in part only."""
    text, length = codecs.utf_8_decode(data, errors, False)
    if not length:  # it will not become more
        text, length = codecs.utf_8_decode(data, errors, True)
    return {"length": length, "data": text}


def is_same_file(before: Piece, now: Piece | None) -> bool:
    """File systems reuse inodes, so the first bytes count too. Observers of 0.4 and Apache's report only the size."""
    if not now or now["size"] < before["size"]:
        return False
    return now.get("inode") == before.get("inode") and now.get("head", "").startswith(before.get("head", ""))


class Log:
    """A position in the output. The file with number 0 is being written, and rotation raises the number of each file."""

    def __init__(self, ask: Callable[..., Any], stream: str, note: Callable[[str], None]) -> None:
        """ask(RUN, FILE, offset=, length=) returns the observer's answer."""
        self.ask, self.stream, self.note = ask, stream, note
        self.run = self.number = self.offset = 0
        self.file: Piece | None = None  # the last answer about the file at the position
        self.skip = 0  # line ends between the position and the first line to show
        self.told_of_drop = False
        self.piece_size = PIECE

    def tell_of_drop(self, run: int) -> None:
        """Say once that the beginning of the output is missing, if the executor has dropped it."""
        if not self.told_of_drop and self.ask(run, self.stream + DROPPED, offset=-1):
            self.told_of_drop = True
            self.note("the oldest output was dropped, to keep the task within its disk")

    def fetch(self, run: int, number: int, offset: int = 0, length: int = 0) -> Piece | None:
        name = f"{self.stream}.{number}" if number else self.stream
        piece = self.ask(run, name, offset=offset, length=length)
        if piece and "size" not in piece:
            piece["size"] = (self.ask(run, name, offset=-1) or {"offset": 0})["offset"]
        return piece

    def list_files(self, run: int) -> Iterator[tuple[int, Piece]]:
        """Yield (number, file), the newest first. One number is missing during a rotation."""
        missing = 0
        for number in range(MOST_FILES):
            if file := self.fetch(run, number):
                missing = 0
                yield number, file
            elif (missing := missing + 1) == 2:
                return

    def seek_tail(self, last_run: int, lines: int) -> None:
        """Move to the last lines. Pieces are decoded text, so the position is the start of a piece and lines to skip."""
        seen, at_end = 0, True
        for run in range(last_run, -1, -1):
            run_ends = True
            for number, file in self.list_files(run):
                self.run, self.number, self.file, self.offset = run, number, file, file["size"]
                if not lines:
                    return
                while self.offset:
                    length = min(self.offset, BACKWARDS)
                    self.offset -= length
                    text = (self.fetch(run, number, self.offset, length) or {}).get("data", "")
                    # A run's last line counts with or without a line end. The very last line end begins no line.
                    seen += text.count("\n") + (run_ends and not text.endswith("\n")) - at_end
                    run_ends = at_end = False
                    if seen >= lines:
                        self.skip = seen - lines + 1
                        return
            self.tell_of_drop(run)

    def find_file(self) -> None:
        """Find the file of the position after a rotation, or else the oldest file of the run."""
        files = [*self.list_files(self.run)]
        for number, file in files:
            if self.file and number >= self.number and is_same_file(self.file, file):
                self.number = number
                return
        if self.follow_cut():
            return
        self.tell_of_drop(self.run)
        if self.file:
            self.note("the log was rotated or truncated, and lines may be missing here")
        self.number, self.file = files[-1] if files else (0, None)
        self.offset = self.skip = 0

    def follow_cut(self) -> bool:
        """If the executor has replaced the file by its end, move to the same place there. Return whether that place exists."""
        if not self.file:
            return False
        mark = self.ask(self.run, self.stream + DROPPED, offset=0, length=PIECE) or {}
        if not (cut := re.fullmatch(r"(\d{1,20}) (\d{1,20}) (\d{1,20})\n", mark.get("data", ""))):
            return False
        old_inode, new_inode, dropped = map(int, cut.groups())
        if self.file.get("inode") != old_inode or self.offset < dropped:
            return False
        for number, file in self.list_files(self.run):
            if file.get("inode") == new_inode:
                self.number, self.file, self.offset = number, file, self.offset - dropped
                return True
        return False

    def read_run(self, ended: bool) -> Iterator[str]:
        if not self.file:
            self.find_file()
        while self.file:
            piece = self.fetch(self.run, self.number, self.offset, self.piece_size)
            if not piece or not is_same_file(self.file, piece):
                self.find_file()
                continue
            self.file, text = piece, piece.get("data", "")
            at_end = self.offset + piece["length"] >= piece["size"]
            if text == "\ufffd" and at_end and not (ended or self.number):
                return  # the rest of this character is not written yet
            self.offset += piece["length"]
            for start in range(0, len(text) or 1, PIECE):  # the reader copies each text several times
                yield text[start : start + PIECE]
            if piece["length"] and not at_end:
                continue
            if not self.number:
                return
            newer = self.fetch(self.run, self.number - 1)
            # Rotation renames the older file first. If that file is still in place, the other file is its successor.
            if is_same_file(self.file, self.fetch(self.run, self.number)):
                if newer:
                    self.number, self.file, self.offset = self.number - 1, newer, 0
                elif rest := [found for found in self.list_files(self.run) if found[0] < self.number]:
                    if is_same_file(self.file, self.fetch(self.run, self.number)):  # someone removed a file between
                        (self.number, self.file), self.offset = rest[-1], 0
                else:
                    return

    def read(self, last_run: int, ended: bool) -> Iterator[str | None]:
        """Yield the text from the position to the present end, and None after each run that has a successor."""
        for run in itertools.count(self.run):
            for text in self.read_run(ended or run < last_run):
                *skipped, rest = text.split("\n", self.skip)
                self.skip -= len(skipped)
                yield "" if self.skip else rest
            if run >= last_run:
                return
            self.run, self.file, self.skip = run + 1, None, 0
            yield None
