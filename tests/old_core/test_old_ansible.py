# SPDX-License-Identifier: GPL-3.0-or-later
"""An older ansible-core gets the message that it is too old, and does not crash first.

`make machine-python` runs this on Python 3.11, with Debian 12's core 2.14 and with its own core, the last one for that Python.
"""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest
from ansible.release import __version__

ROOT = Path(__file__).parents[2]
OLD = ROOT / ".cache/old-ansible"
# Without a Python, no task can run on the machine.
INVENTORY = """
all:
  vars: {aurora_cluster_packages: {directory: "{{ inventory_dir }}/packages"}}
aurora_cluster:
  children:
    zookeeper:
      hosts:
        one: {ansible_host: 127.0.0.1, ansible_connection: local, ansible_python_interpreter: /no/python}
"""


@pytest.fixture(autouse=True, scope="module")
def install_old_ansible():
    if not (OLD / "bin").is_dir():
        pip = [sys.executable, "-m", "pip", "install", "--quiet", "--no-compile", "--no-deps"]
        subprocess.run([*pip, "--target", OLD, "ansible-core==2.14.18"], check=True)


@pytest.mark.parametrize(
    ("playbook", "callback"),
    [("site", "aurora.cluster.brief"), *((name, "default") for name in ("site", "status"))],
)
@pytest.mark.parametrize(("core", "path"), [("2.14.18", OLD), (__version__, "")])
def test_the_message_names_both_versions(tmp_path, playbook, callback, core, path):
    (tmp_path / "inventory.yml").write_text(INVENTORY)
    done = subprocess.run(
        [
            sys.executable,
            *("-m", "ansible", "playbook"),
            "-i",
            tmp_path / "inventory.yml",
            "--check",
            f"aurora.cluster.{playbook}",
        ],
        cwd=ROOT,
        env={**os.environ, "PYTHONPATH": str(path), "ANSIBLE_STDOUT_CALLBACK": callback},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    said = " ".join((done.stdout + done.stderr).split())
    assert done.returncode != 0
    assert f"This collection requires ansible-core 2.22 or later, but found {core}." in said, said
    assert "Traceback" not in said
    assert "Unexpected Exception" not in said


LOAD = """
import sys
from ansible.cli.playbook import PlaybookCLI
from ansible.playbook import Playbook
cli = PlaybookCLI(["ansible-playbook", "-i", "localhost,", "any.yml"])
cli.parse()
loader, _inventory, variables = cli._play_prereqs()
for path in sys.argv[1:]:
    Playbook.load(path, variable_manager=variables, loader=loader)
"""


def test_each_playbook_is_read_as_far_as_the_message():
    """A newer keyword would end the run with a syntax error instead. Each first play has the check (test_extra_vars.py)."""
    command = [sys.executable, "-c", LOAD, *sorted(ROOT.glob("playbooks/[a-z]*.yml"))]
    environment = {**os.environ, "PYTHONPATH": str(OLD)}
    done = subprocess.run(
        command, cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        ("main", "requires ansible-core 2.22 or later"),
        # 2.14 drops the folder of a tasks_from, and stops before any code of ours runs. The words are Ansible's.
        ("configure", "Collection aurora.cluster does not support Ansible version 2.14.18"),
    ],
)
def test_a_role_in_another_playbook_gives_the_message(tmp_path, entry, message):
    (tmp_path / "inventory.yml").write_text(INVENTORY)
    (tmp_path / "own.yml").write_text(
        f"- {{hosts: all, gather_facts: false, tasks: [import_role: {{name: aurora.cluster.zookeeper, tasks_from: {entry}}}]}}"
    )
    command = [
        sys.executable,
        OLD / "bin/ansible-playbook",
        "--check",
        "-i",
        tmp_path / "inventory.yml",
        tmp_path / "own.yml",
    ]
    environment = {**os.environ, "PYTHONPATH": str(OLD)}
    done = subprocess.run(
        command, cwd=ROOT, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    assert done.returncode != 0
    assert message in " ".join((done.stdout + done.stderr).split())
