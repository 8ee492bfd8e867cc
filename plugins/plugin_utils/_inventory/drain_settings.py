# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings of one drain. A drain runs on one machine, often a master, but the values of the drained agents count."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import agent_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read

# If the agents of one drain have different values, the most careful value counts.
CAREFUL: dict[str, Callable[[list[Any]], Any]] = {"timeout": max, "wait": max, "strict_sla": any, "overload": all}


def choose_settings(
    own: Mapping[str, Any], host: str, agents: list[str], machines: list[str], hostvars: Any
) -> dict[str, Any]:
    """Return the values of mesos_slave_drain_timeout, _wait, _strict_sla and _overload for a drain of `agents`, by the last part of their names.

    own: the values that the task sees on `host`. machines: the group mesos_slave.
    """
    drained = [name for name in agents if name in machines]
    if len(drained) < len(agents):  # Mesos knows an agent by another name than the inventory
        drained = [
            machine for machine, name in zip(machines, agent_names(machines, hostvars), strict=True) if name in agents
        ]
    variables = [hostvars[machine] for machine in drained]
    chosen = dict(own)
    for key, combine in CAREFUL.items():
        name = f"mesos_slave_drain_{key}"
        if variables and own[key] == read(hostvars[host], name):  # otherwise the play has set the value
            chosen[key] = combine([read(each, name) if name in each else own[key] for each in variables])
    return chosen
