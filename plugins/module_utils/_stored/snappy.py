# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decompress a block in Snappy's raw format. Some builds of Mesos store their log so, and machines have no Python library for it."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._stored.protobuf import read_varint

LITERAL, SHORT_COPY = 0, 1  # the two lowest bits of an element's first byte
OFFSET_BYTES = {SHORT_COPY: 1, 2: 2, 3: 4}
LONGEST_IN_TAG = 60  # a longer literal has its length in the next 1 to 4 bytes


def decompress(block: bytes) -> bytes:
    """Raises ValueError if the block is damaged."""
    size, at = read_varint(block, 0)
    plain = bytearray()
    while at < len(block) and len(plain) <= size:
        tag = block[at]
        kind, length = tag & 3, (tag >> 2) + 1
        width = max(0, length - LONGEST_IN_TAG) if kind == LITERAL else OFFSET_BYTES[kind]
        number = int.from_bytes(block[at + 1 : at + 1 + width], "little")
        at += 1 + width
        if kind == LITERAL:
            length = number + 1 if width else length
            plain += block[at : at + length]
            at += length
            continue
        if kind == SHORT_COPY:
            length, number = (tag >> 2 & 7) + 4, tag >> 5 << 8 | number
        if not 0 < number <= len(plain):
            raise ValueError("a copy begins outside its block")
        start = len(plain) - number
        plain += (plain[start : start + length] * (length // number + 1))[:length]  # a copy may overlap itself
    if (at, len(plain)) != (len(block), size):
        raise ValueError("a compressed block has the wrong length")
    return bytes(plain)
