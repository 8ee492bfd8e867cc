# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The node exporters in the plan. Every machine of a monitored cluster needs one."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._node_exporter import PACKAGE, UNIT
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import MACHINE, raw

PORT = "cluster_monitoring_machine_port"
# Linux cuts the name of a process after 15 characters.
NAME = re.compile(r"node.?exporter|prometheus-node")


def is_node_exporter(listener: Mapping[str, Any]) -> bool:
    """Return whether a listening process has the name of a node exporter. The role checks its metrics later."""
    return bool(NAME.search(f"{listener['command']} {listener['unit']}"))


def find_node_exporters(hostvars: Any, groups: Mapping[str, list[str]], hosts: list[str]) -> dict[str, list[str]]:
    """Return the machines that are `missing` a node exporter, and the machines where `theirs`, the user's own, has the port."""
    found: dict[str, list[str]] = {"missing": [], "theirs": []}
    for host in hosts if groups.get("cluster_monitoring") else []:
        machine = raw(hostvars, host).get(MACHINE) or {}
        if (listening := machine.get("listening")) is None:
            continue
        port = read(hostvars[host], PORT)
        listeners = [entry for entry in listening if entry["port"] == port and is_node_exporter(entry)]
        if not listeners:
            found["missing"].append(host)
        elif listeners[0]["unit"] != UNIT or PACKAGE not in machine.get("our_packages", []):
            found["theirs"].append(host)
    return found
