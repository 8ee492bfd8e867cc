# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Who listens on a Linux machine, as /proc says it."""

from __future__ import annotations

import contextlib
import json
import os
import re

from ansible_collections.aurora.cluster.plugins.module_utils._machine import parse_sockets, parse_unit
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import read_text


def read(*parts: str) -> str:
    """Return a file's text, or nothing where it is gone or not for us: processes end while we look."""
    try:
        with open(os.path.join(*parts), encoding="utf-8", errors="replace") as stream:
            return stream.read()
    except OSError:
        return ""


def find_holders(proc: str, inodes: set[str]) -> dict[str, int]:
    """Return the process that holds each of the sockets."""
    holders = {}
    for pid in sorted(int(name) for name in os.listdir(proc) if name.isdigit()):
        directory = os.path.join(proc, str(pid), "fd")
        try:
            descriptors = os.listdir(directory)
        except OSError:
            continue
        for descriptor in descriptors:
            try:
                target = os.readlink(os.path.join(directory, descriptor))
            except OSError:
                continue
            if target.startswith("socket:[") and target[8:-1] in inodes:
                holders.setdefault(target[8:-1], pid)
    return holders


def find_job(proc: str, pid: int) -> str:
    """Return the job of a task's process, or else the id of its executor. Return "" for any other process."""
    executor: dict[str, str] = {}
    while pid > 1:  # the outermost process counts, because a task can change its own environment
        entries = dict(entry.split("=", 1) for entry in read(proc, str(pid), "environ").split("\0") if "=" in entry)
        executor = entries if "MESOS_EXECUTOR_ID" in entries else executor
        parent = re.search(r"^PPid:\s+(\d+)", read(proc, str(pid), "status"), re.MULTILINE)
        pid = int(parent[1]) if parent else 0
    name = executor.get("MESOS_EXECUTOR_ID", "")
    if sandbox := executor.get("MESOS_SANDBOX"):
        with contextlib.suppress(ValueError, KeyError, TypeError):
            name = str(json.loads(read_text(f"{sandbox}/checkpoints/task.json"))["job"])
    return re.sub(r"[^\w./-]", "?", name)


def listening(proc: str = "/proc") -> list[dict]:
    """Return the listening sockets with their holders."""
    sockets = [entry for name in ("tcp", "tcp6") for entry in parse_sockets(read(proc, "net", name))]
    holders = find_holders(proc, {entry["inode"] for entry in sockets}) if sockets else {}
    found = []
    for entry in sockets:
        pid = holders.get(entry["inode"])
        known = pid is not None
        found.append(
            {
                "port": entry["port"],
                "address": entry["address"],
                "pid": pid,
                "command": read(proc, str(pid), "comm").strip() or None if known else None,
                "unit": parse_unit(read(proc, str(pid), "cgroup")) if known else None,
            }
        )
    for entry in found:
        # A task stays in the agent's unit, or gets a scope.
        if str(entry["unit"]).endswith(("mesos-agent.service", ".scope")) and (job := find_job(proc, entry["pid"])):
            entry["job"] = job
    return sorted(found, key=lambda entry: (entry["port"], entry["address"]))
