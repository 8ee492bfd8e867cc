# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job revert`: updates that return to the former good version, made from the scheduler's records of updates."""

from typing import Any

from ..exit_codes import BAD_PARAMETER, FAILED, Exit, tell
from . import updates
from .command import Command, created, moment, spans
from .updates import Update, lines, members

Config = dict[str, Any]
Instances = dict[int, Config]
REMEDY = "Deploy the version that you want with `aurora update start`"


def list_history(command: Command) -> list[Update]:
    """Return the updates of the present job, the latest first. The scheduler also keeps those of a killed job with this key."""
    found = updates.summaries(command, jobKey=command.job)
    found.sort(key=lambda update: update["state"]["createdTimestampMs"], reverse=True)
    states = [update["state"] for update in found]
    if any(state["status"] in updates.GOING for state in states):
        raise Exit(FAILED, f"{command.name} is being updated. To undo that update, run `aurora update rollback`")
    # Only an update and `job create` give instance 0 a task that succeeds no other task.
    born = 0
    for begun in (created(task) for task in command.tasks(instanceIds=[0]) if not task.get("ancestorId")):
        if not any(state["createdTimestampMs"] <= begun <= state["lastModifiedTimestampMs"] for state in states):
            born = max(born, begun)
    own = [update for update in found if update["state"]["createdTimestampMs"] > born]
    if found and not own:
        raise Exit(
            BAD_PARAMETER, f"{command.name} was created again at {moment(born)}, after its last update. {REMEDY}"
        )
    return own


def index_versions(instances: Instances) -> dict[int, list[str]]:
    known = {id(config): config for config in instances.values()}  # thousands of instances may share one
    texts = {number: lines(config) for number, config in known.items()}
    return {instance: texts[id(config)] for instance, config in instances.items()}


def can_explain(instructions: Update, succeeded: bool, present: Instances) -> bool:
    """Return whether an update may have led to these instances. This finds a new job whose first tasks are forgotten."""
    desired, initial = instructions.get("desiredState"), instructions.get("initialState", [])
    if not desired or not (succeeded or initial):
        return True
    possible = [lines(group["task"]) for group in [desired, *([] if succeeded else initial)]]
    return any(version in possible for version in index_versions(present).values())


def undo_update(instructions: Update, succeeded: bool, present: Instances) -> Instances:
    """Return the instances as they would be without an update.

    The record has only the instances that the update touched. Others may run the same version: a canary, or the result
    of `job add`. These return too. An instance that was killed since a successful update stays away.
    """
    desired, initial = instructions.get("desiredState"), instructions.get("initialState", [])
    wanted = {*members(desired)} if desired else set()
    former = {instance: group["task"] for group in initial for instance in members(group)}
    back = {i: config for i, config in former.items() if i in present or i not in wanted or not succeeded}
    count = max({*back} | ({*present} - (wanted - {*former})), default=-1) + 1
    if desired and wanted & {*former}:
        usual = max(initial, key=lambda group: len(wanted.intersection(members(group))))["task"]
        version = lines(desired["task"])
        back |= {i: usual for i, found in index_versions(present).items() if i not in former and found == version}
    return {instance: config for instance, config in (present | back).items() if instance < count}


def find_target(command: Command, running: Instances) -> tuple[Instances, list[Update]]:
    """Return the latest state that differs from the present one and that no unfinished update left, and the updates since."""
    target, undone, now = running, list[Update](), index_versions(running)
    for summary in list_history(command):
        name, status = summary["key"]["id"], summary["state"]["status"]
        succeeded, arrived = status == "ROLLED_FORWARD", index_versions(target) != now
        if succeeded and arrived:
            break
        before = target
        if status != "ROLLED_BACK":
            update = updates.details(command, summary["key"])["update"]
            if not can_explain(update["instructions"], succeeded, target):
                if arrived:
                    break
                raise Exit(BAD_PARAMETER, f"No instance of {command.name} runs a version of update {name}. {REMEDY}")
            before = undo_update(update["instructions"], succeeded, target)
        changes = index_versions(before) != index_versions(target)
        if not before or (succeeded and not changes):
            which = f"last successful update {name}" if succeeded else f"update {name}, which is {status}"
            raise Exit(BAD_PARAMETER, f"{command.name} has no version before its {which}. {REMEDY}")
        if changes:
            target = before
            undone.append(update)
        elif not arrived:
            tell(f"Skipping the later update {name}, which is {status} and has left no change")
    if index_versions(target) == now:
        raise Exit(BAD_PARAMETER, f"The scheduler remembers no successful update of {command.name} to undo. {REMEDY}")
    return target, undone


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
    """Return a JobUpdateRequest with the settings of the update that is undone."""
    from ..job_files import describe  # here, because most commands need no job schema

    changed = {
        "updateOnlyTheseInstances": describe.ranges(instances),
        "maxFailedInstances": min(settings.get("maxFailedInstances", 0), len(instances) - 1),  # so that it can fail
        "slaAware": bool(settings.get("slaAware") and config.get("slaPolicy")),
    }
    return {"taskConfig": config, "instanceCount": count, "settings": settings | changed}


def describe_update(summary: Update) -> str:
    state = summary["state"]
    end = "" if state["status"] == "ROLLED_FORWARD" else f" and which is {state['status']}"
    started = moment(state["createdTimestampMs"])
    return f"update {summary['key']['id']}, which {summary.get('user') or 'somebody'} started at {started}{end}"


def revert(command: Command) -> None:
    summary = command.api.call("getConfigSummary", job=command.job).get("summary", {})
    running = {instance: group["config"] for group in summary.get("groups", []) for instance in members(group)}
    if not running:
        raise Exit(BAD_PARAMETER, f"{command.name} has no active tasks. {REMEDY}")
    target, undone = find_target(command, running)
    for update in undone:
        print(f"Reverting {describe_update(update['summary'])}")
    name, settings = undone[0]["summary"]["key"]["id"], undone[0]["instructions"]["settings"]
    # An update has one configuration, so a job that had several needs one update for each.
    groups = group_changes(running, target)
    requests = [make_request(config, instances, max(target) + 1, settings) for config, instances in groups]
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
