# SPDX-License-Identifier: GPL-3.0-or-later
"""Which processes of a task may start, and when they are through. It starts nothing itself and asks no clock."""

from __future__ import annotations

import collections
import itertools
import math
import signal
from collections.abc import Iterable

from .job import Order, Process

SUCCESS, FAILED = "SUCCESS", "FAILED"
RUNS = 100  # of one process, after which it counts as failed
# A process whose first runs all crash early has never worked, and an update must not take it for running.
CRASHES = (signal.SIGABRT, signal.SIGBUS, signal.SIGFPE, signal.SIGILL, signal.SIGSEGV)
FIRST_RUNS, EARLY = 3, 10  # runs, and seconds after their start


class Plan:
    """A process is waiting until it is running, and again after a run that was not its last; in the end done or failed."""

    def __init__(
        self,
        processes: Iterable[Process],
        orders: Iterable[Order],
        max_failures: int = 1,
        max_concurrency: int = 0,
        is_service: bool = False,
    ) -> None:
        self.processes = {process.name: process for process in processes}
        self.before: dict[str, set[str]] = {name: set() for name in self.processes}
        for line in (order.order for order in orders if {*order.order} <= {*self.processes}):
            for earlier, later in itertools.pairwise(line):
                self.before[later].add(earlier)
        self.max_failures, self.max_concurrency, self.is_service = max_failures, max_concurrency, is_service
        self.running: set[str] = set()
        self.done: set[str] = set()
        self.failed: set[str] = set()
        self.runs: collections.Counter[str] = collections.Counter()
        self.failures: collections.Counter[str] = collections.Counter()
        self.codes: dict[str, int] = {}  # of its last run
        self.again: dict[str, float] = {}  # when its next run may start
        self.started: dict[str, float] = {}  # when its last run began
        self.early_crashes: collections.Counter[str] = collections.Counter()

    def start(self, name: str, now: float = 0) -> None:
        self.running.add(name)
        self.started[name] = now

    def has_only_crashed(self, name: str) -> bool:
        """A program may crash until what it needs is there. Only a service gets a new task, which starts the other processes again too."""
        process = self.processes[name]
        is_alone = self.started.keys() - self.done - self.failed == {name}
        if process.ephemeral or process.max_failures <= 0 or not (self.is_service and is_alone):
            return False
        return self.early_crashes[name] == self.runs[name] >= max(FIRST_RUNS, process.max_failures)

    def is_failure(self, name: str, code: int) -> bool:
        """A negative code is a signal. It counts only in a job that ends, where another run would repeat the work."""
        process = self.processes[name]
        survives_signals = self.is_service or process.daemon or process.ephemeral or process.final
        return code > 0 or (code < 0 and not survives_signals)

    def end(self, name: str, code: int, now: float) -> None:
        """Note the end of a run."""
        process = self.processes[name]
        self.running.remove(name)
        self.runs[name] += 1
        self.codes[name] = code
        self.failures[name] += self.is_failure(name, code)
        self.early_crashes[name] += -code in CRASHES and now - self.started[name] < EARLY
        self.again[name] = now + process.min_duration
        if code == 0 and not process.daemon:
            self.done.add(name)
        # RUNS holds for an ephemeral process too, so that a new task runs it again.
        elif self.runs[name] >= RUNS or self.has_only_crashed(name):
            self.failed.add(name)
        elif self.is_failure(name, code) and 0 < process.max_failures <= self.failures[name]:
            (self.done if process.ephemeral else self.failed).add(name)

    def fail(self, name: str) -> None:
        """Count a process that is done as failed after all. It is not run again."""
        if name in self.done and not self.processes[name].ephemeral:
            self.done.remove(name)
            self.failed.add(name)

    def _ready(self) -> list[str]:
        """Return those that wait for nothing but their time."""
        settled = self.running | self.done | self.failed
        return [name for name, before in self.before.items() if name not in settled and before <= self.done]

    def due(self, now: float) -> list[str]:
        """Return those to be started now."""
        due = [name for name in self._ready() if self.again.get(name, now) <= now]
        return due[: max(self.max_concurrency - len(self.running), 0)] if self.max_concurrency > 0 else due

    def pause(self, now: float) -> float:
        """Return the seconds until one is due, if nothing happens before."""
        if 0 < self.max_concurrency <= len(self.running):
            return math.inf
        return min((max(self.again.get(name, now) - now, 0) for name in self._ready()), default=math.inf)

    def outcome(self) -> str | None:
        """Return SUCCESS, FAILED, or None as long as there is something to do."""
        if 0 < self.max_failures <= len(self.failed):
            return FAILED
        if all(process.ephemeral or name in self.done | self.failed for name, process in self.processes.items()):
            return SUCCESS
        return None if self.running or self._ready() else FAILED  # the others wait for what never succeeds
