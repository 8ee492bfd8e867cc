# SPDX-License-Identifier: GPL-3.0-or-later
"""The log files of a task: written, rotated, and dropped from the oldest on when they outgrow their room."""

from __future__ import annotations

import contextlib
import ctypes
import math
import os
import pwd
import re
import stat
import threading
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from ..common.sandbox_files import DROPPED, open_below
from .job import RotatePolicy
from .reports import say

LOGS = ".logs"
# Shares of the room.
CROWDED = 2 / 3  # from here on files rotate, so that the oldest output can go without the newest
PART = 1 / 16  # the size at which they rotate
FULL = 0.9  # from here on the oldest files are dropped
LEAST_ROOM = 256 * 1024  # bytes: a task whose own files fill its disk still has its last output
LONGEST_END = 2**20  # bytes that stay of a large file; they pass through the memory
DISK_BLOCK = 4096
APPEND = os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_NOFOLLOW | os.O_NONBLOCK
LIBC = ctypes.CDLL(None)


@dataclass
class Part:
    """One file of a log. Rotation changes its name, so it is known by its inode."""

    log: Log
    size: int


class LogFiles:
    """All logs of one task. Any thread may write to them."""

    def __init__(self, sandbox: Path, user: pwd.struct_passwd, room: float = math.inf) -> None:
        self.sandbox, self.user, self.room = sandbox, user, max(room, LEAST_ROOM)
        self.lock = threading.Lock()
        self.parts: dict[int, Part] = {}  # by inode, in the order of their last writes
        self.total = 0
        self.has_dropped = False

    @contextlib.contextmanager
    def act_as_user(self) -> Iterator[None]:
        """Take the lock, and let this thread access files as the task's user."""
        with self.lock:
            group, user = LIBC.setfsgid(self.user.pw_gid), LIBC.setfsuid(self.user.pw_uid)
            try:
                yield
            finally:
                LIBC.setfsuid(user)
                LIBC.setfsgid(group)

    def set_room(self, room: int) -> None:
        with self.act_as_user():
            self.room = max(room, LEAST_ROOM)
            for log in {part.log for part in self.parts.values()}:
                self.measure_log(log)
            self.drop_oldest()

    def note_size(self, log: Log, info: os.stat_result) -> None:
        """A new file becomes the newest, and a known file keeps its place."""
        part = self.parts.setdefault(info.st_ino, Part(log, 0))
        size = math.ceil(info.st_size / DISK_BLOCK) * DISK_BLOCK
        self.total += size - part.size
        part.size = size

    def forget_part(self, inode: int) -> None:
        if part := self.parts.pop(inode, None):
            self.total -= part.size

    def measure_log(self, log: Log) -> None:
        """Notice the files that the policy or the task has removed or shortened."""
        found = {}
        with contextlib.suppress(OSError), log.open_directory() as directory:
            found = {info.st_ino: info for info in log.list_files(directory).values()}
        for inode in [inode for inode, part in self.parts.items() if part.log is log]:
            if inode in found:
                self.note_size(log, found[inode])
            else:
                self.forget_part(inode)

    def is_crowded(self) -> bool:
        return self.has_dropped or self.total > self.room * CROWDED

    def choose_oldest(self) -> tuple[int, Part]:
        """Spare the small logs of running processes, within one part of the room: a rare error is worth more than it takes."""
        counts = Counter(part.log for part in self.parts.values())
        spare = self.room * PART
        filled = [(inode, part) for inode, part in self.parts.items() if part.size]
        for inode, part in filled:
            if part.log.handle < 0 or counts[part.log] > 1 or part.size > spare:
                return inode, part
            spare -= part.size
        return filled[0]

    def drop_oldest(self) -> None:
        while (excess := self.total - self.room * FULL) > 0:
            inode, part = self.choose_oldest()
            keep = 0
            if part.size > self.room * CROWDED:  # written while there was room; its end may be the newest output
                keep = int(max(0, min(part.size - excess - DISK_BLOCK, self.room * PART, LONGEST_END)))
            self.forget_part(inode)
            self.has_dropped = True
            try:
                if rest := part.log.drop_file(inode, keep):
                    self.forget_part(rest.st_ino)
                    self.parts = {rest.st_ino: Part(part.log, 0), **self.parts}
                    self.note_size(part.log, rest)
            except OSError as error:  # the file now counts as the task's own
                say(f"cannot drop old output of {part.log.path}: {error}")


class Log:
    """One stream of one run of a process. Its older files are FILE.1, FILE.2 and so on."""

    def __init__(self, files: LogFiles, path: Path, policy: RotatePolicy | None) -> None:
        self.files, self.path, self.policy = files, path, policy
        self.handle = -1
        self.is_inside = False  # a log behind a link of the task's is written, but never trimmed

    def write(self, data: bytes) -> None:
        lines_end = data.rfind(b"\n") + 1
        if self.files.is_crowded() and 0 < lines_end < len(data):  # so that a rotation can fall between two lines
            self.append(data[:lines_end])
            data = data[lines_end:]
        self.append(data)

    def append(self, data: bytes) -> None:
        files = self.files
        with files.act_as_user():
            if self.handle < 0:
                self.open_file()
            write_all(self.handle, data)
            info = os.fstat(self.handle)
            if self.is_inside:
                files.forget_part(info.st_ino)
                files.note_size(self, info)
            try:
                if self.policy and info.st_size >= self.policy.log_size:
                    self.rotate_files(self.policy.backups)
                elif self.must_rotate_early(info.st_size, data.endswith(b"\n")):
                    self.rotate_files(None)
            finally:
                files.drop_oldest()

    def close(self) -> None:
        with self.files.lock:
            self.close_file()

    def open_file(self) -> None:
        self.handle = create_file(self.path)
        self.is_inside = False
        with contextlib.suppress(OSError), self.open_directory():
            self.is_inside = True

    def close_file(self) -> None:
        if self.handle >= 0:
            os.close(self.handle)
        self.handle = -1

    @contextlib.contextmanager
    def open_directory(self, follow_links: bool = False) -> Iterator[int]:
        sandbox, directory = self.files.sandbox, self.path.parent
        handle = (
            open_below(directory, []) if follow_links else open_below(sandbox, directory.relative_to(sandbox).parts)
        )
        try:
            yield handle
        finally:
            os.close(handle)

    def name_file(self, number: int) -> str:
        return f"{self.path.name}.{number}" if number else self.path.name

    def list_files(self, directory: int) -> dict[int, os.stat_result]:
        """Return the files by their numbers."""
        found = {}
        for name in os.listdir(directory):
            if match := re.fullmatch(rf"{self.path.name}(?:\.([1-9][0-9]*))?", name):
                with contextlib.suppress(FileNotFoundError):
                    found[int(match[1] or 0)] = os.lstat(name, dir_fd=directory)
        return found

    def must_rotate_early(self, size: int, at_line_end: bool) -> bool:
        room = self.files.room
        if self.policy and self.policy.log_size * (self.policy.backups + 1) <= room * FULL:
            return False
        return self.is_inside and self.files.is_crowded() and size >= room * PART * (1 if at_line_end else 2)

    def rotate_files(self, backups: int | None) -> None:
        """Raise the number of each file. Readers rely on the order: the oldest file first."""
        self.close_file()
        with self.open_directory(follow_links=backups is not None) as directory:
            numbers = self.list_files(directory)
            last = 0
            while last in numbers and last != backups:
                last += 1
            if backups == 0:
                os.unlink(self.path.name, dir_fd=directory)
            for number in range(last, 0, -1):
                os.rename(
                    self.name_file(number - 1), self.name_file(number), src_dir_fd=directory, dst_dir_fd=directory
                )
        self.files.measure_log(self)
        self.open_file()

    def drop_file(self, inode: int, keep: int) -> os.stat_result | None:
        """Remove a file except its last `keep` bytes. Return the file that takes its place, if there is one."""
        if self.handle >= 0 and os.fstat(self.handle).st_ino == inode:
            self.close_file()
        with self.open_directory() as directory:
            for number, info in self.list_files(directory).items():
                if info.st_ino != inode or not stat.S_ISREG(info.st_mode):
                    continue
                name = self.name_file(number)
                end = read_last_lines(directory, name, keep)
                with contextlib.suppress(OSError):  # room matters more than the mark
                    os.close(os.open(self.path.name + DROPPED, APPEND, 0o644, dir_fd=directory))
                os.unlink(name, dir_fd=directory)
                if end or not number:
                    with open(os.open(name, APPEND | os.O_EXCL, 0o644, dir_fd=directory), "wb", 0) as file:
                        write_all(file.fileno(), end)
                        return os.fstat(file.fileno())
        return None


def create_file(path: Path) -> int:
    path.parent.mkdir(parents=True, exist_ok=True)
    return os.open(path, APPEND, 0o644)


def read_last_lines(directory: int, name: str, length: int) -> bytes:
    if not length:
        return b""
    with open(os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK, dir_fd=directory), "rb") as file:
        file.seek(max(0, file.seek(0, os.SEEK_END) - length))
        data = file.read(length)
    return data.partition(b"\n")[2] or data


def write_all(handle: int, data: bytes) -> None:
    while data:
        data = data[os.write(handle, data) :]
