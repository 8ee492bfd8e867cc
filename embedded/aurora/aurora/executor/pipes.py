# SPDX-License-Identifier: GPL-3.0-or-later
"""The pipes between the processes of a task: who reads and writes them, and how the executor holds one open."""

from __future__ import annotations

import contextlib
import ctypes
import os
import select
import stat
import struct
import time
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field

PipeId = tuple[int, int, int]  # inode and device
LIBC = ctypes.CDLL(None)
STATX = struct.Struct("=28xH2xQ96xII112x")  # mode, inode and device
STATX_TYPE_AND_INODE = 0x101
AT_FDCWD = -100
AT_STATX_DONT_SYNC = 0x4000
BLOCK = 65536


@dataclass
class Pipe:
    readers: set[int] = field(default_factory=set)
    writers: set[int] = field(default_factory=set)
    paths: list[str] = field(default_factory=list)  # below /proc
    is_socket: bool = False


def identify_pipe(path: str, kind: int = stat.S_IFIFO) -> PipeId | None:
    """Return None for another kind of file. Unlike os.stat, this does not wait for a file server that is down."""
    answer = ctypes.create_string_buffer(STATX.size)
    if LIBC.statx(AT_FDCWD, path.encode(), AT_STATX_DONT_SYNC, STATX_TYPE_AND_INODE, answer):
        return None
    mode, inode, major, minor = STATX.unpack(answer.raw)
    return (inode, major, minor) if stat.S_IFMT(mode) == kind else None


def find_pipes(pids: Iterable[int], kind: int = stat.S_IFIFO) -> dict[PipeId, Pipe]:
    """Return the pipes that these processes have open, with or without a name."""
    pipes: dict[PipeId, Pipe] = {}
    for pid in pids:
        numbers = []
        with contextlib.suppress(OSError):  # it has ended meanwhile
            numbers = os.listdir(f"/proc/{pid}/fd")
        for number in numbers:
            path = f"/proc/{pid}/fd/{number}"
            if not (identity := identify_pipe(path, kind)):
                continue
            pipe = pipes.setdefault(identity, Pipe())
            pipe.paths.append(path)
            with contextlib.suppress(OSError):
                mode = os.lstat(path).st_mode  # the link's mode shows how the pipe was opened
                if mode & stat.S_IRUSR:
                    pipe.readers.add(pid)
                if mode & stat.S_IWUSR:
                    pipe.writers.add(pid)
    return pipes


def sort_readers_first(pids: set[int], pipes: Iterable[Pipe]) -> list[int]:
    """Put each process after the direct and indirect readers of its output. A circle is cut anywhere."""
    readers: dict[int, set[int]] = defaultdict(set)
    for pipe in pipes:
        for writer in pipe.writers:
            readers[writer] |= pipe.readers
    ordered, seen = [], set()
    stack = [(pid, False) for pid in pids]
    while stack:
        pid, are_readers_placed = stack.pop()
        if are_readers_placed:
            ordered.append(pid)
        elif pid not in seen:
            seen.add(pid)
            stack.append((pid, True))
            stack.extend((reader, False) for reader in readers[pid] - seen)
    return [pid for pid in ordered if pid in pids]


def open_end(identity: PipeId, pipe: Pipe, mode: int, as_user: contextlib.AbstractContextManager[None]) -> int:
    """Open one end of a pipe, or raise OSError. The task could swap the file, so it is checked first and opened as the user."""
    for path in pipe.paths:
        with contextlib.ExitStack() as stack:
            try:
                pinned = os.open(path, os.O_PATH)
            except OSError:  # this process has closed it meanwhile
                continue
            stack.callback(os.close, pinned)
            if identify_pipe(f"/proc/self/fd/{pinned}") == identity:
                with as_user:
                    return os.open(f"/proc/self/fd/{pinned}", mode | os.O_NONBLOCK)
    raise FileNotFoundError("the pipe is closed")


def discard_input(handles: list[int], seconds: float) -> None:
    """Empty these pipes for so long, or until one of them has lost its last writer."""
    poll = select.poll()
    for handle in handles:
        poll.register(handle, select.POLLIN)
    deadline = time.monotonic() + seconds
    while (left := deadline - time.monotonic()) > 0:
        for handle, _event in poll.poll(left * 1000):
            with contextlib.suppress(BlockingIOError):
                if not os.read(handle, BLOCK):
                    return
