# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out which machines are connected to the TCP routes of a balancer."""

from __future__ import annotations

import ipaddress
import re
from collections import defaultdict

from ansible_collections.aurora.cluster.plugins.module_utils._machine import parse_address

ESTABLISHED = "01"
FEW = 3  # clients that are named


def describe_connected_routes(config: str, tables: list[str]) -> list[str]:
    """Return each TCP route in HAProxy's configuration that has clients on other machines. tables: the texts of /proc/net/tcp and tcp6."""
    clients: dict[int, set[str]] = defaultdict(set)
    for table in tables:
        for line in table.splitlines()[1:]:
            _number, local, remote, state = line.split()[:4]
            own, _colon, port = local.partition(":")
            peer = parse_address(remote.partition(":")[0])
            if state == ESTABLISHED and peer != parse_address(own) and not ipaddress.ip_address(peer).is_loopback:
                clients[int(port, 16)].add(peer)
    found = []
    for name, port in re.findall(r"^frontend tcp:(.+)\n  bind \S+:(\d+)", config, flags=re.MULTILINE):
        if peers := sorted(clients[int(port)]):
            found.append(f"{name} (from {', '.join(peers[:FEW])}{', …' if peers[FEW:] else ''})")
    return found
