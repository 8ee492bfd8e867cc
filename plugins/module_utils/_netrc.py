# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A marked block in ~/.netrc, from which Aurora's client takes its login. The other lines of the file are the user's own."""

from __future__ import annotations

import os
import stat
from pathlib import Path

from ._durable import write_file

MODE = 0o600


def replace_block(content: bytes, block: bytes) -> bytes:
    """Return the content with the block in its former place, or else at the end. A block of nothing but its two marks is removed."""
    lines, new = content.splitlines(keepends=True), block.splitlines(keepends=True)
    places = {line: number for number, line in enumerate(lines)}
    start = end = len(lines)
    if new[0] in places and new[-1] in places:
        start, last = sorted((places[new[0]], places[new[-1]]))
        end = last + 1
    before = b"".join(lines[:start])
    if before and not before.endswith(b"\n"):
        before += b"\n"
    return before + (block if new[1:-1] else b"") + b"".join(lines[end:])


def write_netrc(block: bytes, check_mode: bool) -> list[str]:
    """Return the file's path if the file changes. A link and the file's owner stay. Raises OSError."""
    path = Path("~/.netrc").expanduser().resolve()
    former = path.stat() if path.exists() else None
    old = path.read_bytes() if former else b""
    new = replace_block(old, block)
    if new == old and (not former or stat.S_IMODE(former.st_mode) == MODE):
        return []
    if not check_mode:
        path.parent.mkdir(0o700, parents=True, exist_ok=True)
        owner = (former.st_uid, former.st_gid) if former else (-1, -1)
        write_file(str(path), new.decode(errors="surrogateescape"), MODE, lambda made: os.chown(made, *owner))
    return [str(path)]
