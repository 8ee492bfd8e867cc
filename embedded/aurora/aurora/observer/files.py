# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that belong to users, read through descriptors that `open_below` has opened."""

from __future__ import annotations

import codecs
import os
import stat
from typing import Any

LIMIT = 256 * 1024  # bytes that one answer has
HEAD = 128  # bytes at the start of a file that tell it from another file with the same inode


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


def chunk(handle: int, offset: int, length: int, exact: bool = False) -> dict[str, Any]:
    """Return a part of a file as text, which breaks off before a letter that is there in part only. An offset of -1 asks
    only for the size. exact: a byte that is not UTF-8 becomes a lone surrogate, from which the client restores it."""
    with open(handle, "rb") as file:
        if offset < 0:
            return {"offset": file.seek(0, os.SEEK_END), "length": 0}
        file.seek(offset)
        data = file.read(max(0, min(length, LIMIT)))
        decoder = codecs.getincrementaldecoder("utf-8")("surrogateescape" if exact else "replace")
        text = decoder.decode(data)
        rest = len(decoder.getstate()[0])
        if rest == len(data):  # it will not become more
            text, rest = decoder.decode(b"", final=True), 0
        # By these a client that follows a log finds the file again after a rotation.
        info, head = os.fstat(handle), os.pread(handle, HEAD, 0).hex()
        identity = {"size": info.st_size, "inode": info.st_ino, "head": head}
        return {"offset": offset, "length": len(data) - rest, "data": text, **identity}
