# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether the inventory wants TLS in front of ZooKeeper, and at which port."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import setting, zk_endpoints
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.facts import read_raw_variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import get_level
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.shared import compute_once

PORT = "zookeeper_tls_port"


def limits_connections(options: object) -> bool:
    """ZooKeeper counts the connections of each address, and all TLS clients come from one."""
    return isinstance(options, Mapping) and str(options.get("maxClientCnxns", 0)).strip() != "0"


def may_have_front(variables: Mapping[str, Any], groups: Mapping[str, list[str]]) -> bool:
    """Return whether a server has TLS in front of it, as far as its own variables tell, and unless that port is 0."""
    is_limited = limits_connections(variables.get("zookeeper_options"))
    return get_level(variables) == "tls" and bool(groups.get("mesos_master")) and not is_limited


def _read_options(hostvars: Any, host: str) -> object:
    try:
        return setting(hostvars, {}, "zookeeper_options", host)
    except AnsibleError:  # a value needs what only the server's own play knows
        return read_raw_variables(hostvars, host).get("zookeeper_options")


def _choose(servers: list[str], hostvars: Any) -> dict[str, Any]:
    port = int(str(setting(hostvars, {}, PORT, servers[0])))
    reason = "" if port else f"{PORT} is 0"
    if any(limits_connections(_read_options(hostvars, host)) for host in servers):
        reason = "zookeeper_options sets maxClientCnxns, which would count all TLS clients as one"
    return {"ports": [] if reason else [port], "servers": zk_endpoints(servers, hostvars).split(","), "reason": reason}


def choose_tls(hostvars: Any, groups: Mapping[str, list[str]]) -> dict[str, Any]:
    """The filter _zookeeper_tls: return `ports`, `servers`, and the `reason` for no port. {} without ZooKeeper's group or the masters'."""
    if not groups.get("zookeeper") or not groups.get("mesos_master"):
        return {}
    return compute_once(_choose, groups["zookeeper"], hostvars)
