# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The record of the mounts that a component's data was found on, and which of them are absent now.

Each line of a record has the kind of the mount, its mount point and the data directory, with tabs between them. The record stays while the data stays.
"""

from __future__ import annotations

import glob
import os
from collections.abc import Collection
from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._mounts import table
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import RECORD, read_text

# A disk at /var/lib takes the second copy with it, but 1.4 reads only that copy.
RECORDS = ("/etc/aurora-cluster-mounts", f"{RECORD}/mounts")
# check.py puts these into a shell script, between double quotes.
ABSENT = "{point} is not mounted, and the data in {directory} needs that mount."
UNREADABLE = (
    "The record of the data disks is empty or unreadable. "
    "Check that the data disks are mounted, and remove the files {records}. The next run writes them again."
)
WAYS_OUT = (
    "Mount the disk, and the daemon starts by itself. If you have moved the data by hand, or if the disk is gone for good, remove the files {records}. "
    "The daemon then starts with what it finds, and aurora.cluster.status prints the next step."
)


class Entry(NamedTuple):
    kind: str
    point: str
    directory: str


def locate_records(component: str) -> list[str]:
    return [f"{directory}/{component}" for directory in RECORDS]


def name_records(text: str, component: str) -> str:
    return text.format(records=" and ".join(locate_records(component)))


def read_record(component: str) -> list[Entry] | None:
    """Return the entries of both copies; [] if there is no record, and None if a copy cannot be read. No run writes an empty record."""
    entries: set[Entry] = set()
    for record in filter(os.path.lexists, locate_records(component)):
        *lines, rest = read_text(record).split("\n")
        rows = [line.split("\t") for line in lines]
        if rest or not rows or any(len(row) != 3 or row[0] not in (table.DISK, table.BIND) for row in rows):
            return None
        entries.update(Entry(*row) for row in rows)
    return sorted(entries)


def find_entries(directories: Collection[str]) -> list[Entry]:
    """Return the mounts that the directories need now, also for the links that lead to them."""
    mounts, entries = table.read_mounts_after_access([*directories]), []
    for directory in map(os.path.normpath, directories):
        for place in table.list_places(directory):
            point = table.find_mount_point(place, mounts)
            if point != "/" and not {"\t", "\n"} & {*point, *directory}:  # a line of the record cannot hold these
                entries.append(Entry(table.find_kind(point, mounts) or table.DISK, point, directory))
    return sorted(set(entries))


def _is_uncovered(place: str, entry: Entry, mounts: list[table.Mount]) -> bool:
    is_on_same_device = table.find_device_of(place, mounts) == table.find_device_of(entry.point, mounts)
    return table.is_within(place, entry.point) and is_on_same_device


def _is_old_link(place: str, entry: Entry, component: str, mounts: list[table.Mount]) -> bool:
    """Return whether the absent mount has uncovered a link that it hid when the record was written."""
    if not os.path.islink(place) or not _is_uncovered(os.path.dirname(place), entry, mounts):
        return False
    records = filter(os.path.exists, locate_records(component))
    return any(os.lstat(place).st_mtime_ns <= os.stat(record).st_mtime_ns for record in records)


def has_moved(entry: Entry, component: str, mounts: list[table.Mount]) -> bool:
    """Return whether the directory holds the data, and a new link or a deeper mount leads it away from what the absent mount has uncovered."""
    place, patterns = os.path.realpath(entry.directory), COMPONENTS[component].state_files
    if _is_uncovered(place, entry, mounts):
        return False
    if any(_is_old_link(link, entry, component, mounts) for link in table.list_places(entry.directory)):
        return False
    return any(glob.glob(os.path.join(glob.escape(place), pattern)) for pattern in patterns)


def list_absent(entries: list[Entry], directories: Collection[str], component: str) -> list[Entry]:
    """Return the absent mounts of these directories. A disk that has become a BIND was bound from beneath another absent mount."""
    entries = [entry for entry in entries if entry.directory in map(os.path.normpath, directories)]
    paths = [path for entry in entries for path in (entry.point, entry.directory)]
    mounts = table.read_mounts_after_access(paths) if entries else []
    absent = [entry for entry in entries if table.find_kind(entry.point, mounts) not in (table.DISK, entry.kind)]
    return [entry for entry in absent if not has_moved(entry, component, mounts)]


def explain_absent(absent: list[Entry], component: str) -> str:
    said = [ABSENT.format(point=entry.point, directory=entry.directory) for entry in absent]
    return " ".join([*said, name_records(WAYS_OUT, component)]) if absent else ""


def find_refusal(directories: Collection[str], left: Collection[str] = ()) -> str:
    """Return why nothing may be written or deleted in these directories, by any record. left: mount points that the daemon has left."""
    for component in sorted(COMPONENTS):
        entries = [entry for entry in read_record(component) or [] if entry.point not in left]
        if absent := list_absent(entries, directories, component):
            return explain_absent(absent, component)
    return ""
