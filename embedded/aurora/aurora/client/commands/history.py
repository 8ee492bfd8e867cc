# SPDX-License-Identifier: GPL-3.0-or-later
"""What a job ran before its last release, according to the scheduler's records of updates and tasks."""

from dataclasses import dataclass
from typing import Any, NoReturn

from ..exit_codes import BAD_PARAMETER, FAILED, Exit, tell
from . import updates
from .command import Command, Task, created, instance_of, members, moment, spans
from .updates import Update, lines

Config = dict[str, Any]
Instances = dict[int, Config]
REMEDY = "Deploy the version that you want with `aurora update start`"
REVERT_ID = "aurora.cluster.revert_id"  # in the metadata of all updates of one revert


def refuse(reason: str, remedy: str = REMEDY) -> NoReturn:
    raise Exit(BAD_PARAMETER, f"{reason}. {remedy}")


def describe_update(summary: Update) -> str:
    state = summary["state"]
    end = "" if state["status"] == "ROLLED_FORWARD" else f" and which is {state['status']}"
    started = moment(state["createdTimestampMs"])
    return f"update {summary['key']['id']}, which {summary.get('user') or 'somebody'} started at {started}{end}"


def describe_release(command: Command, config: Config) -> str:
    """Name the latest update to this version. An update that was rolled back has left nothing."""
    version = lines(config)
    for found in updates.list_details(command, jobKey=command.job):
        record = Record(found["update"])
        if record.version == version and record.status != "ROLLED_BACK":
            message = updates.read_message(found)
            quoted = f' ("{message}")' if message else ""
            return f"the release of {describe_update(record.update['summary'])}{quoted}"
    return "a release whose update the scheduler does not know"


def index_versions(instances: Instances) -> dict[int, list[str]]:
    known = {id(config): config for config in instances.values()}  # thousands of instances may share one
    texts = {number: lines(config) for number, config in known.items()}
    return {instance: texts[id(config)] for instance, config in instances.items()}


class Record:
    """One update. It says nothing about the instances that it did not touch."""

    def __init__(self, update: Update) -> None:
        self.update, summary, instructions = update, update["summary"], update["instructions"]
        self.name, self.status = summary["key"]["id"], summary["state"]["status"]
        self.succeeded = self.status == "ROLLED_FORWARD"
        self.began, self.ended = summary["state"]["createdTimestampMs"], summary["state"]["lastModifiedTimestampMs"]
        self.revert = {item["key"]: item["value"] for item in summary.get("metadata") or []}.get(REVERT_ID)
        desired = instructions.get("desiredState")
        self.config: Config = desired["task"] if desired else {}
        self.version = lines(self.config) if desired else None
        self.wanted = {*members(desired)} if desired else set()
        self.former = {i: group["task"] for group in instructions.get("initialState", []) for i in members(group)}
        self.replaced, self.added = self.wanted & {*self.former}, self.wanted - {*self.former}

    def is_stage_of(self, later: "Record") -> bool:
        """Return whether both updates belong to one release, as a canary and the rest do."""
        if self.revert or later.revert:
            return self.revert == later.revert
        return bool(self.replaced and later.replaced) and self.version == later.version

    def can_explain(self, present: Instances) -> bool:
        """Return whether the update may have led to these instances. This finds a new job whose first tasks are forgotten."""
        if not self.version or not (self.succeeded or self.former):
            return True
        possible = [self.version] if self.succeeded else [self.version, *index_versions(self.former).values()]
        return any(version in possible for version in index_versions(present).values())


@dataclass
class Past:
    """The instances without some updates."""

    instances: Instances
    newcomers: set[int]  # did not exist then, but have to stay. They still have the version that is undone

    def complete(self) -> Instances | None:
        """Give the newcomers the job's version. Return None if the job had several."""
        known = {i: config for i, config in self.instances.items() if i not in self.newcomers}
        if not self.newcomers or not known:
            return known
        if len({tuple(version) for version in index_versions(known).values()}) > 1:
            return None
        return known | dict.fromkeys(self.newcomers, known[min(known)])

    def differs_from(self, other: Instances | None) -> bool:
        own = self.complete()
        return own is None or other is None or index_versions(own) != index_versions(other)


class History:
    """The records of the present job, the latest first. The scheduler also keeps those of a killed job with this key."""

    def __init__(self, command: Command) -> None:
        self.name = command.name
        found = updates.summaries(command, jobKey=command.job)
        if any(summary["state"]["status"] in updates.GOING for summary in found):
            raise Exit(FAILED, f"{self.name} is being updated. To undo that update, run `aurora update rollback`")
        records = [Record(updates.details(command, summary["key"])["update"]) for summary in found]
        records.sort(key=lambda record: record.began, reverse=True)
        self.tasks: list[Task] = sorted(command.tasks(), key=created)
        self.births: dict[int, int] = {}  # instance -> when `job create` or `job add` last made it
        for task in self.tasks:
            if not task.get("ancestorId") and not any(one.began <= created(task) <= one.ended for one in records):
                self.births[instance_of(task)] = created(task)
        born = self.births.get(0, 0)
        self.remembered = {record.name for record in records}
        self.records = [record for record in records if record.began > born]
        if records and not self.records:
            refuse(f"{self.name} was created again at {moment(born)}, after its last update")

    def list_added_since(self, record: Record) -> set[int]:
        return {instance for instance, birth in self.births.items() if birth > record.ended}

    def find_copies(self, record: Record, past: Past) -> set[int]:
        """Return the instances that have the update's version from `job add`."""
        alike = {i for i, version in index_versions(past.instances).items() if version == record.version}
        untouched = alike - record.wanted - {*record.former} - past.newcomers
        copies = untouched & self.list_added_since(record)
        older = {instance_of(task) for task in self.tasks if created(task) <= record.ended}
        for earlier in self.records[self.records.index(record) + 1 :]:
            older |= earlier.wanted if earlier.version == record.version else set()
        if unknown := untouched - copies - older:
            refuse(f"The records do not say what instances {spans(unknown)} ran before update {record.name}")
        return copies

    def undo(self, record: Record, past: Past) -> Past:
        """Return the instances before an update. An instance that was killed since a successful update stays away."""
        killed = record.replaced - {*past.instances} if record.succeeded else set()
        back = {i: config for i, config in record.former.items() if i not in killed}
        # An update can remove only the last instances.
        last = max({*back} | ({*past.instances} - record.added), default=-1)
        instances = {i: config for i, config in (past.instances | back).items() if i <= last}
        newcomers = past.newcomers | record.added | (self.find_copies(record, past) if record.replaced else set())
        return Past(instances, (newcomers - {*back}) & {*instances})

    def is_refill(self, record: Record, past: Past) -> bool:
        """Return whether an update has only brought back instances in the middle of the job."""
        others = {*past.instances} - record.added - self.list_added_since(record)
        return not record.former and max(record.added, default=0) < max(others, default=0)

    def require_first_stage(self, oldest: Record, past: Past) -> None:
        """A job begins with one version. So if some instances had the oldest update's version before it, a record is lost."""
        alike = {i for i, version in index_versions(past.instances).items() if version == oldest.version}
        if oldest.replaced and (early := alike - {*oldest.former} - past.newcomers):
            refuse(
                f"Instances {spans(early)} had the version of update {oldest.name} before it, as a canary has, "
                "and the scheduler has forgotten what they ran until then"
            )

    def find_record(self, name: str) -> Record:
        listing = f"To see its updates, run `aurora update list {self.name}`"
        if name not in self.remembered:
            refuse(
                f"{self.name} has no update {name}: that is another job's, or the scheduler has forgotten it", listing
            )
        if not (record := next((record for record in self.records if record.name == name), None)):
            refuse(f"{self.name} was created again after update {name}")
        if not record.succeeded:
            refuse(f"Update {name} is {record.status}, so the job has never reached its version", listing)
        return record

    def find_state_after(self, goal: Record, running: Instances) -> Instances:
        """Return the instances as a successful update has left them, which may have changed only some."""
        past, other_job = Past(running, set()), f"{self.name} was created again after update {goal.name}"
        for record in self.records[: self.records.index(goal)]:
            if record.status != "ROLLED_BACK":
                survivors = (record.wanted & {*past.instances}) - past.newcomers - self.list_added_since(record)
                if survivors and not record.can_explain(past.instances):
                    refuse(other_job)
                past = self.undo(record, past)
                if not record.replaced:  # `job add` may have copied an instance that the update has added
                    versions = index_versions(past.instances)
                    past.newcomers |= {
                        i for i in self.list_added_since(record) if versions.get(i, []) == record.version
                    }
                if past.complete() == {}:
                    refuse(other_job)
        if not goal.can_explain(past.instances):
            refuse(other_job)
        own = dict.fromkeys(goal.wanted & {*running, *past.instances}, goal.config)
        target = Past(past.instances | own, past.newcomers - {*own}).complete()
        if target is None:
            refuse(
                f"The records do not say which version instances {spans(past.newcomers - {*own})} should get: they "
                f"did not exist after update {goal.name}, and the other instances ran several versions"
            )
        return target

    def find_target(self, running: Instances) -> tuple[Instances, list[Update]]:
        """Return the latest state that differs from the present one and that no unfinished update left, and the updates since."""
        past, undone = Past(running, set()), list[Record]()
        for record in self.records:
            arrived = past.differs_from(running)
            if record.succeeded and arrived and not record.is_stage_of(undone[-1]):
                break
            before = past
            if record.status != "ROLLED_BACK":
                if not record.can_explain(past.instances):
                    if arrived:
                        break
                    refuse(f"No instance of {self.name} runs a version of update {record.name}")
                before = self.undo(record, past)
            changes = before is not past and before.differs_from(past.complete())
            in_vain = record.succeeded and not (changes or arrived or self.is_refill(record, past))
            if in_vain or before.complete() == {}:
                failed = f"update {record.name}, which is {record.status}"
                which = f"last successful update {record.name}" if record.succeeded else failed
                refuse(f"{self.name} has no version before its {which}")
            past = before
            if changes:
                undone.append(record)
            elif not arrived:
                tell(f"Skipping the later update {record.name}, which is {record.status} and has changed no version")
        else:
            if undone:
                self.require_first_stage(undone[-1], past)
        if not past.differs_from(running):
            refuse(f"The scheduler remembers no successful update of {self.name} to undo")
        target = past.complete()
        if target is None:
            refuse(
                f"The records do not say which version instances {spans(past.newcomers)} should get: they did not "
                f"exist before update {undone[-1].name}, and the other instances ran several versions"
            )
        return target, [record.update for record in undone]
