# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask last_copy.py for runs that stop or start members without the plan's rows: drills, updates of machines, and entry points."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, ENSEMBLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.last_copy import find_danger, find_danger_to_clients
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.mounts import explain_absent_mounts
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.recovery_terms import Groups
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.restarts import list_units_to_renew
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.turns import explain_expired


def _list_absent_mounts(hostvars: Any, groups: Groups, hosts: Collection[str]) -> list[str]:
    refusals = []
    for component in COMPONENTS:
        for host in groups.get(component) or []:
            if host in hosts and (refusal := explain_absent_mounts(find_look(raw(hostvars, host), component))):
                refusals.append(f"{component} on {host}: {refusal}")
    return refusals


def list_dangers(
    hostvars: Any,
    groups: Groups,
    hosts: Collection[str],
    components: Iterable[str] = ENSEMBLES,
    checks_expiry: bool = True,
) -> list[str]:
    """Return a refusal for each member on these hosts that must not stop and start."""
    refusals, inspected = _list_absent_mounts(hostvars, groups, hosts), {}
    for component in components:
        group = list(groups.get(component) or [])
        looks = {host: plain(seen) for host in group if (seen := find_look(raw(hostvars, host), component))}
        inspected[component] = looks
        if checks_expiry and any(host in hosts for host in looks) and (reason := explain_expired(component, looks)):
            refusals.append(f"{component}: {reason}")
        for host in looks:
            if host in hosts and (danger := find_danger(component, host, looks, group)):
                refusals.append(f"{component} on {host}: {danger}")
    servers = list(groups.get("zookeeper") or [])
    if not refusals and len(servers) < 3 and (danger := find_danger_to_clients(inspected, groups)):
        return [f"zookeeper on {host}: {danger}" for host in servers if host in hosts]
    return refusals


def find_service_danger(hostvars: Any, groups: Groups, component: str, host: str, restarts: bool) -> str:
    """The filter _service_danger: return why the entry point service or restart must leave a member as it is, or ""."""
    seen = plain(find_look(raw(hostvars, host), component))
    if seen["answer"] and not restarts and not list_units_to_renew(seen, {}, only_checks=True):
        return ""
    group = groups[component] if host in groups.get(component, []) else [host]
    # A user's play may be renewing the certificates with these entry points.
    return "".join(list_dangers(hostvars, {component: group}, [host], [component], checks_expiry=False))
