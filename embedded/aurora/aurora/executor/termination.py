# SPDX-License-Identifier: GPL-3.0-or-later
"""Who gets SIGTERM when. A stop must not look like a normal end of input, or `dump | upload` would commit half a dump.

The executor holds the pipe ends of each process that it signals. A held write end keeps the end of input from readers
until they have had their own signal. A held read end keeps SIGPIPE and a full pipe from writers.
"""

from __future__ import annotations

import contextlib
import os
import signal
import time
from dataclasses import dataclass, field

from .pipes import Pipe, PipeId, discard_input, find_pipes, identify_pipe, open_end, sort_readers_first
from .processes import below, ignores_signal, name_program, tell
from .runner import Runner
from .socket_pairs import copy_write_end, find_socket_pairs

# These programs commit nothing at the end of their input.
COPIERS = {"cat", "tee", "logger", "ts", "rotatelogs", "cronolog", "multilog", "svlogd", "s6-log"}
DRAIN = 1  # seconds for a reader to pass on the last output of its writer
REACTION = 1  # seconds for a reader's signal handler, before its input ends
MOST_HELD = 200  # ends of each kind; the executor needs descriptors for its other work
SHORTEST_PAUSE, LONGEST_PAUSE = 0.02, 0.5


@dataclass
class HeldEnd:
    handle: int
    owners: set[int] = field(default_factory=set)  # the executor's children that had this end
    unused_rounds: int = 0

    def note_users(self, users: set[int]) -> None:
        self.unused_rounds = 0 if users else self.unused_rounds + 1

    def is_abandoned(self) -> bool:
        """One look can miss a process that forks or exits at that moment."""
        return self.unused_rounds > 1


class Termination:
    """Signals the executor's children: the task's processes, and orphans. Each of them ends its own children."""

    def __init__(self, runner: Runner, deadline: float) -> None:
        self.runner, self.deadline = runner, deadline
        self.half_time = (time.monotonic() + deadline) / 2
        self.children: set[int] = set()
        self.pipes: dict[PipeId, Pipe] = {}
        self.told: dict[int, float] = {}  # when each process got its signal
        self.spared: dict[int, float] = {}  # until when
        self.read_ends: dict[PipeId, HeldEnd] = {}
        self.write_ends: dict[PipeId, HeldEnd] = {}

    def terminate_processes(self) -> bool:
        """Return whether all processes ended in time."""
        self.told, self.spared = {}, {}
        pause = SHORTEST_PAUSE
        while (living := below([os.getpid()])) or self.runner.running:
            if time.monotonic() >= self.deadline:
                return False
            children = below([os.getpid()], deep=False)
            pause = min(pause * 1.5, LONGEST_PAUSE) if children == self.children else SHORTEST_PAUSE
            self.children, self.pipes = children, find_pipes(living | children)
            self.pipes |= find_socket_pairs(living | children)
            self.signal_processes(children - {*self.told})
            self.release_write_ends()
            self.release_read_ends()
            unread = [end.handle for end in self.read_ends.values() if end.is_abandoned()]
            if unread:
                discard_input(unread, pause)
            self.runner.take_event(0 if unread else pause)
        self.close()
        return True

    def close(self) -> None:
        for ends in (self.read_ends, self.write_ends):
            while ends:
                os.close(ends.popitem()[1].handle)

    def signal_processes(self, pids: set[int]) -> None:
        for identity, pipe in self.pipes.items():
            if pipe.readers and pipe.writers and len(pipe.readers | pipe.writers) > 1:
                if not pipe.is_socket:  # a socket's writer could wait for the answer of a reader that has ended
                    self.hold_end(identity, os.O_RDONLY, pipe.readers & pids)
                self.hold_end(identity, os.O_WRONLY, pipe.writers & pids)
        due = {pid for pid in pids if not self.spare_reader(pid)}
        tell(sort_readers_first(due, self.pipes.values()), signal.SIGTERM)
        self.told |= dict.fromkeys(due, time.monotonic())

    def hold_end(self, identity: PipeId, mode: int, owners: set[int]) -> None:
        ends = self.read_ends if mode == os.O_RDONLY else self.write_ends
        if owners and identity not in ends and len(ends) < MOST_HELD:
            with contextlib.suppress(OSError):  # the order of the signals still protects this pipe
                pipe = self.pipes[identity]
                if pipe.is_socket:
                    ends[identity] = HeldEnd(copy_write_end(identity, pipe))
                else:
                    ends[identity] = HeldEnd(open_end(identity, pipe, mode, self.runner.output.files.act_as_user()))
        if identity in ends:
            ends[identity].owners |= owners

    def spare_reader(self, pid: int) -> bool:
        """Return whether an orphan may read on: it is a copier, or its input ended before the first signal."""
        if pid not in self.children or pid in self.runner.running.values():
            return False
        now = time.monotonic()
        if identity := identify_pipe(f"/proc/{pid}/fd/0"):
            writers = self.pipes.get(identity, Pipe()).writers
            if name_program(pid) in COPIERS:
                # Its own children get no signal while it lives.
                is_fed = bool(writers - {pid} - below([pid])) if writers else identity in self.write_ends
                if is_fed or pid not in self.spared:
                    self.spared[pid] = now + DRAIN
            elif not writers and not self.told:
                self.spared.setdefault(pid, now + DRAIN)
        return now < self.spared.get(pid, 0)

    def release_write_ends(self) -> None:
        """Let the input of readers end, once they know of the stop."""
        for identity, end in [*self.write_ends.items()]:
            pipe = self.pipes.get(identity, Pipe())
            end.note_users(pipe.writers)
            if not end.is_abandoned():
                continue
            # A parent that still runs has closed the input of its child on purpose.
            unaware = {pid for pid in pipe.readers - below(end.owners) if not self.may_see_end(pid)}
            if not unaware:
                os.close(self.write_ends.pop(identity).handle)
            elif time.monotonic() >= self.half_time:  # their parents wait for them, and pass no signal on
                self.signal_processes(unaware - {*self.told})

    def may_see_end(self, pid: int) -> bool:
        if pid in self.spared or ignores_signal(pid, signal.SIGTERM):
            return True
        return pid in self.told and time.monotonic() >= self.told[pid] + REACTION

    def release_read_ends(self) -> None:
        """Close a pipe without writers. A parent may also close a pipe in order to end its child."""
        for identity, end in [*self.read_ends.items()]:
            pipe = self.pipes.get(identity, Pipe())
            end.note_users(pipe.readers)
            if end.is_abandoned() and identity not in self.write_ends and pipe.writers <= below(end.owners):
                os.close(self.read_ends.pop(identity).handle)
