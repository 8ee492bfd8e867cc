# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of a one-off job's last run, which outlasts the scheduler's memory of its tasks. Pure: it asks nobody.

A record is {"digest", "started" (milliseconds), "instances", "end"}, and since 3.0.0 "newest": when its last task was created.
Later releases must read it, and compute the same digest.
"""

import hashlib
import json
import math
from typing import Any

from ...common.states import TERMINAL, WAITING
from ..commands.command import created, group_by_instance, instance_of, last_event, moment
from ..job_files.job_text import NOT_THE_TASKS
from ..job_files.packed_text import show_files
from ..job_files.structures import STRUCTURES, structure_of

FINISHED, FAILED, KILLED, UNKNOWN, PENDING = "finished", "failed", "killed", "unknown", "pending"
ENDS = {
    FINISHED: "has finished",
    FAILED: "has failed",
    KILLED: "was killed",
    UNKNOWN: "its end is unknown",
    PENDING: "was last seen PENDING, so it may have been killed before it ran",
}
FIELDS = {"digest": str, "started": int, "instances": int, "end": str}
ONE_LAUNCH = 1000  # milliseconds in which a scheduler creates the tasks of a job
Plain = dict[str, Any]


def drop_defaults(kind: str, value: Any) -> Any:
    if isinstance(value, list):
        return [drop_defaults(kind[1:-1], item) for item in value]
    if not (name := structure_of(kind, value)):
        return value
    fields = STRUCTURES[name]
    given = {key: drop_defaults(fields[key]["type"], item) for key, item in value.items()}
    return {key: item for key, item in given.items() if item != fields[key].get("default")}


def compute_digest(job: Plain) -> str:
    """Defaults are left out, so that a setting which a later release adds runs no job again."""
    settings = drop_defaults("Job", {name: value for name, value in job.items() if name not in NOT_THE_TASKS})
    return hashlib.sha256(json.dumps(show_files(settings), sort_keys=True).encode()).hexdigest()


def parse(data: bytes | None) -> Plain:
    """Return a stored record, or {} if it is damaged."""
    try:
        record = json.loads(data or b"")
        is_whole = all(isinstance(record[name], kind) for name, kind in FIELDS.items()) and record["end"] in ENDS
        is_whole = is_whole and isinstance(record.get("newest", 0), int)
    except (ValueError, LookupError, TypeError):
        return {}
    return record if is_whole else {}


def split_runs(tasks: list[Plain]) -> list[list[Plain]]:
    """Return the tasks of each run, the oldest first. A run begins when all earlier tasks have ended, unlike `job add`."""
    found, busy_until = [list[Plain]()], 0.0
    for task in sorted(tasks, key=created):
        if found[-1] and not task.get("ancestorId") and created(task) > busy_until:
            found.append([])
        found[-1].append(task)
        busy_until = max(busy_until, last_event(task).get("timestamp", 0) if task["status"] in TERMINAL else math.inf)
    return found if tasks else []


def list_last_run(tasks: list[Plain]) -> list[Plain]:
    """Return the last task of each instance of the last run."""
    return [history[-1] for run in split_runs(tasks)[-1:] for history in group_by_instance(run).values()]


def read_newest(record: Plain) -> int:
    return record["newest" if "newest" in record else "started"]


def is_current(record: Plain, tasks: list[Plain]) -> bool:
    """Return whether no task is active, or newer than the record."""
    return all(task["status"] in TERMINAL and created(task) <= read_newest(record) for task in tasks)


def make_record(digest: str, count: int, tasks: list[Plain], old: Plain) -> Plain:
    """Return the record of a job with count instances, of which the scheduler knows these tasks."""
    last, newest = list_last_run(tasks), max(map(created, tasks))
    launches = [created(task) for task in tasks if not task.get("ancestorId")]
    same = old.get("digest") == digest
    started = max(launches, default=old["started"] if same else min(map(created, tasks)))
    if same and started <= old["started"] and len(last) < old["instances"]:
        return old  # the scheduler has forgotten some instances, and the failed one may be among them
    if same and old["end"] == FINISHED and newest <= read_newest(old):
        return old  # the file has more instances now, or the tasks are from a backup
    if old.get("started", 0) > newest + ONE_LAUNCH:  # a restore has brought back an earlier run
        return old
    statuses = {task["status"] for task in last}
    has_finished = statuses == {"FINISHED"} and {*range(count)} <= {*map(instance_of, last)}
    end = FAILED if "FAILED" in statuses else FINISHED if has_finished else UNKNOWN
    if statuses <= {*WAITING}:  # if these are killed, the scheduler forgets them immediately
        end = PENDING
    return {"digest": digest, "started": started, "newest": newest, "instances": len(last), "end": end}


def knows_more(record: Plain, tasks: list[Plain]) -> bool:
    """Return whether a record counts in place of these tasks, because they are from a backup, or some are pruned."""
    if not record or not is_current(record, tasks):
        return False
    if record["end"] not in (FINISHED, FAILED):
        return bool(record["started"] > max(map(created, tasks)) + ONE_LAUNCH)
    theirs = make_record(record["digest"], record["instances"], tasks, {})
    return any(theirs[name] != record[name] for name in FIELDS)


def proves_success(record: Plain | None, job: Plain, tasks: list[Plain]) -> bool:
    """Return whether all instances of a job of a file have finished in its last run, with its present settings."""
    if not record or record["end"] != FINISHED or record["instances"] < job["instances"]:
        return False
    return record["digest"] == compute_digest(job) and is_current(record, tasks)


def describe(record: Plain) -> str:
    return f"started at {moment(record['started'])} UTC, and {ENDS[record['end']]}"
