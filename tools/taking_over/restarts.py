# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the daemons that an upgrade has restarted with the rows of its plan."""

from __future__ import annotations

import re

from taking_over.commands import ask
from taking_over.inventory import MACHINES

# The beginning of a unit's name -> its component.
COMPONENTS = {
    "zookeeper": "zookeeper",
    "mesos-master": "mesos_master",
    "mesos-agent": "mesos_slave",
    "thermos": "mesos_slave",
    "aurora-ports": "mesos_slave",
    "aurora-scheduler": "aurora_scheduler",
    "aurora-proxy": "aurora_scheduler",
    "cluster-balancer": "cluster_balancer",
    "cluster-prometheus": "cluster_monitoring",
    "cluster-exporter": "cluster_monitoring",
    "cluster-alertmanager": "cluster_monitoring",
}
Starts = dict[tuple[str, str], str]  # machine and unit -> the id of the unit's start


def list_starts() -> Starts:
    return {(machine, unit): start for machine in MACHINES for unit, start in ask(machine, "starts").items()}


def list_restarted(before: Starts, after: Starts) -> list[tuple[str, str]]:
    return sorted(daemon for daemon, start in before.items() if after.get(daemon) != start)


def list_unplanned(plan: str, restarted: list[tuple[str, str]]) -> list[str]:
    """Return a problem for each restart without a row. `install` restarts a member, and `reload` only the units that it names."""
    planned = set(re.findall(r"(\w+)  +(\w+)  +(?:restart|install)\b", plan))
    problems = []
    for machine, unit in restarted:
        component = next((name for prefix, name in COMPONENTS.items() if unit.startswith(prefix)), "")
        is_named = re.search(rf"{component}  +{machine}  +reload  .* {re.escape(unit)} will restart", plan)
        if (component, machine) not in planned and not is_named:
            problems.append(f"{machine}: {unit} was restarted or stopped, and the plan did not say so")
    return problems
