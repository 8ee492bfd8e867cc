# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of a one-off job's last run, which outlasts the scheduler's memory of its tasks. Pure: it asks nobody.

A record is {"digest", "started" (milliseconds), "instances", "end"}. Later releases must read it, and compute the same digest.
"""

import hashlib
import json
from typing import Any

from ...common.states import WAITING
from ..commands.awaited import list_last_run
from ..commands.command import created, moment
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
    except (ValueError, LookupError, TypeError):
        return {}
    return record if is_whole else {}


def make_record(digest: str, tasks: list[Plain], old: Plain) -> Plain:
    """Return the record of a job whose tasks the scheduler knows."""
    last = list_last_run(tasks)
    launches = [created(task) for task in tasks if not task.get("ancestorId")]
    same = old.get("digest") == digest
    started = max(launches, default=old["started"] if same else min(map(created, tasks)))
    if same and started <= old["started"] and len(last) < old["instances"]:
        return old  # the scheduler has forgotten some instances, and the failed one may be among them
    statuses = {task["status"] for task in last}
    end = FAILED if "FAILED" in statuses else FINISHED if statuses == {"FINISHED"} else UNKNOWN
    if statuses <= {*WAITING}:  # if these are killed, the scheduler forgets them immediately
        end = PENDING
    return {"digest": digest, "started": started, "instances": len(last), "end": end}


def describe(record: Plain) -> str:
    return f"started at {moment(record['started'])} UTC, and {ENDS[record['end']]}"
