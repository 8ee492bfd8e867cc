# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Delete the content of a data directory, but nothing that is mounted in it."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Collection

MOUNTS = "/proc/self/mountinfo"


def list_mounts() -> set[str]:
    """Return all mount points. os.path.ismount and `find -xdev` miss a bind mount from the same file system."""
    with open(MOUNTS, "rb") as stream:
        escaped = [line.split(b" ")[4] for line in stream]
    return {os.fsdecode(re.sub(rb"\\([0-7]{3})", lambda code: bytes([int(code[1], 8)]), path)) for path in escaped}


def find_below(directory: str, paths: Collection[str]) -> list[str]:
    return sorted(path for path in paths if path.startswith(f"{directory.rstrip('/')}/"))


def list_deletable(directory: str, kept: Collection[str]) -> list[str]:
    """Return the largest parts of a directory that contain no kept path. All paths are absolute and without links."""
    found = []
    for name in sorted(os.listdir(directory)):
        path = os.path.join(directory, name)
        if path not in kept:
            found += list_deletable(path, kept) if find_below(path, kept) and not os.path.islink(path) else [path]
    return found


def delete_data(directory: str, keep: Collection[str], check_mode: bool) -> tuple[bool, list[str]]:
    """Empty a directory, which may be a link or a disk of its own. Return whether it had data, and the mount points that stay."""
    directory = os.path.realpath(directory)
    if not os.path.isdir(directory):
        return False, []
    mounts = find_below(directory, {*filter(os.path.lexists, list_mounts())})
    paths = list_deletable(directory, {*mounts, *filter(os.path.exists, map(os.path.realpath, keep))})
    for path in [] if check_mode else paths:
        if os.path.isdir(path) and not os.path.islink(path):
            shutil.rmtree(path)
        else:
            os.unlink(path)
    return bool(paths), mounts
