# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Values that the role firewall computes."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.shared import compute_once

# No names, because nftables would look them up, and would have no rules after a boot without an answer.
ADDRESS = re.compile(r"([0-9]+[.]){3}[0-9]+$|[0-9a-fA-F]*:[0-9a-fA-F:.]*$")


def list_addresses(hosts: list[str], hostvars: Mapping[str, Any]) -> list[str]:
    """The filter _machine_addresses: return the IP addresses among the machines' cluster_address and ansible_host, each once."""
    return compute_once(_read_addresses, hosts, hostvars)


def format_accept_rules(hostvars: Mapping[str, Any], groups: Mapping[str, list[str]], admins: list[str]) -> str:
    """The filter _accept_rules: return a line for each address of the cluster and its administrators, IPv4 first.

    The result is one text, because Ansible would look at each item of a list in each machine's task.
    """
    allowed: dict[str, str] = {}
    for address in [*sorted(list_addresses(groups["aurora_cluster"], hostvars), key=str.lower), *admins]:
        allowed.setdefault(address.lower(), address)
    ordered = sorted(allowed.values(), key=lambda address: ":" in address)
    return "".join(f"    {'ip6' if ':' in address else 'ip'} saddr {address} accept\n" for address in ordered)


def _read_addresses(hosts: list[str], hostvars: Mapping[str, Any]) -> list[str]:
    machines = [hostvars[host] for host in hosts]
    found: dict[str, str] = {}
    for variable in ("cluster_address", "ansible_host"):
        for machine in machines:
            given = machine.get(variable) or []
            for address in given if isinstance(given, (list, tuple)) else [given]:
                if ADDRESS.match(str(address)):
                    found.setdefault(address.lower(), address)
    return list(found.values())
