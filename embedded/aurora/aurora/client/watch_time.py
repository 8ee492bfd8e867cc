# SPDX-License-Identifier: GPL-3.0-or-later
"""How long an update or a restart must watch a new task. A scheduler learns of a failed check only when the task ends."""

import math
from typing import Any

from ..common.grace import PAUSE, count_forgiven

RESTART_WATCH, UPDATE_WATCH = 30, 45  # seconds, as in Apache's client
LONGEST = 2**31 // 1000  # seconds: the protocol has milliseconds in 32 bits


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


def find_least_watch(job: Any) -> int:
    """Like compute_least_watch, for whatever a task holds."""
    try:
        return min(compute_least_watch(job), LONGEST)
    except (LookupError, TypeError, AttributeError, ValueError, OverflowError):  # a job of another client or executor
        return 0


def note_short_watch(job: dict[str, Any], watch: int, setting: str) -> list[str]:
    """Return a note if the watch may end before the health check can fail a task."""
    if watch >= (least := find_least_watch(job)):
        return []
    return [
        f"{setting}={watch} may report success for instances that fail their health check, because the check needs up to "
        f"{least} s to end a task. Leave out {setting}, or lower initial_interval_secs"
    ]


def note_short_update(job: dict[str, Any]) -> list[str]:
    return note_short_watch(job, job["update_config"]["watch_secs"], "watch_secs")


def note_long_update(job: dict[str, Any]) -> list[str]:
    """Return a note if the health check makes an update slower than usual. The module aurora_job reads the numbers."""
    least = find_least_watch(job)
    if least <= UPDATE_WATCH or job["update_config"]["watch_secs"] != least:
        return []
    return [f"Watching up to {job['instances']} instances for {least} s each, which the health check needs to fail"]
