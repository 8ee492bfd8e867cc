# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the signs that the cluster's work suffers. A symptom says what was seen, and names no cause."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils import _leader
from ansible_collections.aurora.cluster.plugins.module_utils._agents.responses import Responses, add_responses
from ansible_collections.aurora.cluster.plugins.module_utils._agents.routes import TABLE, fetch_page, list_empty_routes
from ansible_collections.aurora.cluster.plugins.module_utils._look.cluster_health import REQUEST_ERRORS
from ansible_collections.aurora.cluster.plugins.module_utils._look.framework import LASTING, name_instance

# The first event of a task that replaces a short-lived task. The delay doubles with each crash in a row.
PENALTY = re.compile(r"penalized for ([0-9.]+) (ms|seconds)")


@dataclass
class Symptom:
    kind: str  # route, requests, inactive_agent, awaited_agent, crashing or waiting
    text: str
    job: str = ""
    machine: str = ""
    route: str = ""


@dataclass
class Work:
    symptoms: list[Symptom] = field(default_factory=list)
    unchecked: list[str] = field(default_factory=list)  # what could not be asked, and why
    empty_routes: list[str] = field(default_factory=list)  # at any balancer, also without a job
    responses: dict[str, dict[str, int | None]] = field(default_factory=dict)  # by route


@dataclass
class WaitingTask:
    job: str
    instance: str
    waited: float  # seconds
    penalty: float  # seconds
    is_throttled: bool


def count_tasks(number: int) -> str:
    return "1 task" if number == 1 else f"{number} tasks"


def read_waiting_task(task: Mapping[str, Any], now: float) -> WaitingTask:
    assigned, first = task["assignedTask"], task["taskEvents"][0]
    penalty = 0.0
    if found := PENALTY.search(first.get("message") or ""):
        penalty = float(found[1]) / (1000 if found[2] == "ms" else 1)
    job = "{role}/{environment}/{name}".format_map(assigned["task"]["job"])
    waited = now - first["timestamp"] / 1000
    return WaitingTask(job, name_instance(assigned["taskId"]), waited, penalty, task["status"] == "THROTTLED")


def ask_waiting_tasks(
    schedulers: list[dict[str, Any]], seen: Mapping[str, Any], now: float, work: Work
) -> list[WaitingTask]:
    """Ask the leading scheduler once, and only if it counts waiting tasks."""
    proxy_ports = {member["host"]: member.get("proxy_port") for member in schedulers}
    for host, answer in seen["members"].get("aurora_scheduler", {}).items():
        if count := sum(answer.get("waiting", {}).values()):
            query = {"statuses": ["PENDING", "THROTTLED"]}
            try:
                found = _leader.ask(
                    host, answer["port"], "getTasksWithoutConfigs", {"query": query}, proxy_ports.get(host)
                )
                return [read_waiting_task(task, now) for task in found["tasks"]]
            except (_leader.Absent, _leader.Declined, *REQUEST_ERRORS) as error:
                work.unchecked.append(
                    f"the scheduler counts {count_tasks(int(count))} as waiting. How long is unknown: {error}"
                )
            break
    return []


def find_task_symptoms(seen: Mapping[str, Any], waiting: list[WaitingTask]) -> list[Symptom]:
    """Return the symptoms of crashing and of waiting tasks, counted by job."""
    # The master also remembers the crashes of a job that was killed since.
    present = {task.instance for task in waiting} | {name_instance(task["id"]) for task in seen["tasks"]}
    crashing = {instance: job for instance, job in seen.get("crash_loops", {}).items() if instance in present}
    waits: dict[str, list[float]] = {}
    delayed: Counter[str] = Counter()
    for task in waiting:
        if task.waited >= task.penalty + LASTING:  # something else than its crashes holds the task back
            crashing.pop(task.instance, None)
        if task.instance in crashing:
            continue
        # A new master knows no ended tasks. But the delay is no proof of crashes: upstream also counts a lost machine, and old crashes.
        if task.is_throttled and task.penalty >= LASTING:
            delayed[task.job] += 1
        elif task.waited >= LASTING:
            waits.setdefault(task.job, []).append(task.waited)
    found = []
    for job, count in sorted(Counter(crashing.values()).items()):
        found.append(Symptom("crashing", f"{job}: {count_tasks(count)} kept crashing in the last minutes", job))
    for job, count in sorted(delayed.items()):
        found.append(Symptom("crashing", f"{job}: Aurora delays {count_tasks(count)} by minutes for flapping", job))
    for job, times in sorted(waits.items()):
        text = f"{job}: {count_tasks(len(times))} waiting to start, the oldest for {max(times) // 60:.0f} minutes"
        found.append(Symptom("waiting", text, job))
    return found


def find_agent_symptoms(seen: Mapping[str, Any]) -> list[Symptom]:
    """A machine can have an active agent and an inactive one, so the id counts."""
    counts = Counter(task["agent_id"] for task in seen["tasks"])
    found = []
    for agent in seen["agents"]:
        if not agent["active"] and not agent["drained"] and (count := counts[agent["id"]]):
            text = f"{agent['name']}: the master lists {count_tasks(count)} on the inactive agent {agent['id']}"
            found.append(Symptom("inactive_agent", text, machine=agent["name"]))
    for agent in seen.get("awaited", []):
        text = (
            f"{agent['name']}: the master still waits for the agent {agent['id']}. "
            f"In all, it lacks {count_tasks(agent['lacking'])} that the scheduler calls running"
        )
        found.append(Symptom("awaited_agent", text, machine=agent["name"]))
    return found


def check_routes(
    balancer: Mapping[str, Any],
    routes: list[dict[str, Any]],
    jobs: set[str],
    knows_jobs: bool,
    responses: dict[str, Responses],
    work: Work,
) -> None:
    """jobs: the jobs that have a task. knows_jobs: whether there can be no others."""
    host = balancer["host"]
    try:
        table = fetch_page(balancer, TABLE)
        empty = list_empty_routes(balancer, routes, table)
        add_responses(responses, balancer, routes, table)
    except REQUEST_ERRORS as error:
        work.unchecked.append(f"{host}: the balancer's routes are unknown: {error}")
        return
    for route, reason in empty:
        name, job = route["name"], route["job"]
        work.empty_routes.append(name)
        text = f"{host}: the route {name} has no healthy instance at this balancer"
        if reason or job in jobs:
            reason = reason or f"HAProxy has no instance of {job} that is announced and enabled"
            work.symptoms.append(Symptom("route", f"{text}. {reason}", job, host, name))
        elif not knows_jobs:
            work.unchecked.append(f"{text}. Whether {job} has tasks is unknown")


def check_responses(routes: list[dict[str, Any]], responses: Mapping[str, Responses], work: Work) -> None:
    explained = {symptom.route for symptom in work.symptoms}
    for route in routes:
        name, job = route["name"], route["job"]
        if found := responses.get(name):
            work.responses[name] = found.summarize()
            if found.is_failing and name not in explained:
                share = f"{found.errors} of {found.count} responses in the last minute had status 500 or above"
                work.symptoms.append(Symptom("requests", f"{job}: the route {name} fails: {share}", job, route=name))


def examine_work(
    members: Mapping[str, list[dict[str, Any]]], routes: list[dict[str, Any]], seen: Mapping[str, Any], now: float
) -> Work:
    """members: see the module cluster_state. seen: what cluster_health.see returned for these members."""
    work = Work()
    waiting = ask_waiting_tasks(members.get("aurora_scheduler", []), seen, now, work)
    jobs = {task["name"] for task in seen["tasks"]} | {task.job for task in waiting}
    runs_tasks = any(answer.get("running") for answer in seen["members"].get("aurora_scheduler", {}).values())
    knows_jobs = ("mesos_master" in members and not seen.get("awaited")) or not runs_tasks
    responses: dict[str, Responses] = {}
    for balancer in members.get("cluster_balancer", []) if routes else []:
        if seen["members"]["cluster_balancer"][balancer["host"]]["mode"] not in ("down", "silent", "unknown"):
            check_routes(balancer, routes, jobs, knows_jobs, responses, work)
    check_responses(routes, responses, work)
    work.symptoms += find_agent_symptoms(seen) + find_task_symptoms(seen, waiting)
    return work
