# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A secured Mesos drops a message that does not come from its sender's address. With two addresses in a subnet, Linux sends from the first."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from ipaddress import ip_address, ip_network
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain_variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import HELD_BACK, LEVEL, get_level
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.shared import compute_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.addresses import home_addresses
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.log_peers import UNKNOWN, find_own_address

SETTING = "LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH"
MASTER, AGENT, SCHEDULER = "mesos_master", "mesos_slave", "aurora_scheduler"
# Sender and receiver. Schedulers replicate their log through Mesos' library.
PAIRS = (
    (AGENT, MASTER),
    (SCHEDULER, MASTER),
    (SCHEDULER, SCHEDULER),
    (MASTER, MASTER),
    (MASTER, SCHEDULER),
    (MASTER, AGENT),
)


def _is_switched_off(variables: Mapping[str, Any], component: str) -> bool:
    name = f"{component}_environment"
    environment = plain_variables(variables, [name]).get(name)
    return isinstance(environment, Mapping) and str(environment.get(SETTING)).lower() in ("false", "0")


def _list_strict(hosts: list[str], hostvars: Mapping[str, Any], component: str) -> list[str]:
    """Return the address, or else the name, of each member that checks its senders."""
    found = []
    for host in hosts:
        variables = hostvars[host]
        if not _is_switched_off(variables, component):
            addresses = home_addresses(plain_variables(variables, ("cluster_address", "ansible_host")))[1]
            found.append(next((address for address in addresses if ":" not in address), host))
    return found


def list_receivers(components: Collection[str], variables: Mapping[str, Any]) -> list[str]:
    """Return the machines that check the address from which these components of a machine send. variables: those of a role."""
    if not variables["_common_secured"]:
        return []
    groups, found = variables["groups"], []
    # A single member sends nothing to its own kind.
    pairs = [(sender, receiver) for sender, receiver in PAIRS if sender != receiver or len(groups.get(sender, [])) > 1]
    for component in dict.fromkeys(receiver for sender, receiver in pairs if sender in components):
        if not _is_switched_off(variables, component):  # hostvars lacks the variables of a user's play
            found += compute_once(_list_strict, groups.get(component, []), variables["hostvars"], component)
    return list(dict.fromkeys(found))


def check_sender(
    machine: Mapping[str, Any], addresses: Iterable[str], host: str, problems: Problems, warnings: Problems
) -> None:
    """addresses: this machine's addresses in the cluster. Mesos uses the first IPv4 address."""
    own = next((address for address in addresses if ":" not in address), "")
    sources = [source for source in machine.get("source_addresses", []) if source != own]
    if not own or not sources or ip_address(own).is_loopback:
        return
    assigned = machine.get("addresses")
    if assigned and not any(ip_address(own) in ip_network(entry) for entry in assigned):
        return  # another check names that
    # A machine that is already secured may work, for example by a rule of NAT.
    found = warnings if machine.get("deployed_with", {}).get("has_secrets") else problems
    found.add(
        f"its address in the cluster is {own}, but it sends from {' and '.join(sources)}, and a secured Mesos drops such messages: "
        f"set cluster_address to {sources[0]}, or set {SETTING}: false in {MASTER}_environment, {AGENT}_environment and {SCHEDULER}_environment",
        host,
    )


def check_master_names(
    names: Mapping[str, Mapping[str, list[str]]], hostvars: Any, groups: Mapping[str, list[str]], problems: Problems
) -> None:
    """A master's log ignores a master whose name it resolves to another address. Both look healthy until the next election.

    names: for each master of this run, the addresses that it finds for the names in DNS.
    """
    homes = {host: found[host][0] for host, found in names.items() if found.get(host)}
    if not homes:
        return
    chosen = {host: find_own_address(hostvars, groups, host) for host in groups[MASTER]}
    if UNKNOWN in chosen.values():  # then no master filters
        return
    for host, found in names.items():
        is_open = get_level(plain_variables(hostvars[host], [LEVEL, HELD_BACK])) == "none"
        if is_open or _is_switched_off(hostvars[host], MASTER):
            continue
        for other, home in homes.items():
            if found.get(other) and home not in found[other] and not chosen[other]:
                problems.add(
                    f"resolves {other} to {' and '.join(found[other])}, but that master has the address {home}, so the replicated log would ignore it: "
                    f"correct the DNS record, or set advertise_ip: {home} in mesos_master_options of {other}",
                    host,
                )
