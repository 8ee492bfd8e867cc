# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that belong to users, read through descriptors that `open_below` has opened."""

from __future__ import annotations

import contextlib
import errno
import os
import re
import stat
from pathlib import Path
from typing import BinaryIO

from ..common.log_files import MOST_FILES, Piece, decode_piece
from ..common.sandbox_files import open_below

LIMIT = 256 * 1024  # bytes that one answer has
HEAD = 128  # bytes at the start of a file that tell it from another file with the same inode
# For terminals: colours and movements, titles and links, and the choice of a character set.
ESCAPE = re.compile(r"\x1b(?:\[[0-?]{0,60}[ -/]?[@-~]|\][^\x07\x1b\n]{0,2000}(?:\x07|\x1b\\)|\(B)")


def drop_escapes(text: str) -> str:
    return ESCAPE.sub("", text)


def open_rotated(stack: contextlib.ExitStack, run: Path, log: list[str]) -> list[BinaryIO]:
    """Return the files of a log, the oldest first. A rotation meanwhile skips one number, or shows a file twice."""
    *directory, stream = log
    found, missing = dict[int, BinaryIO](), 0
    for number in range(MOST_FILES):
        try:
            handle = open_below(run, ["sandbox", *directory, f"{stream}.{number}" if number else stream])
        except OSError as error:
            if error.errno == errno.EMFILE:  # a part of the log must not pass for all of it
                raise
            if (missing := missing + 1) == 2:
                break
            continue
        stack.callback(os.close, handle)
        info, missing = os.fstat(handle), 0
        if stat.S_ISREG(info.st_mode):
            found.setdefault(info.st_ino, os.fdopen(handle, "rb", closefd=False))
    return [*reversed(found.values())]


def listing(handle: int) -> list[tuple[str, str, int, float]]:
    """Return (name, mode, bytes, when it was changed) of all in a directory, whose descriptor is closed."""
    try:
        infos = [(name, os.stat(name, dir_fd=handle, follow_symlinks=False)) for name in sorted(os.listdir(handle))]
        return [(name, stat.filemode(info.st_mode), info.st_size, info.st_mtime) for name, info in infos]
    finally:
        os.close(handle)


def tail(handle: int) -> tuple[bytes, int]:
    """Return a file's end, from the start of a line if it has one, and its size."""
    with open(handle, "rb") as file:
        size = file.seek(0, os.SEEK_END)
        file.seek(max(size - LIMIT, 0))
        data = file.read(LIMIT)
    return (data.partition(b"\n")[2] or data) if size > LIMIT else data, size


def read_piece(handle: int, offset: int, length: int) -> tuple[bytes, Piece]:
    """Return a part of a file, and the keys by which a client that follows a log finds the file again after a rotation."""
    with open(handle, "rb") as file:
        file.seek(offset)
        data = file.read(length)
        info, head = os.fstat(handle), os.pread(handle, HEAD, 0).hex()
    return data, {"offset": offset, "size": info.st_size, "inode": info.st_ino, "head": head}


def chunk(handle: int, offset: int, length: int, exact: bool = False) -> Piece:
    """Return a part of a file as text. An offset of -1 asks only for the size.

    exact: a byte that is not UTF-8 becomes a lone surrogate, from which the client restores it.
    """
    if offset < 0:
        with open(handle, "rb") as file:
            return {"offset": file.seek(0, os.SEEK_END), "length": 0}
    data, place = read_piece(handle, offset, max(0, min(length, LIMIT)))
    return place | decode_piece(data, "surrogateescape" if exact else "replace")
