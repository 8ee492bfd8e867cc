# SPDX-License-Identifier: GPL-3.0-or-later
"""What a task of a declared role gets, what it is refused, and what such roles mean for other tasks."""

from __future__ import annotations

import os
import pwd
from pathlib import Path
from typing import Any, NamedTuple

from ..common import job_roles
from .job import Assignment, JobError
from .settings import Settings


class Declared(NamedTuple):
    secrets: Path
    directories: list[str]  # the only places from which volumes may come
    is_separated: bool = False


def _find_refusal(given: Assignment, settings: Settings, name: str, role: dict[str, Any]) -> str:
    if given.role != name:  # the scheduler's permissions ignore case
        return f"the job spells it {given.role}"
    if settings.user_of(name) != name:
        return "the executor has --nosetuid or --execute-as-user, so the task would run as another user"
    if settings.nosetuid_health_checks and given.job.health_check_config.health_checker.shell:
        return "the executor has --nosetuid-health-checks, so the shell health check would run as another user"
    try:
        uid = pwd.getpwnam(name).pw_uid
    except KeyError:
        return "its user does not exist on this agent. Run aurora.cluster.site"
    if uid != role["uid"]:
        return f"its user has the id {uid} on this agent instead of {role['uid']}"
    # Mesos has already acted on these, and only the scheduler's flags can prevent that. The task at least does not run.
    return f"the job has {' and '.join(given.for_mesos)}" if given.for_mesos else ""


def admit(given: Assignment, settings: Settings) -> Declared | None:
    """Return what a declared role has, or None for any other role. Raises JobError."""
    try:
        role = job_roles.read_roles().get(name := given.role.lower())
    except (OSError, ValueError) as error:
        raise JobError(f"Task initialization failed: cannot read {job_roles.locate('roles.json')}: {error}") from None
    if role is None:
        return None
    if refusal := _find_refusal(given, settings, name, role):
        raise JobError(f"Task refused: {name} is a declared role (aurora_cluster_job_roles), but {refusal}.")
    return Declared(job_roles.locate(f"secrets/{name}"), role["directories"], job_roles.are_separated())


def needs_hiding(given: Assignment, settings: Settings) -> bool:
    """Return whether other users' processes must be hidden from a task. Root could uncover them, and may want to mount."""
    name = settings.user_of(given.role)
    try:
        uid = pwd.getpwnam(name).pw_uid if name else os.geteuid()
    except KeyError:
        return False  # the sandbox refuses the task
    return uid != 0 and job_roles.are_separated()
