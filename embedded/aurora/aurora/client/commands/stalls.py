# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates whose new tasks stay PENDING. Both schedulers wait for ever, although the old tasks are gone."""

import time
from typing import Any

from ..client import Api
from ..exit_codes import Exit
from .command import Task, created, id_of, instance_of, spans


def find_stalled(tasks: list[Task], update: dict[str, Any], since: dict[str, float], seconds: float) -> list[Task]:
    """Return the tasks that an update waits for, and that have been PENDING for so long.

    update is a JobUpdateDetails. since keeps when each task was first seen, because the scheduler's clock may differ.
    """
    last = {}
    for event in sorted(update.get("instanceEvents") or [], key=lambda event: event["timestampMs"]):
        last[event["instanceId"]] = event["action"]
    began, now, stalled = update["update"]["summary"]["state"]["createdTimestampMs"], time.time(), []
    for task in tasks:
        awaited = last.get(instance_of(task)) in ("INSTANCE_UPDATING", "INSTANCE_ROLLING_BACK")
        if task["status"] != "PENDING" or not awaited or created(task) < began:
            continue
        if now - since.setdefault(id_of(task), now) >= seconds:
            stalled.append(task)
    return stalled


def describe_stall(api: Api, stalled: list[Task], seconds: int) -> str:
    rows = api.call("getPendingReason", query={"taskIds": [*map(id_of, stalled)]}).get("reasons", [])
    why = "; ".join(sorted({row["reason"] for row in rows if row.get("reason")})) or "no reason given"
    return f"instances {spans(map(instance_of, stalled))} stayed PENDING for {seconds} s ({why})"


def roll_back(api: Api, key: dict[str, Any], message: str) -> None:
    try:
        api.call("rollbackJobUpdate", key=key, message=message)
    except Exit:  # somebody else may have been quicker
        query = {"key": key, "updateStatuses": ["ROLLING_FORWARD"]}
        if api.call("getJobUpdateSummaries", jobUpdateQuery=query).get("updateSummaries"):
            raise


def name_remedy(name: str, status: str) -> str:
    if status == "ROLLING_FORWARD":
        return f"To undo the update, run `aurora update rollback {name}`"
    return f"To end the update and leave the instances as they are, run `aurora update abort {name}`"
