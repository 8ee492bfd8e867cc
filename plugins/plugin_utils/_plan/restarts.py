# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell which units of a member restart. The run and the plan's row both ask here. Pure, like the rest of the plan."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._look.zookeeper_tls import FRONT
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.difference import RIGHTS


def list_units_to_renew(seen: Mapping[str, Any], order: Mapping[str, Any], only_checks: bool = False) -> list[str]:
    """The filter _units_to_renew: return the running units that restart after their files were written. order may be {}."""
    units = []
    for unit, daemon in seen["daemons"].items():
        # In check mode nothing was written, and what would have been still differs.
        is_unwritten = only_checks and any(how not in RIGHTS for how in daemon["differs"].values())
        if daemon["active"] and (daemon["unread"] or daemon.get("hangs") or is_unwritten or order.get("restarts")):
            units.append(unit)
    return [] if order.get("keeps_running") else units


def describe_restarts(component: str, seen: Mapping[str, Any]) -> list[str]:
    """Name the units that restart although the member's row says reload or repair. Only the main daemon reloads, unless it hangs."""
    card = COMPONENTS[component]
    units = [unit for unit in list_units_to_renew(seen, {}, only_checks=True) if card.reloads or unit == FRONT]
    return [f"{unit} will restart" for unit in units if unit != card.units[0] or seen["daemons"][unit]["hangs"]]
