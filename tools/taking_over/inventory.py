# SPDX-License-Identifier: GPL-3.0-or-later
"""The operator's inventory: two machines, with the variables that every release has."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from taking_over.commands import CLUSTER, MACHINES_DIRECTORY, PATIENCE

MASTER, TOOLS = MACHINES = ("master", "tools")
GROUPS = {
    "zookeeper": [MASTER],
    "mesos_master": [MASTER],
    "aurora_scheduler": [MASTER],
    "mesos_slave": [MASTER, TOOLS],
    "devtools": [TOOLS],
}
PACKAGES = {"directory": "{{ inventory_dir }}/packages"}
# The first release has a source for each package.
OF_ALL = {
    "aurora_cluster_name": "example",
    "aurora_cluster_provider": "local",
    "instances_local_cluster": CLUSTER,
    "instances_local_subnet": "{{ instances_local_cluster | aurora.cluster.local_subnet }}",
    "instances_local_directory": str(MACHINES_DIRECTORY),
    "instances_local_timeout": PATIENCE,
    "hosts_block": CLUSTER,
}
OF_MACHINES = {
    "ansible_host": "{{ instances_local_subnet }}.{{ instances_local_number }}",
    "ansible_user": "root",
    "ansible_ssh_common_args": f"-F {MACHINES_DIRECTORY}/ssh_config",
    "ansible_python_interpreter": "/usr/bin/python3",
    "instances_local_memory": "2048M",
    "mesos_slave_resources": {"cpus": 4, "mem": 2048, "disk": 8192},
    **{f"{role}_health_timeout": PATIENCE for role in ("aurora_scheduler", "mesos_master", "mesos_slave", "zookeeper")},
}


def write_inventory(file: Path, variables: dict[str, Any], groups: dict[str, list[str]]) -> None:
    """Write the inventory, with more variables of `all`, and more groups."""
    inventory = {
        "all": {"vars": {**OF_ALL, **variables}},
        "aurora_cluster": {
            "vars": OF_MACHINES,
            "hosts": {name: {"instances_local_number": number} for number, name in enumerate(MACHINES, start=2)},
            "children": {group: {"hosts": dict.fromkeys(hosts)} for group, hosts in {**GROUPS, **groups}.items()},
        },
    }
    file.write_text(json.dumps(inventory, indent=2), encoding="utf-8")
