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
        """Only a writer that handles SIGTERM has more to deliver. Any other writer may die within a line, so its readers end with it."""
        owed = living & self.present - self.told
        if is_late or owed <= self.waiting:
            return owed if is_late else set()
        readers: set[int] = set()
        for pid in living:
            if handles_signal(pid, signal.SIGTERM):
                readers |= find_downstream(pid, pipes)
        self.waiting |= readers | below(readers)
        return owed - self.waiting

    def signal_overdue(self) -> None:
        if time.monotonic() >= self.began + OVERDUE:
            tell(below([os.getpid()]) & self.present - self.told, signal.SIGTERM)
            self.told |= self.present
