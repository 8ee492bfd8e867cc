# SPDX-License-Identifier: GPL-3.0-or-later
"""What reset leaves on a machine, on this computer in check mode."""

from __future__ import annotations

import json
import os
import re
import sys
from pathlib import Path

import pytest
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]


@pytest.mark.parametrize("deployed", [True, False])
@pytest.mark.system
def test_nginx_is_unmasked_where_the_role_has_masked_it(tmp_path, deployed):
    systemctl = tmp_path / "systemctl"
    systemctl.write_text('#!/bin/sh\n[ "$1" != is-enabled ] || echo masked\n')
    systemctl.chmod(0o755)
    variables = {
        "ansible_connection": "local",
        "ansible_host": "127.0.0.1",
        "ansible_python_interpreter": sys.executable,
        "aurora_cluster_security": "tls",
        "aurora_scheduler_tls_port": 8443,
    }
    groups = {name: {"hosts": {"here": variables}} for name in ("zookeeper", "mesos_master", "aurora_scheduler")}
    (tmp_path / "inventory.yml").write_text(json.dumps(groups))
    role = {"name": "aurora.cluster.aurora_scheduler", "tasks_from": "uninstall"}
    # The header of this file proves that the role has deployed the scheduler here.
    (tmp_path / "flags").write_text("# Written by Ansible; a change by hand is undone by the next run.\n" * deployed)
    tasks = [{"ansible.builtin.include_role": role}]
    files = {"aurora_scheduler_files": {f"{tmp_path}/flags": {"content": ""}}}
    play = {"hosts": "here", "gather_facts": False, "vars": files, "tasks": tasks}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    result = run_ansible(
        ["ansible-playbook", "--check", "-i", tmp_path / "inventory.yml", tmp_path / "play.yml"],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "PATH": f"{tmp_path}:{os.environ['PATH']}"},
    )
    unmasked = bool(re.search(r"Unmask nginx[.]service\] \*+\nchanged: \[here\]", result.stdout))
    assert (result.returncode, unmasked) == (0, deployed), result.stdout + result.stderr
