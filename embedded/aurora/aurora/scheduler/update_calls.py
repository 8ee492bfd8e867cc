# SPDX-License-Identifier: GPL-3.0-or-later
"""Aurora's calls about updates, as those in calls: its structures on one side, what updates keeps on the other."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from ..common.states import ACTIVE, TERMINAL
from . import configs
from .tasks import Refused, Updating, path_of
from .updates import CHANGES, GOING

if TYPE_CHECKING:
    from .scheduler import Scheduler

Fields = dict[str, Any]  # of one of Aurora's structures
Answer = Fields | str | None
Call = Callable[..., Answer]

UNCHANGED = "Job is unchanged by proposed update."


def ranges(instances: list[int]) -> list[Fields]:
    """Return what is written 0-2, 5 elsewhere."""
    have = {*instances}
    first, last = (sorted(i for i in have if i + step not in have) for step in (-1, 1))
    return [{"first": a, "last": b} for a, b in zip(first, last, strict=True)]


def numbers(spans: list[Fields], most: int) -> list[int]:
    """Return the instances of ranges. Raises Refused, also for more than there can be."""
    ends = [(span.get("first", 0), span.get("last", 0)) for span in spans]
    for first, last in ends:
        if not 0 <= first <= last < most:
            raise Refused(
                f"updateOnlyTheseInstances: invalid range {first} to {last} (instance IDs must be in ascending order, from 0 to {most - 1})"
            )
    return sorted({i for first, last in ends for i in range(first, last + 1)})


def shown(groups: list[list[Any]]) -> list[Fields]:
    """Return ConfigGroups of [[instances, their configuration]]."""
    return [{"config": configs.complete(config), "instances": ranges(group)} for group, config in groups]


# --- settings --------------------------------------------------------------------------------------------------------


def settings_of(given: Fields) -> Fields:
    """Return what updates keeps of JobUpdateSettings. Raises Refused with the names of what it cannot do."""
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
    more = {"batch_sizes": sizes if len(sizes) > 1 else None, "pauses": how.get("autopauseAfterBatch")}
    return kept | {name: value for name, value in more.items() if value}  # which the release before passes over


def settings_from(kept: Fields) -> Fields:
    """Return JobUpdateSettings."""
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


# --- what an update is -----------------------------------------------------------------------------------------------


def summary(update: Fields) -> Fields:
    first, last = (update["events"][i]["timestampMs"] for i in (0, -1))
    state = {"status": update["status"], "createdTimestampMs": first, "lastModifiedTimestampMs": last}
    key = {"job": update["job"], "id": update["id"]}
    return {"key": key, "user": update["user"], "state": state, "metadata": update.get("metadata", [])}


def removals(scheduler: Scheduler, update: Fields, turns: list[int]) -> list[tuple[int, int, str]]:
    """Return (when, instance, what) of the instances that the update ended for good, forward or back."""
    first, last = (update["events"][i]["timestampMs"] for i in (0, -1))
    new, found = {*update["instances"]} - {i for group, _config in update["before"] for i in group}, []
    for task in scheduler.tasks(*ACTIVE, *TERMINAL, job=update["job"]):
        instance, times = task["assignedTask"]["instanceId"], {e["status"]: e["timestamp"] for e in task["taskEvents"]}
        begun = times.get("KILLING", 0)
        back = bool(turns) and begun >= turns[0]
        if begun < first or (update["status"] not in GOING and begun > last):
            continue  # by somebody else
        if instance in (new if back else update["remove"]):
            found.append((begun, instance, "ROLLING_BACK" if back else "UPDATING"))
            if task["status"] in TERMINAL:
                found.append((times[task["status"]], instance, "ROLLED_BACK" if back else "UPDATED"))
    return found


def instance_events(scheduler: Scheduler, update: Fields) -> list[Fields]:
    """Return when instances began to change and when they had done so, as far as their tasks tell."""
    turns = [event["timestampMs"] for event in update["events"] if event["status"] == "ROLLING_BACK"]
    found = removals(scheduler, update, turns)
    for task in scheduler.tasks(*ACTIVE, *TERMINAL, job=update["job"]):
        if task.get("update") != update["id"] or task.get("ancestorId"):
            continue  # another one's, or one that goes on in the place of a task that was lost
        instance, times = task["assignedTask"]["instanceId"], {e["status"]: e["timestamp"] for e in task["taskEvents"]}
        begun = task["taskEvents"][0]["timestamp"]
        back = bool(turns) and begun >= turns[0]
        found.append((begun, instance, "ROLLING_BACK" if back else "UPDATING"))
        if instance in update["done"] and back == bool(turns) and "RUNNING" in times:
            done = times["RUNNING"] + update["settings"]["watch_secs"] * 1000
            found.append((done, instance, "ROLLED_BACK" if back else "UPDATED"))
    found.sort(key=lambda event: event[0])  # and else as they are
    return [{"instanceId": i, "timestampMs": at, "action": f"INSTANCE_{what}"} for at, i, what in found]


def details(scheduler: Scheduler, update: Fields) -> Fields:
    new = [i for i in update["instances"] if i not in update["remove"]]
    before = [{"task": configs.complete(config), "instances": ranges(group)} for group, config in update["before"]]
    instructions: Fields = {"initialState": before, "settings": settings_from(update["settings"])}
    if new:
        instructions["desiredState"] = {"task": configs.complete(update["config"]), "instances": ranges(new)}
    begun, *later = update["events"]
    made = {"summary": summary(update), "instructions": instructions}
    events = {
        "updateEvents": [{**begun, "user": update["user"]}, *later],
        "instanceEvents": instance_events(scheduler, update),
    }
    return {"update": made, **events}


# --- the calls -------------------------------------------------------------------------------------------------------


def find(scheduler: Scheduler, query: Fields) -> list[Fields]:
    """Return the updates that a JobUpdateQuery means, the youngest first. An empty member restricts nothing."""
    key = query.get("key") or {}
    wanted = {
        "role": query.get("role"),
        "job": query.get("jobKey") or key.get("job"),
        "id": key.get("id"),
        "user": query.get("user"),
    }
    statuses, first, most = query.get("updateStatuses"), query.get("offset", 0), query.get("limit", 0)
    found = [
        update
        for update in scheduler.updates.find({}, earlier=True)
        if all(value in (None, "", {**update, **update["job"]}[name]) for name, value in wanted.items())
        and (not statuses or update["status"] in statuses)
    ]
    return found[max(0, first) :][: most if most > 0 else None]


def get_summaries(scheduler: Scheduler, jobUpdateQuery: Fields) -> Answer:
    return {"getJobUpdateSummariesResult": {"updateSummaries": [*map(summary, find(scheduler, jobUpdateQuery))]}}


def get_details(scheduler: Scheduler, key: Fields | None = None, query: Fields | None = None) -> Answer:
    if key is None and query is None:
        raise Refused("Either key or query must be set")
    found = [details(scheduler, update) for update in find(scheduler, {"key": key} if query is None else query)]
    if query is not None:
        return {"getJobUpdateDetailsResult": {"detailsList": found}}
    if not found:
        raise Refused(f"Update {key and key.get('id')} not found; only the last updates of each job are kept")
    return {"getJobUpdateDetailsResult": {"details": found[0]}}


def asked(scheduler: Scheduler, request: Fields) -> tuple[Fields, list[int] | None]:
    """Return a JobUpdateRequest's description, as updates takes it, and the instances that are meant."""
    settings = request["settings"]
    only = numbers(settings.get("updateOnlyTheseInstances") or [], scheduler.flags.max_tasks_per_job)
    config, count = configs.accept(request["taskConfig"]), request.get("instanceCount", 0)
    return {"taskConfig": config, "instanceCount": count, "metadata": request.get("metadata", [])}, only or None


def get_diff(scheduler: Scheduler, request: Fields) -> Answer:
    description, only = asked(scheduler, request)
    key = description["taskConfig"]["job"]
    old, change = scheduler.updates.configs(key), scheduler.updates.diff(key, description, only, trim=True)
    touched = {*change["remove"], *(i for group, _config in change["update"] for i in group)}
    limited = scheduler.updates.is_limited(key)
    groups = {
        "add": [[change["add"], description["taskConfig"]]] if change["add"] else [],
        "remove": configs.groups({i: old[i] for i in change["remove"]}, limited),
        "update": change["update"],
        "unchanged": configs.groups({i: config for i, config in old.items() if i not in touched}, limited),
    }
    return {"getJobUpdateDiffResult": {name: shown(found) for name, found in groups.items()}}


def start(scheduler: Scheduler, request: Fields, message: str | None = None) -> Answer:
    description, only = asked(scheduler, request)
    settings, key = settings_of(request["settings"]), description["taskConfig"]["job"]
    most = description["instanceCount"] - 1  # an update of which all instances fail has failed
    description["settings"] = {**settings, "max_total_failures": min(settings["max_total_failures"], most)}
    if strangers := {*(only or ())} - {*scheduler.updates.configs(key)} - {*range(description["instanceCount"])}:
        raise Refused(f"These instances do not exist and would not be added by the update: {sorted(strangers)!s:.200}")
    try:
        started = scheduler.updates.start(description, only, message, trim=True)
    except Updating as error:  # others' clients go on with the one in progress
        raise Refused(str(error), current(scheduler, key)) from None
    return current(scheduler, key) if started else UNCHANGED


def current(scheduler: Scheduler, key: Fields) -> Fields:
    found = summary(scheduler.updates.known[path_of(key)])
    return {"startJobUpdateResult": {"key": found["key"], "updateSummary": found}}


def change(verb: str) -> Call:
    def call(scheduler: Scheduler, key: Fields, message: str | None = None) -> Answer:
        if not (found := find(scheduler, {"key": key})):
            raise Refused(f"Update {key.get('id')} not found for job {path_of(key['job'])}")
        status, reached = found[0]["status"], {*CHANGES[verb].values()}
        if status in reached or (verb == "abort" and status not in GOING):  # somebody asks again
            return f"The update is already {status}."
        if status not in GOING:  # which may be an earlier one, and the job's latest is not meant
            raise Refused(f"The update of {path_of(key['job'])} is {status}, which does not let it {verb}")
        scheduler.updates.change(verb, key["job"], message)
        return None

    return call


READING: dict[str, Call] = {
    "getJobUpdateDetails": get_details,
    "getJobUpdateDiff": get_diff,
    "getJobUpdateSummaries": get_summaries,
}
CHANGING: dict[str, Call] = {f"{verb}JobUpdate": change(verb) for verb in ("abort", "pause", "resume", "rollback")}
CHANGING["startJobUpdate"] = start
