# SPDX-License-Identifier: GPL-3.0-or-later
"""A team's week. The scenario secured runs it with the embedded scheduler, and the scenario aurora with the upstream scheduler.

A scenario derives a class from Week, and gives it the fixture `team`. The tests build on each other, and never ask which scheduler they have.
"""

from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from scenario import Scenario

ROLE, LOGIN, PASSWORD = "bank", "bob", "bob-of-the-bank"
VARIABLES = {
    "aurora_cluster_logins": {LOGIN: PASSWORD},
    "aurora_cluster_colocated_agents": True,
    "aurora_cluster_job_roles": {ROLE: {"uid": 2002, "logins": [LOGIN]}},
}
SERVICE, NIGHTLY, ONCE, LARGE = (f"example/{ROLE}/prod/{name}" for name in ("counter", "nightly", "once", "large"))
HOME = "/root/week"
OUTAGE = "/etc/database-is-down"  # stands for something that a program needs only at its start
QUOTA = f"quotas = {{'{ROLE}': Resources(cpu=0.5, ram=256 * MB, disk=256 * MB)}}\n"
JOBS = """
def describe(name, cmdline, cpu=0.1):
    task = Task(processes=[Process(name='main', cmdline=cmdline)], resources=Resources(cpu=cpu, ram=32 * MB, disk=16 * MB))
    return Job(cluster='example', role='{role}', environment='prod', name=name, tier='preferred', task=task)

start = 'if [ -e {outage} ]; then echo "no answer from the database" >&2; exit 3; fi; {program}'
jobs = [
    describe('counter', start)(service=True, instances=2, update_config=UpdateConfig(batch_size={batch}, watch_secs={watch})),
    describe('nightly', 'echo "report by $(id -un)"')(cron_schedule='* * * * *', cron_collision_policy='CANCEL_NEW'),
    describe('once', 'echo "migration by $(id -un)"'),
    describe('large', 'true', cpu=0.3),
]
"""
GREEDY = 'echo "loading the cache" >&2; head -c 900M /dev/zero | tail | sleep 86400'


class Team:
    """A member at the clients of a machine, and the operator, whose `deploy` runs the playbook jobs on a file."""

    def __init__(self, cluster: Scenario, clients: str, directory: Path, deploy: Callable[[Path], object]) -> None:
        self.machines = [cluster.machine(name) for name in cluster.addresses]
        self.clients, self.directory, self.deploy = cluster.machine(clients), directory, deploy
        netrc = "".join(f"machine {name} login {LOGIN} password {PASSWORD}\n" for name in cluster.addresses)
        self.clients.check_output(f"umask 077; mkdir -p {HOME}; printf %%s %s >{HOME}/.netrc", netrc)

    def run(self, command: str, fails: bool = False) -> str:
        done = self.clients.run(f"cd {HOME} && HOME={HOME} timeout 600 {command} 2>&1")
        assert bool(done.rc) == fails, f"{command}: exit code {done.rc}\n{done.stdout}"
        return done.stdout

    def write_jobs(self, program: str, batch: int = 2, watch: int = 1) -> None:
        text = JOBS.format(role=ROLE, outage=OUTAGE, program=program, batch=batch, watch=watch)
        self.clients.check_output(f"printf %%s %s >{HOME}/jobs.aurora", text)

    def release(self, version: int) -> None:
        self.write_jobs(f"echo version {version}; exec sleep 86400")
        self.run(f"aurora update start --wait {SERVICE} jobs.aurora")

    def run_everywhere(self, command: str) -> None:
        for machine in self.machines:
            machine.check_output(command)

    def list_tasks(self, key: str) -> list[dict]:
        jobs = json.loads(self.run(f"aurora job status --write-json {key}"))
        return jobs[0]["active"] + jobs[0]["inactive"] if isinstance(jobs, list) else []

    def list_running(self) -> dict[int, str]:
        running = [task["assignedTask"] for task in self.list_tasks(SERVICE) if task["status"] == "RUNNING"]
        return {task["instanceId"]: task["taskId"] for task in running}

    def check_version(self, version: int) -> None:
        for instance in range(2):
            said = self.run(f"aurora task logs {SERVICE}/{instance}")
            assert f"version {version}" in said, said


@contextlib.contextmanager
def join_team(cluster: Scenario, clients: str, directory: Path, deploy: Callable[[Path], object]) -> Iterator[Team]:
    team = Team(cluster, clients, directory, deploy)
    try:
        yield team
    finally:
        team.run_everywhere(f"rm -f {OUTAGE}")
        team.clients.run(f"aurora cron deschedule {NIGHTLY}; aurora update abort {SERVICE}")
        for key in (SERVICE, NIGHTLY):
            team.clients.check_output(f"aurora job killall --no-batching {key}")


class Week:
    def test_the_operator_sets_a_quota_from_a_job_file(self, team):
        (team.directory / "quotas.aurora").write_text(QUOTA)
        team.deploy(team.directory / "quotas.aurora")
        team.run(f"aurora-admin set_quota example {ROLE} 8 8GB 8GB", fails=True)
        assert "Allocated:\n  CPU: 0.5 core(s)\n  RAM: 256 MB" in team.run(f"aurora quota get example/{ROLE}")

    def test_a_member_starts_a_service_a_cron_job_and_a_one_off_job(self, team):
        team.release(1)
        team.run(f"aurora cron schedule {NIGHTLY} jobs.aurora")
        team.run(f"aurora job create --wait-until=FINISHED {ONCE} jobs.aurora")
        assert f"migration by {ROLE}" in team.run(f"aurora task logs {ONCE}")

    def test_a_job_over_the_quota_is_refused(self, team):
        """It would fit beside the service, but a cron job counts between its runs too."""
        assert "Insufficient resource quota" in team.run(f"aurora job create {LARGE} jobs.aurora", fails=True)
        assert team.list_tasks(LARGE) == []

    def test_a_failed_update_says_why(self, team):
        team.release(2)
        untouched = team.list_running()[1]
        team.write_jobs(GREEDY, batch=1, watch=10)
        said = team.run(f"aurora update start --wait {SERVICE} jobs.aurora", fails=True)
        print(said)
        assert "is ROLLED_BACK" in said
        assert "Instance 0 FAILED on " in said
        assert "Out of memory: the task needed more than the job's limit of 32 MB" in said
        assert "\n  loading the cache\n" in said
        assert team.list_running()[1] == untouched
        team.check_version(2)

    def test_the_former_version_returns_without_its_file(self, team):
        team.run("rm jobs.aurora")
        changes = [line for line in team.run(f"aurora job revert {SERVICE}").splitlines() if "echo version" in line]
        assert [(line[0], "version 1" in line) for line in changes] == [("-", False), ("+", True)]
        team.check_version(1)

    def test_a_bad_restart_stops_at_the_first_instance(self, team):
        untouched = team.list_running()[1]
        team.run_everywhere(f"touch {OUTAGE}")
        said = team.run(f"aurora job restart {SERVICE}", fails=True)
        print(said)
        assert "Instance 0 FAILED on " in said
        assert "\n  no answer from the database\n" in said
        assert team.list_running()[1] == untouched

    def test_the_cron_job_has_run_by_the_clock(self, team):
        deadline = time.monotonic() + 300
        while "FINISHED" not in (states := [task["status"] for task in team.list_tasks(NIGHTLY)]):
            assert time.monotonic() < deadline, states
            time.sleep(2)
        team.run(f"aurora cron deschedule {NIGHTLY}")
        team.run(f"aurora cron show {NIGHTLY}", fails=True)
