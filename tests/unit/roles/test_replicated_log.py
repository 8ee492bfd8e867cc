# SPDX-License-Identifier: GPL-3.0-or-later
"""A scheduler without a log joins others that have one; this computer acts as three machines, of which the first has been seen to have a log."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
REFUSAL = "a quorum of 2 (aurora_scheduler_log_quorum_size), but the log exists on only 1 of"


def said(directory: Path, turn: str, *arguments: str) -> str:
    """What a run in check mode says where the plan gives the schedulers this turn."""
    rows = [{"component": "aurora_scheduler", "host": host, "turn": turn} for host in ("one", "two", "three")]
    settings = "{{ {'security': ''} if inventory_hostname == 'one' else none }}"
    seen = {"state": "{{ inventory_hostname == 'one' }}", "settings": settings}
    play = {
        "hosts": "aurora_scheduler",
        "gather_facts": False,
        "vars": {"ansible_python_interpreter": sys.executable, "__aurora_cluster_plan": {"rows": rows}},
        "tasks": [
            {"ansible.builtin.set_fact": {"aurora_cluster_aurora_scheduler": seen, "cacheable": True}},
            {
                "ansible.builtin.include_role": {
                    "name": "aurora.cluster.aurora_scheduler",
                    "tasks_from": "_replicated_log",
                },
                "when": "inventory_hostname != 'one'",
            },
        ],
    }
    (directory / "play.yml").write_text(json.dumps([play]))
    (directory / "inventory.ini").write_text("[aurora_scheduler]\none\ntwo\nthree\n")
    command = ["ansible-playbook", "-i", directory / "inventory.ini", "-c", "local", directory / "play.yml", "--check"]
    result = run_ansible(
        [*command, "-e", f"aurora_scheduler_log_file_path={directory}/db", *arguments],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1"},
    )
    return " ".join(result.stdout.split())


@pytest.mark.parametrize(("turn", "refused"), [("still", False), ("start", True)])
def test_a_log_that_would_have_been_copied_is_not_missed(tmp_path, turn, refused):
    """`resize --check` from one member to three told people to restore a backup, on a cluster that was well."""
    found = said(tmp_path, turn)
    assert "Create the replicated log directory" in found or refused, found
    assert (REFUSAL in found) == refused, found
    assert "Restore the logs" not in found


@pytest.mark.system
def test_a_scheduler_that_replaces_another_begins_with_an_empty_log(tmp_path):
    """What an earlier one of its kind held is put aside."""
    (tmp_path / "db").mkdir()
    (tmp_path / "db/CURRENT").write_text("of a year ago")
    program = tmp_path / "mesos-log"
    program.write_text('#!/bin/sh\necho new >"${2#--path=}/CURRENT"\n')
    program.chmod(0o755)
    user = subprocess.run(["id", "--user", "--name"], check=True, capture_output=True, text=True).stdout.strip()
    given = {
        "ansible_python_interpreter": sys.executable,
        "aurora_scheduler_release": "0.25.0",
        "aurora_scheduler_log_file_path": str(tmp_path / "db"),
        "aurora_scheduler_mesos_log_program": str(program),
        "aurora_scheduler_user": user,
    }
    task = {"ansible.builtin.include_role": {"name": "aurora.cluster.aurora_scheduler", "tasks_from": "_forget"}}
    (tmp_path / "play.yml").write_text(
        json.dumps([{"hosts": "aurora_scheduler", "gather_facts": False, "vars": given, "tasks": [task]}])
    )
    (tmp_path / "inventory.ini").write_text("[aurora_scheduler]\none\n")
    command = ["ansible-playbook", "-i", tmp_path / "inventory.ini", "-c", "local", tmp_path / "play.yml"]
    result = run_ansible(command, cwd=ROOT)
    assert result.returncode == 0, result.stdout + result.stderr
    assert (tmp_path / "db/CURRENT").read_text() == "new\n"
    [aside] = (tmp_path / "db").glob("replaced-*/CURRENT")
    assert aside.read_text() == "of a year ago"
