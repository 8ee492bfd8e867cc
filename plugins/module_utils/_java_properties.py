# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Java's properties, as Java reads them."""

from __future__ import annotations

import re


def _unescaped(text: str) -> str:
    """Return what Java's properties mean by a text with backslashes."""
    letters = {"t": "\t", "n": "\n", "r": "\r", "f": "\f"}

    def meant(match: re.Match) -> str:
        if match[1] == "u":
            raise ValueError(
                f"Java cannot read the file because of a malformed \\u escape in {text!r} (\\u must be followed by four hex digits)"
            )
        return chr(int(match[1][1:], 16)) if match[1][1:] else letters.get(match[1], match[1])

    return re.sub(r"\\(u[0-9A-Fa-f]{4}|[\s\S]|\Z)", meant, text)


def read(text: str) -> dict[str, str]:
    """Return the settings of a file's text, which Java takes for Latin-1. Raises a ValueError for what Java refuses."""
    text = re.sub(r"\r\n?", "\n", text)
    lines = re.findall(r"^[ \t\f]*(?![#! \t\f\n])((?:\\[\s\S]|[^\\\n])+)", text, re.MULTILINE)
    found = {}
    for line in lines:
        line = re.sub(r"\\\n[ \t\f]*", "", line)
        name = re.match(r"(?:\\.|[^\\=: \t\f])*", line, re.DOTALL)[0]  # type: ignore[index]
        value = re.sub(r"^[ \t\f]*[=:]?[ \t\f]*", "", line[len(name) :])
        found[_unescaped(name)] = _unescaped(value)
    return found
