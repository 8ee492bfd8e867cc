# SPDX-License-Identifier: GPL-3.0-or-later
"""Find Aurora's executors among the frameworks of an agent. Each run of another framework, such as Spark, leaves a directory there."""

from __future__ import annotations

import os
import time
from pathlib import Path
from typing import NamedTuple

PREFIX = "thermos-"  # of an executor's id, before the task's
# Seconds for which a framework with only other executors is left out. Aurora can have custom executors, and get a Thermos task later.
LEFT_OUT = 60
JUST_MADE = 2  # seconds in which Mesos adds the first executor to a new framework


class Frameworks(NamedTuple):
    ours: set[str]
    others: set[str]
    since: float


# By the directory `frameworks` of each agent id.
known: dict[Path, Frameworks] = {}


def list_names(directory: Path) -> list[str]:
    try:
        return os.listdir(directory)
    except OSError:
        return []


def is_new(directory: Path) -> bool:
    try:
        return abs(time.time() - directory.stat().st_mtime) < JUST_MADE
    except OSError:
        return True


def list_own(directory: Path) -> set[str]:
    """Return the frameworks that have had a Thermos executor, or have no executor yet."""
    names, now = {*list_names(directory)}, time.monotonic()
    before = known.get(directory, Frameworks(set(), set(), now))
    if now - before.since > LEFT_OUT:
        before = Frameworks(before.ours, set(), now)
    ours, others = before.ours & names, before.others & names
    for name in names - ours - others:
        executors = list_names(directory / name / "executors")
        if any(executor.startswith(PREFIX) for executor in executors):
            ours.add(name)
        elif executors or not is_new(directory / name):
            others.add(name)
    known[directory] = Frameworks(ours, others, before.since)
    return names - others


def forget_others() -> None:
    for directory, before in [*known.items()]:
        known[directory] = before._replace(others=set())


def list_directories(root: str | Path) -> list[Path]:
    """Return the directories in which Mesos makes one directory for each of Aurora's executors."""
    found = []
    for agent in Path(root).glob("slaves/*"):
        if agent.name != "latest":  # a link to one of the others
            found += [agent / "frameworks" / name / "executors" for name in list_own(agent / "frameworks")]
    return [directory for directory in found if directory.is_dir()]
