# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ports that daemons listen on."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import is_local, list_tcp_routes
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import has_observer
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import may_have_proxy
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.values import as_int
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.zookeeper_tls import may_have_front

Variables = Mapping[str, Any]
# Further ports of ZooKeeper, by their names in zookeeper_options, each with the option for its address.
ZOOKEEPER_PORTS = {
    "secureClientPort": "secureClientPortAddress",
    "admin.serverPort": "admin.serverAddress",
    "metricsProvider.httpPort": "metricsProvider.httpHost",
    "metricsProvider.httpsPort": "metricsProvider.httpHost",
}


def wanted_ports(
    host: str,
    hosts: Mapping[str, Variables],
    groups: Mapping[str, list[str]],
    defaults: Variables,
    components: Collection[str] = tuple(COMPONENTS),
) -> list[tuple[str, int, str]]:
    """Return (variable, port, unit) for each port that the components on a host will listen on."""
    wanted = []
    for component in components:
        card, own = COMPONENTS[component], host in groups.get(component, [])
        everywhere = card.on_all_machines if groups.get(component) else {}
        for variable, unit in {**(card.ports if own else {}), **everywhere}.items():
            if variable == "mesos_slave_observer_port" and not has_observer(hosts[host], groups):
                continue
            if variable == "cluster_balancer_https_port" and not hosts[host].get("cluster_balancer_certificates"):
                continue
            if variable in ("cluster_balancer_port", "cluster_balancer_https_port") and is_local(hosts[host]):
                continue
            number = as_int(hosts[host].get(variable, defaults.get(variable)))
            if variable == "aurora_scheduler_tls_port" and (number == 0 or not may_have_proxy(hosts[host])):
                continue
            if variable == "zookeeper_tls_port" and (number == 0 or not may_have_front(hosts[host], groups)):
                continue
            if number is not None:
                wanted.append((variable, number, unit))
        options = hosts[host].get(f"{component}_options")
        if own and component == "zookeeper" and isinstance(options, Mapping):
            for name in ZOOKEEPER_PORTS:
                if (number := as_int(options.get(name))) is not None:
                    wanted.append((f"zookeeper_options.{name}", number, "zookeeper.service"))
        for route in list_tcp_routes(hosts[host]) if own and component == "cluster_balancer" else ():
            variable = f"cluster_balancer_routes.{route['name']}.listen"
            wanted.append((variable, route["listen"], "cluster-balancer.service"))
    return wanted
