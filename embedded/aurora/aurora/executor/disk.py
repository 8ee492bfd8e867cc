# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a task within its `disk`. The task's own files may end it, and its logs get the room that these files leave."""

from __future__ import annotations

import contextlib
import os
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from ..common.sandbox_files import DROPPED
from .log_files import DISK_BLOCK, LOGS
from .runner import Runner
from .sandbox import Sandbox

DISK_INTERVAL = 60  # seconds between two measurements of a sandbox
LOG_INTERVAL = 1  # and of only its logs, which can fill a disk in less time
GROWTH = 1 / 8  # of their room: logs that have grown by this much need a new measurement of that room
NAMED = 3  # of the largest entries in a status


def watch_disk(runner: Runner) -> None:
    limit, logs = runner.given.job.task.resources.disk, runner.output.files
    logs.measure_room = lambda: measure_room(runner)
    pause = DISK_INTERVAL / 64
    while not runner.over.is_set():
        plain_before, logs_before = runner.output.measure_plain(), logs.total
        sizes = measure_room(runner)
        used = sizes.total()
        with contextlib.suppress(OSError):  # the agent's disk may be full for a while
            runner.checkpoint.write(disk=used + logs.total)
        if used > limit:
            largest = ", ".join(f"{name!r} ({size} bytes)" for name, size in (+sizes).most_common(NAMED))
            runner.fail_task(f"Disk limit exceeded.  Reserved {limit} bytes vs used {used} bytes. Largest: {largest}.")
            return
        pause = min(pause * 2, DISK_INTERVAL)  # most of what a task brings along comes in its first minute
        deadline = time.monotonic() + pause
        while time.monotonic() < deadline and not runner.over.wait(LOG_INTERVAL):
            if runner.checkpoint.has_unwritten_loss:
                with contextlib.suppress(OSError):
                    runner.checkpoint.write()
            if used + runner.output.measure_plain() - plain_before > limit:
                break
            if logs.total - logs_before > logs.room * GROWTH:
                break


def measure_room(runner: Runner) -> Counter[str]:
    """Give the logs the room that the other files leave, and return the sizes of these files."""
    sizes = measure_files(runner)
    room = runner.given.job.task.resources.disk - sizes.total()
    if room >= 0:  # a task that fails keeps its logs, which may tell why
        logs = runner.output.files
        logs.set_room(room - measure_overhead(runner.sandbox) if logs.has_quota else room)
    return sizes


def measure_overhead(sandbox: Sandbox) -> int:
    """Return the bytes that only Mesos' quota counts: directories, and the executor's own program and output."""
    paths = [path for place in sandbox.places for _top, path, is_directory in list_entries(place) if is_directory]
    total = 0
    for path in [*paths, *map(str, sandbox.run.glob("*"))]:
        with contextlib.suppress(OSError):
            total += os.lstat(path).st_blocks * 512
    return total


def measure_files(runner: Runner) -> Counter[str]:
    """Return the bytes below each top entry of the sandbox, without the logs that the executor can drop.

    Deeper names stay out, because everybody can read a status. As in Apache Aurora, directories do not count.
    """
    sizes, seen, logs = Counter[str](), set(), runner.output.files
    for place in runner.sandbox.places:
        prefix = "" if place == runner.sandbox.path else "/"  # the other place has the changes to an image
        for top, path, is_directory in list_entries(place):
            if is_directory:
                continue
            # With the lock, a log cannot be dropped between the two questions.
            with contextlib.suppress(OSError), logs.lock if top == LOGS else contextlib.nullcontext():
                info = os.lstat(path)
                is_mark = path.endswith(DROPPED) and info.st_blocks * 512 <= DISK_BLOCK
                if info.st_ino in seen or (top == LOGS and (is_mark or info.st_ino in logs.parts)):
                    continue
                if info.st_nlink > 1:
                    seen.add(info.st_ino)
                sizes[prefix + top] += info.st_blocks * 512
    return sizes


def list_entries(place: Path) -> Iterator[tuple[str, str, bool]]:
    """Yield the name of the top entry, the path, and whether it is a directory. Links are not followed."""
    left = [("", str(place))]
    while left:
        top, directory = left.pop()
        with contextlib.suppress(OSError), os.scandir(directory) as entries:  # it may be gone meanwhile
            for entry in entries:
                if is_directory := entry.is_dir(follow_symlinks=False):
                    left.append((top or entry.name, entry.path))
                yield top or entry.name, entry.path, is_directory
