# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the fields of Mesos' stored messages. Machines have no library for Protocol Buffers."""

from __future__ import annotations

import struct
from collections import defaultdict
from typing import Any

VARINT, DOUBLE, BYTES = 0, 1, 2  # wire types


def read_varint(data: bytes, at: int) -> tuple[int, int]:
    """Return a number with seven bits in each byte, and the offset after it."""
    number = 0
    for index, byte in enumerate(data[at : at + 10]):
        number |= (byte & 0x7F) << 7 * index
        if byte < 0x80:
            return number, at + index + 1
    raise ValueError("a number is truncated")


def read_bytes(data: bytes, at: int) -> tuple[bytes, int]:
    """Return the bytes that follow their length, and the offset after them."""
    length, at = read_varint(data, at)
    if at + length > len(data):
        raise ValueError("a value is truncated")
    return data[at : at + length], at + length


def read_fields(data: bytes) -> dict[int, list[Any]]:
    """Return field number -> its values, which are [] for an absent field. A nested message stays bytes."""
    fields: dict[int, list[Any]] = defaultdict(list)
    value: object
    at = 0
    while at < len(data):
        tag, at = read_varint(data, at)
        number, kind = divmod(tag, 8)
        if kind == VARINT:
            value, at = read_varint(data, at)
        elif kind == BYTES:
            value, at = read_bytes(data, at)
        elif kind == DOUBLE and at + 8 <= len(data):
            value, at = struct.unpack_from("<d", data, at)[0], at + 8
        else:
            raise ValueError("a field is truncated, or of an unknown type")
        fields[number].append(value)
    return fields
