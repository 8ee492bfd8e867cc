# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks as upstream's observer describes them in JSON, for the programs that read it."""

from __future__ import annotations

from typing import Any

from .records import Record
from .usage import Used

PAGE = 20  # tasks in one answer
SETS = {"active": ("RUNNING",), "finished": ("SUCCESS", "FAILED", "KILLED", "LOST")}


def state(record: Record) -> str:
    return "ACTIVE" if record["state"] == "RUNNING" else record["state"]


def measured(used: Used) -> dict[str, Any]:
    return {"cpu": round(used.cpu, 3), "ram": used.rss, "rss": used.rss, "threads": used.threads}


def resources(record: Record, used: Used) -> dict[str, Any]:
    return {**measured(used), "disk": record.get("disk", 0)}


def brief(record: Record, used: Used) -> dict[str, Any]:
    """Return one line of a list of tasks."""
    return {
        "task_id": record["taskId"],
        "name": (record.get("task") or {}).get("name") or record.get("job", "").rpartition("/")[2],
        "role": record["user"],
        "state": state(record),
        "launch_timestamp": int(record["started"]),
        "state_timestamp": int(record.get("ended") or record["started"]),
        "ports": record.get("ports") or {},
        **resources(record, used),
    }


def plain(record: Record) -> dict[str, Any]:
    """Return the task as its job file has it."""
    kept = {"state", "code", "runs", "lost_streams"}
    processes = [{name: value for name, value in p.items() if name not in kept} for p in record["processes"]]
    return {**(record.get("task") or {}), "processes": processes}


def whole(record: Record, used: Used) -> dict[str, Any]:
    said = brief(record, used)
    shared = ("task_id", "name", "state", "launch_timestamp", "state_timestamp", "ports")
    by_state: dict[str, list[str]] = {name: [] for name in ("waiting", "running", "success", "failed", "killed")}
    for process in record["processes"]:
        by_state.setdefault(process["state"].lower(), []).append(process["name"])
    return {
        **{name: said[name] for name in shared},
        "user": record["user"],
        "task": plain(record),
        "processes": by_state,
        "resource_consumption": resources(record, used),
    }


def run(process: Record, number: int, used: dict[int, Used]) -> dict[str, Any]:
    """Return one run of a process, with what it uses by its pid; a negative number counts from the last one."""
    if not process["runs"]:
        return {"process_name": process["name"], "process_run": 0, "state": process["state"]}
    found = process["runs"][number]
    said = {"process_name": process["name"], "process_run": number % len(process["runs"]), "state": found["state"]}
    times = {"start_time": found["started"], "stop_time": found["ended"], "return_code": found["code"]}
    said |= {name: value for name, value in times.items() if value is not None}
    if lost := process.get("lost_streams"):  # of any run, because `task logs` prints all runs
        said["lost_streams"] = lost
    return {**said, "used": measured(used[found["pid"]])} if found["pid"] in used else said
