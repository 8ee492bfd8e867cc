# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operation keeps on the controller goes also where Ansible has no place for its own files, as on a full disk."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]


def tasks(content: object) -> Iterator[dict]:
    if isinstance(content, dict):
        yield content
        content = list(content.values())
    for item in content if isinstance(content, list) else []:
        yield from tasks(item)


@pytest.mark.parametrize(
    ("file", "name", "variable"),
    [
        ("playbooks/plays/take_backup.yml", "Remove any incomplete backup", "__part"),
        ("roles/_common/tasks/state/copy.yml", "Remove the state from the controller", "_common_place_for_state"),
    ],
)
def test_it_goes_without_room_for_a_module(tmp_path, file, name, variable):
    left = tmp_path / "it's left"
    left.mkdir()
    (left / "manifest.json").touch()
    (task,) = (task for task in tasks(yaml.safe_load((ROOT / file).read_text())) if task.get("name") == name)
    value = str(left) if variable == "__part" else {"path": str(left)}
    play = {"hosts": "localhost", "gather_facts": False, "vars": {variable: value}, "tasks": [task]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_ansible(
        ["ansible-playbook", "play.yml"], cwd=tmp_path, env={**os.environ, "ANSIBLE_REMOTE_TMP": "/proc/none"}
    )
    assert done.returncode == 0, done.stdout
    assert not left.exists()
