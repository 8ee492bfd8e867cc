# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Values that the role firewall computes."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

# No names, because nftables would look them up, and would have no rules after a boot without an answer.
ADDRESS = re.compile(r"([0-9]+[.]){3}[0-9]+$|[0-9a-fA-F]*:[0-9a-fA-F:.]*$")


def list_addresses(hosts: list[str], hostvars: Mapping[str, Any]) -> list[str]:
    """The filter _machine_addresses: return the IP addresses among the machines' cluster_address and ansible_host, each once."""
    machines = [hostvars[host] for host in hosts]
    found: dict[str, str] = {}
    for variable in ("cluster_address", "ansible_host"):
        for machine in machines:
            given = machine.get(variable) or []
            for address in given if isinstance(given, (list, tuple)) else [given]:
                if ADDRESS.match(str(address)):
                    found.setdefault(address.lower(), address)
    return list(found.values())
