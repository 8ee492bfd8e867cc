# SPDX-License-Identifier: GPL-3.0-or-later
"""What cuts a filter short after the end of its script: the end of a program in the background, or a shutdown."""

from __future__ import annotations

import signal
from collections.abc import Collection
from typing import NamedTuple

from .losses import COPIERS
from .pipes import Pipe
from .processes import below, discards_output, ignores_signal, is_bash, name_program, read_age
from .sigterm import has_got_sigterm

WRITER_WAIT = 2  # seconds for a program in the background to end by itself
SETTLED = 0.5  # seconds after which a copier is no passing command, such as `logger text` in a loop


class Cut(NamedTuple):
    writers: set[int]
    readers: set[int]  # also the indirect ones


def find_cut(ending: set[int], spared: set[int], pipes: Collection[Pipe], lasting: Collection[int] = ()) -> Cut | None:
    """Return the ending processes whose output reaches a spared reader that may commit it, and their readers."""
    cut = Cut(set(), set())
    for pipe in pipes:
        writers = {pid for pid in pipe.writers & ending if not pipe.is_leaked_to(pid)}
        if writers and pipe.writers.isdisjoint(lasting):
            readers = follow_data(pipe, spared, pipes)
            if any(may_commit(pid, readers) for pid in readers):
                cut.writers.update(writers)
                cut.readers.update(readers)
    return cut if cut.writers else None


def follow_data(first: Pipe, spared: set[int], pipes: Collection[Pipe]) -> set[int]:
    """Return the direct and indirect readers of a pipe. A reader that has the write end too never sees the end of its input."""
    found: set[int] = set()
    fed = [first]
    while fed:
        readers = {pid for pipe in fed for pid in pipe.readers & spared - pipe.writers if pipe.is_input_of(pid)} - found
        found |= readers
        fed = [pipe for pipe in pipes if pipe.writers & readers]
    return found


def may_commit(pid: int, readers: set[int]) -> bool:
    """A reader that ignores SIGTERM asks for the end of its input. A subshell counts as the reader that it waits for.

    bash leaves a subshell in `>( (trap '' TERM; gzip) )`, in `>(tee log | logger)`, and even in `>(tee log)` if the script has an ERR trap.
    """
    program = name_program(pid)
    if not program or program in COPIERS or ignores_signal(pid, signal.SIGTERM):
        return False
    children = below([pid], deep=False) & readers if is_bash(pid) else set()
    if any(ignores_signal(child, signal.SIGTERM) for child in children):
        return False
    return not (children and all(map(copies_log, children)))


def copies_log(pid: int) -> bool:
    """A copier that only stores may precede a commit, as in `cat >part && mv part whole`. Nothing shows whether a command follows."""
    program = name_program(pid)
    only_stores = program == "cat" or (program == "tee" and discards_output(pid))
    return program in COPIERS and not only_stores and read_age(pid) >= SETTLED


class ShutdownWatch:
    """Finds out whether a shutdown cuts a filter short, after the task's processes have ended by themselves."""

    def __init__(self) -> None:
        self.has_cut = False
        self.is_killing = False  # the executor sets it before the SIGKILL of its own shutdown
        self.were_working = self.were_mortal = True  # at the last look; before the first, nobody knows
        self.ignoring: set[int] = set()  # the filters that ignored SIGTERM then

    def look(self, filters: set[int]) -> None:
        """filters: the living ones. A machine's shutdown signals the executor first, so a filter's end cannot hide it."""
        self.has_cut |= (self.were_working and self.is_killing) or (self.were_mortal and has_got_sigterm())
        self.were_working &= bool(filters)  # later filters belong to final processes
        ignoring = {pid for pid in filters if ignores_signal(pid, signal.SIGTERM)}
        # A filter that has ended since it was listed shows no signals any more.
        self.ignoring = ignoring | {pid for pid in self.ignoring & filters if not name_program(pid)}
        self.were_mortal = self.were_working and self.ignoring != filters
