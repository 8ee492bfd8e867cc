# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection's block in ~/.netrc, beside the user's own lines."""

from __future__ import annotations

import itertools
import os
import pwd
from netrc import NetrcParseError
from netrc import netrc as parse_netrc
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._netrc import (
    compare_netrc,
    describe_block,
    replace_block,
    use_root_home,
    write_netrc,
)

BEGIN, END = b"# BEGIN aurora.cluster example\n", b"# END aurora.cluster example\n"
OLD, NEW, EMPTY = BEGIN + b"machine old\n" + END, BEGIN + b"machine new\n" + END, BEGIN + END
OTHER = OLD.replace(b"example", b"example-blue")


@pytest.fixture
def netrc(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Root's file. HOME is that of admin, as after `sudo -E`."""
    for name in ("root", "admin"):
        (tmp_path / name).mkdir()
    monkeypatch.setattr(pwd, "getpwnam", lambda name: pwd.struct_passwd((name, "", 0, 0, "", str(tmp_path / name), "")))
    monkeypatch.setenv("HOME", str(tmp_path / "admin"))
    monkeypatch.setenv("SUDO_USER", "admin")
    return tmp_path / "root/.netrc"


def compare(block: bytes) -> dict[str, str]:
    return compare_netrc(**describe_block(block.decode()))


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


@pytest.mark.parametrize(
    ("content", "mode", "block", "difference"),
    [
        (None, 0, NEW, "missing"),
        (b"machine mine\n" + OTHER, 0o600, NEW, "missing"),
        (OLD, 0o600, NEW, "content"),
        (NEW, 0o644, NEW, "mode"),
        (b"caf\xe9\n" + NEW + b"machine mine\n", 0o600, NEW, ""),
        (None, 0, EMPTY, ""),
        (OLD, 0o600, EMPTY, "content"),
    ],
)
def test_the_plan_sees_what_a_run_would_write(netrc: Path, content, mode, block, difference) -> None:
    if content:
        netrc.write_bytes(content)
        netrc.chmod(mode)
    assert compare(block) == ({str(netrc): difference} if difference else {})
    assert write_netrc(block, check_mode=False) == ([str(netrc)] if difference else [])
    assert (compare(block), list(Path.home().iterdir())) == ({}, [])


@pytest.mark.parametrize("block", [NEW, EMPTY])
@pytest.mark.parametrize("own", [b"", b"machine mine\n" + OTHER])
def test_the_password_leaves_the_home_of_sudos_caller(netrc: Path, own: bytes, block: bytes) -> None:
    stray = Path.home() / ".netrc"
    stray.write_bytes(own + OLD)
    assert str(stray) in compare(block)
    assert str(stray) in write_netrc(block, check_mode=True)
    assert stray.read_bytes() == own + OLD
    write_netrc(block, check_mode=False)
    assert (stray.read_bytes() if stray.exists() else None, compare(block)) == (own or None, {})


def test_a_file_of_the_caller_without_the_block_stays_as_it_is(netrc: Path) -> None:
    theirs = Path.home() / ".netrc"
    theirs.write_bytes(OTHER)
    before = theirs.stat()
    assert write_netrc(NEW, check_mode=False) == [str(netrc)]
    assert theirs.stat().st_ctime_ns == before.st_ctime_ns


def test_a_link_from_roots_home_to_the_callers_file_keeps_the_login(netrc: Path) -> None:
    netrc.symlink_to(Path.home() / ".netrc")
    write_netrc(NEW, check_mode=False)
    assert (netrc.read_bytes(), compare(NEW)) == (NEW, {})


@pytest.mark.parametrize(
    ("home", "content", "used"), [("admin", NEW, "root"), ("chosen", NEW, "chosen"), ("admin", b"", "admin")]
)
def test_the_client_gets_roots_home_only_for_roots_login(netrc: Path, monkeypatch, home, content, used) -> None:
    netrc.write_bytes(content)
    monkeypatch.setenv("HOME", str(netrc.parents[1] / home))
    use_root_home()
    assert Path.home().name == used
