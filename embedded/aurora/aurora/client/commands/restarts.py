# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job restart`: one batch after another, each watched, until too many instances fail."""

import functools
import time
from typing import Any, NoReturn

from ...common.hidden import has_marker
from ...common.states import TERMINAL, WAITING
from ..exit_codes import BAD_PARAMETER, FAILED, Exit, tell
from ..watch_time import RESTART_WATCH, find_least_watch, note_short_watch
from . import failures, stored
from .command import Command, Task, group_by_instance, has_been, id_of, instance_of, is_service, members, spans
from .jobs import json_of


def is_complete(task: Task) -> bool:
    return task["status"] == "FINISHED" and not is_service(task)


class Restart:
    def __init__(self, command: Command) -> None:
        self.command, self.options = command, command.options
        self.old: set[str] = set()  # tasks whose end is expected, or is counted already
        self.watched: set[str] = set()  # tasks that were seen RUNNING
        self.passed: set[int] = set()  # instances of earlier batches
        self.ended: dict[int, list[Task]] = {}  # instance -> its tasks that failed, the latest first
        self.failed: dict[int, Task] = {}  # instances that are given up
        self.missing: set[int] = set()  # instances without an active task at the last look
        self.running: list[str] = []
        self.since = 0.0

    def is_failure(self, task: Task, batch: list[int]) -> bool:
        if task["status"] not in TERMINAL or id_of(task) in self.old or is_complete(task):
            return False
        if instance_of(task) not in batch:  # a late crash counts, but a drained agent does not
            return instance_of(task) in self.passed and task["status"] in ("FAILED", "FINISHED")
        # Our call may have met a task that began just before, or may have been sent twice.
        return id_of(task) in self.watched or not has_been(task, "RESTARTING")

    def count_failures(self, batch: list[int], tasks: dict[int, list[Task]]) -> None:
        for instance, history in tasks.items():
            for task in history:
                if self.is_failure(task, batch):
                    self.old.add(id_of(task))
                    self.ended.setdefault(instance, []).insert(0, task)
                    if len(self.ended[instance]) > self.options.max_per_instance_failures:
                        self.failed[instance] = task
        last = [tasks[instance][-1] for instance in batch if instance in tasks]
        missing = {instance_of(task): task for task in last if task["status"] in TERMINAL and not is_complete(task)}
        # Twice, because the upstream scheduler may show the end of a task before its successor.
        self.failed |= {instance: task for instance, task in missing.items() if instance in self.missing}
        self.missing = {*missing}

    def stop(self, why: str) -> NoReturn:
        raise Exit(FAILED, "\n".join([why, *failures.explain(self.command, [*self.failed.values()])]))

    def has_settled(self, batch: list[int], found: list[Task]) -> bool:
        """Return whether the same tasks of the batch have been RUNNING for the whole watch."""
        tasks = group_by_instance(found, removed=True)
        if gone := {*batch} - {*tasks}:  # a task that is killed while it waits leaves no trace
            raise Exit(FAILED, f"Instances {spans(gone)} were removed during the restart. Aborting")
        self.count_failures(batch, tasks)
        if len(self.failed) > self.options.max_total_failures:
            self.stop(f"Restart failures threshold reached: instances {spans(self.failed)} failed. Aborting")
        current = [tasks[i][-1] for i in batch if i not in self.failed and not is_complete(tasks[i][-1])]
        running = [id_of(task) for task in current if task["status"] == "RUNNING"]
        if running != self.running:
            self.running, self.since = running, time.monotonic()
            self.watched.update(running)
        if len(running) < len(current):
            return False
        return not running or time.monotonic() - self.since >= self.options.watch_secs

    def watch(self, batch: list[int]) -> None:
        self.running = []
        limit = self.options.timeout and self.options.timeout + self.options.watch_secs
        what, pause = f"Instances {batch} did not return to RUNNING", self.options.healthcheck_interval_seconds
        self.command.watch(what, functools.partial(self.has_settled, batch), limit, pause)
        self.passed.update(batch)

    def run(self, instances: list[int]) -> None:
        command, size = self.command, self.options.batch_size
        call = command.hooked("restart", "restartShards", shards=command.instances, restart_settings=self.options)
        for batch in (instances[i : i + size] for i in range(0, len(instances), size)):
            # A task that waits for an agent is not replaced, so it is watched like a new one.
            self.old.update(id_of(task) for task in command.tasks(instanceIds=batch) if task["status"] not in WAITING)
            command.api.accept(call(job=command.job, shardIds=batch))
            if self.options.watch_secs:
                tell(f"Restarting instances {spans(batch)}, which must then run for {self.options.watch_secs} s")
            self.watch(batch)
        if tolerated := sorted(self.failed):
            tell(f"Instances {spans(tolerated)} have failed; watching whether they have recovered")
            self.old.update(id_of(task) for task in command.tasks(statuses=TERMINAL))
            self.failed, self.ended = {}, {}
            self.watch(tolerated)
        if self.failed:
            self.stop(f"All instances were restarted, but instances {spans(self.failed)} keep failing")


def choose_watch(command: Command, instances: list[int]) -> int:
    """Return the seconds to watch. A watch of 0 seconds is the user's choice to watch nothing."""
    groups = command.api.fetch_groups(command.job)
    jobs = [json_of(group["config"]) for group in groups if {*members(group)} & {*instances}]
    slowest: Any = max(jobs, key=find_least_watch, default={})
    watch: int | None = command.options.watch_secs
    if watch is None:
        if has_marker(groups):  # a login may have the permission to restart, and no other
            tell(
                f"WARNING: The job's health check is hidden from your login, so the watch of {RESTART_WATCH} s may report success "
                "for instances that fail it. Set --watch-secs, or ask the operator for the permission getTasksStatus"
            )
        return max(RESTART_WATCH, find_least_watch(slowest))
    for note in note_short_watch(slowest, watch, "--watch-secs") if watch else ():
        tell(f"WARNING: {note}")
    return watch


def restart(command: Command) -> None:
    if command.options.max_total_failures < 0:
        raise Exit(
            BAD_PARAMETER, f"--max-total-failures must not be negative, got {command.options.max_total_failures}"
        )
    if not (instances := command.meant(strict=True)):
        command.require_job()
        tell(f"No tasks to restart found for job {command.name}")
        return
    stored.check_instances(command, instances)
    command.options.watch_secs = choose_watch(command, instances)
    Restart(command).run(instances)
    command.open(command.api.page(*command.job.values()))
    print(f"Job {command.name} restarted successfully")
