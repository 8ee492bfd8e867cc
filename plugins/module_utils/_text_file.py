# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Text as people save it: UTF-8, with or without a byte-order mark, and UTF-16 or UTF-32, which their marks tell."""

from __future__ import annotations

import codecs

# That of UTF-32 begins like that of UTF-16.
MARKS = (
    (codecs.BOM_UTF8, "utf-8-sig"),
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)


def decode(data: bytes, usual: str = "utf-8") -> str:
    """Return the text of a file, without its mark and with `\\n` at the end of lines. Without a mark it has the usual encoding.

    Raises a ValueError that says what is wrong with the file, with the line, and what to do: "line 3 is ...".
    """
    encoding = next((name for mark, name in MARKS if data.startswith(mark)), usual)
    try:
        text = data.decode(encoding)
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        raise ValueError(
            f"line {line} is not {encoding.upper().replace('-SIG', '')} text: save the file as UTF-8"
        ) from None
    if "\0" in text:
        line = text.count("\n", 0, text.index("\0")) + 1
        raise ValueError(f"line {line} contains NUL bytes (possibly UTF-16 without a BOM): save the file as UTF-8")
    return text.replace("\r\n", "\n").replace("\r", "\n")
