# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A marked block in ~/.netrc, from which Aurora's client takes its login. The other lines of the file are the user's own."""

from __future__ import annotations

import os
import re
import stat
from pathlib import Path

from ._durable import write_file

MODE = 0o600


def _end_for_comment(text: bytes) -> bytes:
    """Return the text with one line break at its end. Python's netrc takes a comment after more white space for a syntax error."""
    if not (lines := text.rstrip()):
        return b""
    line_break = b"\r\n" if text.endswith(b"\r\n") else b"\n"
    ends_in_macro = re.search(rb"(?m)^[^#\n]*\bmacdef\s", re.split(rb"\n\r?\n", lines)[-1])
    return lines + line_break * (2 if ends_in_macro else 1)  # an empty line ends a macro


def replace_block(content: bytes, block: bytes) -> bytes:
    """Return the content with the block in its former place, or else at the end. A block of nothing but its two marks is removed."""
    lines, new = content.splitlines(keepends=True), block.splitlines(keepends=True)
    places = {line: number for number, line in enumerate(lines)}
    start = end = len(lines)
    if new[0] in places and new[-1] in places:
        start, last = sorted((places[new[0]], places[new[-1]]))
        end = last + 1
    before = b"".join(lines[:start])
    return (_end_for_comment(before) + block if new[1:-1] else before) + b"".join(lines[end:])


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
