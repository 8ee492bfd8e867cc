# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The tasks that a drain moves: which they are, and what becomes of them."""

from __future__ import annotations

import time
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._agents.capacity import open_to_tasks
from ansible_collections.aurora.cluster.plugins.module_utils._agents.job_data import JOB, meets_constraints
from ansible_collections.aurora.cluster.plugins.module_utils._agents.maintenance import Aurora, Refused
from ansible_collections.aurora.cluster.plugins.module_utils._agents.reconciliation import ACTIVE
from ansible_collections.aurora.cluster.plugins.module_utils._controls import remove_controls

Fields = dict[str, Any]
WORKING = ("ASSIGNED", "STARTING", "RUNNING")
MOVING = (*WORKING, "PARTITIONED", "DRAINING")
PAUSE = 2
RECENT = 300  # seconds after a restart in which a job counts as failing, as in the schedulers' test for flapping
STEADY, STEADY_AFTER_FAILURE = 10, 60  # seconds that a moved service must run
BRIEF_WAIT = 30  # seconds to wait for a task that is only reported


def name_job(task: Fields) -> str:
    return JOB.format_map(task["assignedTask"]["task"]["job"])


def name_instance(task: Fields) -> str:
    return f"{name_job(task)}/{task['assignedTask'].get('instanceId', 0)}"


def has_crashed(task: Fields) -> bool:
    """A service must not end at all."""
    is_service = task["assignedTask"]["task"].get("isService", False)
    return task["status"] == "FAILED" or (task["status"] == "FINISHED" and is_service)


def find_age(task: Fields) -> float:
    """Return the seconds since a task got its agent."""
    times = [event["timestamp"] / 1000 for event in task["taskEvents"] if event["status"] in WORKING]
    return max(0, time.time() - times[0]) if times else 0


def summarize(task: Fields) -> Fields:
    assigned = task["assignedTask"]
    return {
        "id": assigned["taskId"],
        "ancestor": task.get("ancestorId"),
        "name": name_instance(task),
        "job": assigned["task"]["job"],
        "agent": assigned.get("slaveHost", ""),
        "service": assigned["task"].get("isService", False),
        "status": task["status"],
        "since": task["taskEvents"][-1]["timestamp"],
        "age": round(find_age(task)),
    }


def list_tasks(aurora: Aurora, agents: list[str]) -> list[Fields]:
    """Return a summary of each task that a drain of the agents would move."""
    return [*map(summarize, aurora.list_tasks(slaveHosts=agents, statuses=list(MOVING)))] if agents else []


def list_failing(aurora: Aurora) -> list[str]:
    """Return all instances of the jobs of which an instance waits, or has just been restarted after a crash."""
    tasks = aurora.list_tasks(statuses=ACTIVE)
    jobs = {name_job(task) for task in tasks if task["status"] in ("PENDING", "THROTTLED")}
    if ancestors := [task["ancestorId"] for task in tasks if task.get("ancestorId") and find_age(task) < RECENT]:
        jobs |= {name_job(task) for task in aurora.list_tasks(taskIds=ancestors) if has_crashed(task)}
    return sorted({name_instance(task) for task in tasks if name_job(task) in jobs})


def describe_ages(tasks: list[Fields]) -> str:
    """Return 'etl/prod/load/3 on agent1 (12 min old)' for each summary."""
    words = []
    for task in sorted(tasks, key=lambda task: task["name"]):
        age = f"{task['age']} s" if task["age"] < 120 else f"{task['age'] // 60} min"
        words.append(f"{task['name']} on {task['agent']} ({age} old)")
    return ", ".join(words)


def has_place(task: Fields, tasks: list[Fields], agents: list[Fields]) -> bool:
    """Return whether the constraints of a waiting task seem to allow one of the open agents."""
    config = task["assignedTask"]["task"]
    allowed = {agent["hostname"] for agent in agents if open_to_tasks(agent) and meets_constraints(agent, config)}
    if any(each["constraint"].get("limit") == {"limit": 1} for each in config.get("constraints") or []):
        others = [other for other in tasks if other["status"] in WORKING and name_job(other) == name_job(task)]
        allowed -= {other["assignedTask"].get("slaveHost") for other in others}
    return bool(allowed)


def describe_problem(task: Fields, crashes: list[Fields], reasons: dict[str, str]) -> str:
    words = ": ".join(filter(None, [task["status"], reasons.get(task["assignedTask"]["taskId"])]))
    if crashes:
        last = crashes[-1]
        message = " ".join(remove_controls(last["taskEvents"][-1].get("message") or last["status"]).split())
        words += f"; it ended on {last['assignedTask'].get('slaveHost')} after its move: {message}"
    return words


class Watch:
    """Follows the moved instances. moved: summaries, of which the `required` ones get the whole time limit, and the `failing` ones no time."""

    def __init__(self, aurora: Aurora, moved: list[Fields], agents: list[Fields], timeout: int) -> None:
        self.aurora, self.moved, self.agents, self.timeout = aurora, moved, agents, timeout
        self.began = time.monotonic()
        self.running_since: dict[str, float] = {}  # by our own clock, because the scheduler's may differ

    def wait(self) -> dict[str, str]:
        """Return instance -> its state, for the instances that do not run in the end."""
        while True:
            try:
                problems, has_hope = self.inspect()
            except Refused as error:
                problems = {moved["name"]: f"unknown: {error}" for moved in self.moved}
                has_hope = any(map(self.has_time, self.moved))
            if not has_hope:
                return problems
            time.sleep(PAUSE)

    def has_time(self, moved: Fields, runs: bool = False) -> bool:
        """A short time limit must not fail a service only because it cannot yet count as steady."""
        longest = max(self.timeout, STEADY_AFTER_FAILURE + 2 * PAUSE) if runs else self.timeout
        limit = longest if moved["required"] else min(self.timeout, BRIEF_WAIT)
        return not moved["failing"] and time.monotonic() - self.began < limit

    def is_steady(self, task: Fields, crashes: list[Fields]) -> bool:
        since = self.running_since.setdefault(task["assignedTask"]["taskId"], time.monotonic())
        return time.monotonic() - since >= (STEADY_AFTER_FAILURE if crashes else STEADY)

    def inspect(self) -> tuple[dict[str, str], bool]:
        """Return the problems, and whether more waiting can change them."""
        jobs = {moved["name"].rpartition("/")[0]: moved["job"] for moved in self.moved}
        tasks = self.aurora.list_tasks(jobKeys=list(jobs.values()), statuses=[*ACTIVE, "FAILED", "FINISHED"])
        by_instance: dict[str, list[Fields]] = {}
        for task in sorted(tasks, key=lambda task: (task["status"] in ACTIVE, task["taskEvents"][0]["timestamp"])):
            by_instance.setdefault(name_instance(task), []).append(task)
        found, has_hope = {}, False
        for moved in self.moved:
            history = by_instance.get(moved["name"], [])
            later = [
                task
                for task in history
                if task["status"] in ACTIVE or task["taskEvents"][-1]["timestamp"] >= moved["since"]
            ]
            if not later or (later[-1]["status"] == "FINISHED" and not moved["service"]):
                continue  # it is done, or somebody has killed it
            task = later[-1]
            crashes = [each for each in later if has_crashed(each) and each["assignedTask"]["taskId"] != moved["id"]]
            if task["status"] not in ACTIVE:
                if crashes and not moved["service"]:
                    found[moved["name"]] = task, crashes
                continue
            if task["status"] == "RUNNING" and (not moved["service"] or self.is_steady(task, crashes)):
                continue
            if task["status"] != "RUNNING" or crashes:
                found[moved["name"]] = task, crashes
            if moved["required"] or task["status"] != "PENDING" or has_place(task, tasks, self.agents):
                has_hope = has_hope or self.has_time(moved, task["status"] == "RUNNING")
        pending = self.aurora.ask("getPendingReason", query={}) if found and not has_hope else {}
        reasons = {row["taskId"]: row.get("reason", "") for row in pending.get("reasons", [])}
        return {name: describe_problem(*problem, reasons) for name, problem in found.items()}, has_hope
