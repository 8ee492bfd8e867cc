# SPDX-License-Identifier: GPL-3.0-or-later
"""Inventories for tests, as the plain data that the preflight checks work on."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS


def cluster(**sizes):
    """Return hosts and groups of a cluster with that many members of each group; one of each when not told, but none that works by itself."""
    hosts, groups = {}, {"aurora_cluster": []}
    for group in [
        name for name, component in COMPONENTS.items() if component.ensemble or component.needs or name in sizes
    ]:
        prefix = group.replace("_", "-")
        groups[group] = [f"{prefix}{number}" for number in range(1, sizes.get(group, 1) + 1)]
        for number, host in enumerate(groups[group], start=1):
            groups["aurora_cluster"].append(host)
            hosts[host] = {"ansible_host": f"10.0.0.{len(hosts) + 1}"}
            if group == "zookeeper":
                hosts[host]["zookeeper_id"] = number
    return hosts, groups
