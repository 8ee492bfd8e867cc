# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a process's output goes: files of its own, the executor's output, both or neither; and files that are not to grow."""

from __future__ import annotations

import contextlib
import ctypes
import functools
import os
import select
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO

from .job import JobError, Logger
from .processes import Children
from .reports import say
from .sandbox import Sandbox

BLOCK = 65536
# What limits a task spares the executor when memory is short, but not what it starts.
PROFILE = 'export BASH_ENV="$HOME/.thermos_profile"; { echo 0 >/proc/self/oom_score_adj; } 2>/dev/null; '
PLAIN = PROFILE + 'exec "$0" -c "$2"'
DRAIN = 0.5  # seconds that the end of a process waits for its last output to be written


def check(logger: Logger) -> None:
    """Refuse what is no way to log."""
    if logger.destination not in ("file", "console", "both", "none") or logger.mode not in ("standard", "rotate"):
        raise JobError(
            f"Task initialization failed: invalid Logger(destination={logger.destination!r}, mode={logger.mode!r})."
        )
    if logger.mode == "rotate" and (logger.rotate.log_size <= 0 or logger.rotate.backups < 0):
        raise JobError("Task initialization failed: RotatePolicy requires log_size > 0 and backups >= 0.")


def start(
    children: Children,
    sandbox: Sandbox,
    name: str,
    run: int,
    command: str,
    logger: Logger,
    ended: Callable[[int], None],
) -> int:
    """Start one run of a process with its output where it belongs. Returns its pid."""
    directory, to = f".logs/{name}/{run}", logger.destination
    how = {"cwd": sandbox.path, "env": sandbox.environment(), **sandbox.identity()}
    words = sandbox.command(["/bin/sh", "-c", PLAIN, "/bin/bash", directory, command])
    if to in ("console", "none"):
        output = subprocess.DEVNULL if to == "none" else None
        return children.start(words, ended, stdout=output, stderr=output, **how).pid
    # Pipes also for plain files: a program that opens /dev/stderr would truncate a file.
    copiers: list[Copier] = []

    def end(code: int) -> None:
        deadline = time.monotonic() + DRAIN
        while any(copier.is_behind() for copier in copiers) and time.monotonic() < deadline:
            time.sleep(0.005)
        ended(code)

    with contextlib.ExitStack() as ours:
        pipes = {}
        for stream, target in (("stdout", sys.stdout), ("stderr", sys.stderr)):
            source, pipes[stream] = os.pipe()
            ours.callback(os.close, pipes[stream])
            file = File(sandbox, sandbox.path / directory / stream, logger)
            copiers.append(Copier(os.fdopen(source, "rb"), file, target.fileno() if to == "both" else None))
            os.fchown(pipes[stream], sandbox.user.pw_uid, -1)  # only its owner can open a pipe as /dev/stdout
        return children.start(words, end, **pipes, **how).pid


class File:
    """A log that becomes FILE.1, FILE.2 and so on when it has reached its size."""

    def __init__(self, sandbox: Sandbox, path: Path, logger: Logger) -> None:
        self.user, self.path, self.rotate = sandbox.user, path, logger.rotate if logger.mode == "rotate" else None
        self.handle = -1

    def open(self) -> None:
        """Open it as the task's user, whose rights this thread takes on for all that it does with files."""
        if os.geteuid() != self.user.pw_uid:
            libc = ctypes.CDLL(None)
            libc.setfsgid(self.user.pw_gid)
            libc.setfsuid(self.user.pw_uid)
        self.path.parent.mkdir(parents=True, exist_ok=True)
        self.handle = os.open(self.path, os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_NOFOLLOW | os.O_NONBLOCK, 0o644)

    def write(self, data: bytes) -> None:
        if self.handle < 0:
            self.open()
        write(self.handle, data)
        if self.rotate and os.fstat(self.handle).st_size >= self.rotate.log_size:
            self.close()
            names = [self.path, *(Path(f"{self.path}.{number}") for number in range(1, self.rotate.backups + 1))]
            if self.rotate.backups == 0:
                self.path.unlink()
            for older, newer in zip(names[:0:-1], names[-2::-1], strict=True):
                with contextlib.suppress(FileNotFoundError):
                    newer.replace(older)
            self.open()

    def close(self) -> None:
        if self.handle >= 0:
            os.close(self.handle)
        self.handle = -1


def write(handle: int, data: bytes) -> None:
    """All of it, where one call may write a part."""
    while data:
        data = data[os.write(handle, data) :]


class Copier:
    """Empties a pipe until the last one who could write has ended. What cannot be written is lost, because the process must not wait for it."""

    def __init__(self, pipe: BinaryIO, file: File, console: int | None) -> None:
        self.pipe, self.file, self.handle = pipe, file, pipe.fileno()
        self.ways: list[Callable[[bytes], None]] = [file.write]
        if console is not None:
            self.ways.append(functools.partial(write, console))
        self.busy, self.lost, self.created = True, False, threading.Event()
        threading.Thread(target=self.copy, daemon=True).start()
        self.created.wait()

    def copy(self) -> None:
        self.write(b"")  # the file is there before the process starts
        self.created.set()
        with self.pipe:
            while True:
                self.busy = False
                has_data(self.handle, None)
                self.busy = True
                if not (data := os.read(self.handle, BLOCK)):
                    break
                self.write(data)
            self.file.close()

    def write(self, data: bytes) -> None:
        """Try each time, because a full disk may get space again."""
        for way in self.ways:
            try:
                way(data)
            except OSError as error:
                if not self.lost:
                    say(
                        f"cannot write process output for {self.file.path} ({error}); discarding what cannot be written"
                    )
                self.lost = True

    def is_behind(self) -> bool:
        """Return whether output is still on its way to the file."""
        return not self.pipe.closed and (has_data(self.handle, 0) or self.busy)


def has_data(handle: int, milliseconds: int | None) -> bool:
    """Wait until a pipe has data or has ended, and return whether it has."""
    poll = select.poll()
    poll.register(handle, select.POLLIN)
    return bool(poll.poll(milliseconds))
