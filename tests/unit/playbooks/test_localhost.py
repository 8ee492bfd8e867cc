# SPDX-License-Identifier: GPL-3.0-or-later
"""An inventory may list localhost, for a variable of the controller. Ansible would then reach this computer by ssh, with the machines' settings."""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]
FILES = [path for place in ("playbooks", "roles") for path in sorted((ROOT / place).rglob("*.yml"))]
HERE = {
    "ansible_connection": "local",
    "ansible_python_interpreter": "{{ ansible_playbook_python }}",
    "ansible_become": False,
}


def tasks(content: object, keyword: str = "delegate_to") -> Iterator[dict]:
    """Yield each task, block or play in a file that has the keyword."""
    if isinstance(content, dict):
        if keyword in content:
            yield content
        content = list(content.values())
    for item in content if isinstance(content, list) else []:
        yield from tasks(item, keyword)


def to_the_controller() -> dict[str, dict]:
    return {
        f"{path.relative_to(ROOT)}: {task.get('name')}": task
        for path in FILES
        for task in tasks(yaml.safe_load(path.read_text(encoding="utf-8")))
        if "localhost" in task["delegate_to"]
    }


def test_tasks_for_the_controller_say_how_it_is_reached():
    found = to_the_controller()
    assert len(found) > 10
    assert [name for name, task in found.items() if not HERE.items() <= task.get("vars", {}).items()] == []


def test_a_task_without_sudo_overrules_the_inventorys_ansible_become():
    """The variable has precedence over the keyword, and the README's inventory sets it."""
    contents = [yaml.safe_load(path.read_text(encoding="utf-8")) for path in FILES]
    found = [task for task in tasks(contents, "become") if task["become"] is False]
    assert found
    assert [task["name"] for task in found if task.get("vars", {}).get("ansible_become") is not False] == []


@pytest.mark.ansible
@pytest.mark.parametrize("playbook", ["status", "build"])
@pytest.mark.system
def test_a_listed_localhost_is_not_reached_by_ssh(tmp_path, playbook):
    """Here ssh reaches nobody."""
    (tmp_path / "ssh").write_text("#!/bin/sh\nexit 255\n", encoding="utf-8")
    (tmp_path / "ssh").chmod(0o755)
    away = f"{{ansible_ssh_executable: {tmp_path}/ssh}}"
    machine = f"{{ansible_connection: local, ansible_python_interpreter: {sys.executable}}}"
    (tmp_path / "inventory.yml").write_text(
        f"all: {{hosts: {{localhost: {away}}}}}\naurora_cluster: {{hosts: {{here: {machine}}}}}\n", encoding="utf-8"
    )
    build = {
        "aurora_cluster_builds": f"{tmp_path}",
        "build_checkout": f"{tmp_path}",
        "build_command": "touch page.html",
    }
    given = {"status": ["-e", "status_page=page.html"], "build": ["-e", json.dumps(build)]}
    done = run_ansible(
        ["ansible-playbook", "-i", "inventory.yml", ROOT / f"playbooks/{playbook}.yml", *given[playbook]],
        cwd=tmp_path,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
    )
    assert "UNREACHABLE" not in done.stdout
    assert (tmp_path / "page.html").exists(), done.stdout
