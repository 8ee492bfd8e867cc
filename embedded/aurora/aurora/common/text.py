# SPDX-License-Identifier: GPL-3.0-or-later
"""Text files as people save them, also in an encoding that their first lines declare."""

import codecs
import re
from pathlib import Path

from .text_file import decode

DECLARED = re.compile(rb"[ \t\f]*#.*?coding[:=][ \t]*([-\w.]+)")  # as Python has it


def read_text(path: str | Path) -> str:
    """Return what the file says. Raises OSError, or ValueError with the line that cannot be read."""
    data = Path(path).read_bytes()
    found = [match[1].decode() for line in data.split(b"\n", 2)[:2] if (match := DECLARED.match(line))]
    encoding = found[0] if found else "utf-8"
    try:
        codecs.lookup(encoding)
    except LookupError:
        raise ValueError(f"line 1 declares an unknown encoding ({encoding}): save the file as UTF-8") from None
    return decode(data, encoding)
