# SPDX-License-Identifier: GPL-3.0-or-later
"""What executors have written down about their tasks: ours, those of former releases, and Apache Aurora's."""

from __future__ import annotations

import fcntl
import json
import logging
import os
import struct
import time
from pathlib import Path
from typing import Any

from ..common.sandbox_files import LAST_CHECK, open_below
from ..protocol import wire
from .frameworks import PREFIX, forget_others, list_directories

log = logging.getLogger("records")
Record = dict[str, Any]

CHECKPOINT = {"taskId", "state", "user", "started", "processes"}  # what one has at least
TOUCHED = 60  # seconds after which a running task of Aurora's executor has been left alone; it says so every 15
LIMIT = 64 * 1024 * 1024  # bytes of a file that are read
ENDED = ("SUCCESS", "FAILED", "KILLED", "LOST")


def abandoned(run: Path) -> bool:
    """Whether the executor is gone: it holds a lock as long as it lives."""
    try:
        with open(open_below(run, ["checkpoints", "alive"])) as lock:
            fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
            return True
    except OSError:  # it is locked, or there is none, as older executors made none
        return False


def read(run: Path) -> Record:
    """Return the task of an executor of ours. Former ones kept a process's last state, and not its runs."""
    lost = abandoned(run)  # first, because an executor may end meanwhile
    with open(open_below(run, ["checkpoints", "task.json"])) as file:
        task = json.load(file)
    if CHECKPOINT - {*task}:
        raise ValueError("checkpoint is missing " + ", ".join(CHECKPOINT - {*task}))
    task["state"] = "LOST" if lost and task["state"] == "RUNNING" else task["state"]
    for process in task["processes"]:
        only = {"state": process["state"], "code": process.get("code"), "pid": None, "started": None, "ended": None}
        process.setdefault("runs", [] if process["state"] == "WAITING" else [only])
    return task


def read_last_check(run: Path, task: Record) -> Record | None:
    """Return None for a task without a check, before its first check, and under an executor that records none."""
    try:
        with open(open_below(run, ["checkpoints", LAST_CHECK])) as file:
            check = json.load(file)
        is_overdue = check.pop("expires") < time.time()
    except (OSError, ValueError, KeyError):
        return None
    if check["state"] != "failing" and (task["state"] == "LOST" or (is_overdue and task["state"] == "RUNNING")):
        return {"state": "unknown", "checked": check["checked"], "result": "The executor has recorded no recent check"}
    return check


def read_upstream(run: Path) -> Record:
    """Return the task of Apache Aurora's executor: its description, and a row of changes."""
    handle = open_below(run, ["checkpoints", "checkpoints"])
    try:
        (task_id,) = os.listdir(handle)
    finally:
        os.close(handle)
    with open(open_below(run, ["checkpoints", "checkpoints", task_id, "runner"]), "rb") as file:
        touched, data = os.fstat(file.fileno()).st_mtime, file.read(LIMIT)
    for place in ("active", "finished"):
        try:
            with open(open_below(run, ["checkpoints", "tasks", place, task_id])) as file:
                described = json.load(file)
        except FileNotFoundError:
            continue
        break
    processes: dict[str, Record] = {
        process["name"]: {**process, "state": "WAITING", "code": None, "runs": []} for process in described["processes"]
    }
    task: Record = {"taskId": task_id, "state": "RUNNING", "user": "", "host": "", "ports": {}, "started": touched}
    for change in split(data):
        if header := change.get("runner_header"):
            task |= {
                "user": header.get("user", ""),
                "host": header.get("hostname", ""),
                "ports": header.get("ports", {}),
            }
            task["started"] = header.get("launch_time_ms", 0) / 1000
        elif status := change.get("task_status"):
            if (state := status["state"]) in ENDED:
                task |= {"state": state, "ended": status["timestamp_ms"] / 1000}
        elif (status := change.get("process_status")) and status["process"] in processes:
            follow(processes[status["process"]], status)
    if task["state"] == "RUNNING" and time.time() - touched > TOUCHED:
        task["state"] = "LOST"
    described.pop("processes")
    return {**task, "touched": touched, "task": described, "processes": [*processes.values()]}


def split(data: bytes) -> list[Record]:
    """Return the records of such a file, of which the last one may still be written."""
    found, at = [], 0
    while at + 4 <= len(data):
        (length,) = struct.unpack_from("!I", data, at)
        if at + 4 + length > len(data):
            break
        found.append(wire.unpack_structure("RunnerCkpt", data[at + 4 : at + 4 + length]))
        at += 4 + length
    return found


def follow(process: Record, status: Record) -> None:
    """Take one change of a process over into its runs."""
    state = status.get("state", "WAITING")
    if state == "FORKED":
        process["runs"].append(
            {"state": "RUNNING", "code": None, "pid": None, "started": status.get("fork_time"), "ended": None}
        )
    process["state"] = "RUNNING" if state == "FORKED" else state
    if not process["runs"] or state in ("FORKED", "WAITING"):
        return
    names = {"start_time": "started", "stop_time": "ended", "return_code": "code", "pid": "pid"}
    process["runs"][-1] |= {"state": state, **{ours: status[name] for name, ours in names.items() if name in status}}
    process["code"] = process["runs"][-1]["code"]


def mark_lost_processes(task: Record) -> None:
    """An executor that is killed, as for lack of memory, cannot record the end of its processes."""
    for process in task["processes"]:
        for record in (process, *process["runs"]):
            if record["state"] == "RUNNING":
                record["state"] = "LOST"


def read_executor(executor: str | Path) -> tuple[Path, Record] | None:
    """Return (directory of its run, record) of an executor's task, if the task has a checkpoint."""
    try:
        with os.scandir(f"{executor}/runs") as entries:
            runs = [Path(entry) for entry in entries if not entry.is_symlink()]  # `latest` is one
    except (OSError, ValueError):  # also for an id that no file can have
        return None
    found = []
    for run in runs:
        try:
            task = read_upstream(run) if os.path.isdir(run / "checkpoints/checkpoints") else read(run)
            task |= {"started": float(task["started"]), "state": str(task["state"])}  # lists are sorted by them
            if task["state"] in ENDED:
                mark_lost_processes(task)
            found.append((run, task))
        except (OSError, ValueError, TypeError, KeyError, AttributeError):
            log.debug("no readable checkpoint in %s yet", run, exc_info=True)
    return max(found, key=lambda one: one[1]["started"], default=None)


def find(root: str | Path, task_id: str) -> tuple[Path, Record] | None:
    """Return one task, without looking at any other."""
    if "/" in task_id:
        return None
    for _attempt in range(2):
        for directory in list_directories(root):
            if found := read_executor(directory / f"{PREFIX}{task_id}"):
                return found
        forget_others()  # the task may be the first of a framework that was left out
    return None


def tasks(root: str | Path) -> dict[str, tuple[Path, Record]]:
    """Return task id -> (directory of its run, record) of all tasks, the newest first."""
    executors = [executor for directory in list_directories(root) for executor in directory.glob(f"{PREFIX}*")]
    found = sorted(filter(None, map(read_executor, executors)), key=lambda one: -one[1]["started"])
    return {task["taskId"]: (run, task) for run, task in found}
