# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection's block in ~/.netrc, beside the user's own lines."""

from __future__ import annotations

import itertools
import os
from netrc import NetrcParseError
from netrc import netrc as parse_netrc
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._netrc import replace_block, write_netrc

BEGIN, END = b"# BEGIN aurora.cluster example\n", b"# END aurora.cluster example\n"
OLD, NEW, EMPTY = BEGIN + b"machine old\n" + END, BEGIN + b"machine new\n" + END, BEGIN + END
OTHER = OLD.replace(b"example", b"example-blue")


@pytest.fixture
def netrc(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("HOME", str(tmp_path))
    return tmp_path / ".netrc"


@pytest.mark.parametrize(
    ("content", "block", "wanted"),
    [
        (b"", NEW, NEW),
        (b"machine mine", NEW, b"machine mine\n" + NEW),
        (b"a\n" + OLD + b"default login me\n", NEW, b"a\n" + NEW + b"default login me\n"),
        (OTHER, NEW, OTHER + NEW),
        (b"a\n" + OLD + OTHER, EMPTY, b"a\n" + OTHER),
        (BEGIN + b"machine mine\n", NEW, BEGIN + b"machine mine\n" + NEW),
        (BEGIN + b"machine mine\n" + OLD, NEW, BEGIN + b"machine mine\n" + NEW),
    ],
)
def test_only_the_block_changes(content: bytes, block: bytes, wanted: bytes) -> None:
    assert replace_block(content, block) == wanted


def test_python_reads_the_file_with_the_block_if_it_read_the_file_before(netrc: Path) -> None:
    parts = [b"", b"machine mine login me password pw", b"macdef init\nbin\n\n", b"# no macdef here\n"]
    block, tried = BEGIN + b"machine ours login operator password hush\n" + END, 0
    for first, last, end in itertools.product(parts, parts, [b"", b" ", b"\n", b" \n", b"\n\n", b"\r\n\r\n"]):
        netrc.write_bytes(first + b"\n" * first.endswith(b"pw") + last + end)
        try:
            before = parse_netrc(netrc)
        except NetrcParseError:
            continue
        assert [write_netrc(block, check_mode=False) for _run in range(2)] == [[str(netrc)], []]
        after, tried = parse_netrc(netrc), tried + 1
        assert (after.hosts.pop("ours")[2], after.hosts, after.macros) == ("hush", before.hosts, before.macros)
    assert tried > 80


def test_check_mode_and_an_empty_block_create_no_file(netrc: Path) -> None:
    assert write_netrc(NEW, check_mode=True) == [str(netrc)]
    assert write_netrc(EMPTY, check_mode=False) == []
    assert not netrc.exists()


def test_an_open_file_is_closed_once(netrc: Path) -> None:
    netrc.write_bytes(NEW)
    netrc.chmod(0o644)
    assert [write_netrc(NEW, check_mode=False) for _run in range(2)] == [[str(netrc)], []]
    assert netrc.stat().st_mode & 0o777 == 0o600


def test_a_link_its_owner_and_bytes_of_any_encoding_stay(netrc: Path) -> None:
    target, owner = netrc.with_name("dotfile"), os.geteuid() or 1234
    target.write_bytes(b"password caf\xe9\r\n")
    os.chown(target, owner, -1)
    netrc.symlink_to(target)
    write_netrc(NEW, check_mode=False)
    assert netrc.is_symlink()
    assert (target.read_bytes(), target.stat().st_uid) == (b"password caf\xe9\r\n" + NEW, owner)
