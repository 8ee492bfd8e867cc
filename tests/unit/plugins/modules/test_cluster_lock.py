# SPDX-License-Identifier: GPL-3.0-or-later
"""The lock on a cluster: one run has it, another is told of that one, and one that has ended is in nobody's way."""

from __future__ import annotations

import os
import pwd
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import Mock

import pytest
from ansible.errors import AnsibleConnectionFailure
from ansible_collections.aurora.cluster.plugins.action import cluster_lock as action
from ansible_collections.aurora.cluster.plugins.modules.cluster_lock import release, take

FIRST, SECOND = {"id": "first"}, {"id": "second"}


def test_one_run_has_it_until_that_run_gives_it_back(tmp_path):
    path = str(tmp_path / "run/lock")
    assert take(path, FIRST) == {}
    assert take(path, FIRST) == {}  # further playbooks of the same run
    assert take(path, SECOND) == FIRST
    release(path, SECOND)
    assert take(path, SECOND) == FIRST
    release(path, FIRST)
    assert take(path, SECOND) == {}


def test_of_many_that_begin_at_once_one_has_it(tmp_path):
    path = str(tmp_path / "lock")
    with ThreadPoolExecutor(16) as pool:
        answers = list(pool.map(lambda number: take(path, {"id": str(number)}), range(64)))
    assert answers.count({}) == 1
    assert len({answer["id"] for answer in answers if answer}) == 1


def test_only_the_run_that_was_seen_is_replaced(tmp_path):
    path = str(tmp_path / "lock")
    take(path, FIRST)
    assert take(path, SECOND, instead_of="other") == FIRST
    assert take(path, SECOND, instead_of="first") == {}
    assert take(path, FIRST) == SECOND


@pytest.mark.parametrize("note", ['{"id": "fir', "", "null", "[]", "7", "{}"])
def test_a_note_that_was_cut_off_is_none(tmp_path, note):
    path = tmp_path / "lock"
    path.write_text(note)
    assert take(str(path), SECOND) == {}
    assert take(str(path), FIRST) == SECOND


def test_a_run_has_ended_when_its_process_has_or_another_has_its_number():
    with subprocess.Popen([sys.executable, "-c", "input()"], stdin=subprocess.PIPE) as process:
        run = {"computer": action.computer(), "pid": process.pid, "started": action.started(process.pid)}
        assert not action.ended(run)
        assert action.ended({**run, "started": "1"})
        process.kill()
        os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)  # nobody has taken its exit status yet
        assert action.ended(run)
    assert not action.ended({**run, "computer": "another one"})
    assert not action.ended({**run, "computer": ""})


def test_a_run_of_a_user_whose_processes_are_hidden_goes_on(monkeypatch):
    """As with /proc mounted with hidepid=2: there is nothing of process 1, and no leave to send it a signal."""
    run = {"computer": action.computer(), "pid": 1, "started": action.started(1)}

    def refuse(_pid, _signal):
        raise PermissionError

    monkeypatch.setattr(action, "started", lambda _pid: "")
    monkeypatch.setattr(action.os, "kill", refuse)
    monkeypatch.setattr(action.os, "access", lambda _path, _mode: False)
    assert not action.ended(run)
    monkeypatch.setattr(action.os, "access", lambda _path, _mode: True)  # it can be seen, and was killed
    assert action.ended(run)


def test_a_person_is_told_who_holds_it_since_when_and_what_to_do(monkeypatch):
    monkeypatch.setattr(action.context, "CLIARGS", {"args": ["my site.yml"], "subset": "a,b", "tags": ["hosts"]})
    said = action.sentence(
        {"who": "ann@ctl", "since": "2026-12-17 06:00:00+00:00", "playbook": "site.yml", "pid": 7, "id": "x"}
    )
    assert said.startswith(
        "ann@ctl has been changing this cluster since 2026-12-17 06:00:00+00:00 (site.yml, process 7)."
    )
    assert said.endswith("ansible-playbook 'my site.yml' --limit a,b --tags hosts -e aurora_cluster_take_over_from=x")
    assert action.sentence({}) == ""


@pytest.mark.parametrize("name", ["", "ann@corp.example"])
def test_a_uid_without_an_entry_can_hold_it(monkeypatch, name):
    for variable in ("LOGNAME", "USER", "LNAME", "USERNAME"):
        monkeypatch.setenv(variable, name)
    monkeypatch.setattr(pwd, "getpwuid", {}.__getitem__)
    assert action.this_run()["who"].rpartition("@")[0] == (name or str(os.getuid()))


def test_runners_with_one_name_and_one_process_number_differ(monkeypatch):
    first = action.this_run()["id"]
    monkeypatch.setattr(action, "computer", lambda: "another boot")
    assert action.this_run()["id"] != first


@pytest.mark.parametrize("silence", [AnsibleConnectionFailure("down"), {"failed": True}])
def test_a_wait_does_not_outlast_a_reboot_that_removes_the_lock(monkeypatch, silence):
    held = {"other": {"who": "ann@ctl", "since": "noon", "playbook": "update_machines", "pid": 7}}
    monkeypatch.setattr(action, "POLL_SECONDS", 0)
    waiter = Mock(_ask=Mock(side_effect=[held, silence, {"other": {}}]))
    assert action.ActionModule._wait(waiter, held, {"timeout": 600}, {}) == held
