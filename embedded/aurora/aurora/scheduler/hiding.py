# SPDX-License-Identifier: GPL-3.0-or-later
"""Take other roles' executor data and event messages out of what a login reads. It goes by structures, so it covers every call."""

import functools
from collections.abc import Callable
from typing import Any

from ..common.hidden import MARKER, MESSAGE
from .security import Realm
from .tasks import KEY

Fields = dict[str, Any]
Hide = Callable[[Any], Any]

SERVICE = "thrift.AuroraSchedulerManager"
# One of these permissions shows a job. A login that can deploy it can read its files anyway.
SHOWING = ("getTasksStatus", "createJob", "scheduleCronJob", "startJobUpdate")
EVENTS = ("taskEvents", "events", "updateEvents", "instanceEvents")  # an update's messages quote its tasks


def hide_nothing(value: Any) -> Any:
    return value


def find_job(structure: Fields) -> list[str]:
    """Return the key of a structure that has something to hide. Through /apibeta, a client can store anything beside it."""
    match structure:
        case (
            {"executorConfig": {"data": _}, "job": job}
            | {"taskEvents": _, "assignedTask": {"task": {"job": job}}}
            | {"updateEvents": _, "update": {"summary": {"key": {"job": job}}}}
            | {"events": [*_], "job": job, "before": _}  # a stored update
        ) if isinstance(job, dict):
            return [str(job.get(part)) for part in KEY]
    return []


def hide_message(event: Any) -> Any:
    return {**event, "message": MESSAGE} if isinstance(event, dict) and event.get("message") else event


def make_hider(realm: Realm | None, login: str) -> Hide:
    """Return a function that copies a value without what this login must not read."""
    if not (realm and realm.hides_other_roles):
        return hide_nothing

    @functools.cache
    def shows(*job: str) -> bool:
        return any(realm.permits(login, [SERVICE, call, *job]) for call in SHOWING)

    def hide(value: Any) -> Any:
        if isinstance(value, (list, tuple)):
            return [*map(hide, value)]
        if not isinstance(value, dict):
            return value
        if job := find_job(value):
            if shows(*job):
                return value
            if isinstance(executor := value.get("executorConfig"), dict):
                return value | {"executorConfig": {"name": executor.get("name"), "data": MARKER}}
            lists = [name for name in EVENTS if isinstance(value.get(name), list)]
            value = value | {name: [*map(hide_message, value[name])] for name in lists}
        return {name: hide(item) for name, item in value.items()}

    return hide_nothing if shows() else hide
