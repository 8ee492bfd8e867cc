# SPDX-License-Identifier: GPL-3.0-or-later
"""What the collection writes into root's home directory on a machine with the clients."""

from __future__ import annotations

import base64
import json
import os
from pathlib import Path

import pytest
import yaml
from root_home import make_python
from run_ansible import run_ansible

pytestmark = [pytest.mark.ansible, pytest.mark.system]  # the files belong to root

ROOT = Path(__file__).parents[3]


@pytest.fixture
def home(tmp_path):
    (tmp_path / "new home").mkdir()
    return tmp_path / "new home"


def play(home, tasks, *options, callback="aurora.cluster.brief", **variables):
    variables |= {"ansible_python_interpreter": make_python(home.parent, home), "ansible_pipelining": True}
    caller = {"HOME": str(home.with_name("admin"))}  # as after `sudo -E`
    only = {"hosts": "all", "gather_facts": False, "environment": caller, "vars": variables}
    playbook = home.with_name("play.yml")
    playbook.write_text(json.dumps([{**only, "tasks": tasks}]))
    home.with_name("hosts").write_text("[aurora_scheduler]\none\n")
    command = ["ansible-playbook", "-i", home.with_name("hosts"), "-c", "local", playbook, *options]
    done = run_ansible(command, ROOT, {**os.environ, "ANSIBLE_STDOUT_CALLBACK": callback})
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


def read_files(top):
    return {path.relative_to(top): path.read_bytes() for path in top.rglob("*") if path.is_file()}


def test_only_the_missing_examples_are_copied(home):
    all_tasks = yaml.safe_load((ROOT / "playbooks/hello_world.yml").read_text())[-2]["tasks"]
    tasks = [task for task in all_tasks if "examples" in task["name"]]
    assert "would change one" in play(home, tasks, "--check")
    assert not (home / "examples").exists()
    edited = Path("shop/shop.aurora")
    (home / "examples/shop").mkdir(parents=True)
    (home / "examples" / edited).write_bytes(b"mine")
    play(home, tasks)
    assert [path.name for path in (home / "examples").iterdir()] == ["shop"]
    assert read_files(home / "examples/shop") == {**read_files(ROOT / "examples/shop"), Path(edited.name): b"mine"}
    assert "nothing changed" in play(home, tasks)


def test_the_first_login_is_written_without_a_warning(home):
    secured = {"_common_secured": True, "_common_login": True, "_common_secrets": {"operator": "hush"}}
    task = {"ansible.builtin.include_role": {"name": "aurora.cluster._common", "tasks_from": "security/netrc"}}
    said = play(home, [{**task, "vars": secured}], "--diff")
    assert "WARNING" not in said
    assert "hush" not in said
    block = "# BEGIN aurora.cluster example\nmachine one login operator password hush\n# END aurora.cluster example\n"
    assert (home / ".netrc").read_text() == block
    play(home, [{**task, "vars": {**secured, "_common_login": False}}])
    assert (home / ".netrc").read_text() == ""


def test_no_callback_sees_the_login(home, monkeypatch):
    monkeypatch.setenv("ANSIBLE_DISPLAY_ARGS_TO_STDOUT", "true")
    monkeypatch.setenv("ANSIBLE_DISPLAY_SKIPPED_HOSTS", "false")  # the title then has the templated arguments
    secured = {"_common_secured": True, "_common_login": True, "_common_secrets": {"operator": "hush"}}
    task = {"ansible.builtin.include_role": {"name": "aurora.cluster._common", "tasks_from": "security/netrc"}}
    said = play(home, [{**task, "vars": secured}], callback="default")
    assert "netrc=" in said
    assert base64.b64encode((home / ".netrc").read_bytes()).decode()[:40] not in said
