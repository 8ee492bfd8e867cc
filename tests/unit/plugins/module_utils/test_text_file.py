# SPDX-License-Identifier: GPL-3.0-or-later
"""Text in the forms in which editors save it."""

from __future__ import annotations

import codecs

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._text_file import decode

TEXT = "# für alle\nname = value\n"


@pytest.mark.parametrize(
    "data",
    [
        TEXT.encode(),
        codecs.BOM_UTF8 + TEXT.encode(),
        TEXT.encode("utf-16"),
        codecs.BOM_UTF16_BE + TEXT.encode("utf-16-be"),
        codecs.BOM_UTF32_LE + TEXT.encode("utf-32-le"),
        TEXT.replace("\n", "\r\n").encode(),
        TEXT.replace("\n", "\r\n").encode("utf-16"),
    ],
)
def test_a_text_is_the_same_in_each_form(data):
    assert decode(data) == TEXT


@pytest.mark.parametrize(
    ("data", "text"),
    [
        ("ok\nfür alle\n".encode("latin-1"), "line 2 is not UTF-8 text: save the file as UTF-8"),
        (
            "name\n".encode("utf-16-le"),
            r"line 1 contains NUL bytes \(possibly UTF-16 without a BOM\): save the file as UTF-8",
        ),
        ("name\n".encode("utf-16") + b"x", "is not UTF-16 text"),
    ],
)
def test_what_is_no_text_is_told_with_its_line(data, text):
    with pytest.raises(ValueError, match=text):
        decode(data)
