# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the numbers and times of a ZooKeeper server's stored transactions."""

from __future__ import annotations

import os
import re
import struct
import zlib
from collections.abc import Iterator
from pathlib import Path

LOG_HEADER = 16
RECORD = struct.Struct(">qi")  # checksum, length
TRANSACTION = struct.Struct(">12xqq")  # zxid, milliseconds since 1970
SNAPSHOT_END = b"\0\0\0\x01/"


def list_files(directory: Path, kind: str) -> dict[int, Path]:
    """Return zxid -> each log or snapshot, the oldest first."""
    found = {}
    for path in directory.glob(f"{kind}.*"):
        if named := re.fullmatch(r"\w+\.([0-9a-f]+)(\.gz|\.snappy)?", path.name):
            found[int(named[1], 16)] = path
    return dict(sorted(found.items()))


def read_transactions(log: Path) -> Iterator[list[int]]:
    """Yield zxid and time of each transaction. Raises ValueError where the server would fail too."""
    with log.open("rb") as stream:
        size = os.fstat(stream.fileno()).st_size
        if size < LOG_HEADER or not stream.read(LOG_HEADER).startswith(b"ZKLG"):
            raise ValueError(str(log))
        while len(header := stream.read(RECORD.size)) == RECORD.size:
            checksum, length = RECORD.unpack(header)
            if not 0 <= length <= max(size, 2**21):
                raise ValueError(str(log))
            body = stream.read(length)
            if length < TRANSACTION.size or stream.read(1) != b"B":  # padding, or a write that a crash has cut off
                return
            if zlib.adler32(body) != checksum:
                raise ValueError(str(log))
            yield list(TRANSACTION.unpack_from(body))


def is_whole(snapshot: Path) -> bool:
    if snapshot.suffix in (".gz", ".snappy"):
        return True
    with snapshot.open("rb") as stream:
        if stream.read(4) != b"ZKSN":
            return False
        stream.seek(max(0, os.fstat(stream.fileno()).st_size - len(SNAPSHOT_END)))
        return stream.read() == SNAPSHOT_END


def read_epoch(path: Path) -> int:
    """Return the number in currentEpoch or acceptedEpoch, or 0 without the file. Raises ValueError if it is damaged."""
    text = path.read_bytes().strip() if path.exists() else b"0"
    if not re.fullmatch(rb"-?\d{1,19}", text):
        raise ValueError(str(path))
    return int(text)
