# SPDX-License-Identifier: GPL-3.0-or-later
"""The sentences of a status about programs that may have lost data, because the executor ended them."""

from __future__ import annotations

import contextlib
import os
import signal
from collections.abc import Callable, Container

from .pipes import Pipe, PipeId, count_unread, open_end
from .processes import handles_signal, name_program

# These programs keep nothing back, so the status need not name them.
COPIERS = {"cat", "tee", "logger", "ts", "rotatelogs", "cronolog", "multilog", "svlogd", "s6-log"}
NAMED = 10  # programs in a sentence
REMEDIES = "End the script with `wait $!`, or start the program with `>/dev/null 2>&1`."


def list_programs(opening: str, programs: set[str]) -> list[str]:
    names = [f"program {program!r}" for program in sorted(programs - {""})]
    return [f"{opening}: {', '.join(names[:NAMED])}."] if names else []


class Losses:
    def __init__(self, act_as_user: Callable[[], contextlib.AbstractContextManager[None]]) -> None:
        self.act_as_user = act_as_user
        self.readers: dict[PipeId, str] = {}  # only the first of each pipe; its children have merely inherited the pipe
        self.background: set[str] = set()
        self.unwarned: set[str] = set()
        self.holders: set[str] = set()  # they still had a filter's pipe after the end of their script

    def note_readers(self, pid: int, pipes: dict[PipeId, Pipe], held: Container[PipeId], is_filter: bool) -> None:
        """Note what this process reads, right before its signal. held: the pipes whose end the executor keeps back."""
        program = name_program(pid)
        for identity, pipe in pipes.items():
            if pid not in pipe.readers or not program:
                continue
            writers = pipe.find_feeders(pid)
            if is_filter and pipe.is_input_of(pid):
                is_cut = True
            elif pipe.is_socket or pipe.is_input_of(pid):
                may_buffer = program not in COPIERS and bool(pipe.writers or identity in held)
                writes_on = bool(writers & pipe.readers)  # a writer with both ends gets no SIGPIPE
                is_cut = may_buffer or writes_on or self.has_unread(identity, pipe)
            elif pipe.was_opened_by(pid):
                is_cut = pid not in pipe.writers and (
                    bool(writers) or identity in held or self.has_unread(identity, pipe)
                )
            else:  # a supervisor handles the signal, and then reads its children's output to the end
                is_own = pid in pipe.writers or handles_signal(pid, signal.SIGTERM)
                is_cut = not is_own and self.has_unread(identity, pipe)
            if is_cut:
                self.readers.setdefault(identity, program)

    def note_background(self, pids: set[int], pipes: dict[PipeId, Pipe], spared: set[int]) -> None:
        """Note those of the processes whose end a spared reader takes for the end of its input."""
        for pipe in pipes.values():
            if any(pipe.is_input_of(reader) for reader in pipe.readers & spared):
                self.background |= {name_program(pid) for pid in pipe.writers & pids}

    def note_holders(self, pids: set[int]) -> None:
        self.holders |= {name_program(pid) for pid in pids}

    def note_unwarned(self, pids: set[int]) -> None:
        """Note readers whose input ends without a signal, because their parent has ended only the writer."""
        self.unwarned |= {name_program(pid) for pid in pids} - COPIERS

    def has_unread(self, identity: PipeId, pipe: Pipe) -> bool:
        with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
            handle = open_end(identity, pipe, os.O_RDONLY, self.act_as_user())
            stack.callback(os.close, handle)
            return count_unread(handle) > 0
        return False

    def describe(self) -> list[str]:
        sentences = list_programs("Still held a filter's pipe after the end of the script", self.holders)
        sentences += [REMEDIES] if self.holders else []
        sentences += list_programs("Stopped before the end of their input", {*self.readers.values()})
        sentences += list_programs("Saw a normal end of input during the stop", self.unwarned)
        return sentences + list_programs("Ended in the background, so their output may be incomplete", self.background)
