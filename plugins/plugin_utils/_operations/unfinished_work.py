# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which one-off and cron tasks of a backup its restore starts. Pure: it asks nobody."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._jobs.run_records import OPEN_ENDS, Records, choose_newest
from ansible_collections.aurora.cluster.plugins.module_utils._jobs.updates import list_numbers

Task = Mapping[str, Any]  # of a manifest's `unfinished_tasks`
OPTION = "-e restore_start_unfinished"
UNLISTED = (
    "The backup does not list its unfinished one-off and cron tasks, because it is older than 3.0.0, or no scheduler answered. "
    "Any such task starts again, also if it has finished since."
)
NO_RECORDS = (
    "ZooKeeper does not answer, so the playbook jobs will repeat the one-off jobs that it started after the backup."
)


@dataclass
class Knowledge:
    """What the cluster knows before its state is replaced. The sets have ids of tasks."""

    finished: set[str] = field(default_factory=set)
    running: set[str] = field(default_factory=set)
    replaced: set[str] = field(default_factory=set)  # by a successor that runs
    records: Records = field(default_factory=dict)

    def add(self, answer: Mapping[str, Any]) -> None:
        """Take what an agent, a ZooKeeper server, a scheduler or an interrupted restore knows."""
        self.finished.update(answer.get("finished_ids", []))
        self.running.update(answer.get("running_ids", []))
        self.replaced.update(answer.get("replaced_ids", []))
        self.records = choose_newest([self.records, answer.get("records", {})])

    def close_records(self, runs: Mapping[str, Any]) -> None:
        """Record the ends that no run of `jobs` has seen, because the restored scheduler forgets a task that it never starts."""
        for job, run in runs.items():
            record = self.records.get(job, {})
            is_open = record.get("started") == run["started"] and record["end"] in OPEN_ENDS
            if is_open and set(range(record["instances"])) <= set(run["finished"]):
                self.records[job] = {**record, "end": "finished", "newest": run["newest"]}

    def has_finished(self, task: Task) -> bool:
        if task["status"] == "FINISHED" or task["id"] in self.finished:
            return True
        record = self.records.get(task["job"], {})
        is_recorded = record.get("end") == "finished" and task["instance"] < record["instances"]
        return bool(is_recorded and record.get("newest", record["started"]) >= task["created"])


@dataclass
class Decision:
    """The first four lists have ids of tasks. The agents wait for the scheduler if any task is `watched`."""

    watched: list[str] = field(default_factory=list)
    finished: list[str] = field(default_factory=list)
    replaced: list[str] = field(default_factory=list)
    doubtful: list[str] = field(default_factory=list)  # restore_start_unfinished decides
    notes: list[str] = field(default_factory=list)
    refusals: list[str] = field(default_factory=list)


def name_tasks(tasks: Iterable[Task]) -> str:
    instances: dict[str, set[int]] = {}
    for task in tasks:
        instances.setdefault(task["job"], set()).add(task["instance"])
    return "; ".join(f"{job} {list_numbers(numbers)}" for job, numbers in sorted(instances.items()))


def decide(tasks: list[Task], known: Knowledge, start: bool | None, obstacle: str) -> Decision:
    """start: the value of restore_start_unfinished. obstacle: why no task can be held back, or ""."""
    decision = Decision()
    finished, others, repeated = [], [], []
    exposed: dict[str, list[Task]] = {}  # by the reason why they cannot be held back
    for task in tasks:
        reason = obstacle or ("an update of their job was in progress" if task["updating"] else "")
        if not reason:
            decision.watched.append(task["id"])
        if task["id"] in known.running and task["id"] not in known.finished:
            if task["status"] in ("PENDING", "THROTTLED"):
                repeated.append(task)
        elif task["id"] in known.replaced and not known.has_finished(task):
            decision.replaced.append(task["id"])
            repeated.append(task)
        elif reason:
            exposed.setdefault(reason, []).append(task)
        elif known.has_finished(task):
            finished.append(task)
        else:
            others.append(task)
    for reason, group in exposed.items():
        text = f"These tasks of the backup cannot be held back, because {reason}: {name_tasks(group)}."
        if start:
            decision.notes.append(f"{text} They start again, also if they have finished.")
        else:
            decision.refusals.append(
                f"{text} Going on will start them, also if they have finished. To go on, add {OPTION}=true."
            )
    if finished:
        decision.notes.append(f"These tasks have finished since the backup, and do not start: {name_tasks(finished)}.")
    if repeated:
        decision.notes.append(f"These tasks began after the backup, and start over: {name_tasks(repeated)}.")
    if others and start is None:
        decision.refusals.append(
            f"The backup has unfinished one-off or cron tasks that no agent runs: {name_tasks(others)}. "
            f"They may have run since. Add {OPTION}=true to start them, or {OPTION}=false to leave them out."
        )
    elif others:
        fate = "start" if start else "are left out"
        decision.notes.append(f"These unfinished tasks of the backup {fate}: {name_tasks(others)}.")
    decision.finished = [task["id"] for task in finished]
    decision.doubtful = [task["id"] for task in others]
    return decision
