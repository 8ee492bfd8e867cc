# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep job files apart: each runs in a process of its own, and finds the copied files as they arrived."""

import contextlib
import json
import os
import signal
import subprocess
import sys
import traceback
from collections.abc import Callable
from typing import Any

Signature = tuple[int, ...]


class ProcessEndedError(Exception):
    """The process gave no result; the message says why."""


def run_in_fork(function: Callable[[], Any], seconds: int) -> Any:
    """Return the result of a function, which must be plain data, from a child process. Raises ProcessEndedError."""
    sys.stdout.flush()
    # A pipe would stay open in programs that the child leaves running.
    with open(os.memfd_create("result"), "w+", encoding="ascii") as result:
        if not (pid := os.fork()):
            try:
                result.write(json.dumps(function()))
                for stream in (result, sys.stdout):
                    stream.flush()
            except BaseException:
                traceback.print_exc()
            finally:
                os._exit(0)
        late = []

        def kill(*_signal: Any) -> None:
            late.append(True)
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)

        handler = signal.signal(signal.SIGALRM, kill)
        signal.alarm(seconds)
        code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
        signal.alarm(0)
        signal.signal(signal.SIGALRM, handler)
        result.seek(0)
        with contextlib.suppress(ValueError):
            return json.load(result)
    if late:
        raise ProcessEndedError(f"timed out after {seconds} s while reading the file")
    how = f"was killed by signal {-code}, possibly for lack of memory" if code < 0 else f"exited with code {code}"
    raise ProcessEndedError(f"the process that read the file {how}")


class Copy:
    """The controller's files, unpacked below `root` with their full paths."""

    def __init__(self, archive: str, directory: str) -> None:
        self.archive, self.directory = archive, os.path.realpath(directory)
        self.root = os.path.join(self.directory, "root")
        self.unpack(["root"], "--recursion")
        self.original = self.scan()

    def unpack(self, names: list[str], recursion: str) -> None:
        command = ["tar", "--extract", "--no-same-owner", f"--file={self.archive}"]
        command += [f"--directory={self.directory}", recursion, "--null", "--files-from=-"]
        subprocess.run(command, input=b"\0".join(map(os.fsencode, names)), check=True)

    def scan(self) -> dict[str, Signature]:
        """Return a signature for each path that changes with its content."""
        found, left = dict[str, Signature](), [self.root]
        while left:
            with os.scandir(left.pop()) as entries:
                for entry in entries:
                    info = entry.stat(follow_symlinks=False)
                    if entry.is_dir(follow_symlinks=False):
                        if info.st_mode & 0o700 != 0o700:
                            os.chmod(entry.path, 0o700)
                        found[entry.path] = ()
                        left.append(entry.path)
                    else:
                        found[entry.path] = (info.st_ino, info.st_mode, info.st_size, info.st_mtime_ns)
        return found

    def restore(self) -> None:
        """Undo what a job file has written, renamed or deleted."""
        now = self.scan()
        for path in sorted(now, reverse=True):
            if now[path] != self.original.get(path):
                (os.unlink if now[path] else os.rmdir)(path)
        if lost := [path for path, signature in self.original.items() if now.get(path) != signature]:
            self.unpack([os.path.relpath(path, self.directory) for path in sorted(lost)], "--no-recursion")
            self.original = self.scan()
