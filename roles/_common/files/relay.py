# SPDX-License-Identifier: GPL-3.0-or-later
"""Copy bytes between two connections: what both ends of ZooKeeper's TLS share."""

from __future__ import annotations

import asyncio
import contextlib

Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]


async def copy(source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
    with contextlib.closing(target), contextlib.suppress(OSError):
        while data := await source.read(1 << 16):
            target.write(data)
            await target.drain()


async def relay(one: Connection, other: Connection) -> None:
    """Return when both connections have ended. The end of one closes the other."""
    await asyncio.gather(copy(one[0], other[1]), copy(other[0], one[1]))
