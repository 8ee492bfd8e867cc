# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a process's output goes: files of its own, the executor's output, both or neither; and files that are not to grow."""

from __future__ import annotations

import contextlib
import ctypes
import functools
import os
import subprocess
import sys
import threading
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
# The shell opens the files as the task's user, who owns the directory and could have put a link in their place.
TO_FILES = PROFILE + 'mkdir -p "$1" && exec "$0" -c "$2" >>"$1/stdout" 2>>"$1/stderr"'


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
    if to == "file" and logger.mode == "standard":
        if not sandbox.image:
            return children.start(["/bin/sh", "-c", TO_FILES, "/bin/bash", directory, command], ended, **how).pid
        stdout, stderr = opened(sandbox, directory, logger)  # an image may have a shell and nothing else
        try:
            words = sandbox.command(["/bin/sh", "-c", PLAIN, "/bin/bash", directory, command])
            return children.start(words, ended, stdout=stdout, stderr=stderr, **how).pid
        finally:
            os.close(stdout)
            os.close(stderr)
    words = sandbox.command(["/bin/sh", "-c", PLAIN, "/bin/bash", directory, command])
    if to in ("console", "none"):
        output = subprocess.DEVNULL if to == "none" else None
        return children.start(words, ended, stdout=output, stderr=output, **how).pid
    with contextlib.ExitStack() as ours:
        pipes = {}
        for stream, target in (("stdout", sys.stdout), ("stderr", sys.stderr)):
            source, pipes[stream] = os.pipe()
            ours.callback(os.close, pipes[stream])
            file = File(sandbox, sandbox.path / directory / stream, logger)
            console = target.fileno() if to == "both" else None
            threading.Thread(target=copy, args=[os.fdopen(source, "rb"), file, console], daemon=True).start()
            os.fchown(pipes[stream], sandbox.user.pw_uid, -1)  # only its owner can open a pipe as /dev/stdout
        return children.start(words, ended, **pipes, **how).pid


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
            os.close(self.handle)
            names = [self.path, *(Path(f"{self.path}.{number}") for number in range(1, self.rotate.backups + 1))]
            if self.rotate.backups == 0:
                self.path.unlink()
            for older, newer in zip(names[:0:-1], names[-2::-1], strict=True):
                with contextlib.suppress(FileNotFoundError):
                    newer.replace(older)
            self.handle = -1
            self.open()


def opened(sandbox: Sandbox, directory: str, logger: Logger) -> tuple[int, int]:
    """Return handles of a run's two files, which are its user's."""
    from concurrent.futures import ThreadPoolExecutor

    files = [File(sandbox, sandbox.path / directory / stream, logger) for stream in ("stdout", "stderr")]
    with ThreadPoolExecutor(1) as thread:
        [*thread.map(File.open, files)]
    return files[0].handle, files[1].handle


def write(handle: int, data: bytes) -> None:
    """All of it, where one call may write a part."""
    while data:
        data = data[os.write(handle, data) :]


def copy(pipe: BinaryIO, file: File, console: int | None) -> None:
    """Until the last one who could write has ended. What cannot be written is lost, for the process must not wait for it."""
    ways: list[Callable[[bytes], None]] = [file.write]
    if console is not None:
        ways.append(functools.partial(write, console))
    data = b""  # the file is there before anything is written, as it is without a pipe
    with pipe:
        while True:
            for way in [*ways]:
                try:
                    way(data)
                except OSError as error:
                    say(f"cannot write process output for {file.path} ({error}); discarding further output")
                    ways.remove(way)
            if not (data := os.read(pipe.fileno(), BLOCK)):
                break
