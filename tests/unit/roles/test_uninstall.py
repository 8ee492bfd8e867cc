# SPDX-License-Identifier: GPL-3.0-or-later
"""What reset leaves of nginx on a machine."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

pytestmark = pytest.mark.system

ROOT = Path(__file__).parents[3]


@pytest.mark.ansible
def test_the_mask_stays(tmp_path):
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
    (tmp_path / "flags").write_text("# Written by Ansible; a change by hand is undone by the next run.\n")
    tasks = [{"ansible.builtin.include_role": role}]
    files = {"aurora_scheduler_files": {f"{tmp_path}/flags": {"content": ""}}}
    play = {"hosts": "here", "gather_facts": False, "vars": files, "tasks": tasks}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    result = run_ansible(
        ["ansible-playbook", "--check", "-i", tmp_path / "inventory.yml", tmp_path / "play.yml"],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "PATH": f"{tmp_path}:{os.environ['PATH']}"},
    )
    assert result.returncode == 0, result.stdout + result.stderr
    assert re.findall(r"(?m)^TASK .* : (.*nginx.*)\].*\n(?:ok|changed): ", result.stdout) == [
        "Keep updates of nginx from enabling nginx.service"
    ]


def test_an_update_does_not_enable_a_unit_that_has_lost_its_mask(tmp_path):
    """The package's script enables the unit if `was-enabled` succeeds, as it does for a unit without a record."""
    [task] = yaml.safe_load((ROOT / "roles/aurora_scheduler/tasks/_keep_nginx_off.yml").read_text())
    command, environment = task["ansible.builtin.command"], {**os.environ, **task["environment"], "DPKG_ROOT": tmp_path}
    unit = tmp_path / command["removes"].lstrip("/")
    unit.parent.mkdir(parents=True)
    unit.write_text("[Install]\nWantedBy=multi-user.target\n")

    def would_enable():
        asked = ["deb-systemd-helper", "--quiet", "was-enabled", "nginx.service"]
        return subprocess.run(asked, env=environment, check=False).returncode == 0

    assert would_enable()
    subprocess.run(command["argv"], env=environment, check=True)
    assert not would_enable()
    assert (tmp_path / command["creates"].lstrip("/")).exists()
