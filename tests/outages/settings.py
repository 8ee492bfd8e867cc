# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the inventory that changes: which scheduler runs, and one harmless setting of each daemon."""

from __future__ import annotations

import json
import time
from pathlib import Path

from outages.cluster import UNITS, Cluster

SETTING = "OUTAGE_SETTING"


def read_variables(cluster: Cluster) -> dict:
    file = cluster.scenario.inventories[-1]
    return json.loads(file.read_text())["all"]["vars"] if file.exists() else {}


def write_variables(cluster: Cluster, variables: dict) -> None:
    Path(cluster.scenario.inventories[-1]).write_text(json.dumps({"all": {"vars": variables}}, indent=2))


def change_setting(cluster: Cluster, daemon: str) -> None:
    write_variables(cluster, {**read_variables(cluster), f"{daemon}_environment": {SETTING: f"at{int(time.time())}"}})


def find_old_setting(cluster: Cluster, daemon: str, machines: list[str]) -> str:
    """Ask the running processes for their environment."""
    value = read_variables(cluster)[f"{daemon}_environment"][SETTING]
    script = f"grep -qzx {SETTING}={value} /proc/$(systemctl show --value -p MainPID {UNITS[daemon]})/environ"
    old = [machine for machine in machines if cluster.try_on(machine, script).status]
    return f"{daemon} does not run with the new setting on {old}" if old else ""
