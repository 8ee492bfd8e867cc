# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The keys of clusters.json that tell Aurora's clients where the schedulers and the observers are."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look.lacking import PROXY
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import Groups, Hostvars, setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import default
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import (
    HELD_BACK,
    get_level,
    may_have_proxy,
)


def _read_port(hostvars: Hostvars, variable: str, host: str) -> int:
    return int(str(setting(hostvars, {}, variable, host)))


def _locate_scheduler(hostvars: Hostvars, host: str) -> str:
    # Each certificate has the machine's name in the inventory. A user's own may lack the name that a daemon announces.
    if may_have_proxy(hostvars[host]) and (port := _read_port(hostvars, "aurora_scheduler_tls_port", host)):
        return f"https://{host}:{port}"
    name = hostvars[host].get("aurora_scheduler_hostname") or host
    return f"http://{name}:{_read_port(hostvars, 'aurora_scheduler_http_port', host)}"


def _describe_observers(hostvars: Hostvars, agents: list[str], tls: bool) -> dict[str, object]:
    """List only the agents that differ from the first agent, so that the settings stay valid when agents are added."""
    if not agents:
        return {}
    scheme, usual = "https" if tls else "http", _read_port(hostvars, "mesos_slave_observer_port", agents[0])
    others = {}
    for host in agents:
        name = str(hostvars[host].get("mesos_slave_hostname") or host)
        place = (host if tls else name, _read_port(hostvars, "mesos_slave_observer_port", host))
        if place != (name, usual):
            others[name] = f"{scheme}://{place[0]}:{place[1]}"
    return {
        **({"observer_scheme": scheme} if tls else {}),
        **({"observer_port": usual} if usual != default("mesos_slave_observer_port") else {}),
        **({"observers": others} if others else {}),
    }


def describe_servers(
    hostvars: Hostvars, groups: Groups, ca_file: str, zookeeper: bool = True, lacking: Collection[str] = ()
) -> dict[str, object]:
    """The filter _client_settings: return the keys that differ from the clients' defaults.

    zookeeper: whether the client can reach it. lacking: the protections that a scheduler does not have yet.
    """
    schedulers = sorted(groups.get("aurora_scheduler", []))
    if not schedulers:
        return {}
    first: Mapping[str, Any] = hostvars[schedulers[0]]
    tls = get_level(first) == "tls"
    urls = [_locate_scheduler(hostvars, host) for host in schedulers]
    # Any scheduler may lead, so the clients cannot rely on the proxies while one scheduler waits for its own.
    lacking = [*lacking, *first.get(HELD_BACK, ())]
    # ZooKeeper names the leader's port without TLS.
    encrypted = [url for url in urls if url.startswith("https:") and PROXY not in lacking]
    return {
        **({"scheduler_uris": encrypted or urls} if encrypted or not zookeeper else {}),
        **({"ca_file": ca_file} if tls else {}),
        **_describe_observers(hostvars, sorted(groups.get("mesos_slave", [])), tls),
    }
