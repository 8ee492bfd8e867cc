# SPDX-License-Identifier: GPL-3.0-or-later
"""Aurora's calls about updates. They take and return what the functions in calls do."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from . import configs
from .instance_ranges import describe_groups, list_instances
from .tasks import Refused, Updating, path_of
from .update_reports import describe_details, describe_summary
from .update_settings import accept_settings
from .updates import CHANGES, GOING

if TYPE_CHECKING:
    from .scheduler import Scheduler

Fields = dict[str, Any]  # of one of Aurora's structures
Answer = Fields | str | None
Call = Callable[..., Answer]

UNCHANGED = "Job is unchanged by proposed update."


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
    return {
        "getJobUpdateSummariesResult": {"updateSummaries": [*map(describe_summary, find(scheduler, jobUpdateQuery))]}
    }


def get_details(scheduler: Scheduler, key: Fields | None = None, query: Fields | None = None) -> Answer:
    if key is None and query is None:
        raise Refused("Either key or query must be set")
    found = [
        describe_details(scheduler, update) for update in find(scheduler, {"key": key} if query is None else query)
    ]
    if query is not None:
        return {"getJobUpdateDetailsResult": {"detailsList": found}}
    if not found:
        raise Refused(f"Update {key and key.get('id')} not found; only the last updates of each job are kept")
    return {"getJobUpdateDetailsResult": {"details": found[0]}}


def read_request(scheduler: Scheduler, request: Fields) -> tuple[Fields, list[int] | None]:
    """Return a JobUpdateRequest's taskConfig, instanceCount and metadata, and the instances that it is limited to, if it is."""
    settings = request["settings"]
    only = list_instances(settings.get("updateOnlyTheseInstances") or [], scheduler.flags.max_tasks_per_job)
    config, count = configs.accept(request["taskConfig"]), request.get("instanceCount", 0)
    return {"taskConfig": config, "instanceCount": count, "metadata": request.get("metadata", [])}, only or None


def get_diff(scheduler: Scheduler, request: Fields) -> Answer:
    description, only = read_request(scheduler, request)
    key = description["taskConfig"]["job"]
    old = scheduler.updates.configs(key)
    change = scheduler.updates.diff(key, description, only, trim=True, any_count=True)  # as upstream
    touched = {*change["remove"], *(i for group, _config in change["update"] for i in group)}
    limited = scheduler.updates.is_limited(key)
    groups = {
        "add": [[change["add"], description["taskConfig"]]] if change["add"] else [],
        "remove": configs.groups({i: old[i] for i in change["remove"]}, limited),
        "update": change["update"],
        "unchanged": configs.groups({i: config for i, config in old.items() if i not in touched}, limited),
    }
    return {"getJobUpdateDiffResult": {name: describe_groups(found) for name, found in groups.items()}}


def start(scheduler: Scheduler, request: Fields, message: str | None = None, login: str | None = None) -> Answer:
    description, only = read_request(scheduler, request)
    settings, key = accept_settings(request["settings"]), description["taskConfig"]["job"]
    most = max(0, description["instanceCount"] - 1)  # an update of which all instances fail has failed
    description["settings"] = {**settings, "max_total_failures": min(settings["max_total_failures"], most)}
    if strangers := {*(only or ())} - {*scheduler.updates.configs(key)} - {*range(description["instanceCount"])}:
        raise Refused(f"These instances do not exist and would not be added by the update: {sorted(strangers)!s:.200}")
    try:
        started = scheduler.updates.start(description, only, message, trim=True, login=login)
    except Updating as error:  # others' clients go on with the one in progress
        raise Refused(str(error), describe_latest(scheduler, key)) from None
    return describe_latest(scheduler, key) if started else UNCHANGED


def describe_latest(scheduler: Scheduler, key: Fields) -> Fields:
    """Return the StartJobUpdateResult of a job's latest update."""
    found = describe_summary(scheduler.updates.known[path_of(key)])
    return {"startJobUpdateResult": {"key": found["key"], "updateSummary": found}}


def make_change_call(verb: str) -> Call:
    """Return the call that aborts, pauses, resumes or rolls back an update."""

    def call(scheduler: Scheduler, key: Fields, message: str | None = None, login: str | None = None) -> Answer:
        if not (found := find(scheduler, {"key": key})):
            raise Refused(f"Update {key.get('id')} not found for job {path_of(key['job'])}")
        status, reached = found[0]["status"], {*CHANGES[verb].values()}
        if status in reached or (verb == "abort" and status not in GOING):  # somebody asks again
            return f"The update is already {status}."
        if status not in GOING:  # which may be an earlier one, and the job's latest is not meant
            raise Refused(f"The update of {path_of(key['job'])} is {status}, which does not let it {verb}")
        scheduler.updates.change(verb, key["job"], message, login)
        return None

    return call


READING: dict[str, Call] = {
    "getJobUpdateDetails": get_details,
    "getJobUpdateDiff": get_diff,
    "getJobUpdateSummaries": get_summaries,
}
CHANGING: dict[str, Call] = {
    f"{verb}JobUpdate": make_change_call(verb) for verb in ("abort", "pause", "resume", "rollback")
}
CHANGING["startJobUpdate"] = start
