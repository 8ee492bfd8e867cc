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


@dataclass
class Shutdown:
    began: float = math.inf
    present: set[int] = field(default_factory=set)  # without what a handler starts for its clean-up
    told: set[int] = field(default_factory=set)
    waiting: set[int] = field(default_factory=set)  # these readers follow the rules of every stop

    def has_begun(self) -> bool:
        return self.began < math.inf

    def begin(self) -> None:
        if not self.has_begun():
            self.began, self.present = time.monotonic(), below([os.getpid()])

    def shorten_wait(self, deadline: float) -> float:
        return min(deadline, self.began + NOTICE)

    def find_due(self, living: set[int], pipes: Collection[Pipe], is_late: bool) -> set[int]:
        """Only a writer with a handler may have more to deliver, and only its readers without a handler wait for that.

        A reader with a handler would outlive its signal, and could take a line that its writer has cut for a whole line.
        A shell must not outlive the signal of its child: in `rsync $file …; rm $file`, the shell would go on.
        """
        if self.has_begun() and not self.told:
            self.present = self.present | living  # with the processes that have started during the notice
        owed = living & self.present - self.told
        if is_late or owed <= self.waiting:
            return owed if is_late else set()
        handlers = {pid for pid in living if handles_signal(pid, signal.SIGTERM)}
        readers: set[int] = set()
        for writer in handlers:
            readers |= find_downstream(writer, pipes)
        for reader in readers:
            family = {reader} | below([reader])
            if family.isdisjoint(handlers):
                self.waiting |= family
        return owed - self.waiting

    def signal_overdue(self) -> None:
        """This does not depend on the step that the task is in. A final process, for example, may run already."""
        waited = time.monotonic() - self.began
        spared = self.waiting if waited < OVERDUE else set()
        if waited > NOTICE + 1 and (due := self.present - self.told - spared):
            self.told |= due
            tell(below([os.getpid()]) & due, signal.SIGTERM)
