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
from ansible_collections.aurora.cluster.plugins.plugin_utils._unforeseen import Filters
from jinja2 import Undefined, UndefinedError

DOCUMENTATION = r"""
  name: hosts_here
  author: The aurora.cluster authors
  version_added: 0.2.0
  short_description: List the inventory hosts that are the controller itself
  description:
    - A host is the controller if it uses a local connection, if C(ansible_host) is an address or the name of the controller and the SSH port
      is 22, or if the role C(hosts) wrote its hosts file on the controller during this run.
    - A host with a different SSH port is treated as a separate machine behind a forwarded port.
  positional: _input, hostvars
  options:
    _input:
      description: Names of inventory hosts, as in C(groups['aurora_cluster']).
      type: list
      elements: str
      required: true
    hostvars:
      description: The variables of all hosts, the magic variable C(hostvars).
      type: dict
      required: true
"""

EXAMPLES = r"""
here: "{{ groups['aurora_cluster'] | aurora.cluster.hosts_here(hostvars) }}"
"""

RETURN = r"""
  _value:
    description: The names of the hosts that are the controller.
    type: list
    elements: str
"""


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


class FilterModule(Filters):
    def filters(self):
        return {"hosts_here": hosts_here}
