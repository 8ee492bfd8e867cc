# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a task has ended whose executor reported nothing: Mesos only says "Executor terminated"."""

from __future__ import annotations

import os
from typing import Any

# What a shell ends with that cannot start the executor.
REASONS = {
    126: "The agent cannot run the executor. Check that the file system containing the agent's work_dir is not mounted with noexec.",
    127: "A required program, such as python3, is missing on the agent.",
}


def explain(task: dict[str, Any] | None, status: dict[str, Any], ended: int | None) -> str | None:
    """Return what is kept of an update's message. ended: how the executor ended, as the system has it, where that is known."""
    message: str | None = status.get("message")
    if not task or task["status"] != "ASSIGNED" or status.get("reason") != "REASON_EXECUTOR_TERMINATED":
        return message
    code = None if ended is None else os.waitstatus_to_exitcode(ended)
    found = "" if code is None else f" with exit code {code}" if code >= 0 else f" by signal {-code}"
    host = task["assignedTask"].get("slaveHost")
    more = REASONS.get(code or 0, f"See the stderr file next to the task's sandbox on {host} for details.")
    return f"Executor terminated{found} before it could run the task. {more}"
