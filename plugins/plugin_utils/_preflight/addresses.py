# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The addresses at which the controller and the other machines reach a machine."""

from __future__ import annotations

from collections import defaultdict

from ansible_collections.aurora.cluster.plugins.module_utils._components import DAEMONS
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import (
    HostsError,
    check_address,
    machine_address,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import cluster_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.names import without_address


def home_addresses(variables):
    """Return the name of the variable with the address at which peers reach a machine, and the valid addresses in it. It may hold one address or a list."""
    name = "cluster_address" if "cluster_address" in variables else "ansible_host"
    value = variables.get(name)
    if isinstance(value, Unresolved):
        return name, []
    found = []
    for item in value if isinstance(value, list) else [value]:
        try:
            found.append(str(check_address(item)))
        except HostsError:
            continue
    return name, found


def check_addresses(hosts, groups, problems):
    homes = defaultdict(list)
    doors = defaultdict(list)
    members = cluster_hosts(groups)
    named = without_address({host: hosts[host] for host in members})
    for host in members:
        variables = hosts[host]
        name, addresses = home_addresses(variables)
        for address in dict.fromkeys(addresses):
            homes[address].append(host)
        alone = len(members) == 1
        wrong = (
            []
            if host in named
            else list(address_problems(name, variables.get(name), alone, "ansible_ssh_host" in variables))
        )
        for text in wrong:
            problems.add(text, host)
        listening = [group for group in DAEMONS if host in groups.get(group, [])]
        if listening and addresses and not wrong and all(":" in address for address in addresses):
            problems.add(
                "%s (%s) has no IPv4 address, but Mesos and Aurora support only IPv4: set cluster_address to an IPv4 address, or to a list that "
                "includes one" % (name, " and ".join(addresses)),
                host,
            )
        elif not wrong:
            for text in spare_addresses(variables, name, addresses):
                problems.add(text, host)
        door = variables.get("ansible_host")
        if door and not isinstance(door, Unresolved):
            doors[str(door), str(variables.get("ansible_port") or 22)].append(host)
    for address, sharing in homes.items():
        if len(sharing) > 1:
            problems.add(
                "hosts %s have the same address (%s): set a unique cluster_address (default: ansible_host) on each host"
                % (" and ".join(dict.fromkeys(sharing)), address)
            )
    shared = {frozenset(sharing) for sharing in homes.values()}
    for (door, port), sharing in doors.items():
        if len(sharing) > 1 and frozenset(sharing) not in shared:
            problems.add(
                "hosts %s have the same connection address (%s port %s): set a different ansible_host or ansible_port on each host"
                % (" and ".join(sharing), door, port)
            )


def spare_addresses(variables, name, addresses):
    """Yield a problem if a machine has several addresses of one family, because a hosts file takes only one for each name."""
    if variables.get("hosts_duplicates") == "warn" or "hosts_candidates" in variables:
        return
    for family, colon in (("IPv4", False), ("IPv6", True)):
        found = dict.fromkeys(address for address in addresses if (":" in address) == colon)
        if len(found) > 1:
            yield f"{name} has {len(found)} {family} addresses ({', '.join(found)}): keep only the address that other machines use"


def address_problems(name, value, alone, former=False):
    if isinstance(value, Unresolved):
        yield f"cannot evaluate {name} ({value.reason}): set the variable to the machine's address"
    elif not value and former:
        yield "no address is configured: rename the obsolete variable ansible_ssh_host to ansible_host"
    elif not value:
        yield (
            "no address is configured: set ansible_host, or cluster_address if other machines use a different address. If all names are in DNS, set "
            "hosts_manage to false instead"
        )
    elif isinstance(value, list) and name == "ansible_host":
        yield "ansible_host cannot be a list: set it to the address that Ansible connects to, and put the list in cluster_address"
    else:
        for address in value if isinstance(value, list) else [value]:
            try:
                machine_address(address, alone)
            except HostsError as error:
                said = error if repr(address) in str(error) else f"cannot use {address}: {error}"
                yield f"{name}: {said}; set cluster_address to the address that other machines use to reach this one"
