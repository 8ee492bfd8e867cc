# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Values that the role _common computes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import select_looks


def list_unwanted_mesos_units(group_names: list[str]) -> list[str]:
    """The filter _unwanted_mesos_units: return the units of Mesos' packages that must not run on a machine in these groups."""
    units = ["mesos-slave.service"]  # the collection's agent is mesos-agent.service
    if "mesos_slave" not in group_names:
        units.append("mesos-agent.service")
    if "mesos_master" not in group_names:
        units.append("mesos-master.service")
    return units


def choose_zookeeper_logins(secrets: Mapping[str, str], announcing: str, group_names: list[str]) -> dict[str, str]:
    """The filter _zookeeper_logins: return user -> password of the logins that a machine in these groups needs."""
    logins = {}
    if "mesos_master" in group_names or "zookeeper" in group_names:
        logins["mesos"] = secrets["zookeeper_mesos"]
    if "devtools" in group_names:  # the playbook jobs records one-off jobs
        logins["aurora"] = secrets["zookeeper_aurora"]
    if "aurora_scheduler" in group_names or "zookeeper" in group_names:
        logins["aurora"] = secrets["zookeeper_aurora"]
        logins["executors"] = announcing
    if "zookeeper" in group_names:
        logins["super"] = secrets["zookeeper_servers"]
    return logins


def is_deployed(facts: Mapping[str, Any], part: str) -> bool:
    """The filter _is_deployed: tell whether a component has settings on the machine. `part` is its name, or a name such as mesos_slave_executor."""
    looks = select_looks(facts)
    return any(seen["settings"] and name.replace("aurora_cluster_", "") in part for name, seen in looks.items())
