# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the output of processes goes: to log files, to the executor's output, to both or nowhere."""

from __future__ import annotations

import contextlib
import fcntl
import functools
import math
import os
import select
import subprocess
import sys
import termios
import threading
from collections.abc import Callable, Iterator
from pathlib import Path

from . import mesos_quota
from .job import JobError, Logger, Resources
from .log_files import LOGS, Log, LogFiles, access_files_as, create_file, write_all
from .reports import say
from .sandbox import Sandbox
from .settings import LOGGER_MODES

BLOCK = 65536
# Node.js drops at its exit what a pipe has not taken. A full pipe counts as the task's memory.
PIPE_SIZES = [megabytes * 2**20 for megabytes in (16, 8, 4, 2, 1)]
PIPE_SHARE = 1 / 32  # of the task's memory


def check(logger: Logger) -> None:
    """Refuse what is no way to log."""
    if logger.destination not in ("file", "console", "both", "none") or logger.mode not in LOGGER_MODES:
        raise JobError(
            f"Task initialization failed: invalid Logger(destination={logger.destination!r}, mode={logger.mode!r})."
        )
    if logger.mode == "rotate" and (logger.rotate.log_size <= 0 or logger.rotate.backups < 0):
        raise JobError("Task initialization failed: RotatePolicy requires log_size > 0 and backups >= 0.")


class Output:
    """The output of all processes of a task."""

    def __init__(self, sandbox: Sandbox, resources: Resources, on_loss: Callable[[str, str, OSError], None]) -> None:
        """Any thread calls on_loss(process, stream, error) when a log file has not taken output."""
        self.sandbox, self.on_loss = sandbox, on_loss
        self.files = LogFiles(sandbox.path, sandbox.user, resources.disk or math.inf, mesos_quota.is_enforced())
        self.pipe_sizes = [size for size in PIPE_SIZES if size <= resources.ram * PIPE_SHARE] or PIPE_SIZES[-1:]
        self.copiers: list[Copier] = []
        self.plain: list[Path] = []  # the files that processes write themselves

    @contextlib.contextmanager
    def open_streams(self, name: str, run: int, logger: Logger) -> Iterator[dict[str, int]]:
        """Yield stdout and stderr for one run of a process, as Popen takes them."""
        streams = {}
        with contextlib.ExitStack() as ours:
            for stream, console in (("stdout", 1), ("stderr", 2)):
                if logger.destination in ("console", "none"):
                    streams[stream] = subprocess.DEVNULL if logger.destination == "none" else console
                    continue
                path = self.sandbox.path / LOGS / name / str(run) / stream
                if logger.destination == "file" and logger.mode == "plain":
                    streams[stream] = self.open_plain(path)
                else:
                    log = Log(self.files, path, logger.rotate if logger.mode == "rotate" else None)
                    on_loss = functools.partial(self.on_loss, name, stream)
                    streams[stream] = self.open_pipe(log, console if logger.destination == "both" else None, on_loss)
                ours.callback(os.close, streams[stream])
            yield streams

    def open_plain(self, path: Path) -> int:
        with self.files.act_as_user():
            handle = create_file(path)
        os.set_blocking(handle, True)
        self.plain.append(path)
        return handle

    def open_pipe(self, log: Log, console: int | None, on_loss: Callable[[OSError], None]) -> int:
        source, target = os.pipe()
        for size in self.pipe_sizes:
            with contextlib.suppress(OSError):  # more than fs.pipe-max-size needs a capability
                fcntl.fcntl(source, fcntl.F_SETPIPE_SZ, size)
                break
        os.fchown(target, self.sandbox.user.pw_uid, -1)  # only its owner can open a pipe as /dev/stdout
        self.copiers.append(Copier(source, log, console, on_loss))
        return target

    def flush(self) -> None:
        """Return when the output written so far is in the files."""
        for copier in self.copiers:
            copier.copy_pending()

    def measure_plain(self) -> int:
        total = 0
        for path in self.plain:
            with contextlib.suppress(OSError):
                total += path.lstat().st_blocks * 512
        return total


class Copier:
    """Empties a pipe until its last writer has ended. What cannot be written is lost, because the process must not wait."""

    def __init__(self, pipe: int, log: Log, console: int | None, on_loss: Callable[[OSError], None]) -> None:
        self.pipe, self.log, self.lock = pipe, log, threading.Lock()
        self.user, self.on_loss = log.files.user, on_loss
        self.ways: list[Callable[[bytes], None]] = [log.write]
        if console is not None:
            self.ways.append(functools.partial(write_all, console))
        self.lost = self.closed = False
        os.set_blocking(pipe, False)
        self.write(b"")  # the file is there before the process starts
        threading.Thread(target=self.copy_all, daemon=True).start()

    def copy_all(self) -> None:
        poll = select.poll()
        poll.register(self.pipe, select.POLLIN)
        with access_files_as(self.user.pw_uid, self.user.pw_gid):
            while poll.poll()[0][1] & select.POLLIN:
                with self.lock:
                    try:
                        self.write(os.read(self.pipe, BLOCK))
                    except BlockingIOError:  # copy_pending was quicker
                        continue
        with self.lock:
            self.closed = True
            os.close(self.pipe)
            self.log.close()

    def copy_pending(self) -> None:
        with self.lock, access_files_as(self.user.pw_uid, self.user.pw_gid), contextlib.suppress(BlockingIOError):
            if self.closed:
                return
            pending = int.from_bytes(fcntl.ioctl(self.pipe, termios.FIONREAD, bytes(4)), sys.byteorder)
            while pending > 0 and (data := os.read(self.pipe, BLOCK)):
                pending -= len(data)
                self.write(data)

    def write(self, data: bytes) -> None:
        """Try each time, because a full disk may get space again."""
        for way in self.ways:
            try:
                way(data)
            except OSError as error:
                if not self.lost:
                    say(f"cannot write process output for {self.log.path} ({error}); discarding what cannot be written")
                self.lost = True
                if data and way == self.log.write:
                    self.on_loss(error)
