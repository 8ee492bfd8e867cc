# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the mounts of a component's data directories with their record."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look import look
from ansible_collections.aurora.cluster.plugins.module_utils._mounts import check, record, table


@dataclass
class Mounts:
    """The fact `mounts` of component_facts."""

    units: list[str] = field(default_factory=list)  # these use a data directory
    absent: list[str] = field(default_factory=list)  # the mount points that the data needs
    left: list[str] = field(default_factory=list)  # absent too, but the daemon serves from another mount
    refusal: str = ""  # why no run may touch the component, with the ways out
    change: str = ""  # what a run does to the record and the check


def _has_left(entry: record.Entry, unit: str, patterns: list[str]) -> bool:
    """Return whether a serving daemon has its data elsewhere. A disk can also go away under a daemon, and uncover an old copy."""
    is_beneath = any(table.is_within(place, entry.point) for place in table.list_places(entry.directory))
    return bool(look.has_state(entry.directory, patterns)) and not (is_beneath and check.is_checked(unit))


def _describe_change(component: str, units: list[str], directories: list[str]) -> str:
    entries = record.find_entries(directories)
    files, stale = check.plan_files(component, units, entries)
    if any(look.file_difference(path, file) for path, file in files.items()):
        return f"will wait for {', '.join(sorted({entry.point for entry in entries}))} before each start"
    return "will no longer wait for a mount" if stale else ""


def see_mounts(params: dict[str, Any], seen: dict[str, Any]) -> Mounts:
    """params: the options of component_facts. seen: its result so far."""
    state = params["state"]
    if not state:
        return Mounts()
    units = [daemon["unit"] for daemon in params["daemons"] if {*daemon["files"]} & {*state["directories"]}]
    mounts, component = Mounts(units), params["component"]
    serves = bool(units) and seen["daemons"][units[0]]["active"]
    if params["ask"]:
        serves = serves and bool(seen["answer"] and seen["answer"]["healthy"])
    entries = record.read_record(component)
    if entries is None and not (serves and seen["state"]):
        mounts.refusal = record.name_records(record.UNREADABLE, component)
        return mounts
    # Also the deployed directories: without its disk a member has no state, so the plan would let the inventory move it.
    absent = record.list_absent(entries or [], [*seen["directories"], *state["directories"]], component)
    needed = [entry for entry in absent if not (serves and _has_left(entry, units[0], state["patterns"]))]
    if needed:
        mounts.absent = sorted({entry.point for entry in needed})
        mounts.refusal = record.explain_absent(needed, component)
    else:
        mounts.left = sorted({entry.point for entry in absent})
        mounts.change = _describe_change(component, units, state["directories"])
    return mounts
