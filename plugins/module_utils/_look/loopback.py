# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Detect a daemon that listens on loopback, because its machine's name led there when the daemon started."""

from __future__ import annotations

import socket

from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import canonical, is_loopback
from ansible_collections.aurora.cluster.plugins.module_utils._listening import listening
from ansible_collections.aurora.cluster.plugins.module_utils._look import look
from ansible_collections.aurora.cluster.plugins.module_utils._look.listening import list_addresses


def find_loopback(unit: str, port: int) -> str:
    """Return the address of a unit that has its port only on loopback. Otherwise return ""."""
    addresses = [canonical(address) or address for address in list_addresses(port) or []]
    if not addresses or not all(map(is_loopback, addresses)):
        return ""
    is_own = any((entry["port"], entry["unit"]) == (port, unit) for entry in listening())
    return addresses[0] if is_own else ""


def binds_to_name(settings: dict, host: str) -> bool:
    """Return whether ZooKeeper or Mesos takes its address from the machine's name. Any other address is the user's choice."""
    found = look.settings(settings["path"], settings["form"], ["clientPortAddress", "ip_discovery_command"]) or {}
    return any(value == host or value.startswith(f"getent ahostsv4 {host} ") for value in found.values())


def note_loopback(daemon: dict, bound: str, host: str, address: str) -> None:
    """Note the fault in the look at a unit. address: that of the machine in the inventory."""
    try:
        restart_helps = not is_loopback(socket.gethostbyname(host))
    except OSError:
        restart_helps = False
    words = f"listens only on {bound}"
    if restart_helps:
        daemon.update(loopback=words, unread=daemon["unread"] or words)
    elif canonical(address) and not is_loopback(address):
        daemon.update(loopback=words, awaits_name=words)
