# SPDX-License-Identifier: GPL-3.0-or-later
"""A run of a cron job that the upstream scheduler starts after it has killed the run before, even if the job is descheduled meanwhile."""

import time
from typing import Any

from ..common.states import TERMINAL

REASON = "Killed by cronScheduler"
LONGEST_DELAY = 70  # seconds: the default of -cron_start_max_backoff, and a margin. A new leader forgets the run


def is_run_due(tasks: list[dict[str, Any]]) -> bool:
    """Return whether such a run has yet to start. tasks: all tasks of the job, also the ended ones."""
    newest = max((task["taskEvents"][0]["timestamp"] for task in tasks), default=0)
    for task in tasks:
        events = task["taskEvents"]
        if not any(event.get("message") == REASON and event["timestamp"] > newest for event in events):
            continue
        if task["status"] not in TERMINAL or time.time() < events[-1]["timestamp"] / 1000 + LONGEST_DELAY:
            return True
    return False
