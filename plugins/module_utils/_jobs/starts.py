# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether a job has started. The module aurora_job, the playbook jobs and the client's --wait-until ask here. The client links this file.

A program that dies after its start is RUNNING for a moment too, so that state proves nothing.
"""

from __future__ import annotations

import itertools
from collections.abc import Iterable
from typing import Any, NamedTuple

STEADY, AFTER_CRASH = 5, 10  # seconds that a task must run
SHORT_LIFE = 60  # seconds: after such an early crash, the next task must also outlast the crashed one
MOST_CRASHES = 3  # in a row, of an instance that the scheduler would start again for ever
ENDED = ("FINISHED", "FAILED", "KILLED", "LOST")
Task = dict[str, Any]


class Verdict(NamedTuple):
    """The job has started if all lists are empty."""

    waiting: list[Task]  # active tasks that have not run long enough yet
    failed: list[Task]  # the last tasks of instances that have ended without success
    looping: list[Task]  # the last crash of each waiting instance that keeps crashing


def list_times(task: Task, status: str = "") -> list[float]:
    """Return the seconds of a task's events, or of those with this status, by the scheduler's clock."""
    events = task.get("taskEvents") or []
    return sorted(event["timestamp"] / 1000 for event in events if not status or event.get("status") == status)


def is_service(task: Task) -> bool:
    return bool(task["assignedTask"]["task"].get("isService"))


def has_crashed(task: Task) -> bool:
    return task["status"] in ("FAILED", "LOST") or (task["status"] == "FINISHED" and is_service(task))


def compute_proof(crashes: list[Task]) -> float:
    """Return how long a task must run after these crashes, of which the latest is first."""
    if not crashes:
        return STEADY
    began = list_times(crashes[0], "RUNNING")
    life = list_times(crashes[0])[-1] - began[0] if began else 0
    return max(AFTER_CRASH, life + STEADY if life < SHORT_LIFE else 0)


def judge_start(tasks: Iterable[Task], since: dict[str, float], now: float, must_finish: bool = False) -> Verdict:
    """Judge the instances of these tasks, ended ones included. must_finish does not apply to a service.

    since keeps when each task was first seen RUNNING, because the scheduler's clock may differ.
    """
    histories: dict[int, list[Task]] = {}
    for task in sorted(tasks, key=lambda task: (task["status"] not in ENDED, list_times(task))):
        histories.setdefault(task["assignedTask"]["instanceId"], []).insert(0, task)
    verdict = Verdict([], [], [])
    for _instance, (task, *before) in sorted(histories.items()):
        if task["status"] in ENDED:
            if task["status"] != "FINISHED" or is_service(task):
                verdict.failed.append(task)
            continue
        crashes, may_run = [*itertools.takewhile(has_crashed, before)], is_service(task) or not must_finish
        is_running = task["status"] == "RUNNING" and may_run
        if is_running and now - since.setdefault(task["assignedTask"]["taskId"], now) >= compute_proof(crashes):
            continue
        verdict.waiting.append(task)
        is_endless = is_service(task) or task["assignedTask"]["task"].get("maxTaskFailures") == -1
        if len(crashes) >= MOST_CRASHES and is_endless and may_run:
            verdict.looping.append(crashes[0])
    return verdict
