# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Values that the role instances_local computes. `machine_set` is __instances_local_set in its vars."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping
from typing import Any

Values = Mapping[str, Any]


def describe_machines(hosts: list[str], hostvars: Mapping[str, Values], machine_set: Values) -> list[dict[str, Any]]:
    """The filter _local_machines: return each machine with its own values, or else with those of the set."""
    machines = []
    for name in hosts:
        host = hostvars[name]
        number = host.get("instances_local_number")
        needed_cgroups = "v2" if host.get("aurora_cluster_mesos_distribution") == "clusterd" else "host"
        machines.append(
            {
                "name": name,
                "number": number,
                "address": f"{machine_set['subnet']}.{number}",
                "memory": host.get("instances_local_memory", machine_set["memory"]),
                "cpus": host.get("instances_local_cpus", machine_set["cpus"]),
                "release": host.get("instances_local_release", machine_set["release"]),
                "cgroups": host.get("instances_local_cgroups") or machine_set["cgroups"] or needed_cgroups,
            }
        )
    return machines


def _describe_process(machine: Values, machine_set: Values, upgraded: bool) -> dict[str, Any]:
    name = f"{machine_set['name']}-{machine['name']}"
    directory = f"{machine_set['directory']}/machines/{machine['name']}"
    command = [
        "run",
        f"--set={machine_set['name']}",
        f"--name={name}",
        f"--hostname={machine['name']}",
        f"--directory={directory}",
        f"--bridge={machine_set['bridge']}",
        f"--address={machine['address']}",
        f"--gateway={machine_set['subnet']}.1",
        f"--cache={machine_set['cache']}",
        f"--memory={machine['memory']}",
        f"--cpus={machine['cpus']}",
    ]
    # A machine whose command changes restarts, so an upgraded machine keeps its command. machine.py sees what it needs.
    if machine["release"] != "bookworm" and not upgraded:
        command.append("--unified")
    if machine["cgroups"] == "v2":
        command.append("--cgroup2-only")
    return {
        "name": name,
        "directory": directory,
        "prefix": machine_set["starter"],
        "command": command,
        "properties": {
            "Delegate": "yes",
            "MemoryMax": machine["memory"],
            "CPUQuota": f"{round(float(machine['cpus']) * 100)}%",
            "TasksMax": "infinity",
            "RestartForceExitStatus": "133",
        },
    }


def describe_processes(machines: Iterable[Values], machine_set: Values, upgraded: list[str]) -> list[dict[str, Any]]:
    """The filter _local_processes: return the option `processes` with which the module local_processes runs the machines."""
    return [_describe_process(machine, machine_set, machine["name"] in upgraded) for machine in machines]


def name_processes(directories: Iterable[str], set_name: str) -> list[dict[str, str]]:
    """The filter _name_local_processes: return the option `processes` with which the module stops the machines in these directories."""
    return [{"name": f"{set_name}-{os.path.basename(path)}", "directory": path} for path in directories]
