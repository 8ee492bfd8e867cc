# SPDX-License-Identifier: GPL-3.0-or-later
"""A machine that becomes unreachable ends a rolling change."""

from __future__ import annotations

import json
import os
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]
CHECK = "rollout/check_batches"


def test_each_play_with_batches_begins_with_the_check():
    texts = [path.read_text() for path in ROOT.glob("playbooks/**/*.yml")]
    plays = [play for text in texts if "serial:" in text for play in yaml.safe_load(text) if "serial" in play]
    assert plays
    # The rollout of a role has the check too.
    first_tasks = {
        play["name"]: play.get("pre_tasks", play.get("tasks"))[0]
        for play in plays
        if play.keys() & {"pre_tasks", "tasks"}
    }
    assert [name for name, task in first_tasks.items() if CHECK not in str(task)] == []


@pytest.mark.ansible
def test_no_batch_follows_an_unreachable_machine(tmp_path):
    ssh = tmp_path / "ssh"
    ssh.write_text("#!/bin/sh\nexit 255\n")
    ssh.chmod(0o755)
    tasks = [{"import_tasks": f"{ROOT}/roles/_common/tasks/{CHECK}.yml"}, {"raw": "true"}]
    play = {"hosts": "all", "gather_facts": False, "serial": 1, "any_errors_fatal": True, "tasks": tasks}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    settings = {"ANSIBLE_SSH_EXECUTABLE": str(ssh), "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default"}
    done = run_ansible(["ansible-playbook", "-i", "a,b,c", tmp_path / "play.yml"], ROOT, {**os.environ, **settings})
    assert (done.returncode != 0, done.stdout.count("unreachable=1")) == (True, 1), done.stdout
