# SPDX-License-Identifier: GPL-3.0-or-later
"""Record the files and environment variables that a job file asks for. Only for a process that reads one file and then ends."""

import contextlib
import os
import posix
import re
import sys
from collections.abc import Callable
from types import FrameType
from typing import Any

WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
CHANGES = {f"os.{name}" for name in ("chmod", "link", "mkdir", "remove", "rename", "rmdir", "symlink", "truncate")}
CHANGES |= {"os.utime", "os.fork", "sqlite3.connect"}
# Audit event -> position of the command among its arguments.
PROGRAMS = {"subprocess.Popen": 1, "os.system": 0, "os.posix_spawn": 1}
# Modules that read the environment for their caller. Other libraries read it for themselves.
HELPERS = ("os", "collections.abc", "_collections_abc", "posixpath", "getpass", "pathlib", "pathlib._local", "string")
OF_THE_USER = ("USER", "LOGNAME", "HOME")
LIBRARIES = (os.path.dirname(os.__file__), "<frozen ", __file__.rpartition("/aurora/client/")[0] + "/aurora/")


class Trace:
    """Paths are absolute, and not normalized: `link/..` is not the directory of the link."""

    def __init__(self) -> None:
        self.used: set[str] = set()
        self.listed: set[str] = set()
        self.variables: set[str] = set()
        self.changes_files = self.runs_programs = False

    def start(self, given: dict[str, str]) -> None:
        """Record from now on. given are the variables that the user has set for job files."""
        sys.addaudithook(self.record_event)
        for name in ("stat", "lstat", "access"):  # which have no audit event
            self.wrap_function(name)
        self.wrap_environment({name: os.environ.get(name) for name in OF_THE_USER if name not in given})

    def record_path(self, paths: set[str], path: Any) -> None:
        with contextlib.suppress(TypeError, OSError):  # a file descriptor, or a deleted working directory
            paths.add(os.path.join(os.getcwd(), os.fsdecode(path)))

    def record_event(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event == "open":
            self.record_path(self.used, arguments[0])
            self.changes_files |= bool(arguments[2] & WRITING)
        elif event in ("os.listdir", "os.scandir", "os.chdir"):
            self.record_path(self.listed, arguments[0] or ".")
        elif event in CHANGES:
            self.changes_files = True
        elif event in PROGRAMS:
            self.changes_files = self.runs_programs = True
            command = arguments[PROGRAMS[event]]
            for part in command if isinstance(command, (list, tuple)) else [command]:
                for word in re.findall(r"[\w./+@-]+", os.fsdecode(part)):  # any of them may be a file
                    self.record_path(self.used, word)

    def wrap_function(self, name: str) -> None:
        original: Callable[..., Any] = getattr(os, name)

        def record(path: Any, *arguments: Any, **options: Any) -> Any:
            self.record_path(self.used, path)
            return original(path, *arguments, **options)

        for functions in (os.supports_dir_fd, os.supports_fd, os.supports_follow_symlinks):
            if original in functions:
                functions.add(record)
        setattr(os, name, record)
        setattr(posix, name, record)  # for imports

    def wrap_environment(self, of_the_machine: dict[str, str | None]) -> None:
        original = type(os.environ).__getitem__

        def record(environment: Any, name: str) -> str:
            value = None
            try:
                value = original(environment, name)
                return value
            finally:
                if value == of_the_machine.get(name) and is_job_code(sys._getframe(1)):
                    self.variables.add(str(name))

        type(os.environ).__getitem__ = record  # type: ignore[method-assign,assignment]


def is_job_code(frame: FrameType | None) -> bool:
    """Return whether a job file or one of its modules made this call."""
    while frame and frame.f_globals.get("__name__") in HELPERS:
        frame = frame.f_back
    return bool(frame and not frame.f_code.co_filename.startswith(LIBRARIES))
