# SPDX-License-Identifier: GPL-3.0-or-later
"""verify shows the log of each daemon that does not answer, read on its own machine."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
PROGRAMS = {
    "systemctl": "echo ActiveState=activating",
    "journalctl": "echo 'java.io.EOFException: log.ffff'",
}


def test_the_reason_stands_below_the_problem(tmp_path):
    for name, line in PROGRAMS.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{line}\n")
        (tmp_path / name).chmod(0o755)
    # A name that no name server has, so that nobody is asked.
    machine = {"zk1.invalid": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}}
    inventory = {"aurora_cluster": {"children": {"zookeeper": {"hosts": machine}}}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump(inventory))
    given = {"_run_components": ["zookeeper"], "__election": 0, "ansible_become": False}
    done = run_ansible(
        ["ansible-playbook", "-i", tmp_path / "inventory.yml", "playbooks/verify.yml", "-e", json.dumps(given)],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "PATH": f"{tmp_path}:{os.environ['PATH']}"},
    )
    said = done.stdout[done.stdout.index("The cluster is still unhealthy after") :]
    assert "- zookeeper on zk1.invalid: " in said
    assert "zookeeper.service: ActiveState=activating" in said
    assert "java.io.EOFException: log.ffff" in said
