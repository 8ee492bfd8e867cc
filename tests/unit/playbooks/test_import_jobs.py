# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook import_jobs, with a scheduler's double in the place of the cluster."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path

import pytest
from doubles.aurora import Scheduler, serving
from run_ansible import run_ansible

pytestmark = [pytest.mark.ansible, pytest.mark.beyond_core]

ROOT = Path(__file__).parents[3]


def task(name: str, instance: int) -> dict:
    settings = {"job": {"role": "www-data", "environment": "prod", "name": name}, "isService": True}
    settings["resources"] = [{"numCpus": 0.1}, {"ramMb": 32}, {"diskMb": 16}]
    return {
        "assignedTask": {"taskId": f"{name}-{instance}", "instanceId": instance, "task": settings},
        "status": "RUNNING",
    }


@pytest.fixture
def aurora(tmp_path):
    tasks = {f"{name}-{instance}": task(name, instance) for name, instance in [("web", 0), ("web", 1), ("docker", 0)]}
    (tmp_path / "backup").write_text(json.dumps({"frameworkId": "x", "tasks": tasks}))
    scheduler = Scheduler()
    with serving(scheduler) as port:
        host = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "ansible_become": False}
        host["aurora_scheduler_http_port"] = port
        groups = {"aurora_scheduler": {"hosts": {"127.0.0.1": host}}}
        (tmp_path / "inventory.json").write_text(json.dumps({"aurora_cluster": {"children": groups}}))
        yield scheduler


def play(directory: Path, *arguments: str) -> tuple[int, str]:
    result = run_ansible(
        ["ansible-playbook", "-i", "inventory.json", ROOT / "playbooks/import_jobs.yml", *arguments],
        cwd=directory,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
    )
    return result.returncode, " ".join(result.stdout.split())


def test_jobs_of_a_backup_come_once(tmp_path, aurora):
    status, said = play(tmp_path, "-e", "import_from=backup")
    assert (status, aurora.changes) == (0, ["createJob docker", "createJob web"]), said
    assert "new: www-data/prod/web (2 tasks)" in said
    status, said = play(tmp_path, "-e", "import_from=backup")
    assert (status, len(aurora.changes)) == (0, 2), said
    assert "already exists (unchanged): www-data/prod/web" in said
    assert "changed=0" in said


def test_a_part_comes_only_where_that_is_meant(tmp_path, aurora):
    aurora.unwanted, aurora.waiting = {"docker"}, {"web"}
    status, said = play(tmp_path, "-e", "import_from=backup")
    assert (status, aurora.changes) == (2, []), said
    assert "- www-data/prod/docker: Docker containers are not allowed" in said
    status, said = play(tmp_path, "-e", "import_from=backup", "-e", "import_partly=true", "-e", "import_timeout=0")
    assert (status, aurora.changes) == (2, ["createJob web"]), said
    assert "- www-data/prod/web/1: PENDING: Insufficient: CPU" in said


@pytest.mark.parametrize(
    ("arguments", "refusal"),
    [
        ([], "import_from is not set. Specify a file from an Aurora scheduler"),
        (["-e", "import_from=."], "To use a backup made by aurora.cluster.backup, run aurora.cluster.restore."),
        (["-e", "import_from=inventory.json"], "is truncated or is not an Aurora scheduler backup"),
    ],
)
def test_what_is_no_backup_is_refused(tmp_path, aurora, arguments, refusal):
    status, said = play(tmp_path, *arguments)
    assert (status, refusal in said, aurora.changes) == (2, True, []), said
    assert "Nothing has been changed." in said
