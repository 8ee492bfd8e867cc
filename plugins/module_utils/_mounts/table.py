# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the kernel's table of mounts, and find the mounts that a directory needs."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass
from pathlib import PurePath

MOUNTS = "/proc/self/mountinfo"
# A bind mount from the root file system is a BIND. Any other mount is a DISK.
DISK, BIND = "disk", "bind"
MOST_LINKS = 40  # the kernel's limit for one path


@dataclass(frozen=True)
class Mount:
    number: str
    parent: str
    device: str
    source: str  # the directory of the device's file system that is mounted
    point: str
    file_system: str


def _unescape(field: bytes) -> str:
    return os.fsdecode(re.sub(rb"\\([0-7]{3})", lambda code: bytes([int(code[1], 8)]), field))


def read_mounts() -> list[Mount]:
    """os.path.ismount and `find -xdev` miss a bind mount from the same file system."""
    mounts = []
    with open(MOUNTS, "rb") as stream:
        for line in stream:
            fields = [_unescape(field) for field in line.split(b" ")]
            number, parent, device, source, point = fields[:5]
            mounts.append(Mount(number, parent, device, source, point, fields[fields.index("-") + 1]))
    return mounts


def is_within(path: str, directory: str) -> bool:
    return f"{path}/".startswith(f"{directory.rstrip('/')}/")


def list_places(directory: str, links_left: int = MOST_LINKS) -> list[str]:
    """Return where each symbolic link on the way to a directory is, and last where the directory is."""
    place, (_root, *names) = "/", PurePath(directory).parts
    while names:
        place = os.path.normpath(os.path.join(place, names.pop(0)))
        if os.path.islink(place) and links_left:
            target = os.path.join(os.path.dirname(place), os.readlink(place), *names)
            return [place, *list_places(target, links_left - 1)]
    return [place]


def _shows_the_same(mount: Mount, covered: Mount) -> bool:
    source = os.path.join(covered.source, os.path.relpath(mount.point, covered.point))
    return (mount.device, mount.source) == (covered.device, os.path.normpath(source))


def find_mount_point(place: str, mounts: list[Mount]) -> str:
    """Return the mount point that a path without links is on. The path need not exist.

    A directory that is bound onto itself does not count. A Mesos agent can make such a mount at its start, so no boot has it.
    """
    above = [mount for mount in mounts if is_within(place, mount.point)]
    children = [mount for mount in above if mount.parent not in {other.number for other in above if other != mount}]
    point, covered = "/", None
    while children:
        mount = min(children, key=lambda child: len(child.point))  # it hides the others
        if not covered or not _shows_the_same(mount, covered):
            point = mount.point
        covered, children = mount, [child for child in above if child.parent == mount.number and child != mount]
    return point


def _find_device(point: str, mounts: list[Mount]) -> str:
    devices = [mount.device for mount in mounts if mount.point == point and mount.file_system != "autofs"]
    return devices[-1] if devices else ""


def find_device_of(place: str, mounts: list[Mount]) -> str:
    return _find_device(find_mount_point(place, mounts), mounts)


def find_kind(point: str, mounts: list[Mount]) -> str:
    """Return DISK or BIND, or "" if nothing is mounted. An automount counts only after it has mounted its disk."""
    device = _find_device(os.path.realpath(point), mounts)
    if not device:
        return ""
    return BIND if device == _find_device("/", mounts) else DISK


def read_mounts_after_access(paths: list[str]) -> list[Mount]:
    """Return the mounts after an access to each path, which wakes an automount."""
    for path in paths:
        os.path.exists(f"{path}/.")
    return read_mounts()
