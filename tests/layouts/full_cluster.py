# SPDX-License-Identifier: GPL-3.0-or-later
"""A pretended cluster with everything switched on: `tls`, the firewall, monitoring, a team and a TCP route."""

from __future__ import annotations

import json
import subprocess
from typing import Any

from layouts.pretend import Machines

CORE = ("zookeeper", "mesos_master", "aurora_scheduler", "devtools", "cluster_balancer", "cluster_monitoring")
ROUTES = {"redis": {"job": "shop/prod/redis", "protocol": "tcp", "listen": 6379, "networks": ["203.0.113.0/24"]}}
MORE_ROUTES = {**ROUTES, "shop.example.org": "shop/prod/web"}
SETTINGS = {
    "ansible_user": "root",
    "ansible_python_interpreter": "/usr/bin/python3",
    "aurora_cluster_security": "tls",
    "aurora_scheduler_tls_port": 8443,
    "firewall_enabled": True,
    "firewall_admin_cidrs": ["192.0.2.254"],
    "firewall_team_cidrs": ["198.51.100.0/24"],
    "aurora_cluster_logins": {"ann": "ann-of-the-shop"},
    "aurora_cluster_job_roles": {"shop": {"uid": 2001, "logins": ["ann"]}},
    "cluster_balancer_routes": ROUTES,
}


class FullCluster:
    """The machine `core` has every component but the agent."""

    def __init__(self, agents: list[str]) -> None:
        self.addresses = {name: f"192.0.2.{number}" for number, name in enumerate(["core", *agents], start=1)}
        self.machines = Machines(self.addresses, {})
        self.home = self.machines.directory / "home"
        self.inventory = self.home / "inventory.yml"

    def write_inventory(self, agents: list[str], **settings: Any) -> None:
        members = {**{group: ["core"] for group in CORE}, "mesos_slave": agents}
        groups = {}
        for group, names in members.items():
            groups[group] = {"hosts": {name: {"ansible_host": self.addresses[name]} for name in names}}
        inventory = {
            "all": {"vars": {"aurora_cluster_name": "example"}},
            "aurora_cluster": {"vars": SETTINGS | settings, "children": groups},
        }
        self.inventory.write_text(json.dumps(inventory))

    def run_command(self, machine: str, command: str) -> str:
        """Run a command on a machine, and return its output."""
        ssh = [str(self.machines.directory / "stand_in.py"), "-o", "User=root", self.addresses[machine], command]
        return subprocess.check_output(ssh, env=self.machines.make_environment(), stdin=subprocess.DEVNULL, text=True)

    def remove(self) -> None:
        self.machines.remove()
