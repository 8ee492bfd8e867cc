# SPDX-License-Identifier: GPL-3.0-or-later
"""The samples of 1.5.0 for aurora_job and aurora_jobs, with the packaged client and the embedded scheduler."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest
from released_samples import load_sample, read_sample, run_tasks
from run_ansible import run_ansible

ROOT = Path(__file__).parents[2]
JOB = """
run = Process(name='run', cmdline='serve {version}')
task = Task(processes=[{before}run], resources=Resources(cpu=0.1, ram=1*MB, disk=1*MB))
jobs = [Service(cluster='example', role='www-data', environment='prod', name='{name}', task=task,
                update_config=UpdateConfig(watch_secs=0))]
"""


class Team:
    """A home directory on the machine of the group devtools, which is this computer."""

    def __init__(self, home: Path, scheduler: str) -> None:
        self.home = home
        package = max(ROOT.glob(".cache/packages/aurora-tools_*.deb"), key=os.path.getmtime)
        subprocess.run(["dpkg-deb", "--extract", package, home], check=True)
        (home / "jobs").mkdir()
        (home / "clusters.json").write_text(json.dumps([{"name": "example", "scheduler_uri": scheduler}]))
        host = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
        (home / "inventory.json").write_text(json.dumps({"devtools": {"hosts": {"here": host}}}))
        self.environment = os.environ | {
            "HOME": str(home),
            "PATH": f"{home}/usr/bin:{os.environ['PATH']}",
            "AURORA_CONFIG_ROOT": str(home),
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        }

    def write_job(self, file: str, version: str = "{{version}}", before: str = "") -> None:
        (self.home / file).write_text(JOB.format(name=Path(file).stem, version=version, before=before))

    def play(self, playbook: Path) -> None:
        done = run_ansible(["ansible-playbook", "-i", "inventory.json", playbook], cwd=self.home, env=self.environment)
        assert done.returncode == 0, done.stdout + done.stderr

    def run_tasks(self, *tasks: dict) -> list[dict]:
        return run_tasks(self.play, self.home, [*tasks], hosts="devtools")

    def aurora(self, *words: str) -> str:
        return subprocess.check_output(["aurora", *words], cwd=self.home, env=self.environment, text=True)

    def list_commands(self) -> dict[str, list[str]]:
        """Return the last command line of each running task, by the name of its job."""
        found: dict[str, list[str]] = {}
        for key in self.aurora("job", "list", "example/www-data").split():
            [status] = json.loads(self.aurora("job", "status", "--write-json", key))
            for task in status["active"]:
                assert task["status"] == "RUNNING"
                data = json.loads(task["assignedTask"]["task"]["executorConfig"]["data"])
                found.setdefault(key.rpartition("/")[2], []).append(data["task"]["processes"][-1]["cmdline"])
        return found


@pytest.fixture
def team():
    command = [sys.executable, ROOT / "tests/support/loopback_scheduler.py"]
    # The user nobody runs the job files, and cannot enter pytest's directories.
    with (
        tempfile.TemporaryDirectory() as home,
        subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as scheduler,
    ):
        Path(home).chmod(0o755)
        yield Team(Path(home), scheduler.stdout.readline().strip())


def test_the_module_aurora_job(team):
    place = {"/etc/aurora/jobs/": f"{team.home}/jobs/"}
    launch, roll_out, declare, show, kill = load_sample("plugins/modules/aurora_job.yml", place)
    (team.home / "jobs/hello_world.aurora").write_text(JOB.format(name="hello", version="hello", before=""))
    team.write_job("jobs/shop.aurora")
    team.aurora("job", "create", "--bind", "version=1.4.1", "example/www-data/prod/shop", "jobs/shop.aurora")
    *changes, shown = team.run_tasks(launch, roll_out, declare, show)
    assert ([result["changed"] for result in changes], shown["msg"]) == ([True] * 3, ["agent1"])
    services = {"hello": ["serve hello"], "shop": ["serve 1.4.2"]}
    assert team.list_commands() == services | {"greeting": ['while true; do echo "hello"; sleep 10; done'] * 2}
    team.run_tasks(kill)
    assert team.list_commands() == services


def test_the_module_aurora_jobs(team):
    team.write_job("old.aurora", version="1")
    team.aurora("job", "create", "example/www-data/prod/old", "old.aurora")
    team.write_job("jobs/shop.aurora")
    [result] = team.run_tasks(*load_sample("plugins/modules/aurora_jobs.yml"))
    states = {row["key"]: row["state"] for row in result["plan"]}
    assert states == {"www-data/prod/shop": "create", "www-data/prod/old": "remove"}
    assert team.list_commands() == {"shop": ["serve 1.4.2"]}


def test_the_play_that_rolls_out_a_service(team):
    (team.home / "app").mkdir()
    (team.home / "app/main.py").write_text("print('api')\n")
    team.write_job("api.aurora", before="Unpack('app'), ")
    (team.home / "roll_out.yml").write_text(read_sample("playbooks/roll_out.yml"))
    team.play(team.home / "roll_out.yml")
    assert team.list_commands() == {"api": ["serve 1.1"]}
