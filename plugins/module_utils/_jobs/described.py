# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tasks in the form in which the module aurora_job judges them, returns them and names them in its messages."""

from __future__ import annotations

from typing import Any

Task = dict[str, Any]


def describe(task: Task) -> Task:
    """A task of `aurora job status --write-json` as the module returns it."""
    assigned, events = task["assignedTask"], task.get("taskEvents") or [{}]
    last = max(events, key=lambda event: event.get("timestamp", 0))
    shown = {"id": assigned["taskId"], "instance": assigned["instanceId"], "status": task["status"]}
    shown.update(host=assigned.get("slaveHost") or "", ports=assigned.get("assignedPorts") or {})
    message = task.get("pendingReason") or last.get("message") or ""
    shown.update(message=message, service=assigned["task"]["isService"], watch=task.get("leastWatchSecs", 0))
    return {**shown, "began": min(event.get("timestamp", 0) for event in events), "ended": last.get("timestamp", 0)}


def latest(tasks: list[Task]) -> list[Task]:
    """The youngest described task of each instance."""
    found = {task["instance"]: task for task in sorted(tasks, key=lambda task: task["ended"])}
    return [found[instance] for instance in sorted(found)]


def summary(tasks: list[Task]) -> str:
    lines = []
    for task in tasks:
        reason = task["message"].strip().partition("\n")[0]  # Mesos appends pages of counters
        lines.append("instance {instance} is {status}".format(**task) + (f" ({reason})" if reason else ""))
    return "; ".join(lines) or "no tasks found"
