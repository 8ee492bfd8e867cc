# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a task is in its state, in one line for people."""

import re
from typing import Any

# The words of our executor, of Mesos and of the upstream scheduler. Mesos' figure includes the executor's share.
OUT_OF_MEMORY = re.compile(r"The task used more than \d+ MB of memory|Memory limit exceeded|Task used more memory than")
TMP_COUNTS = "Files in /tmp count as memory on this agent."
HEALTHY, UNCHECKED = "Task is healthy.", "No health-check defined, task is assumed healthy."
CHECK_FAILED = "Failed health check!"


def find_last_event(task: dict[str, Any]) -> dict[str, Any]:
    return max(reversed(task.get("taskEvents") or [{}]), key=lambda event: event.get("timestamp", 0))


def summarize_reason(task: dict[str, Any]) -> str:
    """Return the first line of the task's last message, or an empty string. Mesos appends pages of counters."""
    line = (find_last_event(task).get("message") or "").strip().partition("\n")[0].strip()
    if not OUT_OF_MEMORY.match(line):
        return line
    resources = task["assignedTask"]["task"].get("resources", [])
    limit = next((resource["ramMb"] for resource in resources if "ramMb" in resource), None)
    if limit is None:
        return f"Out of memory: {line}"
    summary = f"Out of memory: the task needed more than the job's limit of {limit} MB"
    return f"{summary}. {TMP_COUNTS}" if TMP_COUNTS in line else summary


def word_update_failure(task: dict[str, Any]) -> str:
    """Return the embedded scheduler's words for a task that has failed an update. The client finds them in the update's events."""
    ended = "its processes have ended" if task["status"] == "FINISHED" else ""
    reason = ended or summarize_reason(task).rstrip(". ") or "no reason was reported"
    return f"failed: {reason:.400}. See"
