# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The one place where addresses of the cluster's daemons are composed from the inventory.

Daemons are given names, not addresses, and the hosts file resolves them. So moving a machine changes the hosts file, but no daemon's
configuration. Each member has its own ports: the inventory's value, or else the default of its role.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, DAEMONS
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import canonical
from ansible_collections.aurora.cluster.plugins.module_utils._look.proxy import PROXY
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.facts import read_raw_variables, read_variable
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import (
    evaluate_in_role,
    plain_variables,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look, find_look_at
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import default, role_of
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import TLS_PORT, may_have_proxy
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.shared import compute_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import drop_omitted

Hostvars = Mapping[str, Mapping[str, object]]
Groups = Mapping[str, list]
MESOS_PATH = "/mesos"
FOREIGN_ZOOKEEPER = "aurora_cluster_zookeeper"
DEPLOYED_PROXY = "__aurora_scheduler_proxy_port"  # a fact of hold_back.yml, and of the role's service.yml
NO_ZOOKEEPER = (
    f" Each role needs its hosts in the group of its own name, and ZooKeeper's servers in {FOREIGN_ZOOKEEPER} or in these lines:"
    "\n    [zookeeper:children]\n    YOUR_GROUP"
)


def _members(group: object, filter_name: str, advice: str = "") -> list[str]:
    if isinstance(group, str) or not isinstance(group, (list, tuple)) or not group:
        raise AnsibleError(
            f"{filter_name} needs the members of a group (a list of host names), got {group!r}. "
            f"Add at least one host to the inventory group.{advice}"
        )
    return [str(name) for name in group]


def setting(hostvars: Hostvars, groups: Groups, variable: str, host: str | None = None) -> object:
    """Return a machine's value of a role's variable: the inventory's value, or else the role's default.

    Without host, use the first machine in the role's group. If the group is empty, return the role's default.
    """
    members = [host] if host else list(groups.get(role_of(variable), []))[:1]
    variables = hostvars[members[0]] if members and members[0] in hostvars else {}
    given = plain_variables(variables, [variable]).get(variable)
    if isinstance(given, Unresolved):
        raw = read_raw_variables(hostvars, members[0])
        given = evaluate_in_role(raw, hostvars, members[0], role_of(variable), variable)
    if isinstance(given, Unresolved):
        raise AnsibleError(
            f"host {members[0]}: cannot evaluate {variable} for other machines ({given.reason}): use a literal value"
        )
    return default(variable, variables) if given is None else drop_omitted(given)


def list_plain_ports(hostvars: Hostvars, groups: Groups, host: str) -> list[int]:
    """Return the ports at which a machine may find Aurora without TLS: those of all schedulers, and that of its own observer."""
    ports = [
        setting(hostvars, groups, "aurora_scheduler_http_port", name)
        for name in groups.get("aurora_scheduler") or [None]
    ]
    agent = host if host in groups.get("mesos_slave", []) else None
    ports.append(setting(hostvars, groups, "mesos_slave_observer_port", agent))
    return list(dict.fromkeys(int(str(port)) for port in ports))


def _find_host_with_zookeeper(hosts: list[str], hostvars: Hostvars) -> str | None:
    return next((host for host in hosts if read_variable(hostvars, host, FOREIGN_ZOOKEEPER)), None)


def zk_endpoints(group: list[str], hostvars: Hostvars | int | None = None, port: int = 2181) -> str:
    """Return host:port,host:port of an ensemble's members, in the order of their ids.

    This order keeps every daemon's settings stable when an inventory lists machines in a different order each time, as clouds do.
    An inventory without its own ZooKeeper names external endpoints in aurora_cluster_zookeeper.

    Without hostvars, the members are in the order of the group and share one port. That port may also be passed in place of hostvars.
    """
    if not isinstance(hostvars, Mapping):
        port = port if hostvars is None else hostvars
        return ",".join(f"{name}:{port}" for name in _members(group, "zk_endpoints"))
    if not group and (host := compute_once(_find_host_with_zookeeper, hostvars, hostvars)):
        return str(read_variable(hostvars, host, FOREIGN_ZOOKEEPER))
    names = sorted(
        _members(group, "zk_endpoints", NO_ZOOKEEPER),
        key=lambda name: str(setting(hostvars, {}, "zookeeper_id", name)).zfill(3),
    )
    return ",".join(f"{name}:{setting(hostvars, {}, 'zookeeper_client_port', name)}" for name in names)


def list_zookeeper_servers(hostvars: Hostvars, groups: Groups) -> dict[str, str]:
    """The filter _zookeeper_servers: return id -> name:peer port:election port of each member. A single server has no members."""
    if len(groups["zookeeper"]) < 2:
        return {}
    servers = {}
    for host in sorted(groups["zookeeper"], key=str.lower):
        peer_port = setting(hostvars, groups, "zookeeper_peer_port", host)
        election_port = setting(hostvars, groups, "zookeeper_election_port", host)
        servers[str(setting(hostvars, groups, "zookeeper_id", host))] = f"{host}:{peer_port}:{election_port}"
    return servers


def zk_url(group: list[str], path: str, hostvars: Hostvars | int | None = None, port: int = 2181) -> str:
    """Return zk://host:port,host:port/path, the form Mesos and Aurora take; see zk_endpoints."""
    if not str(path).startswith("/") or str(path).endswith("/"):
        raise AnsibleError(f"zk_url needs a path like /mesos (leading slash, no trailing slash), got {path!r}.")
    return f"zk://{zk_endpoints(group, hostvars, port)}{path}"


def mesos_zk(groups: Groups, hostvars: Hostvars) -> str:
    """Return the URL at which the masters elect their leader and clients find it: the masters' mesos_master_zk, or else the cluster's ZooKeeper."""
    told = [hostvars[host].get("mesos_master_zk") for host in groups.get("mesos_master", [])]
    return next((str(url) for url in told if url), None) or zk_url(groups.get("zookeeper", []), MESOS_PATH, hostvars)


def find_wanted_proxy_port(hostvars: Hostvars, host: str) -> int:
    """Return the port of a scheduler's proxy at the end of this run, or 0 if it has no proxy."""
    return int(str(setting(hostvars, {}, TLS_PORT, host))) if may_have_proxy(hostvars[host]) else 0


def find_deployed_proxy_port(hostvars: Hostvars, host: str) -> int:
    """Return the port of a scheduler's proxy at this point of the run, or 0 if it has no proxy. A stopped proxy counts."""
    variables: Mapping[str, Any] = hostvars[host]
    port = variables.get(DEPLOYED_PROXY, variables.get("_common_machine", {}).get("proxy_port"))
    if port is not None:
        return int(port)
    seen = find_look(variables, "aurora_scheduler")
    if seen.get("settings") and PROXY not in seen["units"]:
        return 0
    return find_wanted_proxy_port(hostvars, host)


def members(hosts: list[str], hostvars: Hostvars, component: str) -> list[dict[str, object]]:
    """Return host and ports of a component's members, in the format of the module component_health.

    The wanted port comes first, then the deployed port. A member whose port is being changed may listen on either.
    """
    variable, deployed_setting = next(iter(COMPONENTS[component].ports)), COMPONENTS[component].port_setting
    found = []
    for host in hosts:
        facts = find_look_at(hostvars, host, component)
        deployed = (facts.get("settings") or {}).get(deployed_setting) or ""
        ports = [int(setting(hostvars, {}, variable, host)), *([int(deployed)] if deployed.isdigit() else [])]
        member: dict[str, object] = {"host": host, "ports": list(dict.fromkeys(ports))}
        if component == "aurora_scheduler":
            member["library_port"] = int(setting(hostvars, {}, "aurora_scheduler_libprocess_port", host))
            if proxy_port := find_deployed_proxy_port(hostvars, host):
                member["proxy_port"] = proxy_port
        found.append(member)
    return found


def cluster_members(groups: Groups, hostvars: Hostvars) -> dict[str, list[dict[str, object]]]:
    """Return the members of every component that has a daemon, in the format of the module cluster_state."""
    found = {
        component: members(groups[component], hostvars, component) for component in DAEMONS if groups.get(component)
    }
    for member in found.get("aurora_scheduler", []):
        if name := hostvars[str(member["host"])].get("aurora_scheduler_hostname"):
            member["hostname"] = str(name)  # with which the scheduler registers its framework
    return found


def scheduler_addresses(hostvars: Hostvars, groups: Groups) -> dict[str, list[str]]:
    """Return each scheduler's announced name -> its addresses, in the cluster and for the controller.

    Clients use the addresses to check that a name resolves to the right machine.
    """
    found = {}
    for host in groups.get("aurora_scheduler", []):
        told = [hostvars[host].get(variable) or [] for variable in ("cluster_address", "ansible_host")]
        addresses = [str(address) for item in told for address in (item if isinstance(item, (list, tuple)) else [item])]
        if own := list(dict.fromkeys(filter(canonical, addresses))):
            found[str(hostvars[host].get("aurora_scheduler_hostname") or host)] = own
    return found


def agent_names(machines: list[str], hostvars: Hostvars) -> list[str]:
    """Return the name that each machine's agent is registered under: the deployed name, else the wanted name, else the machine's name."""

    def name(machine: str) -> str:
        variables = hostvars[machine]
        deployed = find_look(variables, "mesos_slave").get("settings") or {}
        return deployed.get("hostname") or variables.get("mesos_slave_hostname") or machine

    return [name(machine) if machine in hostvars else machine for machine in machines]


def _find_host_with_name(hosts: list[str], hostvars: Hostvars) -> str | None:
    for host in hosts:
        if host in hostvars and hostvars[host].get("aurora_cluster_name") is not None:
            return host
    return None


def cluster_name(groups: Groups, hostvars: Hostvars) -> str:
    """Return the cluster's name. This also works on the controller, which does not have the variables of the machines' group."""
    machines = groups.get("aurora_cluster", [])
    # Usually the first machine has the name, and the others need not even be listed.
    host = _find_host_with_name(machines[:1], hostvars)
    host = host or compute_once(_find_host_with_name, [*machines, "localhost"], hostvars)
    return str(hostvars[host]["aurora_cluster_name"]) if host else "example"


def quorum(group: list[str]) -> int:
    """Return the smallest majority of a group's members: 1 of 1, 2 of 3, 3 of 5."""
    return len(_members(group, "quorum")) // 2 + 1
