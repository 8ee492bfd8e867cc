# SPDX-License-Identifier: GPL-3.0-or-later
"""What clients read of a stored update: Aurora's JobUpdateSummary and JobUpdateDetails.

The stored form is updates.UPDATE. These of its members are used here:

    instances   all instances that the update touches
    remove      those of them that it removes
    before      [[instances, their configuration]] at its start, so without the instances that it adds
    config      the configuration that it rolls to
    done        the instances that have arrived, in its present direction
    events      each change of its status

The events of instances are not stored. They are derived from the events of the job's tasks.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from ..common.states import ACTIVE, TERMINAL
from . import configs
from .instance_ranges import make_ranges
from .update_settings import describe_settings
from .updates import GOING

if TYPE_CHECKING:
    from .scheduler import Scheduler

Fields = dict[str, Any]


class InstanceEvent(NamedTuple):
    timestamp: int
    instance: int
    action: str  # a JobUpdateAction

    @classmethod
    def begin(cls, timestamp: int, instance: int, back: bool) -> InstanceEvent:
        return cls(timestamp, instance, "INSTANCE_ROLLING_BACK" if back else "INSTANCE_UPDATING")

    @classmethod
    def finish(cls, timestamp: int, instance: int, back: bool) -> InstanceEvent:
        return cls(timestamp, instance, "INSTANCE_ROLLED_BACK" if back else "INSTANCE_UPDATED")


def describe_summary(update: Fields) -> Fields:
    """Return a JobUpdateSummary."""
    first, last = (update["events"][i]["timestampMs"] for i in (0, -1))
    state = {"status": update["status"], "createdTimestampMs": first, "lastModifiedTimestampMs": last}
    key = {"job": update["job"], "id": update["id"]}
    return {"key": key, "user": update["user"], "state": state, "metadata": update.get("metadata", [])}


def find_rollback(update: Fields) -> int | None:
    """Return when the update began to roll back, if it did."""
    return next((event["timestampMs"] for event in update["events"] if event["status"] == "ROLLING_BACK"), None)


def read_times(task: Fields) -> dict[str, int]:
    """Return status -> when the task last reached it."""
    return {event["status"]: event["timestamp"] for event in task["taskEvents"]}


def list_removals(update: Fields, tasks: list[Fields]) -> list[InstanceEvent]:
    """Return the events of instances that got no new task, because the update or its rollback removes them."""
    started, modified = (update["events"][i]["timestampMs"] for i in (0, -1))
    added = {*update["instances"]} - {i for group, _config in update["before"] for i in group}
    rollback, events = find_rollback(update), []
    for task in tasks:
        instance, times = task["assignedTask"]["instanceId"], read_times(task)
        killed = times.get("KILLING", 0)
        if killed < started or (update["status"] not in GOING and killed > modified):
            continue  # not by this update
        back = rollback is not None and killed >= rollback
        if instance in (added if back else update["remove"]):
            events.append(InstanceEvent.begin(killed, instance, back))
            if task["status"] in TERMINAL:
                events.append(InstanceEvent.finish(times[task["status"]], instance, back))
    return events


def list_starts(update: Fields, tasks: list[Fields]) -> list[InstanceEvent]:
    """Return the events of instances that got a new task from the update."""
    rollback, events = find_rollback(update), []
    for task in tasks:
        if task.get("update") != update["id"] or task.get("ancestorId"):
            continue  # another update's task, or the successor of a task that has ended
        instance, times = task["assignedTask"]["instanceId"], read_times(task)
        created = task["taskEvents"][0]["timestamp"]
        back = rollback is not None and created >= rollback
        events.append(InstanceEvent.begin(created, instance, back))
        in_present_direction = back == (rollback is not None)
        if instance in update["done"] and in_present_direction and "RUNNING" in times:
            watched = times["RUNNING"] + update["settings"]["watch_secs"] * 1000
            events.append(InstanceEvent.finish(watched, instance, back))
    return events


def describe_instance_events(scheduler: Scheduler, update: Fields) -> list[Fields]:
    """Return JobInstanceUpdateEvents, the oldest first."""
    tasks = scheduler.tasks(*ACTIVE, *TERMINAL, job=update["job"])
    events = sorted(list_removals(update, tasks) + list_starts(update, tasks), key=lambda event: event.timestamp)
    return [{"instanceId": event.instance, "timestampMs": event.timestamp, "action": event.action} for event in events]


def describe_details(scheduler: Scheduler, update: Fields) -> Fields:
    """Return JobUpdateDetails."""
    new = [i for i in update["instances"] if i not in update["remove"]]
    before = [{"task": configs.complete(config), "instances": make_ranges(group)} for group, config in update["before"]]
    instructions: Fields = {"initialState": before, "settings": describe_settings(update["settings"])}
    if new:
        instructions["desiredState"] = {"task": configs.complete(update["config"]), "instances": make_ranges(new)}
    begun, *later = update["events"]
    made = {"summary": describe_summary(update), "instructions": instructions}
    events = {
        "updateEvents": [{**begun, "user": update["user"]}, *later],
        "instanceEvents": describe_instance_events(scheduler, update),
    }
    return {"update": made, **events}
