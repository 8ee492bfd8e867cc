# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether an update or a restart watches a new task for long enough. A scheduler learns of a failed check only when the task ends."""

import math
from typing import Any

from ..common.grace import PAUSE, count_forgiven


def compute_least_watch(job: dict[str, Any]) -> int:
    """Return the most seconds that a task stays RUNNING if each further check fails, or 0 for a job without a check."""
    config = job["health_check_config"]
    ports = {*job.get("announce", {}).get("portmap", {})}
    has_port = "health" in ports or "{{thermos.ports[health]}}" in str(job["task"]["processes"])
    if not (has_port or config["health_checker"].get("shell")):
        return 0
    forgiven = count_forgiven(config["initial_interval_secs"], config["interval_secs"])
    still_forgiven = max(0, forgiven - max(1, config["min_consecutive_successes"]))
    checks = still_forgiven + config["max_consecutive_failures"] + 1
    return math.ceil(checks * (max(config["interval_secs"], PAUSE) + config["timeout_secs"]))


def note_short_watch(job: dict[str, Any], watch: int, setting: str) -> list[str]:
    """Return a note if the watch may end before the health check can fail a task."""
    try:
        least = compute_least_watch(job)
    except (LookupError, TypeError, AttributeError, ValueError, OverflowError):  # a job of another client or executor
        return []
    if watch >= least:
        return []
    return [
        f"{setting}={watch} may report success for instances that fail their health check, because the check needs up to "
        f"{least} s to end a task. Set {setting}={least}, or lower initial_interval_secs"
    ]


def note_short_update(job: dict[str, Any]) -> list[str]:
    return note_short_watch(job, job["update_config"]["watch_secs"], "watch_secs")
