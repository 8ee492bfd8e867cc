# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directories of all components, for one that shares the way to its own with them."""

from __future__ import annotations

from collections.abc import Mapping

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, DAEMONS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import default


def component_directories(
    hostvars: Mapping[str, Mapping[str, object]], groups: Mapping[str, list[str]], host: str
) -> dict[str, dict[str, str]]:
    """Return path to owner, group and mode of the directories that components have on a machine, or had when it was a member of them."""
    found = {}
    for role in DAEMONS:
        if not COMPONENTS[role].state:
            continue
        members = groups.get(role, [])
        told = hostvars[host if host in members or not members else members[0]]
        user = COMPONENTS[role].user or str(told.get(f"{role}_user") or default(f"{role}_user"))
        rights = {"owner": user, "group": str(told.get(f"{role}_group") or user), "mode": COMPONENTS[role].state_mode}
        paths = [told.get(variable) or default(variable) for variable in COMPONENTS[role].state]
        found.update({str(path): rights for path in paths if path})
    return found
