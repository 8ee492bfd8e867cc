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
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from ..common.sandbox_files import DROPPED, open_below
from .job import RotatePolicy
from .log_cut import keep_end, write_mark
from .reports import say

LOGS = ".logs"
# Shares of the room. Logs stay untouched until they exceed it for the first time, unless Mesos would then end the task.
CROWDED = 2 / 3  # with Mesos' quota, files rotate from here on, so that the oldest output can go without the newest
PART = 1 / 16  # the size at which crowded files rotate
FULL = 0.9  # from here on the oldest of crowded files are dropped
LARGE = 1 / 4  # a larger file was written while there was room, and keeps its end
UNCOUNTED = 1 / 64  # of one log, between two counts
# Bytes.
MOST_UNCOUNTED = 65536
LEAST_ROOM = 256 * 1024  # a task whose own files fill its disk still has its last output
LONGEST_END = 2**30  # of a large file; output waits in its pipe while the end is copied
LONGEST_END_WITH_QUOTA = 2**20  # Mesos counts the copy too
DISK_BLOCK = 4096
APPEND = os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_NOFOLLOW | os.O_NONBLOCK
LIBC = ctypes.CDLL(None)


@contextlib.contextmanager
def access_files_as(uid: int, gid: int) -> Iterator[None]:
    """This concerns only the calling thread."""
    group, user = LIBC.setfsgid(gid), LIBC.setfsuid(uid)
    try:
        yield
    finally:
        LIBC.setfsuid(user)
        LIBC.setfsgid(group)


@dataclass
class Part:
    """One file of a log. Rotation changes its name, so it is known by its inode."""

    log: Log
    size: int


class LogFiles:
    """All logs of one task. Any thread may write to them."""

    def __init__(self, sandbox: Path, user: pwd.struct_passwd, room: float = math.inf, has_quota: bool = False) -> None:
        self.sandbox, self.user, self.room = sandbox, user, max(room, LEAST_ROOM)
        self.lock = threading.Lock()
        self.parts: dict[int, Part] = {}  # by inode, in the order of their last writes
        self.total = 0
        self.has_quota = has_quota  # Mesos enforces the task's disk
        self.has_dropped = False
        self.measure_room: Callable[[], object] = lambda: None  # calls set_room

    @contextlib.contextmanager
    def act_as_user(self) -> Iterator[None]:
        """Take the lock, and let this thread access files as the task's user."""
        with self.lock, access_files_as(self.user.pw_uid, self.user.pw_gid):
            yield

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
        return self.has_dropped or self.total > self.room * (CROWDED if self.has_quota else 1)

    def needs_first_trim(self) -> bool:
        return self.is_crowded() and not (self.has_dropped or self.has_quota)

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
        if self.needs_first_trim():
            self.keep_newest_half()
        while self.is_crowded() and self.total > self.room * FULL:
            inode, part = self.choose_oldest()
            self.trim_part(inode, self.choose_end(part))

    def choose_end(self, part: Part) -> float:
        """Return the bytes that stay of the oldest file. The end of a large file may be the newest output."""
        fitting = self.room * FULL - (self.total - part.size) - DISK_BLOCK
        if self.has_quota:
            return min(fitting, self.room * PART, LONGEST_END_WITH_QUOTA) if part.size > self.room * CROWDED else 0
        return min(fitting, part.size / 2, self.room / 2) if part.size > self.room * LARGE else 0

    def keep_newest_half(self) -> None:
        """A file that is still written has new output at its end, so each such file keeps its share."""
        share = self.room / 2 / self.total
        for inode, part in [*self.parts.items()]:
            keep = part.size - (self.total - self.room / 2)
            if part.log.writes_to(inode):
                keep = max(keep, part.size * share, self.room * PART)
            if inode in self.parts and max(keep, 0) + DISK_BLOCK <= part.size:
                self.trim_part(inode, keep)

    def trim_part(self, inode: int, keep: float) -> None:
        log = self.parts[inode].log
        self.forget_part(inode)
        self.has_dropped = True
        try:
            if rest := log.drop_file(inode, int(max(0, min(keep, LONGEST_END)))):
                self.forget_part(rest.st_ino)
                self.parts = {rest.st_ino: Part(log, 0), **self.parts}
                self.note_size(log, rest)
        except OSError as error:  # the file now counts as the task's own
            say(f"cannot drop old output of {log.path}: {error}")


class Log:
    """One stream of one run of a process. Its older files are FILE.1, FILE.2 and so on."""

    def __init__(self, files: LogFiles, path: Path, policy: RotatePolicy | None) -> None:
        self.files, self.path, self.policy = files, path, policy
        self.handle = -1
        self.is_inside = False  # a log behind a link of the task's is written, but never trimmed
        self.allowance = 0.0  # bytes until the next count, which costs more than a write

    def write(self, data: bytes) -> None:
        with self.files.lock:
            if len(data) < self.allowance:
                self.allowance -= len(data)
                write_all(self.handle, data)
                return
        lines_end = data.rfind(b"\n") + 1
        if 0 < lines_end < len(data):  # so that a rotation can fall between two lines
            self.append(data[:lines_end])
            self.write(data[lines_end:])
        else:
            self.append(data)

    def append(self, data: bytes) -> None:
        files = self.files
        with files.act_as_user():
            if self.handle < 0:
                self.open_file()
            write_all(self.handle, data)
            self.count_file()
            if not files.needs_first_trim():
                self.make_room(data.endswith(b"\n"))
                return
        with access_files_as(os.geteuid(), os.getegid()):
            files.measure_room()  # the task may have removed files since the last measurement
        with files.act_as_user():
            self.count_file()
            files.drop_oldest()
            self.make_room(data.endswith(b"\n"))

    def count_file(self) -> None:
        self.allowance = 0
        if self.handle >= 0 and self.is_inside:
            info = os.fstat(self.handle)
            self.files.forget_part(info.st_ino)
            self.files.note_size(self, info)

    def make_room(self, at_line_end: bool) -> None:
        if self.handle < 0:
            return
        files, size = self.files, os.fstat(self.handle).st_size
        until_rotation = self.policy.log_size - size if self.policy else math.inf
        try:
            if self.policy and until_rotation <= 0:
                self.rotate_files(self.policy.backups)
            elif self.must_rotate_early(size, at_line_end):
                self.rotate_files(None)
            else:
                self.allowance = min(MOST_UNCOUNTED, files.room * UNCOUNTED, files.room - files.total, until_rotation)
        finally:
            files.drop_oldest()

    def writes_to(self, inode: int) -> bool:
        return self.handle >= 0 and os.fstat(self.handle).st_ino == inode

    def close(self) -> None:
        with self.files.lock:
            self.count_file()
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
        self.allowance = 0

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
        if self.writes_to(inode):
            self.close_file()
            if keep:  # or `tail -F` would take the end for new output
                with contextlib.suppress(OSError):
                    self.rotate_files(None)
        mark = self.path.name + DROPPED
        with self.open_directory() as directory:
            for number, info in self.list_files(directory).items():
                if info.st_ino != inode or not stat.S_ISREG(info.st_mode):
                    continue
                name = self.name_file(number)
                if keep:
                    try:
                        return keep_end(directory, name, keep, mark)
                    except OSError as error:
                        say(f"cannot keep the end of {self.path}: {error}")
                write_mark(directory, mark)
                os.unlink(name, dir_fd=directory)
                if not number:
                    with open(os.open(name, APPEND | os.O_EXCL, 0o644, dir_fd=directory), "wb") as file:
                        return os.fstat(file.fileno())
        return None


def create_file(path: Path) -> int:
    path.parent.mkdir(parents=True, exist_ok=True)
    return os.open(path, APPEND, 0o644)


def write_all(handle: int, data: bytes) -> None:
    while data:
        data = data[os.write(handle, data) :]
