# SPDX-License-Identifier: GPL-3.0-or-later
"""The jobs and data that a cluster of any release holds, and what an upgrade has lost of them."""

from __future__ import annotations

import hashlib
import json
from typing import Any

from taking_over.commands import Failed, Operator, ask, run_on, wait_until_right
from taking_over.inventory import MACHINES, MASTER, TOOLS

JOBS = r"""
def task(name, cmdline, cpu):
  return Task(name=name, processes=[Process(name=name, cmdline=cmdline)], resources=Resources(cpu=cpu, ram=16*MB, disk=16*MB))

common = dict(cluster='example', role='www-data', environment='prod')
jobs = [
  Service(name='beating', instances=BEATING, task=task('beating', 'while :; do echo $$ $(date +%s) >>beats; sleep 1; done', 0.05), **common),
  Job(name='done', task=task('done', 'true', 0.05), **common),
  Service(name='waiting', task=task('waiting', 'true', 64), **common),
  Job(name='chatty', task=task('chatty', 'seq 5000000; sleep 10', 0.05), **common),
]
"""
JOB_FILE = "/srv/jobs.aurora"
OWN_NAME = "192.0.2.77 printer"  # the user's line in each hosts file
STATES = {"beating": "RUNNING", "done": "FINISHED", "waiting": "PENDING"}
BEATING = 3  # instances
Seen = dict[str, dict[str, Any]]


def look(operator: Operator) -> Seen:
    """Return what must stay as it is."""
    seen: Seen = ask(TOOLS, "cluster", MASTER, operator.scheme)
    for machine in MACHINES:
        for kind, found in ask(machine, "machine").items():
            seen.setdefault(kind, {}).update({f"{machine}: {what}": value for what, value in found.items()})
    files = [file for file in operator.secrets.glob("*") if file.is_file()]
    seen["secrets"] = {file.name: hashlib.sha256(file.read_bytes()).hexdigest() for file in files}
    if ".inventory" in seen["secrets"]:  # 3.0.0 adds the cluster's name, as a second line
        record = (operator.secrets / ".inventory").read_text(encoding="utf-8")
        seen["secrets"][".inventory"] = record.strip().removesuffix("\nexample")
    return seen


def select_kept_by_secure(seen: Seen) -> Seen:
    """`secure` moves the tasks, gives the agents new ids, and closes the scheduler's znodes. compare_states checks the tasks."""
    kept = {kind: things for kind, things in seen.items() if kind not in ("agents", "tasks", "processes")}
    znodes = {path: content for path, content in seen["znodes"].items() if "/replicated-log/" not in path}
    return kept | {"znodes": znodes}


def list_lost(before: Seen, after: Seen) -> list[str]:
    return [
        f"{kind}: {what} was {value!r} and is {after[kind].get(what)!r}"
        for kind, things in before.items()
        if kind != "pauses"
        for what, value in things.items()
        if after[kind].get(what) != value
    ]


def compare_states(before: Seen, after: Seen) -> list[str]:
    """Return a problem unless the instances keep their states, also in other tasks. A task's id ends with a UUID."""
    states = []
    for seen in (before, after):
        tasks = [(task.rsplit("-", 5)[0], what.split()[0]) for task, what in seen["tasks"].items()]
        states.append(sorted(task for task in tasks if task[1] in STATES.values()))
    return [] if states[0] == states[1] else [f"the instances were {states[0]}, and are {states[1]}"]


def fill_cluster(operator: Operator) -> None:
    """Use the cluster as somebody who has data and jobs there."""

    def find_unsettled_jobs() -> str:
        seen = look(operator)
        states = {
            name: {what.split()[0] for task, what in seen["tasks"].items() if f"-{name}-" in task} for name in STATES
        }
        if states == {name: {state} for name, state in STATES.items()} and len(seen["processes"]) == BEATING:
            return ""
        return f"the jobs did not come as far as {STATES}: {states}"

    ask(TOOLS, "fill", MASTER)
    for machine in MACHINES:
        run_on(machine, f"echo {OWN_NAME} >>/etc/hosts")
    run_on(TOOLS, f"cat >{JOB_FILE}", given=f"BEATING = {BEATING}\n{JOBS}")
    for name in STATES:
        run_on(TOOLS, "aurora", "job", "create", f"example/www-data/prod/{name}", JOB_FILE)
    wait_until_right(find_unsettled_jobs)


def update_unchanged_job() -> None:
    """Update a job with the file that it came from, which is no reason to restart a task."""
    run_on(TOOLS, "aurora", "update", "start", "example/www-data/prod/beating", JOB_FILE)


def list_running(key: str) -> set[str]:
    found = json.loads(run_on(TOOLS, "aurora", "job", "status", "--write-json", key))
    return {task["assignedTask"]["taskId"] for job in found for task in job["active"] if task["status"] == "RUNNING"}


def restart_jobs(before: Seen) -> None:
    """Give every job new tasks. Running tasks keep their executor, so only new tasks show what an upgrade has broken."""
    for key in run_on(TOOLS, "aurora", "job", "list", "example").split():
        running = list_running(key)
        if running.isdisjoint(before["tasks"]):  # the job is pending, or a feature or `secure` has restarted it
            continue
        run_on(TOOLS, "aurora", "job", "restart", "--watch-secs=5", key)
        if len(new := list_running(key) - running) != len(running):
            raise Failed(f"{key} had {len(running)} running tasks, and has {len(new)} new ones after a restart")
    for name in ("done", "chatty"):  # the executors up to 1.1.0 end the second job for its output
        run_on(TOOLS, "aurora", "job", "create", "--wait-until=FINISHED", f"example/www-data/prod/{name}", JOB_FILE)
