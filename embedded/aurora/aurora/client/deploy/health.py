# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the tasks of a job work. Pure: it asks nobody."""

from typing import Any

from ..commands.command import last_event

FLAPPING = 300  # seconds: a task that fails sooner will probably fail again
CRASHED = "after a failure"
Plain = dict[str, Any]


def count_seconds(task: Plain, now: float) -> float:
    """Return how long a task has run."""
    began = [event["timestamp"] for event in task.get("taskEvents", []) if event["status"] == "RUNNING"]
    end = now if task["status"] == "RUNNING" else last_event(task).get("timestamp", 0) / 1000
    return max(0.0, end - began[0] / 1000) if began else 0


def may_be_restarting(task: Plain, now: float) -> bool:
    return "ancestorId" in task and (task["status"] != "RUNNING" or count_seconds(task, now) < 2 * FLAPPING)


def describe_task(task: Plain, known: dict[str, Plain], now: float, steady: float) -> str:
    """Return why a task does not count as healthy, or an empty string. known has ended tasks by their ids."""
    before, ran = known.get(task.get("ancestorId", "")), count_seconds(task, now)
    crashed = before is not None and before["status"] in (
        "FAILED",
        "FINISHED",
    )  # only a service follows a finished task
    if task["status"] == "FINISHED":
        return ""
    if task["status"] != "RUNNING":
        return f"is {task['status']}{f' {CRASHED}' if crashed else ''}"
    # A crashing service is RUNNING most of the time, so a task must clearly outlast the task that it replaces.
    if before and crashed and (last := count_seconds(before, now)) < FLAPPING and ran < 1.5 * last + steady:
        return f"has just restarted {CRASHED}"
    return "has just started" if ran < steady else ""


def describe_job(tasks: dict[int, Plain], known: dict[str, Plain], now: float, steady: float = 0) -> str:
    """Return which instances are not healthy, or an empty string."""
    found = [
        f"instance {i} {why}" for i, task in sorted(tasks.items()) if (why := describe_task(task, known, now, steady))
    ]
    return ", ".join(found[:2]) + (f", and {len(found) - 2} more" if found[2:] else "")
