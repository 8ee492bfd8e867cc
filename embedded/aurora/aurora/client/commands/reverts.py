# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job revert`: updates that return to an earlier good version, made from the scheduler's records of updates."""

import uuid
from typing import Any

from ..exit_codes import BAD_PARAMETER, Exit
from . import updates
from .command import Command, members, spans
from .history import REMEDY, REVERT_ID, Config, History, Instances, describe_update, index_versions
from .updates import lines


def group_changes(running: Instances, target: Instances) -> list[tuple[Config, list[int]]]:
    """Return each configuration with the instances that get it. The last group also has the instances to remove."""
    now, by_version = index_versions(running), dict[tuple[str, ...], list[int]]()
    for instance, version in sorted(index_versions(target).items()):
        if now.get(instance) != version:
            by_version.setdefault(tuple(version), []).append(instance)
    groups = [(target[instances[0]], instances) for instances in by_version.values()]
    if surplus := sorted(instance for instance in running if instance > max(target)):
        config, instances = groups.pop() if groups else (target[min(target)], [])
        groups.append((config, instances + surplus))
    return groups


def make_request(config: Config, instances: list[int], count: int, settings: dict[str, Any]) -> dict[str, Any]:
    """Return a JobUpdateRequest with the settings of an earlier update."""
    from ..job_files import describe  # here, because most commands need no job schema

    changed = {
        "updateOnlyTheseInstances": describe.ranges(instances),
        "maxFailedInstances": min(settings.get("maxFailedInstances", 0), len(instances) - 1),  # so that it can fail
        "slaAware": bool(settings.get("slaAware") and config.get("slaPolicy")),
    }
    return {"taskConfig": config, "instanceCount": count, "settings": settings | changed}


def revert(command: Command) -> None:
    present = command.api.fetch_groups(command.job)
    running = {instance: group["config"] for group in present for instance in members(group)}
    if not running:
        raise Exit(BAD_PARAMETER, f"{command.name} has no active tasks. {REMEDY}")
    history = History(command)
    if command.options.to:
        goal = history.find_record(command.options.to)
        target, model, message = history.find_state_after(goal, running), goal.update, f"Return to update {goal.name}"
        print(f"Returning to {describe_update(model['summary'])}")
    else:
        target, undone = history.find_target(running)
        model, message = undone[0], f"Revert of update {undone[0]['summary']['key']['id']}"
        for update in undone:
            print(f"Reverting {describe_update(update['summary'])}")
    # An update has one configuration, so a job that had several needs one update for each.
    groups, settings = group_changes(running, target), model["instructions"]["settings"]
    if not groups:
        print(f"Job {command.name} is already as that update has left it")
        return
    requests = [make_request(config, instances, max(target) + 1, settings) for config, instances in groups]
    for request in requests:
        for group in updates.show_change(command, request)["update"]:
            print(f"update instances: {spans(members(group))}\nwith diff:\n")
            print(updates.differences(lines(group["config"]), lines(request["taskConfig"]), "former"), end="\n\n")
    if command.options.dry_run:
        return
    mark = {"key": REVERT_ID, "value": str(uuid.uuid4())}
    for request in requests:
        if key := updates.begin(command, {**request, "metadata": [mark]}, command.options.message or message):
            updates.follow(command, key)
    print(f"Job {command.name} reverted successfully")
