# SPDX-License-Identifier: GPL-3.0-or-later
"""Cuts the beginning off one log file. The end becomes a new file, so a program that has the old file open reads all of it."""

from __future__ import annotations

import contextlib
import os
from typing import BinaryIO

LONGEST_LINE = 65536
SAFELY = os.O_NOFOLLOW | os.O_NONBLOCK
CREATE = os.O_WRONLY | os.O_CREAT | SAFELY


def write_mark(directory: int, mark: str, text: str = "") -> None:
    """Without a text, an existing mark keeps its own."""
    with contextlib.suppress(OSError):  # room matters more than the mark
        handle = os.open(mark, CREATE | (os.O_TRUNC if text else 0), 0o644, dir_fd=directory)
        with open(handle, "w") as file:
            file.write(text)


def keep_end(directory: int, name: str, length: int, mark: str) -> os.stat_result:
    """Replace a file by its last lines, within this length. Return the new file."""
    disk = os.fstatvfs(directory)
    length = min(length, disk.f_bavail * disk.f_frsize // 2)
    draft = f".{name}.new"
    with (
        open(os.open(name, os.O_RDONLY | SAFELY, dir_fd=directory), "rb") as source,
        open(os.open(draft, CREATE | os.O_EXCL, 0o644, dir_fd=directory), "wb") as target,
    ):
        try:
            old = os.fstat(source.fileno())
            start = position = find_line_start(source, max(0, old.st_size - length))
            while sent := os.sendfile(target.fileno(), source.fileno(), position, max(0, old.st_size - position)):
                position += sent
            new = os.fstat(target.fileno())
            write_mark(directory, mark, f"{old.st_ino} {new.st_ino} {start}\n")
            os.rename(draft, name, src_dir_fd=directory, dst_dir_fd=directory)
        except OSError:
            os.unlink(draft, dir_fd=directory)
            raise
    return new


def find_line_start(file: BinaryIO, position: int) -> int:
    """Return the start of the next line, or the position itself if none is near."""
    file.seek(position)
    line = file.readline(LONGEST_LINE)
    return position + len(line) if line.endswith(b"\n") and file.read(1) else position
