# SPDX-License-Identifier: GPL-3.0-or-later
"""Programs that know nothing of the lock: what they write meanwhile is not overwritten."""

from __future__ import annotations

import errno
import os
import subprocess
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._hosts import write
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import normalise
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.plan import Request, make_plan
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.write import ChangedError, read, resolve, update

OLD = b"127.0.0.1 localhost\n" * 5
NEW = OLD + b"10.0.0.1 alpha\n"


def rename_refused(*_args, **_kwargs):
    raise OSError(errno.EBUSY, os.strerror(errno.EBUSY))


@pytest.mark.parametrize("now", [OLD + b"10.9.9.9 printer\n", OLD[:-1], b"", None])
@pytest.mark.parametrize("how", ["rename", "in place"])
def test_what_another_program_did_meanwhile_stands(module, hosts, now, how, monkeypatch):
    """It changes or removes the file right after that was read."""
    monkeypatch.setattr(write, "PATIENCE_SECONDS", -1)
    if how == "in place":
        monkeypatch.setattr(os, "rename", rename_refused)

    def make_plan(_old):
        Path(hosts).write_bytes(now or b"")
        if now is None:
            os.unlink(hosts)
        return SimpleNamespace(content=NEW)

    with pytest.raises(FileNotFoundError if now is None else ChangedError):
        update(module, hosts, make_plan, backup=True)
    assert read(hosts) == (now or b"")
    assert os.listdir(os.path.dirname(hosts)) == (["hosts"] if now is not None else [])


def test_a_file_that_is_away_for_a_moment_is_waited_for(module, hosts):
    """As an editor that renames it to a copy and writes it anew."""
    seen = []

    def make_plan(old):
        seen.append(old)
        if len(seen) == 1:
            os.rename(hosts, f"{hosts}.by-editor")
        if len(seen) == 3:
            Path(hosts).write_bytes(OLD + b"10.9.9.9 printer\n")
        return SimpleNamespace(content=old + b"10.0.0.1 alpha\n")

    old, _plan, _copy = update(module, hosts, make_plan)
    assert (old, read(hosts)) == (OLD + b"10.9.9.9 printer\n", OLD + b"10.9.9.9 printer\n10.0.0.1 alpha\n")


@pytest.mark.parametrize("start", [OLD, None])
@pytest.mark.parametrize("times", [0, 1, 20])
def test_a_change_made_meanwhile_is_built_upon(module, hosts, start, times):
    """Another program adds a line after each of the first readings."""
    if start is None:
        os.unlink(hosts)
    seen = []

    def make_plan(old):
        seen.append(old)
        if len(seen) <= times:
            with open(hosts, "ab") as stream:
                stream.write(b"line %d\n" % len(seen))
        return SimpleNamespace(content=old if old.endswith(b"block\n") else old + b"block\n")

    added = b"".join(b"line %d\n" % number for number in range(1, times + 1))
    old, plan, copy = update(module, hosts, make_plan)
    assert (old, copy) == ((start or b"") + added, None)
    assert read(hosts) == plan.content == old + b"block\n"
    assert os.listdir(os.path.dirname(hosts)) == ["hosts"]


def test_a_file_that_never_rests_is_left_to_the_other_program(module, hosts, monkeypatch):
    monkeypatch.setattr(write, "PATIENCE_SECONDS", 0.3)

    def make_plan(old):
        with open(hosts, "ab") as stream:
            stream.write(b"x\n")
        return SimpleNamespace(content=old + b"block\n")

    with pytest.raises(ChangedError, match="Their changes have been preserved; try again"):
        update(module, hosts, make_plan, backup=True)
    assert set(read(hosts)[len(OLD) :]) == set(b"x\n")
    assert os.listdir(os.path.dirname(hosts)) == ["hosts"]


@pytest.mark.parametrize("times", [1, 2, 3])
@pytest.mark.parametrize("late", [b"10.9.9.%d printer\n", None])
@pytest.mark.parametrize("delay", [0, 0.2])
def test_what_is_written_into_the_replaced_file_is_there_once(module, hosts, monkeypatch, late, delay, times):
    """Other programs opened the file before the rename, and write after it: a line more, or all anew."""
    real = os.rename
    children = []

    def rename(source, target):
        if len(children) < times:
            ready, told = os.pipe()
            fd = os.open(target, os.O_WRONLY | os.O_APPEND)
            child = os.fork()
            if not child:
                os.read(ready, 1)
                time.sleep(delay)
                if late is None:
                    os.ftruncate(fd, 0)
                os.write(fd, late % len(children) if late else b"127.0.0.1 localhost # by an editor\n")
                os._exit(0)
            os.close(fd)
            children.append(child)
            real(source, target)
            os.write(told, b"x")
            if not delay:
                os.waitpid(child, 0)
        else:
            real(source, target)

    monkeypatch.setattr(os, "rename", rename)
    request = Request("blue", normalise("10.0.0.1 alpha"), "present", "line_per_address", "warn", "fail", [], "")
    update(module, hosts, lambda old: make_plan(old, request))
    before = OLD if late else b"127.0.0.1 localhost # by an editor\n"
    after = b"".join(late % number for number in range(times)) if late else b""
    block = b"# BEGIN aurora.cluster hosts: blue\n10.0.0.1\talpha\n# END aurora.cluster hosts: blue\n"
    assert read(hosts) == before + block + after
    assert os.listdir(os.path.dirname(hosts)) == ["hosts"]


@pytest.mark.slow
@pytest.mark.parametrize("how", ["rename", "in place"])
def test_no_line_of_a_program_that_appends_at_random_moments_is_lost(module, hosts, how, monkeypatch):
    """Shells add lines while the block comes and goes."""
    if how == "in place":
        monkeypatch.setattr(os, "rename", rename_refused)
    Path(hosts).write_bytes(b"127.0.0.1 localhost\n")
    script = 'i=0; while [ $i -lt 400 ]; do i=$((i+1)); echo "10.9.9.9 writer$1-$i" >> "$2"; sleep 0.00$((i % 7)); done'
    writers = [subprocess.Popen(["sh", "-c", script, "sh", str(number), hosts]) for number in (1, 2)]
    present = Request("blue", normalise("10.0.0.1 alpha"), "present", "line_per_address", "warn", "fail", [], "")
    absent = present._replace(entries=[], state="absent")
    runs = 0
    while any(writer.poll() is None for writer in writers):
        for request in (present, absent):
            update(module, hosts, lambda old, request=request: make_plan(old, request))
            runs += 1
            time.sleep(runs % 5 / 1000)
    assert runs > 50
    assert [writer.returncode for writer in writers] == [0, 0]
    assert sorted(read(hosts).split()) == sorted(
        [b"127.0.0.1", b"localhost", *[b"10.9.9.9"] * 800]
        + [b"writer%d-%d" % (writer, number) for writer in (1, 2) for number in range(1, 401)]
    )
    assert os.listdir(os.path.dirname(hosts)) == ["hosts"]


@pytest.mark.slow
def test_a_reader_never_sees_a_part_of_a_file_that_is_written_in_place(module, hosts, monkeypatch):
    monkeypatch.setattr(os, "rename", rename_refused)
    long, short = OLD + b"10.0.0.1 alpha\n" * 20_000, OLD + b"10.0.0.2 beta\n" * 10
    Path(hosts).write_bytes(short)
    reader = os.fork()
    if not reader:
        try:
            until = time.monotonic() + 3
            while time.monotonic() < until:
                with open(hosts, "rb") as stream:
                    assert stream.read() in (long, short)
        except BaseException:
            os._exit(1)
        os._exit(0)
    while os.waitpid(reader, os.WNOHANG) == (0, 0):
        for content in (long, short):
            update(module, hosts, lambda _old, content=content: SimpleNamespace(content=content))
    assert read(hosts) == short


def test_an_update_that_changes_nothing_writes_nothing(module, hosts):
    before = os.stat(hosts)
    assert update(module, hosts, lambda old: SimpleNamespace(content=old), backup=True)[2] is None
    after = os.stat(hosts)
    assert (after.st_ino, after.st_ctime_ns) == (before.st_ino, before.st_ctime_ns)  # reading changes st_atime


def test_a_relative_path_is_one_of_the_working_directory(module, hosts, monkeypatch):
    monkeypatch.chdir(os.path.dirname(hosts))
    assert resolve("hosts") == hosts
    update(module, resolve("hosts"), lambda old: SimpleNamespace(content=OLD + b"new\n"))
    assert read(hosts) == OLD + b"new\n"
    assert os.listdir(".") == ["hosts"]
