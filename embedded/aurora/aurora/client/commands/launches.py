# SPDX-License-Identifier: GPL-3.0-or-later
"""`--wait-until` of `job create` and `job add`: watches new instances until they reach the state, or cannot."""

import time
from collections.abc import Iterable
from typing import NoReturn

from ...common.states import TERMINAL
from ..exit_codes import FAILED, Exit, tell
from . import failures
from .command import LIVE, Command, Task, group_by_instance, id_of, instance_of, is_service, spans

MOST_CRASHES = 3  # of an instance that the scheduler would start again for ever
STEADY = 10  # seconds that a task must run after a crash, because a crashing task is RUNNING for a moment too


def has_crashed(task: Task) -> bool:
    return task["status"] in ("FAILED", "LOST") or (task["status"] == "FINISHED" and is_service(task))


class Launch:
    """Make it before the call that creates the instances, so that it knows the tasks of earlier launches."""

    def __init__(self, command: Command, instances: Iterable[int]) -> None:
        self.command, self.state, self.instances = command, command.options.wait_until, {*instances}
        self.earlier = set() if self.state == "PENDING" else {*map(id_of, command.tasks())}
        self.seen: dict[str, Task] = {}  # also the tasks that the scheduler has pruned meanwhile
        self.last: list[tuple[str, str]] = []  # the current tasks and their states at the last look
        self.since = 0.0

    def stop(self, why: str, tasks: list[Task]) -> NoReturn:
        first = f"{self.command.name} did not reach state {self.state}: {why}"
        raise Exit(FAILED, "\n".join([first, *failures.explain(self.command, tasks)]))

    def is_endless(self, task: Task) -> bool:
        """A job with unlimited failures is meant to be tried until it finishes."""
        unlimited = task["assignedTask"]["task"].get("maxTaskFailures") == -1
        return is_service(task) or (unlimited and self.state == "RUNNING")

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
        tasks = self.collect(found)
        crashes = {instance: [*filter(has_crashed, history)] for instance, history in tasks.items()}
        looping = [own[-1] for own in crashes.values() if len(own) >= MOST_CRASHES and self.is_endless(own[-1])]
        if looping:
            which = f"instances {spans(map(instance_of, looping))} have ended {MOST_CRASHES} times"
            self.stop(f"{which}. The scheduler keeps restarting them until you kill or update the job", looping)
        current = [history[-1] for history in tasks.values()]
        states = [(id_of(task), task["status"]) for task in current]
        # Twice, because the upstream scheduler may show the end of a task before its successor.
        if states != self.last:
            self.last, self.since = states, time.monotonic()
            return False
        passed = (*TERMINAL, *(LIVE if self.state == "RUNNING" else ()))
        if any(task["status"] not in passed for task in current):
            return False
        restarted = any(crashes[instance_of(task)] and task["status"] in LIVE for task in current)
        if restarted and time.monotonic() - self.since < STEADY:
            return False
        bad = [task for task in current if task["status"] in TERMINAL and not self.is_good_end(task)]
        if bad:
            self.stop(f"instances {spans(map(instance_of, bad))} have ended without success", bad)
        return True

    def is_good_end(self, task: Task) -> bool:
        if is_service(task):
            return self.state == "FINISHED" and task["status"] == "KILLED"
        return task["status"] == "FINISHED"

    def watch(self, service: bool) -> None:
        if self.state == "PENDING":
            return
        if service and self.state == "FINISHED":
            tell(f"{self.command.name} is a service, so this command waits until somebody kills it")
        what = f"{self.command.name} did not reach state {self.state}"
        self.command.watch(what, self.has_arrived, self.command.options.timeout)
