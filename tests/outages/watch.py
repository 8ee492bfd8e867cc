# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests to the route and questions to the members, while a command of the operator runs."""

from __future__ import annotations

import contextlib
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

from outages import truth
from outages.cluster import Cluster

MAJORITY = 2


@dataclass
class Watch:
    cluster: Cluster
    requests: int = 0
    failed_requests: list[str] = field(default_factory=list)
    lost_quorums: dict[str, str] = field(default_factory=dict)
    ended: threading.Event = field(default_factory=threading.Event)

    def send_requests(self, balancers: list[str]) -> None:
        """Like a client with several addresses, try each balancer until one answers."""
        while balancers and not self.ended.wait(1):
            self.requests += 1
            for balancer in balancers:
                if not (problem := truth.find_route_problem(self.cluster, balancer)):
                    break
            else:
                self.failed_requests.append(f"{time.strftime('%T')} {problem}")

    def count_members(self, ensemble: str, sound: list[str]) -> None:
        """An election is no loss. A quorum is lost when so many sound members are down that the rest is no majority."""
        while not self.ended.wait(2):
            down = [name for name in sound if truth.ask_mode(self.cluster, ensemble, name) == "down"]
            if len(sound) - len(down) < MAJORITY:
                self.lost_quorums.setdefault(ensemble, f"at {time.strftime('%T')}, {down} of {sound} were down")

    def admit_mended(self, ensemble: str, sound: list[str], reachable: list[str]) -> None:
        """Count a member again as soon as it works. This has its own thread, because a frozen member is slow to ask."""
        while not self.ended.wait(1):
            for name in reachable:
                if name not in sound and truth.ask_mode(self.cluster, ensemble, name) in truth.WORKING:
                    sound.append(name)


@contextlib.contextmanager
def watch(cluster: Cluster, quorums: dict[str, list[str]], reachable: list[str]) -> Iterator[Watch]:
    """quorums: the ensembles that work, with their members that no fault has hit."""
    seen = Watch(cluster)
    with ThreadPoolExecutor(1 + 2 * len(quorums)) as pool:
        threads = [pool.submit(seen.send_requests, [name for name in cluster.balancers if name in reachable])]
        for ensemble, members in quorums.items():
            sound = list(members)
            threads.append(pool.submit(seen.count_members, ensemble, sound))
            threads.append(pool.submit(seen.admit_mended, ensemble, sound, reachable))
        try:
            yield seen
        finally:
            seen.ended.set()
    for thread in threads:
        thread.result()
