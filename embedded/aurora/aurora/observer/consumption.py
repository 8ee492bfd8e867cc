# SPDX-License-Identifier: GPL-3.0-or-later
"""What each running task uses, beside its limits: the one source of `aurora task top`, Prometheus and a task's page."""

from __future__ import annotations

import contextlib
import time
from pathlib import Path
from typing import Any

from ..common import cgroups
from . import records
from .access import Viewer, find_owner
from .index import Index
from .records import Record
from .usage import Meter

Figures = dict[str, Any]


def read_counters(path: Path) -> dict[str, int]:
    return {name: int(value) for name, value in map(str.split, path.read_text().splitlines())}


def read_version_2(group: Path) -> Figures:
    """The kernel drops its caches before it kills, so they do not count. Files of a tmpfs are in none of these lists."""
    counters = read_counters(group / "memory.stat")
    caches = sum(counters[name] for name in ("active_file", "inactive_file", "slab_reclaimable"))
    return {
        "memory_bytes": max(int((group / "memory.current").read_text()) - caches, 0),
        "memory_limit_bytes": int((group / "memory.max").read_text()),
        "cpu_seconds": read_counters(group / "cpu.stat")["usage_usec"] / 1e6,
    }


def read_version_1(groups: dict[str, Path]) -> Figures:
    """The kernel's own memory is left out, because this version does not say how much of it is a cache."""
    counters = read_counters(groups["memory"] / "memory.stat")
    figures: Figures = {
        "memory_bytes": sum(counters[f"total_{name}"] for name in ("active_anon", "inactive_anon", "unevictable")),
        "memory_limit_bytes": int((groups["memory"] / "memory.limit_in_bytes").read_text()),
    }
    if "cpuacct" in groups:
        figures["cpu_seconds"] = int((groups["cpuacct"] / "cpuacct.usage").read_text()) / 1e9
    return figures


def list_mesos_groups(run: Path, pid: int) -> dict[str, Path]:
    """Return controller -> cgroup of version 1. Mesos names a task's cgroups after its run."""
    groups: dict[str, Path] = {}
    for line in Path(f"/proc/{pid}/cgroup").read_text().splitlines():
        _number, controllers, path = line.split(":", 2)
        if Path(path).name == run.name:
            groups |= {name: cgroups.ROOT / name / path.lstrip("/") for name in controllers.split(",")}
    return groups


def read_cgroup(run: Path, task_id: str, pid: int | None) -> Figures:
    """Return nothing if no cgroup limits the task's memory, or if the task has just ended."""
    with contextlib.suppress(OSError, ValueError, KeyError):
        if (scope := cgroups.ROOT / cgroups.SLICE / f"{cgroups.name_scope(task_id)}.scope").is_dir():
            return read_version_2(scope)
        if pid:
            return read_version_1(list_mesos_groups(run, pid))
    return {}


def find_executor(root: str | Path, run: Path) -> int | None:
    """Return the pid that the agent has started. All of the task is below it, daemons too."""
    try:
        return int(Path(root, "meta", run.relative_to(root), "pids/forked.pid").read_text())
    except (OSError, ValueError):
        return None


def describe(task: Record, measured: Figures) -> Figures:
    reserved = (task.get("task") or {}).get("resources") or {}
    return {
        "task_id": task["taskId"],
        "job": task.get("job"),
        "instance": task.get("instance"),
        "cpu_seconds": None,
        "cpu_limit": reserved.get("cpu"),
        "memory_bytes": None,
        "memory_limit_bytes": reserved.get("ram"),
        "memory_limited": bool(measured),
        "disk_bytes": task.get("disk"),
        "disk_limit_bytes": reserved.get("disk"),
        **measured,
    }


def measure(root: str | Path, meter: Meter | None, tasks: list[tuple[Path, Record]]) -> list[Figures]:
    listed, without_cgroup = [], {}
    for run, task in tasks:
        pid = find_executor(root, run)
        listed.append(figures := describe(task, read_cgroup(run, task["taskId"], pid)))
        if pid and figures["cpu_seconds"] is None:
            without_cgroup[pid] = figures
    for pid, used in meter.measure(without_cgroup, fresh=0).items() if meter else ():
        if used.threads:  # or it has just ended
            figures = without_cgroup[pid]
            figures["cpu_seconds"] = used.seconds
            if not figures["memory_limited"]:
                figures["memory_bytes"] = used.rss
    return listed


def report(index: Index, meter: Meter | None, viewer: Viewer | None, role: str = "") -> dict[str, Any]:
    """Return the running tasks that the viewer sees, the newest first. With a role, a hidden task is refused instead."""
    running, visible = sorted(index.refresh(), key=lambda task: -task["started"]), []
    for run, task in filter(None, (records.find(index.root, task["taskId"]) for task in running)):
        owner = find_owner(run, task)
        if role and owner.role != role:
            continue
        if viewer and not viewer.sees(owner):
            if role:
                raise viewer.refuse()
            continue
        visible.append((run, task))
    listed = measure(index.root, meter, visible)
    return {"clock": time.monotonic(), "tasks": listed}
