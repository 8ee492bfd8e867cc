# SPDX-License-Identifier: GPL-3.0-or-later
"""Molecule's step idempotence, which reads what the callback brief prints."""

from __future__ import annotations

import json
import os
import subprocess
from pathlib import Path

import pytest
from run_ansible import link_stand_in

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[4]
ONCE = {"name": "Change once", "copy": {"content": "", "dest": "{{ playbook_dir }}/file"}}
ALWAYS = {"name": "Change always", "debug": {}, "changed_when": True}


def run_molecule(project, tasks, **scenario):
    directory = project / "molecule/default"
    directory.mkdir(parents=True)
    environment = {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_STDOUT_CALLBACK": "aurora.cluster.brief"}
    scenario |= {
        "prerun": False,
        "ansible": {"env": environment},
        "scenario": {"test_sequence": ["converge", "idempotence"]},
    }
    (directory / "molecule.yml").write_text(json.dumps(scenario))
    (directory / "converge.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    done = subprocess.run(
        ["molecule", "test"],
        cwd=project,
        env={
            **os.environ,
            "ANSIBLE_HOME": str(project / "home"),
            "COLUMNS": "200",
            "NO_COLOR": "1",
            "PATH": f"{link_stand_in()}:{os.environ['PATH']}",
        },
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    assert "Done; changed the controller." in done.stdout, done.stdout
    return done.returncode, done.stdout


def test_a_task_that_always_changes_fails_and_is_named(tmp_path):
    status, said = run_molecule(tmp_path, [ONCE, ALWAYS])
    assert (status, "=> Change always" in said, "Change once" in said) == (1, True, False), said


@pytest.mark.beyond_core
def test_it_fails_in_a_scenario_with_its_own_skip_tags(tmp_path):
    status, said = run_molecule(tmp_path, [ALWAYS], provisioner={"name": "ansible", "options": {"skip-tags": "slow"}})
    assert (status, "Idempotence test failed" in said) == (1, True), said


@pytest.mark.beyond_core
def test_an_idempotent_task_passes(tmp_path):
    status, said = run_molecule(tmp_path, [ONCE])
    assert (status, "Recap: changed=0" in said) == (0, True), said
