# SPDX-License-Identifier: GPL-3.0-or-later
"""How long the tasks of jobs have been up, and what would become of that if hosts went down: `aurora sla` and maintenance."""

import argparse
import math
import re
import time
from typing import Any, NamedTuple

from ..client import Api
from .command import LIVE, Command, Task

SECONDS = {"d": 86400, "h": 3600, "m": 60, "s": 1}
NAMES = {"d": "days", "h": "hrs", "m": "mins", "s": "secs"}


class Fate(NamedTuple):
    """What a job would have left without some hosts."""

    job: str
    percentage: float  # of its tasks that would have been up for the wanted time
    safe: bool
    wait: float | None  # seconds until it would be safe; None where it never is


def duration(text: str) -> int:
    """Seconds of 1d3h45m30s, in which each part may be missing."""
    text = text.strip()
    found = re.fullmatch(r"(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?", text)
    if not text or not found:
        raise argparse.ArgumentTypeError(f"invalid duration {text!r}: expected a value such as 30m, 2h or 1d3h45m")
    return sum(int(found[i] or 0) * size for i, size in enumerate(SECONDS.values(), 1))


def shown(seconds: int) -> str:
    """7 days, 54 hrs, 3 mins: in the largest unit without a rest."""
    unit = next(name for name, size in SECONDS.items() if seconds % size == 0)
    return f"{seconds // SECONDS[unit]} {NAMES[unit]}"


def durations(text: str) -> list[int]:
    return sorted(map(duration, text.split(",")))


def percentage(text: str) -> float:
    if not 0 < (number := float(text)) <= 100:
        raise argparse.ArgumentTypeError(f"{text} must be greater than 0 and at most 100")
    return number


def percentiles(text: str) -> list[float]:
    numbers = sorted(map(percentage, text.split(",")), reverse=True)
    if numbers[0] == 100:
        raise argparse.ArgumentTypeError("a percentile must be less than 100")
    return numbers


def uptimes(tasks: list[Task], now: float) -> list[int]:
    """Seconds since each task first ran, those of the youngest first."""
    begun = {}
    for task in tasks:
        if ran := [event["timestamp"] for event in task["taskEvents"] if event["status"] == "RUNNING"]:
            begun[task["assignedTask"]["instanceId"]] = math.floor(now - min(ran) / 1000)
    return sorted(begun.values())


def up(found: list[int], seconds: int, total: int | None = None) -> float:
    """The percentage of tasks that have been up for so long."""
    total = total or len(found)
    return 100 * sum(one >= seconds for one in found) / total if total else 0


def job_uptimes(command: Command) -> list[int]:
    if not (tasks := command.tasks(statuses=LIVE)):
        command.require_job()
    return uptimes(tasks, time.time())


def task_up_count(command: Command) -> None:
    found = job_uptimes(command)
    for seconds in command.options.durations:
        print(f"{shown(seconds)}\t- {up(found, seconds):.2f} %")


def job_uptime(command: Command) -> None:
    found = job_uptimes(command)
    for percentile in command.options.percentiles:
        index = len(found) - math.floor(percentile / 100 * len(found)) - 1
        print(f"{percentile} percentile\t- {found[index] if 0 <= index < len(found) else 0} seconds")


# --- without some hosts ----------------------------------------------------------------------------------------------


class Domain:
    """The production jobs of a cluster that have so many instances, or those of them that have tasks on these hosts."""

    def __init__(self, api: Api, least: int, hosts: list[str] | None = None) -> None:
        self.now, self.jobs = time.time(), dict[str, list[Task]]()
        query: dict[str, Any] = {"statuses": LIVE}
        if hosts:
            there = api.call("getTasksWithoutConfigs", query={**query, "slaveHosts": hosts}).get("tasks", [])
            keys = {tuple(task["assignedTask"]["task"]["job"].items()) for task in there}
            if not keys:
                return
            query["jobKeys"] = [dict(key) for key in keys]
        for task in api.call("getTasksWithoutConfigs", query=query).get("tasks", []):
            config = task["assignedTask"]["task"]
            if config.get("production"):
                name = "/".join([api.cluster, *(config["job"][part] for part in ("role", "environment", "name"))])
                self.jobs.setdefault(name, []).append(task)
        self.jobs = {name: tasks for name, tasks in self.jobs.items() if len(tasks) >= least}

    def hosts(self) -> list[str]:
        return sorted(
            {task["assignedTask"].get("slaveHost", "") for tasks in self.jobs.values() for task in tasks} - {""}
        )

    def without(self, hosts: set[str], wanted: dict[str, tuple[float, int]], default: tuple[float, int]) -> list[Fate]:
        """What becomes of each job with tasks there. wanted: job -> (percentage, seconds), where it is no default."""
        fates = []
        for name, tasks in sorted(self.jobs.items()):
            left = [task for task in tasks if task["assignedTask"].get("slaveHost") not in hosts]
            if len(left) == len(tasks):
                continue
            least, seconds = wanted.get(name, default)
            found = uptimes(left, self.now)
            have, index = up(found, seconds, len(tasks)), len(found) - math.ceil(len(tasks) * least / 100)
            wait = None if not 0 <= index < len(found) else max(0, seconds - found[index])
            fates.append(Fate(name, have, have >= least, 0 if have >= least else wait))
        return fates
