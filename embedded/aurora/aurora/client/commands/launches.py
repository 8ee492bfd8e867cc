# SPDX-License-Identifier: GPL-3.0-or-later
"""`--wait-until` of `job create` and `job add`: watches new instances until they reach the state, or cannot."""

import time
from collections.abc import Iterable
from typing import NoReturn

from ...common.states import TERMINAL
from .._starts import MOST_CRASHES, judge_start
from ..exit_codes import FAILED, Exit, tell
from . import failures
from .command import Command, Task, group_by_instance, id_of, instance_of, is_service, spans


class Launch:
    """Make it before the call that creates the instances, so that it knows the tasks of earlier launches."""

    def __init__(self, command: Command, instances: Iterable[int]) -> None:
        self.command, self.state, self.instances = command, command.options.wait_until, {*instances}
        self.earlier = set() if self.state == "PENDING" else {*map(id_of, command.tasks())}
        self.seen: dict[str, Task] = {}  # also the tasks that the scheduler has pruned meanwhile
        self.last: dict[str, str] = {}  # the current tasks and their states at the last look
        self.since: dict[str, float] = {}

    def stop(self, why: str, tasks: list[Task]) -> NoReturn:
        first = f"{self.command.name} did not reach state {self.state}: {why}"
        raise Exit(FAILED, "\n".join([first, *failures.explain(self.command, tasks)]))

    def collect(self, found: list[Task]) -> dict[int, list[Task]]:
        """Return instance -> its new tasks, the current one last."""
        new = {id_of(task): task for task in found if instance_of(task) in self.instances}
        self.seen = {name: task for name, task in self.seen.items() if task["status"] in TERMINAL}
        self.seen |= {name: task for name, task in new.items() if name not in self.earlier}
        tasks = group_by_instance([*self.seen.values()], removed=True)
        if gone := self.instances - {*tasks}:  # a task that is killed while it waits leaves no trace
            self.stop(f"the scheduler has no tasks for instances {spans(gone)}", [])
        return tasks

    def has_arrived(self, found: list[Task]) -> bool:
        tasks, must_finish = self.collect(found), self.state == "FINISHED"
        verdict = judge_start(self.seen.values(), self.since, time.monotonic(), must_finish)
        if verdict.looping:
            which = f"instances {spans(map(instance_of, verdict.looping))} have ended {MOST_CRASHES} times"
            self.stop(f"{which}. The scheduler keeps restarting them until you kill or update the job", verdict.looping)
        before, self.last = self.last, {id_of(history[-1]): history[-1]["status"] for history in tasks.values()}
        # Twice, because the upstream scheduler may show the end of a task before its successor.
        if before != self.last or verdict.waiting:
            return False
        if must_finish and not {*self.last.values()} <= {*TERMINAL}:  # a service, which ends well by a kill
            return False
        bad = [task for task in verdict.failed if not (must_finish and is_service(task) and task["status"] == "KILLED")]
        if bad:
            self.stop(f"instances {spans(map(instance_of, bad))} have ended without success", bad)
        return True

    def watch(self, service: bool) -> None:
        if self.state == "PENDING":
            return
        if service and self.state == "FINISHED":
            tell(f"{self.command.name} is a service, so this command waits until somebody kills it")
        what = f"{self.command.name} did not reach state {self.state}"
        self.command.watch(what, self.has_arrived, self.command.options.timeout)
