# SPDX-License-Identifier: GPL-3.0-or-later
"""The program behind Unpack with a URL. Its working directory is the role's cache."""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import json
import math
import os
import pwd
import sys
from io import BufferedRandom
from pathlib import Path

from ...common.archive_command import Archive, read_command
from ..limits import choose_oom_score
from .download import download_file, read_login, show_url
from .extract import copy_file, extract_archive
from .launch import LONGEST_REASON, ArchiveError, Order


def enter_cache(order: Order) -> None:
    """Change to the cache, and become the task's user. Only root can pass the parent, so no task reaches a cache."""
    user, cache = pwd.getpwnam(order.user), Path(order.cache)
    cache.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    cache.mkdir(mode=0o700, exist_ok=True)
    os.chdir(cache)
    with contextlib.suppress(OSError):  # the kernel spares only the executor when memory is short
        Path("/proc/self/oom_score_adj").write_text(str(choose_oom_score(Path(order.sandbox).parent)))
    if user.pw_uid != os.geteuid():
        os.chown(".", user.pw_uid, user.pw_gid)
        os.initgroups(user.pw_name, user.pw_gid)
        os.setgid(user.pw_gid)
        os.setuid(user.pw_uid)


def trim_cache(limit: int) -> None:
    """Keep the most recently used archives that fit. A task can still read an archive that it has opened."""
    found = []
    for name in os.listdir():
        with contextlib.suppress(FileNotFoundError):
            info = os.stat(name)
            found.append((info.st_mtime, info.st_size, name))
    for _used, size, name in sorted(found, reverse=True):
        if 0 < size <= limit:
            limit -= size
            continue
        with contextlib.suppress(FileNotFoundError, BlockingIOError), open(name, "rb") as file:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)  # which spares a running download
            os.unlink(name)


def hash_file(file: BufferedRandom) -> str:
    file.seek(0)
    return hashlib.file_digest(file, "sha256").hexdigest()


def fill_file(file: BufferedRandom, archive: Archive, order: Order) -> None:
    """Download the archive, unless the file already has it."""
    if hash_file(file) == archive.checksum:
        print("Using the copy on this agent", flush=True)
        os.utime(file.fileno())
        return
    try:
        login = read_login(order.secrets, archive.login) if archive.login else ""
        download_file(archive.url, login, file, order.disk or math.inf, archive.checksum)
    except (ArchiveError, OSError):
        with contextlib.suppress(OSError):  # or buffered bytes would fill the file again
            file.flush()
        os.ftruncate(file.fileno(), 0)
        raise


def unpack_archive(archive: Archive, order: Order) -> None:
    # Without the URL in the name, a new version with a forgotten checksum would silently get the old version.
    name = hashlib.sha256(f"{archive.checksum} {archive.url}".encode()).hexdigest()
    with open(name, "a+b") as file:
        fcntl.flock(file, fcntl.LOCK_EX)  # tasks that start together download once
        try:
            fill_file(file, archive, order)
        finally:
            fcntl.flock(file, fcntl.LOCK_UN)
            trim_cache(order.cache_limit)
        sandbox, disk = Path(order.sandbox), order.disk or math.inf
        if archive.file:
            copy_file(file, sandbox, archive.into, archive.file, disk)
        else:
            extract_archive(file, sandbox, archive.into, disk)


def main() -> None:
    order, reasons = Order(**json.loads(sys.argv[1])), int(sys.argv[2])
    if not (archive := read_command(order.cmdline)):
        sys.exit("The command names no archive")
    try:
        enter_cache(order)
        unpack_archive(archive, order)
    except (ArchiveError, OSError) as error:
        reason = f"Cannot unpack {show_url(archive.url)}: {error}."
        os.write(reasons, reason.encode(errors="replace")[:LONGEST_REASON])
        sys.exit(reason)
    print(f"{'Saved' if archive.file else 'Unpacked'} {show_url(archive.url)}")
