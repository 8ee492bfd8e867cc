# SPDX-License-Identifier: GPL-3.0-or-later
"""What each agent has for Aurora. Mesos offers only what is free, so the scheduler adds what its own tasks use."""

from __future__ import annotations

import collections
import time
from typing import Any

from ..common.states import LAUNCHED
from . import offers

Size = dict[str, float]  # cpus, mem and disk
INTERVAL = 10  # seconds between two samples of an agent
SAMPLES = 3  # the largest counts, because an offer can lack what a task has just freed


class AgentSizes:
    def __init__(self, scheduler: Any) -> None:
        self.scheduler = scheduler
        self.next_sample: dict[str, float] = {}
        self.samples: dict[str, collections.deque[Size]] = {}

    def add_task(self, size: Size, task: dict[str, Any]) -> None:
        """Add what a task and its executor reserve."""
        for name, value in offers.wanted(task["assignedTask"]["task"])[0].items():
            size[name] += value
        size["cpus"] += self.scheduler.flags.thermos_executor_cpu
        size["mem"] += self.scheduler.flags.thermos_executor_ram

    def sample(self, offered: list[offers.Offer]) -> None:
        """Call this before tasks take their parts of the offers."""
        now = time.monotonic()
        due = [offer for offer in offered if self.next_sample.get(offer.hostname, now) <= now]
        sizes = {offer.agent_id["value"]: {name: offer.left.get(name, 0) for name in offers.SCALARS} for offer in due}
        for task in self.scheduler.tasks(*LAUNCHED) if due else ():
            if size := sizes.get(task["assignedTask"]["slaveId"]):
                self.add_task(size, task)
        for offer in due:
            self.next_sample[offer.hostname] = now + INTERVAL
            samples = self.samples.setdefault(offer.hostname, collections.deque(maxlen=SAMPLES))
            samples.append(sizes[offer.agent_id["value"]])

    def find(self, host: str) -> Size | None:
        """Return None for a host that has made this leader no offer."""
        samples = self.samples.get(host)
        return {name: max(size[name] for size in samples) for name in offers.SCALARS} if samples else None

    def is_too_large(self, needed: Size) -> bool:
        """Return whether a task would fit on no agent, even without the other tasks."""
        for size in filter(None, map(self.find, self.samples)):
            if all(value <= size[name] + 1e-6 for name, value in needed.items()):
                return False
        # A full agent makes no offer, so its size may be unknown.
        return all(task["assignedTask"]["slaveHost"] in self.samples for task in self.scheduler.tasks(*LAUNCHED))
