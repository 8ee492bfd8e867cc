# SPDX-License-Identifier: GPL-3.0-or-later
"""The tasks of an agent, sorted for lists. An ended task is read once, because its checkpoint no longer changes."""

from __future__ import annotations

import bisect
import heapq
import itertools
import os
import threading
import time
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from . import records
from .access import Owner, Viewer, find_owner
from .described import SETS
from .frameworks import PREFIX, list_directories
from .records import Record

# Seconds after its last sign of life in which a task is read again that seems lost, or that has no readable checkpoint.
PATIENCE = 3600
# Seconds in which a directory can change again without getting another modification time.
COARSEST_CLOCK = 2


class Group(NamedTuple):
    """Tasks that are all in a list, or all left out."""

    owner: Owner
    state: str


class Entry(NamedTuple):
    order: float  # the newest task first
    executor: str  # its directory


def read_change_time(path: str | Path) -> float:
    try:
        return os.stat(path).st_mtime
    except OSError:
        return 0


class Index:
    def __init__(self, root: str | Path) -> None:
        self.root, self.lock = root, threading.Lock()
        self.listed: dict[Path, tuple[float | None, set[str]]] = {}  # directory -> (its time, the executors' names)
        self.watched: dict[str, float] = {}  # executor whose task may still change -> its last sign of life
        self.places: dict[str, tuple[Group, Entry]] = {}
        self.groups: dict[Group, list[Entry]] = {}

    def remove(self, executor: str) -> None:
        if executor in self.places:
            group, entry = self.places.pop(executor)
            entries = self.groups[group]
            del entries[bisect.bisect_left(entries, entry)]
            if not entries:
                del self.groups[group]

    def list_directory(self, directory: Path) -> None:
        """Notice the executors that Mesos has added or removed."""
        changed = read_change_time(directory)
        known_time, known = self.listed.get(directory, (None, set()))
        if changed == known_time:
            return
        is_settled = abs(time.time() - changed) > COARSEST_CLOCK
        try:
            names = {*os.listdir(directory)}
        except FileNotFoundError:
            names = set()
        except OSError:
            return  # the next refresh tries again
        for executor in (f"{directory}/{name}" for name in known - names):
            self.remove(executor)
            self.watched.pop(executor, None)
        for executor in (f"{directory}/{name}" for name in names - known if name.startswith(PREFIX)):
            self.watched[executor] = read_change_time(executor)
        self.listed[directory] = changed if is_settled else None, names
        if not names:
            del self.listed[directory]

    def read_again(self, executor: str) -> Record | None:
        """Sort in the present state of a task, and stop watching it if that state is final."""
        self.remove(executor)
        run, task = records.read_executor(executor) or (None, None)
        if run and task:
            group, entry = Group(find_owner(run, task), task["state"]), Entry(-task["started"], executor)
            bisect.insort(self.groups.setdefault(group, []), entry)
            self.places[executor] = group, entry
            alive = time.time() if task["state"] == "RUNNING" else task.get("touched", 0)
            self.watched[executor] = max(self.watched[executor], alive)
        has_ended = task and task["state"] not in ("RUNNING", "LOST")
        if has_ended or time.time() - self.watched[executor] > PATIENCE:
            del self.watched[executor]
        return task

    def refresh(self) -> list[Record]:
        """Catch up with the disk, and return the running tasks."""
        with self.lock:
            for directory in {*list_directories(self.root), *self.listed}:
                self.list_directory(directory)
            found = [self.read_again(executor) for executor in [*self.watched]]
        return [task for task in found if task and task["state"] == "RUNNING"]

    def choose(self, viewer: Viewer | None, which: str) -> Iterable[list[Entry]]:
        for group, entries in self.groups.items():
            if (which not in SETS or group.state in SETS[which]) and (not viewer or viewer.sees(group.owner)):
                yield entries

    def count(self, viewer: Viewer | None, which: str) -> int:
        """Return how many tasks the viewer sees: `active` ones, `finished` ones, or all."""
        with self.lock:
            return sum(map(len, self.choose(viewer, which)))

    def read_page(self, viewer: Viewer | None, which: str, first: int, size: int) -> list[Record]:
        with self.lock:
            start, end = (min(position, len(self.places)) for position in (first, first + size))
            entries = [*itertools.islice(heapq.merge(*self.choose(viewer, which)), start, end)]
        found = filter(None, (records.read_executor(entry.executor) for entry in entries))
        return [task for run, task in found if not viewer or viewer.sees(find_owner(run, task))]
