# SPDX-License-Identifier: GPL-3.0-or-later
"""The lock: whoever edits the file at a time is alone, by whatever path and as whatever user."""

from __future__ import annotations

import errno
import fcntl
import os
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._hosts import write
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import HostsError
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.write import locked, read, update

NEW = ".hosts.aurora-cluster.new"
NOBODY = 65534
needs_root = pytest.mark.system  # only root can become another user


def test_the_lock_is_exclusive_and_leaves_nothing(hosts, monkeypatch):
    monkeypatch.setattr(write, "LOCK_SECONDS", 0.2)
    with locked(hosts) as (_fd, path):
        assert sorted(os.listdir(os.path.dirname(hosts))) == [NEW, "hosts"]
        assert os.path.basename(path) == NEW
        told = (
            f"timed out after 0.2 s waiting for another run to unlock {path}; to find the process, run: fuser -v {path}"
        )
        with pytest.raises(HostsError, match=told), locked(hosts):
            pass
    with locked(hosts):
        pass
    assert os.listdir(os.path.dirname(hosts)) == ["hosts"]


def test_what_a_killed_run_left_stops_nobody_and_goes(module, hosts):
    left = Path(hosts).parent / NEW
    left.write_bytes(b"half a fi" * 1000)
    left.chmod(0o666)
    update(module, hosts, plan_of(lambda old: old + b"10.0.0.1 a\n"))
    assert read(hosts) == b"127.0.0.1 localhost\n" * 5 + b"10.0.0.1 a\n"
    assert os.stat(hosts).st_mode & 0o777 == 0o644
    assert os.listdir(os.path.dirname(hosts)) == ["hosts"]


def test_a_new_file_that_leads_elsewhere_is_refused(module, hosts, tmp_path_factory):
    victim = tmp_path_factory.mktemp("other") / "victim"
    victim.write_bytes(b"precious")
    os.symlink(victim, Path(hosts).parent / NEW)
    with pytest.raises(OSError, match="symbolic links"):
        update(module, hosts, plan_of(lambda old: old + b"x\n"))
    assert victim.read_bytes() == b"precious"


def test_a_lock_removed_between_opening_and_locking_is_taken_anew(hosts, monkeypatch):
    lock_path = os.path.join(os.path.dirname(hosts), NEW)
    real, calls = fcntl.flock, []

    def flock(fd, operation):
        calls.append(fd)
        if len(calls) == 1:
            os.unlink(lock_path)
        real(fd, operation)

    monkeypatch.setattr(fcntl, "flock", flock)
    with locked(hosts):
        assert len(calls) == 2
        assert os.path.exists(lock_path)


@needs_root
@pytest.mark.parametrize("how", [fcntl.LOCK_EX, fcntl.LOCK_SH])
@pytest.mark.parametrize("what", ["hosts", "."])
def test_another_user_who_locks_what_all_can_read_stops_nothing(module, hosts, how, what, monkeypatch):
    slept = []
    monkeypatch.setattr(write, "time", SimpleNamespace(sleep=slept.append, monotonic=lambda: sum(slept)))
    path = os.path.join(os.path.dirname(hosts), what)
    os.chmod(os.path.dirname(hosts), 0o755)  # noqa: S103 - as /etc
    fd = os.open(path, os.O_RDONLY)
    fcntl.flock(fd, how)
    update(module, hosts, plan_of(lambda old: old + b"10.0.0.1 a\n"))
    assert sum(slept) < 3
    assert read(hosts).endswith(b"10.0.0.1 a\n")
    os.close(fd)


@needs_root
def test_no_other_user_can_open_the_lock(shared):
    with locked(shared) as (_fd, path):
        done = subprocess.run(
            ["setpriv", "--reuid=1", "--regid=1", "--clear-groups", "flock", "-n", path, "true"],
            check=False,
            capture_output=True,
            text=True,
        )
        assert "Permission denied" in done.stderr


def nothing_created(monkeypatch):
    """As in a container whose file system is read-only but for the hosts file."""
    real = os.open

    def refuse(path, flags, *mode):
        if flags & os.O_CREAT and not os.path.isdir(path):
            raise OSError(errno.EROFS, os.strerror(errno.EROFS), path)
        return real(path, flags, *mode)

    monkeypatch.setattr(os, "open", refuse)


def test_where_nothing_can_be_created_the_directory_is_locked(hosts, monkeypatch):
    nothing_created(monkeypatch)
    monkeypatch.setattr(write, "LOCK_SECONDS", 0.2)
    with locked(hosts) as (_fd, path):
        assert path == os.path.dirname(hosts)
        with pytest.raises(HostsError, match=f"waiting for another run to unlock {path};"), locked(hosts):
            pass
    with locked(hosts):
        pass
    assert os.listdir(os.path.dirname(hosts)) == ["hosts"]


@pytest.mark.parametrize("in_place", [False, True])
def test_no_increment_is_lost_between_processes(module, tmp_path, in_place, monkeypatch):
    """Many processes read, add one and replace, each under the lock."""
    path = tmp_path / "counter"
    path.write_bytes(b"0")
    if in_place:
        nothing_created(monkeypatch)

    def increment():
        for _turn in range(25):
            update(module, str(path), plan_of(lambda old: b"%d" % (int(old) + 1)))

    in_processes([increment] * 4)
    assert path.read_text() == "100"
    assert sorted(os.listdir(tmp_path)) == ["counter"]


def plan_of(content_of):
    """make_plan() for update(), from what the file holds to what it is to hold, once."""
    planned = []

    def make_plan(old):
        if planned and planned[-1].content == old:
            return planned[-1]
        planned.append(SimpleNamespace(content=content_of(old)))
        return planned[-1]

    return make_plan


def in_processes(functions):
    children = []
    for function in functions:
        child = os.fork()
        if not child:
            try:
                function()
            except BaseException:
                sys.excepthook(*sys.exc_info())
                os._exit(1)
            os._exit(0)
        children.append(child)
    assert [os.waitpid(child, 0)[1] for child in children] == [0] * len(children)
