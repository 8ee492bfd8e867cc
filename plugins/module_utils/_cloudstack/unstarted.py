# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A machine that failed to start is kept for the next run: destroyed, its disk would count against the limits for days."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import Machine, Wanted
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import integer, text


def has_blank_disks(machine: Machine, disks: list[dict]) -> bool:
    """A disk is only Allocated until its machine's first start creates it on a storage."""
    attached = [disk for disk in disks if text(disk.get("virtualmachineid")) == machine.id]
    has_root = any(str(disk.get("type")).upper() == "ROOT" for disk in attached)
    return has_root and all(str(disk.get("state")).lower() == "allocated" for disk in attached)


def needs_offering(machine: Machine, wanted: Wanted) -> bool:
    """Whether a machine gets another offering, or another size of a custom offering, before it starts."""
    if not machine.never_ran:
        return False
    if text(machine.row.get("serviceofferingid")) != text(wanted.wish["offering"]["id"]):
        return True
    return any(integer(machine.row.get(detail.lower())) != value for detail, value in wanted.wish["size"].items())


def describe_other_root_disk(machine: Machine, wanted: Wanted, disks: list[dict]) -> str:
    """Return a warning if `root_disk` has changed since the failed start, or ""."""
    configured = wanted.wish["root_disk"]
    for disk in disks if machine.never_ran and configured else ():
        is_root = text(disk.get("virtualmachineid")) == machine.id and str(disk.get("type")).upper() == "ROOT"
        size = (integer(disk.get("size")) or 0) // 1024**3
        if is_root and size not in (0, configured):
            return (
                f"{machine} keeps the root disk of its first attempt (actual: {size} GB; configured: {configured} GB). "
                "For another size, use a different name and set `purge`."
            )
    return ""
