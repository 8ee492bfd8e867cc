# SPDX-License-Identifier: GPL-3.0-or-later
"""What tasks use of the machine, by the kernel's own figures."""

from __future__ import annotations

import contextlib
import os
import threading
import time
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import NamedTuple

TICKS, PAGE = os.sysconf("SC_CLK_TCK"), os.sysconf("SC_PAGE_SIZE")
FRESH = 1  # seconds for which requests share one scan of /proc


class Used(NamedTuple):
    cpu: float = 0  # processors, on average since the measurement before
    rss: int = 0  # bytes
    threads: int = 0
    seconds: float = 0  # of processor time, all in all

    def plus(self, other: Used) -> Used:
        seconds = self.seconds + other.seconds
        return Used(self.cpu + other.cpu, self.rss + other.rss, self.threads + other.threads, seconds)


class Process(NamedTuple):
    parent: int
    seconds: float  # with those of children that have ended
    rss: int
    threads: int


def processes() -> dict[int, Process]:
    found = {}
    for pid in filter(str.isdigit, os.listdir("/proc")):  # Path.glob raises if a process ends under it
        with contextlib.suppress(OSError, ValueError, IndexError):  # it has ended meanwhile
            words = Path(f"/proc/{pid}/stat").read_text(errors="replace").rpartition(")")[2].split()
            seconds = sum(map(int, words[11:15])) / TICKS
            found[int(pid)] = Process(int(words[1]), seconds, int(words[21]) * PAGE, int(words[17]))
    return found


class Meter:
    """Measures again and again, since a share of the processor takes two looks."""

    def __init__(self, interval: float, pids: Callable[[], Iterable[int]]) -> None:
        self.interval, self.pids = interval, pids
        self.seconds: dict[int, float] = {}
        self.shares: dict[int, float] = {}
        self.at = 0.0
        self.lock, self.scanned = threading.Lock(), 0.0
        self.known: dict[int, Process] = {}
        self.children: dict[int, list[int]] = {}

    def start(self) -> None:
        threading.Thread(target=self._measure, daemon=True).start()

    def _measure(self) -> None:
        while True:
            self.look()
            time.sleep(self.interval)

    def look(self) -> None:
        now, before, passed = time.monotonic(), self.seconds, time.monotonic() - self.at
        self.seconds = {pid: used.seconds for pid, used in self.measure(self.pids(), fresh=0).items()}
        self.shares = {pid: max(new - before[pid], 0) / passed for pid, new in self.seconds.items() if pid in before}
        self.at = now

    def scan(self, fresh: float) -> tuple[dict[int, Process], dict[int, list[int]]]:
        """Return all processes, and the children of each, as they were at most so many seconds ago."""
        with self.lock:
            if not self.known or time.monotonic() - self.scanned >= fresh:
                self.known, self.children = processes(), {}
                for pid, process in self.known.items():
                    self.children.setdefault(process.parent, []).append(pid)
                self.scanned = time.monotonic()
            return self.known, self.children

    def measure(self, pids: Iterable[int], fresh: float = FRESH) -> dict[int, Used]:
        """Return what each of these processes uses, together with all below it."""
        if not (tops := [*pids]):
            return {}
        known, children = self.scan(fresh)
        if any(top not in known and os.path.exists(f"/proc/{top}") for top in tops):  # it has only just started
            known, children = self.scan(0)
        found = {}
        for top in tops:
            total, left = Used(), [top] if top in known else []
            while left:
                pid = left.pop()
                left += children.get(pid, [])
                process = known[pid]
                total = total.plus(Used(0, process.rss, process.threads, process.seconds))
            found[top] = total._replace(cpu=self.shares.get(top, 0))
        return found
