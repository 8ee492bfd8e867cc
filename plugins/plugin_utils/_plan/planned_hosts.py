# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The selections of the lookup `plan` that read the rows of this command's plan."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import agent_names, setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.batches import split_batches
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_of_plays import (
    hosts_needing_exporter,
    list_acl_hosts,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import PLAN
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rollout import ROLL, START, find_phase
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import (
    TURN_LEAVE,
    TURN_RENEW,
    TURN_START,
    TURN_STILL,
    TURN_WRITE,
    Row,
    read_rows,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.states import LACKING

Groups = Mapping[str, list[str]]
OWN_PLAYS = (TURN_WRITE, TURN_RENEW)  # of agents


def find_rows(hostvars: Any, component: str = "") -> list[Row]:
    """Return the rows of a component, or of all components."""
    for host in hostvars:
        if plan := raw(hostvars, host).get(PLAN):
            return read_rows(fact for fact in plan["rows"] if component in ("", fact["component"]))
    return []


def list_members(hostvars: Any, _groups: Groups, component: str) -> list[str]:
    """Return the members that the component's role changes. Starting members come first, because `serial` takes hosts in this sequence."""
    rows = [row for row in find_rows(hostvars, component) if find_phase(row) and row.turn not in OWN_PLAYS]
    return [row.host for row in sorted(rows, key=lambda row: find_phase(row) == ROLL)]


def size_agent_batches(hostvars: Any, groups: Groups) -> list[int]:
    """Return `serial` for the agents of list_members: the starting agents, and then the batches of mesos_slave_serial."""
    phases = {row.host: find_phase(row) for row in find_rows(hostvars, "mesos_slave")}
    hosts = list_members(hostvars, groups, "mesos_slave")
    rolling = [host for host in hosts if phases[host] == ROLL]
    sizes = [len(hosts) - len(rolling)]
    if rolling:
        sizes += map(len, split_batches(rolling, setting(hostvars, groups, "mesos_slave_serial")))
    return [size for size in sizes if size] or [1]


def list_agents(hostvars: Any, _groups: Groups) -> list[str]:
    return [row.host for row in find_rows(hostvars, "mesos_slave")]


def list_written_agents(hostvars: Any, _groups: Groups) -> list[str]:
    return [row.host for row in find_rows(hostvars, "mesos_slave") if row.turn == TURN_WRITE]


def list_renewed_agents(hostvars: Any, _groups: Groups) -> list[str]:
    return [row.host for row in find_rows(hostvars, "mesos_slave") if row.turn == TURN_RENEW]


def _get_awaited(hostvars: Any, host: str) -> list[str]:
    """Return the agents of an unfinished batch that this run brings back, if the machine has that batch's note."""
    return list(raw(hostvars, host).get("__mesos_slave_recalled", {}).get("awaited", []))


def list_noting_agents(hostvars: Any, groups: Groups) -> list[str]:
    return [host for host in list_agents(hostvars, groups) if _get_awaited(hostvars, host)]


def _batch_renewals(hostvars: Any, groups: Groups) -> list[list[str]]:
    """An unfinished batch comes first, so that its services are checked before another agent is drained."""
    awaited = {agent for host in list_agents(hostvars, groups) for agent in _get_awaited(hostvars, host)}
    hosts = list_renewed_agents(hostvars, groups)
    resumed = [host for host in hosts if agent_names([host], hostvars)[0] in awaited] if awaited else []
    others = [host for host in hosts if host not in resumed]
    batches = split_batches(others, setting(hostvars, groups, "mesos_slave_serial")) if others else []
    return [resumed, *batches] if resumed else batches


def order_renewals(hostvars: Any, groups: Groups) -> list[str]:
    return [host for batch in _batch_renewals(hostvars, groups) for host in batch]


def size_renewals(hostvars: Any, groups: Groups) -> list[int]:
    return [*map(len, _batch_renewals(hostvars, groups))] or [1]


def list_leaving(hostvars: Any, _groups: Groups) -> list[str]:
    return list(dict.fromkeys(row.host for row in find_rows(hostvars) if row.turn == TURN_LEAVE))


def list_stopping(hostvars: Any, _groups: Groups, component: str) -> list[str]:
    """Return the members that leave, or that stop for a full restart."""
    return [row.host for row in find_rows(hostvars, component) if row.turn in (TURN_LEAVE, TURN_STILL)]


def list_lacking_programs(hostvars: Any, _groups: Groups) -> list[str]:
    return list(dict.fromkeys(row.host for row in find_rows(hostvars) if row.state in LACKING))


def list_exporter_hosts(hostvars: Any, groups: Groups) -> list[str]:
    """Return the machines that lack a node exporter.

    Ansible ends a run when all hosts of a play have failed. So the changing monitors come along, and one broken machine does not block them.
    """
    lacking = hosts_needing_exporter(hostvars, groups)
    return list(dict.fromkeys(lacking + list_members(hostvars, groups, "cluster_monitoring"))) if lacking else []


def list_unchanged_acl_hosts(hostvars: Any, groups: Groups) -> list[str]:
    """Return a ZooKeeper server that sets the ACLs, unless the rollout has set them."""
    return [] if list_members(hostvars, groups, "zookeeper") else list_acl_hosts(hostvars, groups)


def list_early_balancers(hostvars: Any, _groups: Groups) -> list[str]:
    """Return the balancers that start before the agent of their machine, because its first task may need a TCP route."""
    agents = {row.host for row in find_rows(hostvars, "mesos_slave") if find_phase(row) == START}
    return [
        row.host for row in find_rows(hostvars, "cluster_balancer") if row.turn == TURN_START and row.host in agents
    ]


def list_late_balancers(hostvars: Any, groups: Groups) -> list[str]:
    early = {*list_early_balancers(hostvars, groups)}
    return [host for host in list_members(hostvars, groups, "cluster_balancer") if host not in early]


def list_unchanged_balancers(hostvars: Any, _groups: Groups) -> list[str]:
    return [row.host for row in find_rows(hostvars, "cluster_balancer") if not find_phase(row)]
