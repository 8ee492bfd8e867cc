# SPDX-License-Identifier: GPL-3.0-or-later
"""An update's settings: from Aurora's JobUpdateSettings to the stored form, which is updates.SETTINGS, and back."""

from __future__ import annotations

from typing import Any

from .tasks import Refused

Fields = dict[str, Any]


def accept_settings(given: Fields) -> Fields:
    """Return the stored form of JobUpdateSettings. Raises Refused with the names of what it cannot do."""
    if refused := [name for name in ("blockIfNoPulsesAfterMs", "slaAware") if given.get(name)]:
        raise Refused(f"Not supported by the embedded scheduler: {', '.join(refused)}")
    for name in ("maxPerInstanceFailures", "maxFailedInstances", "minWaitInInstanceRunningMs"):
        if given.get(name, 0) < 0:
            raise Refused(f"{name} must not be negative")
    older = "batchStrategy" if given.get("waitForBatchCompletion") else "queueStrategy"
    strategy = given.get("updateStrategy") or {older: {"groupSize": given.get("updateGroupSize", 0)}}
    ((kind, how),) = strategy.items()
    sizes = how.get("groupSizes", [how.get("groupSize", 0)])
    if min(sizes, default=0) < 1:
        raise Refused(f"{kind}: the group size must be greater than 0")
    kept = {
        "batch_size": sizes[0],
        "watch_secs": -(-given.get("minWaitInInstanceRunningMs", 0) // 1000),
        "max_per_shard_failures": given.get("maxPerInstanceFailures", 0),
        "max_total_failures": given.get("maxFailedInstances", 0),
        "rollback_on_failure": given.get("rollbackOnFailure", False),
        "wait_for_batch_completion": kind != "queueStrategy",
    }
    # Stored only when they are set, because earlier releases do not know these two.
    more = {"batch_sizes": sizes if len(sizes) > 1 else None, "pauses": how.get("autopauseAfterBatch")}
    return kept | {name: value for name, value in more.items() if value}


def describe_settings(kept: Fields) -> Fields:
    """Return the JobUpdateSettings of the stored form."""
    size, waits, pauses = kept["batch_size"], kept["wait_for_batch_completion"], kept.get("pauses", False)
    strategy: Fields = {"queueStrategy": {"groupSize": size}}
    if "batch_sizes" in kept:
        strategy = {"varBatchStrategy": {"groupSizes": kept["batch_sizes"], "autopauseAfterBatch": pauses}}
    elif waits:
        strategy = {"batchStrategy": {"groupSize": size, "autopauseAfterBatch": pauses}}
    return {
        "updateGroupSize": size,
        "maxPerInstanceFailures": kept["max_per_shard_failures"],
        "maxFailedInstances": kept["max_total_failures"],
        "minWaitInInstanceRunningMs": kept["watch_secs"] * 1000,
        "rollbackOnFailure": kept["rollback_on_failure"],
        "updateOnlyTheseInstances": [],
        "waitForBatchCompletion": waits,
        "blockIfNoPulsesAfterMs": 0,
        "slaAware": False,
        "updateStrategy": strategy,
    }
