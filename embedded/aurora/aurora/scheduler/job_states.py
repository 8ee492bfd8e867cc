# SPDX-License-Identifier: GPL-3.0-or-later
"""The present state of a job, such as "1 of 3 running", from its tasks. Earlier runs and past crashes do not count."""

import collections
import time
from typing import Any, NamedTuple

from ..common.copies import is_copy
from ..common.reasons import summarize_reason
from ..common.states import ACTIVE, TERMINAL, WAITING

Fields = dict[str, Any]

TROUBLE = ("down", "crashing", "degraded", "failed", "pending")  # the worst first
STEADY = 60  # seconds for which a task must run before its instance's crashes are over
STOPPING = ("KILLING", "RESTARTING", "DRAINING")
WORDS = {"PENDING": "pending", "THROTTLED": "throttled", "ASSIGNED": "starting", "STARTING": "starting"}
WORDS |= dict.fromkeys(STOPPING, "stopping")


class JobState(NamedTuple):
    name: str
    counts: collections.Counter[str]  # of the instances, by their state in lower case
    wanted: int
    reason: str

    @property
    def is_trouble(self) -> bool:
        return self.name in TROUBLE

    @property
    def rank(self) -> int:
        return TROUBLE.index(self.name) if self.is_trouble else len(TROUBLE)


def read_last_time(task: Fields) -> int:
    return task["taskEvents"][-1]["timestamp"]


def has_finished_by_itself(task: Fields) -> bool:
    stopped = any(event["status"] in STOPPING for event in task["taskEvents"])
    return task["status"] == "FINISHED" and not stopped


def has_quit(task: Fields) -> bool:
    return has_finished_by_itself(task) and task["assignedTask"]["task"]["isService"]


def has_succeeded(task: Fields) -> bool:
    return has_finished_by_itself(task) and not task["assignedTask"]["task"]["isService"]


def is_crashing(task: Fields) -> bool:
    is_steady = task["status"] == "RUNNING" and time.time() - read_last_time(task) / 1000 > STEADY
    return task["flaps"] > 0 and task["status"] not in STOPPING and not is_steady


def find_failure(ended: list[Fields]) -> Fields | None:
    """Return the task that has failed last, and its reason. A service that ends by itself has failed too."""
    failed = [task for task in ended if task["status"] in ("FAILED", "LOST") or has_quit(task)]
    if not (task := max(failed, key=read_last_time, default=None)):
        return None
    reason = "The service ended by itself" if has_quit(task) else summarize_reason(task)
    return {"task": task, "reason": reason or task["status"]}


def list_ended_instances(active: list[Fields], ended: list[Fields]) -> list[Fields]:
    """Return the last task of each instance that has ended for good in the present or last run. A running service has none."""
    if not ended or (active and active[0]["assignedTask"]["task"]["isService"]):
        return []
    ancestors = {task["assignedTask"]["taskId"]: task for task in ended}
    first = active[0] if active else max(ended, key=read_last_time)
    while first.get("ancestorId") in ancestors:
        first = ancestors.pop(first["ancestorId"])
    last = {task["assignedTask"]["instanceId"]: task for task in [*sorted(ended, key=read_last_time), *active]}
    states = ("FINISHED", "FAILED") if active else TERMINAL
    began = first["taskEvents"][0]["timestamp"]
    return [task for task in last.values() if task["status"] in states and read_last_time(task) >= began]


def count_wanted(tasks: list[Fields], going: list[Fields]) -> int:
    """Return how many instances a job has, including the instances that an update has yet to start."""
    instances = {task["assignedTask"]["instanceId"] for task in tasks}
    for update in going:
        before = {instance for group, _config in update["before"] for instance in group}
        instances |= before if update["back"] else {*update["instances"]} - {*update["remove"]}
    return len(instances)


def name_service(active: list[Fields], wanted: int, is_updating: bool) -> str:
    running = sum(task["status"] == "RUNNING" for task in active)
    if not is_updating and any(task["status"] == "KILLING" for task in active):
        wanted = sum(task["status"] != "KILLING" for task in active)  # the others are meant to go
    if not running:
        return "down" if wanted else "stopping"
    if any(map(is_crashing, active)):
        return "crashing"
    if is_updating:
        return "updating"
    return "degraded" if running < wanted else "running"


def name_run(active: list[Fields], over: list[Fields]) -> str:
    """Return the state of a one-off job, of a cron job, or of a service without active tasks."""
    if not active and any(task["assignedTask"]["task"]["isService"] for task in over):
        return "stopped"
    if any(task["status"] == "FAILED" for task in over):
        return "ended" if is_copy(over[0]["assignedTask"]["task"]) else "failed"  # `job run` reports that itself
    if any(map(is_crashing, active)):
        return "crashing"
    if active:
        return "pending" if all(task["status"] in WAITING for task in active) else "running"
    if not over:
        return "scheduled"
    return "finished" if all(map(has_succeeded, over)) else "stopped"


def judge_job(tasks: list[Fields], updates: list[Fields], reasons: dict[str, str]) -> JobState:
    """updates are as the pages describe them, and reasons say why tasks are pending."""
    active, ended = ([task for task in tasks if task["status"] in states] for states in (ACTIVE, TERMINAL))
    going = [update for update in updates if update["going"]]
    over = [] if going else list_ended_instances(active, ended)
    wanted = count_wanted(active + over, going)
    if going or any(task["assignedTask"]["task"]["isService"] for task in active):
        name = name_service(active, wanted, bool(going))
    else:
        name = name_run(active, over)
    counts = collections.Counter(WORDS.get(task["status"], task["status"].lower()) for task in active + over)
    replaced = {task.get("ancestorId") for task in active if task["status"] != "RUNNING" or is_crashing(task)}
    failure = find_failure(over + [task for task in ended if task["assignedTask"]["taskId"] in replaced])
    waits = next(filter(None, (reasons.get(task["assignedTask"]["taskId"]) for task in active)), "")
    return JobState(name, counts, wanted, waits or (failure["reason"] if failure and name in TROUBLE else ""))
