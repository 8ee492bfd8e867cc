# SPDX-License-Identifier: GPL-3.0-or-later
"""Only a job file is decoded as Python's source."""

import pytest
from aurora.common.text import read_source, read_text


@pytest.mark.parametrize("comment", ["# password encoding: plain", "# coding: latin-1"])
def test_a_comment_in_settings_declares_no_encoding(tmp_path, comment):
    (tmp_path / "shiro.ini").write_text(f"{comment}\nann = grün\n", "utf-8-sig", newline="\r\n")
    assert read_text(tmp_path / "shiro.ini") == f"{comment}\nann = grün\n"


@pytest.mark.parametrize("read", [read_text, read_source])
@pytest.mark.parametrize(("encoding", "why"), [("utf-16", "NUL"), ("utf-16-le", "NUL"), ("latin-1", "line 3 is not")])
def test_another_encoding_is_named(tmp_path, read, encoding, why):
    (tmp_path / "file").write_text("a\nb\ngrün", encoding)
    with pytest.raises(ValueError, match=why):
        read(tmp_path / "file")
