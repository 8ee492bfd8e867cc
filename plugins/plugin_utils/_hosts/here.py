# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which hosts of the inventory are the computer that Ansible runs on."""

from __future__ import annotations

import contextlib
import os
import socket
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import RESERVED, canonical, is_loopback
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.seen import machine
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.write import has_address
from jinja2 import Undefined, UndefinedError


def _value(variables: Mapping, name: str) -> Any:
    try:
        value = variables.get(name)
        return None if isinstance(value, Undefined) else value
    except (AnsibleError, UndefinedError):
        return None


def _leads_here(door: str) -> bool:
    """Whether a name or an address that ssh connects to is this computer's."""
    addresses = [canonical("127.0.0.1" if RESERVED.fullmatch(door) else door)]
    # No other names are resolved, which could take long for each of many machines.
    if door.lower().partition(".")[0] == os.uname().nodename.lower().partition(".")[0]:
        with contextlib.suppress(OSError, UnicodeError):
            addresses = [canonical(found[4][0]) for found in socket.getaddrinfo(door, None)]
    return any(address and (is_loopback(address) or has_address(address)) for address in addresses)


def _is_here(host: str, variables: Mapping) -> bool:
    connection = _value(variables, "ansible_connection")
    if connection in ("local", "ansible.builtin.local"):
        return True
    # Where both are set, ssh takes the older name.
    door = str(_value(variables, "ansible_ssh_host") or _value(variables, "ansible_host") or host)
    port = str(_value(variables, "ansible_ssh_port") or _value(variables, "ansible_port") or 22)
    if port == "22" and _leads_here(door):
        return True
    asked = _value(variables, "_common_machine")
    seen = [_value(variables, "__hosts_written"), asked.get("hosts") if isinstance(asked, Mapping) else None]
    return any(isinstance(one, Mapping) and one.get("machine") == machine() for one in seen)


def hosts_here(hosts: list[str], hostvars: Mapping[str, Mapping]) -> list[str]:
    return [host for host in hosts if host == "localhost" or _is_here(host, hostvars[host])]
