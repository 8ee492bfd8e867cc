# SPDX-License-Identifier: GPL-3.0-or-later
"""What has to change so that a cluster's jobs are what job files say. Pure: it asks nobody."""

import difflib
import json
from collections.abc import Callable, Hashable
from typing import Any, NamedTuple

from ...common.copies import is_copy
from ..commands.command import spans
from ..commands.updates import lines
from . import runs
from .health import CRASHED
from .scope import within

SAME, CREATE, UPDATE, REMOVE, LEFT, REFUSED = "same", "create", "update", "remove", "left", "refused"
OF_CRONS = ("cronSchedule", "instanceCount")
NO_RECORD = "will run, because there is no record that it has finished"
Config = dict[str, Any]


class Wanted(NamedTuple):
    """A job of a file, with the configuration that the scheduler makes of it."""

    description: Config
    config: Config
    refusal: str = ""  # why this scheduler does not take it
    digest: str = ""  # of the settings of a one-off job


class Seen(NamedTuple):
    """What the cluster has, by ROLE/ENV/NAME."""

    active: dict[str, dict[int, Config]]  # the configuration of each instance; only selected jobs have executor data
    ended: dict[str, dict[int, Config]]  # of jobs that have ended by themselves
    failed: dict[str, set[int]]  # their instances that did not succeed
    crons: dict[str, Config]
    updates: dict[str, Config]  # those under way: {"user", "config", "key"}
    ending: set[str]  # jobs of which all tasks are being killed
    troubles: dict[str, str]  # which active instances of a job are not healthy
    sound: dict[str, set[int]]  # of one-off jobs: the instances of the last run that are active or have finished
    records: dict[str, Config]  # of runs.py, unless the scheduler knows as much of the job


class Row(NamedTuple):
    """One line of the plan. change is what aurora job diff shows of it."""

    key: str
    kind: str
    state: str
    why: str = ""
    change: str = ""
    failed: bool = False  # a job that ends has run with these settings, and failed
    crashing: bool = False  # a service has these settings, and its tasks end again and again


def frozen(value: Any) -> Hashable:
    """Return a value in which neither the order of sets matters nor whether something is empty or left out."""
    if isinstance(value, dict):
        # Docker's parameters are a list: of two with the same name, the last one wins.
        ordered = {"parameters": [*enumerate(map(frozen, value["parameters"]))]} if value.get("parameters") else {}
        parts = ((name, frozen(item)) for name, item in (value | ordered).items())
        return frozenset((name, part) for name, part in parts if part not in (None, frozenset()))
    return frozenset(map(frozen, value)) if isinstance(value, list) else value


def list_distinct(configs: dict[int, Config]) -> list[Config]:
    return [*{frozen(config): config for config in configs.values()}.values()]


def kind_of(description: Config) -> str:
    if description.get("cronSchedule"):
        return "cron"
    return "service" if description["taskConfig"].get("isService") else "job"


def changed(old: list[str], new: list[str]) -> str:
    """Return the lines that differ, with - and +."""
    found = list(difflib.unified_diff(old, new, lineterm="", n=0))[2:]
    return "\n".join(line for line in found if not line.startswith("@@"))


def describe_lock(update: Config) -> str:
    return (
        f"an update, started by {update['user']}, is in progress: wait for it to finish, or run `aurora update abort`"
    )


def cron(key: str, wanted: Wanted, seen: Seen) -> Row:
    if key in seen.updates:
        return Row(key, "cron", REFUSED, describe_lock(seen.updates[key]))
    if key not in seen.crons:
        if key in seen.active:
            return Row(
                key, "cron", REFUSED, "already running as a non-cron job: kill it with `aurora job killall` first"
            )
        return Row(key, "cron", CREATE)
    old, new = seen.crons[key], wanted.description
    about = [{name: job.get(name) for name in OF_CRONS} | {"cronCollisionPolicy": policy(job)} for job in (old, new)]
    if about[0] == about[1] and frozen(old["taskConfig"]) == frozen(wanted.config):
        return Row(key, "cron", SAME)
    before, after = (json.dumps(job, indent=2).splitlines() for job in about)
    change = changed([*before, *lines(old["taskConfig"])], [*after, *lines(wanted.config)])
    return Row(key, "cron", UPDATE, "the new settings will apply from the next run", change)


def policy(cron_job: Config) -> str:
    return cron_job.get("cronCollisionPolicy") or "KILL_EXISTING"


def recall(key: str, wanted: Wanted, record: Config) -> Row:
    """Return the row of a one-off job that the scheduler has forgotten."""
    if not record:
        return Row(key, "job", REFUSED, "the record of its last run is damaged. Run it with `aurora job create`")
    if record["digest"] != wanted.digest:
        return Row(key, "job", CREATE, f"previously ran with different settings: {runs.describe(record)}")
    state = CREATE if record["end"] == runs.KILLED else SAME
    why, count = runs.describe(record), wanted.description["instanceCount"]
    if record["end"] == runs.FINISHED and record["instances"] < count:
        why += f" with {record['instances']} of the {count} instances"
    return Row(key, "job", state, why, failed=record["end"] in (runs.FAILED, runs.PENDING))


def job(key: str, wanted: Wanted, seen: Seen) -> Row:
    """Return the row of a service, or of a job that ends."""
    kind, count = kind_of(wanted.description), wanted.description["instanceCount"]
    if key in seen.crons:
        return Row(key, kind, REFUSED, "already scheduled as a cron job: remove it with `aurora cron deschedule` first")
    new, running = frozen(wanted.config), seen.active.get(key, {})
    outdated = {i: config for i, config in running.items() if i < count and frozen(config) != new}
    if update := seen.updates.get(key):  # without a configuration where it only ends instances
        alike = frozen(update["config"]) == new if update["config"] else not outdated
        if alike and all(instance < count for instance in update["adds"]):
            return Row(key, kind, UPDATE, f"update already in progress, started by {update['user']}")
        other = f"a different update, started by {update['user']}, is in progress"
        return Row(key, kind, REFUSED, f"{other}: wait for it to finish, or run `aurora update abort`")
    if key in seen.ending:
        return Row(key, kind, REFUSED, "its tasks are being killed: run this again when they have ended")
    if kind == "job" and not running and key in seen.records:
        return recall(key, wanted, seen.records[key])
    if not running:
        ended = [config for i, config in seen.ended.get(key, {}).items() if i < count]
        if kind == "job" and ended and all(frozen(config) == new for config in ended):
            failed = any(i < count for i in seen.failed.get(key, ()))
            fewer = f" with {len(ended)} of the {count} instances" if len(ended) < count else ""
            why = "already ran and failed" if failed else "already finished"
            return Row(key, kind, SAME, why + fewer, failed=failed)
        if ended:
            return Row(key, kind, CREATE, "previously ran with different settings")
        return Row(key, kind, CREATE, NO_RECORD if kind == "job" else "")
    more, less = {*range(count)} - {*running}, {i for i in running if i >= count}
    if kind == "job":
        if outdated := {i: config for i, config in running.items() if frozen(config) != new}:
            why = "already running with different settings, but only services can be updated. Wait for the job to finish, or kill it"
            if any(config.get("isService") for config in outdated.values()):
                why = "already running as a service: kill it with `aurora job killall` first"
            return Row(key, kind, REFUSED, why, differences(outdated, wanted.config))
        if lost := {i for i in more & seen.failed.get(key, set()) if frozen(seen.ended[key][i]) == new}:
            return Row(key, kind, SAME, f"instances {spans(lost)} already ran and failed", failed=True)
        return Row(key, kind, SAME, seen.troubles.get(key, ""))
    if not (outdated or more or less):
        trouble = seen.troubles.get(key, "")
        return Row(key, kind, SAME, trouble, crashing=CRASHED in trouble)
    said = {"add": more, "remove": less, "update": outdated}
    why = "; ".join(f"{verb} instances {spans(group)}" for verb, group in said.items() if group)
    return Row(key, kind, UPDATE, why, differences(outdated, wanted.config))


def differences(old: dict[int, Config], new: Config) -> str:
    """Return what differs, once for all instances that are alike."""
    after, known = lines(new), dict[str, None]()
    for config in list_distinct(old):
        known[changed(lines(config), after)] = None
    return "\n".join(known)


def plan(
    wanted: dict[str, Wanted],
    seen: Seen,
    only: list[str],
    remove: list[str],
    unread: list[str],
    find_doubt: Callable[[str], str],
) -> list[Row]:
    """Return a row for each job of the files, and for each that the cluster has besides.

    unread are patterns for JSON jobs. find_doubt says why the files may have lost a job by mistake.
    """
    rows = []
    for key, one in sorted(wanted.items()):
        kind = kind_of(one.description)
        if one.refusal:
            rows.append(Row(key, kind, REFUSED, one.refusal))
        else:
            rows.append(cron(key, one, seen) if kind == "cron" else job(key, one, seen))
    recorded = [key for key in seen.records if within(key, remove)]
    for key in sorted({*seen.active, *seen.crons, *recorded} - {*wanted}):
        if any(map(is_copy, seen.active.get(key, {}).values())):  # of `aurora job run`, whose client ends it
            continue
        if not only or within(key, only):
            kind = "cron" if key in seen.crons else "job"
            if kind == "job" and any(config.get("isService") for config in seen.active.get(key, {}).values()):
                kind = "service"
            if within(key, unread):
                rows.append(Row(key, kind, LEFT, "may be in a JSON file that was not read"))
            elif within(key, remove) and (doubt := find_doubt(key)):
                rows.append(Row(key, kind, REFUSED, f"cannot be removed: {doubt}"))
            elif within(key, remove) and key in seen.updates:
                rows.append(Row(key, kind, REFUSED, f"cannot be removed: {describe_lock(seen.updates[key])}"))
            else:
                rows.append(Row(key, kind, REMOVE if within(key, remove) else LEFT, "not in any job file"))
    return rows


def quotas(
    wanted: dict[str, dict[str, float]], has: dict[str, dict[str, float]], refusals: dict[str, str]
) -> list[Row]:
    """Return a row for each role that the files have a quota for."""
    rows = []
    for role, amounts in sorted(wanted.items()):
        if role in refusals:
            rows.append(Row(role, "quota", REFUSED, refusals[role]))
            continue
        old = has.get(role, {})
        said = [
            f"{name} {old.get(name, 0):.10g} -> {value:.10g}"
            for name, value in amounts.items()
            if old.get(name, 0) != value
        ]
        state = (UPDATE if any(old.values()) else CREATE) if said or role not in has else SAME
        rows.append(Row(role, "quota", state, ", ".join(said)))
    return rows
