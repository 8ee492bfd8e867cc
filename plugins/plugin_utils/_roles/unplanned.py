# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a role checks by itself in a user's play, where neither preflight nor the plan runs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import READ_BY_OTHERS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import read_role_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.states import changed_identity
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.component import Component

FROM_INVENTORY = {*READ_BY_OTHERS, "cluster_balancer_routes", "cluster_balancer_certificates"}


def list_moved_directories(component: Component, seen: Mapping[str, Any]) -> list[str]:
    """Return an error for each changed directory of a member that has state. The member would start without its data."""
    directories = component.about.get("state", {}).get("settings", [])
    guarded = [item for item in component.wanted()["identity"] if item["setting"] in directories]
    return changed_identity({**seen, "wanted": {"identity": guarded}}, running=True, operation="")[0] if guarded else []


def list_unshared_settings(role: str, task_vars: Mapping[str, Any]) -> list[str]:
    """Return a warning for each parameter of a role that is also read from the inventory, which has another value."""
    inventory = task_vars["hostvars"].raw_get(task_vars["inventory_hostname"])
    warnings = []
    for name, default in read_role_files(role, "defaults").items():
        if name in FROM_INVENTORY and task_vars.get(name, default) != inventory.get(name, default):
            warnings.append(
                f"{name} is set for this role or play only, but is also read from the inventory: set it there"
            )
    return warnings
