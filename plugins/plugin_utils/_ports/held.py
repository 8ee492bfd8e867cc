# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The ports that an agent holds against its tasks: each port that a daemon opens at a single address."""

from __future__ import annotations

import ipaddress

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, HELD_PORTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import is_local, list_tcp_routes
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.values import is_true
from ansible_collections.aurora.cluster.plugins.plugin_utils._ports.wanted import (
    ZOOKEEPER_PORTS,
    Variables,
    wanted_ports,
)

ONE_ADDRESS = "127.0.0.1"  # stands for any single address


def _is_one_address(address: object) -> bool:
    text = str(address or "").strip("[] ")
    try:
        return not ipaddress.ip_address(text).is_unspecified
    except ValueError:
        return bool(text.strip("0.*"))  # a name, unless it is a short form of 0.0.0.0


def _find_zookeeper_address(variable: str, variables: Variables) -> object:
    options = variables["zookeeper_options"]
    if (name := variable.partition(".")[2]) in ZOOKEEPER_PORTS:
        return options.get(ZOOKEEPER_PORTS[name])
    if variable in COMPONENTS["zookeeper"].peer_ports:  # a single server does not open them
        return (
            variables["__zookeeper_servers"] and not is_true(options.get("quorumListenOnAllIPs", False)) and ONE_ADDRESS
        )
    return options.get("clientPortAddress", ONE_ADDRESS)


def _find_mesos_address(environment: Variables) -> object:
    if command := environment.get("MESOS_IP_DISCOVERY_COMMAND"):
        return str(command).startswith("getent ") and ONE_ADDRESS  # the user's own command may print any address
    return environment.get("MESOS_IP") or environment.get("LIBPROCESS_IP")


def _list_balancer_addresses(variable: str, port: int, variables: Variables) -> list[object]:
    public = [route["listen"] for route in list_tcp_routes(variables) if route["networks"]]
    is_public = variable in ("cluster_balancer_port", "cluster_balancer_https_port") or port in public
    return read(variables, "cluster_balancer_addresses") if is_public and not is_local(variables) else [ONE_ADDRESS]


def _list_addresses(variable: str, port: int, variables: Variables, environment: Variables) -> list[object]:
    """Return the addresses at which a daemon opens a port. An empty value means all addresses, unknown ones, or an unused port."""
    if variable.startswith("zookeeper_"):
        return [_find_zookeeper_address(variable, variables)]
    if variable.startswith("cluster_balancer_"):
        return _list_balancer_addresses(variable, port, variables)
    if variable in ("mesos_master_port", "mesos_slave_port"):
        return [_find_mesos_address(environment)]
    if variable == "mesos_slave_observer_port":
        return [variables["mesos_slave_observer_options"].get("ip", ONE_ADDRESS)]
    if variable == "aurora_scheduler_http_port":
        return [variables["aurora_scheduler_options"].get("ip", ONE_ADDRESS)]
    if variable == "aurora_scheduler_libprocess_port":  # the embedded scheduler does not open it
        return [variables["__aurora_scheduler_is_java"] and environment.get("LIBPROCESS_IP")]
    return [ONE_ADDRESS]


def describe_held_ports(about: Variables, variables: Variables) -> dict[str, dict[str, str]]:
    """Return the file that lists a component's ports for roles/mesos_slave/files/hold_ports.py.

    It is written with the daemon's settings, so a port is released before its daemon moves to all addresses.
    Every machine gets it, because a machine may become an agent without a run of this component's role.
    """
    component, host = about["component"], variables["inventory_hostname"]
    daemons = {daemon["unit"]: daemon for daemon in about.get("daemons") or []}
    if not any(unit in daemons for unit in COMPONENTS[component].ports.values()):
        return {}
    lines, groups = [], {**variables["groups"], component: [host]}  # a role may run outside its group
    for variable, port, unit in wanted_ports(host, {host: variables}, groups, {}, [component]):
        if unit in daemons:
            addresses = _list_addresses(variable, port, variables, daemons[unit]["environment"])
            if all(map(_is_one_address, addresses)):
                lines.append(f"{unit} {port}\n")
    return {HELD_PORTS.format(component): {"content": "".join(lines), "owner": "root", "group": "root", "mode": "0600"}}
