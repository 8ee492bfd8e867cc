# SPDX-License-Identifier: GPL-3.0-or-later
"""playbooks/replace_scheduler.yml up to its plan: jobs are saved from the scheduler that leads, and shown before anything changes."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from doubles.aurora import Scheduler, serving
from run_ansible import run_ansible

pytestmark = [pytest.mark.ansible, pytest.mark.beyond_core]

ROOT = Path(__file__).parents[3]
NAMES = ["scheduler-backup-2026-12-22-10-00", "scheduler-backup-2026-12-23-10-00"]


@pytest.fixture
def port():
    """A scheduler that takes Aurora's own calls only at /api. At /apibeta, a secured one of Aurora's own saves nothing."""
    scheduler = Scheduler()
    with serving(scheduler) as port:
        yield port
    assert scheduler.changes == ["performBackup"]


def plan(directory: Path, port: int, config: dict, *arguments: str) -> subprocess.CompletedProcess:
    """Run the playbook's part that saves and plans, on this computer, after a look that has found the embedded scheduler."""
    key = {"role": "www-data", "environment": "prod", "name": "web"}
    task = {"job": key, "isService": True, "resources": [{"numCpus": 1.0}], **config}
    tasks = {"web-0": {"status": "RUNNING", "assignedTask": {"taskId": "web-0", "instanceId": 0, "task": task}}}
    (directory / NAMES[0]).write_text("an older one")
    (directory / NAMES[1]).write_text(json.dumps({"frameworkId": "x", "tasks": tasks}))
    seen = {
        "settings": {},
        "kind": "embedded",
        "answer": {"mode": "leader", "port": port},
        "wanted": {"identity": [{"setting": "kind", "value": "java"}]},
    }
    facts = {"aurora_cluster_aurora_scheduler": seen, "cacheable": True}
    look = {"hosts": "aurora_scheduler", "gather_facts": False, "tasks": [{"ansible.builtin.set_fact": facts}]}
    plays = yaml.safe_load((ROOT / "playbooks/replace_scheduler.yml").read_text())
    [play] = [play for play in plays if play["name"] == "Save the jobs and plan the migration"]
    play["become"] = False
    play["vars"]["__saved"] = str(directory / "saved")
    text = yaml.safe_dump([look, play]).replace(" plays/tasks/refuse.yml", f" {ROOT}/playbooks/plays/tasks/refuse.yml")
    (directory / "play.yml").write_text(text)
    here = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "aurora_scheduler_backup_dir": str(directory),
    }
    groups = {name: {"hosts": {"localhost": here}} for name in ("aurora_scheduler", "mesos_master")}
    (directory / "inventory.yml").write_text(yaml.safe_dump({"aurora_cluster": {"children": groups}}))
    return run_ansible(
        ["ansible-playbook", "-i", directory / "inventory.yml", directory / "play.yml", *arguments],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1"},
    )


def test_the_newest_jobs_are_kept_until_all_are_there_again(tmp_path, port):
    result = plan(tmp_path, port, {})
    assert result.returncode == 0, result.stdout + result.stderr
    assert "www-data/prod/web  move   1 task will be restarted" in result.stdout
    assert (tmp_path / "saved/embedded").read_text() == (tmp_path / NAMES[1]).read_text()


def test_a_job_that_the_new_scheduler_refuses_ends_the_run(tmp_path, port):
    result = plan(tmp_path, port, {"slaPolicy": {"countSlaPolicy": {"count": 1}}})
    assert result.returncode != 0
    assert "www-data/prod/web  refused  its SLA policy requires" in result.stdout
    assert "Nothing has been changed." in result.stdout
    assert "add -e replace_partly=true" in result.stdout
    assert not (tmp_path / "saved").exists()


def test_check_mode_shows_the_plan_and_keeps_nothing(tmp_path, port):
    result = plan(tmp_path, port, {}, "--check")
    assert "www-data/prod/web  move   1 task will be restarted" in result.stdout, result.stdout + result.stderr
    assert not (tmp_path / "saved").exists()


def test_an_inventory_without_a_scheduler_is_refused(tmp_path):
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    groups = {"zookeeper": {"hosts": {"localhost": here}}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"aurora_cluster": {"children": groups}}))
    result = run_ansible(
        ["ansible-playbook", "-i", tmp_path / "inventory.yml", "playbooks/replace_scheduler.yml", "--check"],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1"},
    )
    assert result.returncode != 0
    assert "There is no scheduler to replace" in result.stdout + result.stderr
