# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job revert`: updates that undo the last successful one, made from the scheduler's record of it."""

from typing import Any

from ..exit_codes import BAD_PARAMETER, FAILED, Exit, tell
from . import updates
from .command import Command, moment, spans
from .updates import Update, lines, members

Config = dict[str, Any]
REMEDY = "Deploy the version that you want with `aurora update start`"


def find_last_success(command: Command) -> Update:
    found = updates.summaries(command, jobKey=command.job)
    found.sort(key=lambda update: update["state"]["createdTimestampMs"], reverse=True)
    if any(update["state"]["status"] in updates.GOING for update in found):
        raise Exit(FAILED, f"{command.name} is being updated. To undo that update, run `aurora update rollback`")
    for update in found:
        if update["state"]["status"] == "ROLLED_FORWARD":
            return update
        tell(f"Skipping the later update {update['key']['id']}, which is {update['state']['status']}")
    raise Exit(BAD_PARAMETER, f"The scheduler remembers no successful update of {command.name}. {REMEDY}")


def plan_return(instructions: Update, running: dict[int, Config]) -> tuple[list[tuple[Config, list[int]]], int]:
    """Return the former configurations with their instances, and the number of instances.

    The record has only the instances that the update touched. Others may run the same version: a canary, or the result
    of `job add`. These return too. An instance that was killed since the update stays away.
    """
    desired, initial = instructions.get("desiredState"), instructions.get("initialState", [])
    wanted = {*members(desired)} if desired else set()
    former = {instance for group in initial for instance in members(group)}
    groups = [(group["task"], [i for i in members(group) if i in running or i not in wanted]) for group in initial]
    staying = {i for _config, instances in groups for i in instances} | ({*running} - (wanted - former))
    count = max(staying, default=-1) + 1
    if desired and wanted & former:
        usual = max(range(len(initial)), key=lambda number: len(wanted.intersection(members(initial[number]))))
        version = lines(desired["task"])
        groups[usual][1].extend(i for i in running if i < count and i not in former and lines(running[i]) == version)
    groups = sorted(((config, sorted(found)) for config, found in groups if found), key=lambda group: group[1])
    if count and (surplus := sorted(i for i in running if i >= count)):
        config, instances = groups.pop() if groups else (running[min(running)], [])
        groups.append((config, instances + surplus))
    return groups, count


def make_request(config: Config, instances: list[int], count: int, settings: dict[str, Any]) -> dict[str, Any]:
    """Return a JobUpdateRequest with the settings of the update that is undone."""
    from ..job_files import describe  # here, because most commands need no job schema

    changed = {
        "updateOnlyTheseInstances": describe.ranges(instances),
        "maxFailedInstances": min(settings.get("maxFailedInstances", 0), len(instances) - 1),  # so that it can fail
        "slaAware": bool(settings.get("slaAware") and config.get("slaPolicy")),
    }
    return {"taskConfig": config, "instanceCount": count, "settings": settings | changed}


def revert(command: Command) -> None:
    summary = command.api.call("getConfigSummary", job=command.job).get("summary", {})
    running = {instance: group["config"] for group in summary.get("groups", []) for instance in members(group)}
    if not running:
        raise Exit(BAD_PARAMETER, f"{command.name} has no active tasks. {REMEDY}")
    last = find_last_success(command)
    name, instructions = last["key"]["id"], updates.details(command, last["key"])["update"]["instructions"]
    groups, count = plan_return(instructions, running)
    if not groups:
        raise Exit(BAD_PARAMETER, f"{command.name} has no version before its last successful update {name}. {REMEDY}")
    started = moment(last["state"]["createdTimestampMs"])
    print(f"Reverting update {name}, which {last.get('user') or 'somebody'} started at {started}")
    # An update has one configuration, so a job that had several needs one update for each.
    requests = [make_request(config, instances, count, instructions["settings"]) for config, instances in groups]
    for request in requests:
        for group in updates.show_change(command, request):
            print(f"update instances: {spans(members(group))}\nwith diff:\n")
            print(updates.differences(lines(group["config"]), lines(request["taskConfig"]), "former"), end="\n\n")
    if command.options.dry_run:
        return
    for request in requests:
        if key := updates.begin(command, request, command.options.message or f"Revert of update {name}"):
            updates.follow(command, key)
    print(f"Job {command.name} reverted successfully")
