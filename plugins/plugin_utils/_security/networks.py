# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check whether the firewall's allowed networks include an address."""

from __future__ import annotations

import ipaddress
import re

from ansible.errors import AnsibleError


def _network(text: str) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    network = ipaddress.ip_network(text)
    # nftables accepts no netmasks, and never sees IPv4 addresses mapped to IPv6.
    if not re.fullmatch(r"[^/%]+(/\d+)?", text) or getattr(network.network_address, "ipv4_mapped", None):
        raise ValueError(f"{text!r} is not in a format that nftables accepts")
    return network


def allows(allowed: list[str], address: str, variable: str = "firewall_admin_cidrs") -> bool:
    """Return whether an address matches any of the allowed addresses and networks."""
    networks = []
    for text in allowed:
        try:
            networks.append(_network(str(text)))
        except ValueError as error:
            told = f"{variable}: {error}. Specify a network such as 192.0.2.0/24 or an address such as 192.0.2.1."
            raise AnsibleError(told) from None  # otherwise Ansible repeats the cause
    found = ipaddress.ip_address(address)
    found = getattr(found, "ipv4_mapped", None) or found
    return any(found in network for network in networks)
