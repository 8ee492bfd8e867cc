# SPDX-License-Identifier: GPL-3.0-or-later
"""The jobs of jobs.aurora, and what the machines themselves show of them."""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from outages.cluster import Cluster, Failed, Outcome, require, wait_until_right

JOBS = Path(__file__).with_name("jobs.aurora").read_text()
PREFIX = "example/www-data/prod/"
SERVICES, CRON = ("outage_web", "outage_idle"), "outage_cron"
INSTANCES = [f"{job}/{number}" for job in SERVICES for number in range(2)]


@dataclass(frozen=True, order=True)
class Process:
    instance: str
    machine: str
    pid: int


def submit(cluster: Cluster, client: str, verb: str, job: str, machine: str = "none") -> Outcome:
    text = JOBS.replace("@TOKEN@", job.rpartition("_")[2]).replace("@MACHINE@", machine)
    return cluster.try_on(client, f"cat >outage.aurora; timeout 90 aurora {verb} {PREFIX}{job} outage.aurora", text)


def start_jobs(cluster: Cluster) -> None:
    def submit_missing() -> str:
        for job in find_lost_jobs(cluster):
            outcome = submit(cluster, cluster.clients[0], "cron schedule" if job == CRON else "job create", job)
            if outcome.status:
                return outcome.said
        return ""

    require(submit_missing, "the jobs cannot be created")


def find_lost_jobs(cluster: Cluster) -> list[str]:
    listed = cluster.run_on(cluster.clients[0], "aurora job list example/www-data").split()
    return [job for job in (*SERVICES, CRON) if PREFIX + job not in listed]


def list_processes(cluster: Cluster, machines: Iterable[str]) -> set[Process]:
    found = set()
    for machine in machines:
        listed = cluster.run_on(machine, "ps -ewwo pid=,args=")
        for pid, instance in re.findall(r"^ *(\d+) (?:python3 -X )?(outage_\w+/\d+) ", listed, re.MULTILINE):
            found.add(Process(instance, machine, int(pid)))
    return found


def find_wrong_counts(cluster: Cluster) -> str:
    counts = Counter(process.instance for process in list_processes(cluster, cluster.machines))
    return ", ".join(f"{instance} runs {counts[instance]} times" for instance in INSTANCES if counts[instance] != 1)


def find_missed_cron(cluster: Cluster, since: float) -> str:
    runs = [int(cluster.run_on(name, f"cat /var/tmp/{CRON} || true") or 0) for name in cluster.machines]
    return "" if max(runs) >= since else "the cron job does not run"


def start_failing_service(cluster: Cluster, machine: str) -> str:
    """Create a sound service on a machine that can start no task. Return its name after the first failure."""
    job = f"outage_pinned_{time.time_ns()}"
    outcome = submit(cluster, machine, "job create", job, machine)
    if outcome.status:
        raise Failed(f"no task can be created: {outcome.said[-300:]}")
    script = f"aurora job status {PREFIX}{job} | grep -E 'FAILED|LOST'"
    require(lambda: "no launch fails" if cluster.try_on(machine, script).status else "", f"on {machine}")
    return job


def try_new_task(cluster: Cluster, machine: str) -> str:
    """Start a task on a machine, and return the problem if the task does not run."""
    job = f"outage_probe_{time.time_ns()}"
    client = machine if machine in cluster.clients else cluster.clients[0]
    outcome = submit(cluster, client, "job create", job, machine)
    if outcome.status:
        return f"no task can be created: {outcome.said[-300:]}"
    problem = f"a new task does not run on {machine}"
    if not wait_until_right(lambda: problem if cluster.try_on(machine, f"rm /var/tmp/{job}").status else ""):
        return ""
    cluster.note(cluster.try_on(client, f"aurora job status {PREFIX}{job}; aurora job killall {PREFIX}{job}").said)
    return problem
