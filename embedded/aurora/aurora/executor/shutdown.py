# SPDX-License-Identifier: GPL-3.0-or-later
"""A shutdown of the machine, which may lose its power soon. The executor owes each process the SIGTERM that systemd would have sent."""

from __future__ import annotations

import math
import os
import signal
import time
from collections.abc import Collection
from dataclasses import dataclass, field

from .pipes import Pipe, find_downstream
from .processes import below, handles_signal, tell

NOTICE = 2  # seconds that leaving ZooKeeper, the last requests and the lifecycle share
OVERDUE = 15  # seconds after which every process has had SIGTERM


def find_spared(writer: int, other_handlers: set[int], pipes: Collection[Pipe]) -> set[int]:
    """Return the rest of a pipeline whose first program alone handles SIGTERM, and so may have more to deliver.

    Any other pipeline gets the signal as a whole. A survivor would go on without its neighbour, as in `rsync $file …; rm $file`.
    """
    readers = find_downstream(writer, pipes)
    if not readers or any(pipe.writers and pipe.is_input_of(writer) for pipe in pipes):
        return set()
    rest = readers | below([writer, *readers])
    feeders = {pid for pipe in pipes if pipe.readers & readers for pid in pipe.writers}
    return rest - {writer} if other_handlers.isdisjoint(rest | feeders) else set()


@dataclass
class Shutdown:
    began: float = math.inf
    present: set[int] = field(default_factory=set)  # without what a handler starts for its clean-up
    told: set[int] = field(default_factory=set)
    waiting: set[int] = field(default_factory=set)  # these follow the rules of every stop

    def has_begun(self) -> bool:
        return self.began < math.inf

    def begin(self) -> None:
        if not self.has_begun():
            self.began, self.present = time.monotonic(), below([os.getpid()])

    def shorten_wait(self, deadline: float) -> float:
        return min(deadline, self.began + NOTICE)

    def find_due(self, living: set[int], pipes: Collection[Pipe], is_late: bool) -> set[int]:
        """Return the processes that get SIGTERM now, whatever the rules of every stop say."""
        if self.has_begun() and not self.told:
            self.present = self.present | living  # with the processes that have started during the notice
        owed = living & self.present - self.told
        if is_late or owed <= self.waiting:
            return owed if is_late else set()
        handlers = {pid for pid in living if handles_signal(pid, signal.SIGTERM)}
        for writer in handlers:
            self.waiting |= find_spared(writer, handlers - {writer}, pipes)
        return owed - self.waiting

    def signal_overdue(self) -> None:
        """This does not depend on the step that the task is in. A final process, for example, may run already."""
        waited = time.monotonic() - self.began
        spared = self.waiting if waited < OVERDUE else set()
        if waited > NOTICE + 1 and (due := self.present - self.told - spared):
            self.told |= due
            tell(sorted(below([os.getpid()]) & due), signal.SIGTERM)
