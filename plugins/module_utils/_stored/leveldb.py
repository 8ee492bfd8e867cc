# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the keys of a LevelDB. The library would need the daemon's lock, and would write."""

from __future__ import annotations

import contextlib
import os
import re
import struct
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO, NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._stored.protobuf import read_bytes, read_varint
from ansible_collections.aurora.cluster.plugins.module_utils._stored.snappy import decompress

LOG_BLOCK = 32768
LOG_HEADER = struct.Struct("<IHB")  # checksum, length, kind
WHOLE, FIRST, MIDDLE, LAST = 1, 2, 3, 4
FOOTER = 48
SNAPPY, ZSTANDARD = b"\x01", b"\x02"  # the byte after a block
MAGIC = struct.pack("<Q", 0xDB4775248B80FB57)
MALFORMED = (ValueError, IndexError, struct.error)


class Entry(NamedTuple):
    """Of two entries with the same key, the one with the higher sequence counts."""

    key: bytes
    sequence: int
    value: bytes
    is_deletion: bool = False


def _read_records(path: Path) -> Iterator[bytes]:
    """Yield the records of a write-ahead log or a manifest. Raises ValueError if a record before the last is torn.

    A replica that writes on after a full disk leaves such a file, and LevelDB drops the rest at its next start.
    """
    parts: list[bytes] = []
    with path.open("rb") as stream:
        while block := stream.read(LOG_BLOCK):
            at = 0
            while at + LOG_HEADER.size <= len(block):
                _checksum, length, kind = LOG_HEADER.unpack_from(block, at)
                at += LOG_HEADER.size + length
                if at > LOG_BLOCK or kind > LAST:
                    raise ValueError("a record is torn")
                if at > len(block) or kind < WHOLE:  # a write that a crash has cut off, or padding
                    break
                if kind in (WHOLE, FIRST):
                    parts = []
                parts.append(block[at - length : at])
                if kind in (WHOLE, LAST):
                    yield b"".join(parts)


def _read_log(path: Path) -> Iterator[Entry]:
    for batch in _read_records(path):
        with contextlib.suppress(*MALFORMED):  # LevelDB skips a broken record too
            sequence, count = struct.unpack_from("<QI", batch)
            at = 12
            for index in range(count):
                has_value = batch[at]
                key, at = read_bytes(batch, at + 1)
                value, at = read_bytes(batch, at) if has_value else (b"", at)
                yield Entry(key, sequence + index, value, not has_value)


def _read_block(stream: BinaryIO, handle: bytes) -> Iterator[tuple[bytes, bytes]]:
    offset, at = read_varint(handle, 0)
    size = read_varint(handle, at)[0]
    if offset + size >= os.fstat(stream.fileno()).st_size:
        raise ValueError("a block is truncated")
    stream.seek(offset)
    block = stream.read(size)
    compression = stream.read(1)
    if compression == SNAPPY:
        block = decompress(block)
    elif compression == ZSTANDARD:  # Mesos never asks for it
        raise NotImplementedError("the table is compressed with Zstandard")
    end = len(block) - 4 - 4 * int.from_bytes(block[-4:], "little")
    key, at = b"", 0
    while at < end:
        shared, at = read_varint(block, at)
        own, at = read_varint(block, at)
        length, at = read_varint(block, at)
        key = key[:shared] + block[at : at + own]
        at += own + length
        yield key, block[at - length : at]


def _read_table(path: Path, only_ends: bool) -> Iterator[Entry]:
    with path.open("rb") as stream:
        stream.seek(max(0, os.fstat(stream.fileno()).st_size - FOOTER))
        footer = stream.read()
        if not footer.endswith(MAGIC):
            raise ValueError("the footer is missing")
        index_at = read_varint(footer, read_varint(footer, 0)[1])[1]
        handles = [handle for _key, handle in _read_block(stream, footer[index_at:])]
        for handle in dict.fromkeys((handles[0], handles[-1])) if only_ends else handles:
            for key, value in _read_block(stream, handle):
                yield Entry(key[:-8], int.from_bytes(key[-7:], "little"), value, not key[-8])


# The fields of a manifest's record, by tag: n is a number, and b is bytes.
FIELDS = {1: "b", 2: "n", 3: "n", 4: "n", 5: "nb", 6: "nn", 7: "nnnbb", 9: "n"}
NEXT_FILE, DELETED_TABLE, NEW_TABLE = 3, 6, 7


def _list_tables(manifest: Path) -> list[int]:
    """Return the numbers of the tables in use. A crash can leave other tables half written."""
    tables, tags = set(), set()
    for record in _read_records(manifest):
        at = 0
        while at < len(record):
            tag, at = read_varint(record, at)
            tags.add(tag)
            numbers = []
            for kind in FIELDS[tag]:
                number, at = read_varint(record, at)
                numbers.append(number)
                at += number if kind == "b" else 0
            if tag == NEW_TABLE:
                tables.add((numbers[0], numbers[1]))
            elif tag == DELETED_TABLE:
                tables.discard((numbers[0], numbers[1]))
    if NEXT_FILE not in tags:
        raise ValueError("the manifest is incomplete")
    return [number for _level, number in tables]


def read_entries(directory: Path, only_ends: bool) -> Iterator[Entry]:
    """Yield all entries, or a few that include the lowest and the highest key. Raises ValueError with the path of a damaged file."""
    path = directory / "CURRENT"
    try:
        if not (current := re.fullmatch(rb"(MANIFEST-\d+)\n", path.read_bytes())):
            raise ValueError("no manifest is named")
        path = directory / current[1].decode()
        for number in _list_tables(path):
            older_name = directory / f"{number:06}.sst"
            path = older_name if older_name.exists() else older_name.with_suffix(".ldb")
            yield from _read_table(path, only_ends)
        for path in directory.glob("[0-9]*.log"):
            yield from _read_log(path)
    except (*MALFORMED, KeyError, FileNotFoundError) as error:
        raise ValueError(str(path)) from error
