# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Choose which machines playbooks/plays/gather_status.yml asks, and collect their answers. Each machine answers for itself."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, DAEMONS, ENSEMBLES, HELPERS
from ansible_collections.aurora.cluster.plugins.module_utils._look.ask import LEADING
from ansible_collections.aurora.cluster.plugins.module_utils._look.framework import INACTIVE, STALE
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import members, setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_of_plays import is_silent, is_unreachable

# The variables in which the machines keep their answers.
STATE = "__aurora_cluster_state"
OUTAGE = "_common_outage"
EXAMINED = 20  # machines outside the ensembles whose journals are read; a terminal shows no more causes

Groups = Mapping[str, list[str]]
Looks = dict[str, dict[str, dict[str, Any]]]  # component -> host -> what component_facts saw


def collect_looks(hostvars: Any, groups: Groups) -> Looks:
    """Return the looks of this command, without the machines that have none."""
    looks: Looks = {component: {} for component in COMPONENTS}
    for component, found in looks.items():
        for host in groups.get(component, []):
            if seen := find_look(raw(hostvars, host), component):
                found[host] = seen
    return looks


def find_unit_states(variables: Mapping[str, Any], units: list[str]) -> Mapping[str, Any] | None:
    """Return a machine's answer to `systemctl is-active UNIT…` in the form of a task's result, or None if it was not asked."""
    machine = variables.get("_common_machine") or {}
    if problem := machine.get("problem"):
        return {"unreachable": is_unreachable(machine), "msg": problem["reason"]}
    if is_unreachable(machine):
        return machine
    if "unit_states" in machine:
        return machine["unit_states"]
    if "asked" not in machine:
        return None
    # A later playbook or role of the same command has replaced the answer, so the looks are the newest source.
    active = {"ssh": True}
    for component in COMPONENTS:
        for unit, daemon in find_look(variables, component).get("daemons", {}).items():
            active[unit.removesuffix(".service")] = daemon["active"]
    return {"stdout_lines": ["active" if active[unit] else "inactive" for unit in units if unit in active]}


def choose_asker(hostvars: Any, groups: Groups, reachable: list[str]) -> str:
    """The filter _asker: return the machine that queries all daemons. A leader's machine reaches a majority."""
    usable = [host for host in reachable if "asked" in raw(hostvars, host).get("_common_machine", {})]
    for component in ("mesos_master", "zookeeper"):
        for host in groups.get(component, []):
            answer = find_look(raw(hostvars, host), component).get("answer")
            if host in usable and answer and answer["healthy"] and answer["mode"] in LEADING:
                return host
    return (usable or reachable)[0]


def find_state(hostvars: Any) -> dict[str, Any]:
    """Return what the module cluster_state saw from one machine."""
    for host in hostvars:
        if "problems" in (state := raw(hostvars, host).get(STATE, {})):
            return dict(state)
    return {"members": {}, "agents": [], "tasks": [], "problems": ["no machine could be reached"], "unasked": True}


def list_divergences(hostvars: Any) -> list[str]:
    """Return the problem of ZooKeeper servers with different data, if the cluster has it."""
    divergence = find_state(hostvars).get("divergence")
    return [divergence] if divergence else []


def merge_answers(remote: Mapping[str, Mapping[str, Any]], looks: Looks) -> dict[str, dict[str, Any]]:
    """Return component -> host -> answer. Where the asking machine got no answer from a daemon, the daemon's own machine counts."""
    merged = {component: dict(answers) for component, answers in remote.items()}
    for component, seen_by_host in looks.items():
        for host, seen in seen_by_host.items():
            mode = merged.get(component, {}).get(host, {}).get("mode", "unknown")
            if seen.get("answer") and mode in ("silent", "down", "unknown"):
                merged.setdefault(component, {})[host] = seen["answer"]
    return merged


def list_suspect_units(variables: Mapping[str, Any], host: str) -> list[str]:
    """Return a machine's units that are down, and those of its components that do not serve."""
    units = []
    for component in COMPONENTS:
        seen = find_look(variables, component)
        remote = variables.get(STATE, {}).get("members", {}).get(component, {}).get(host)
        fails = any(answer and not answer["healthy"] for answer in (seen.get("answer"), remote))
        if component == "aurora_scheduler" and remote and remote["mode"] in LEADING:
            fails = fails or variables[STATE].get("framework") in (INACTIVE, STALE)
        for unit, daemon in seen.get("daemons", {}).items():
            if (fails or not daemon["active"]) and unit not in HELPERS:
                units.append(unit)
    return units


def list_hosts_to_examine(hostvars: Any, groups: Groups) -> list[str]:
    """Return the machines with a fault, and then the ensembles too. A healthy cluster has none."""
    voters = {host for component in ENSEMBLES for host in groups.get(component, [])}
    witnesses, suspects = [], []
    for host in groups.get("aurora_cluster", []):
        variables = raw(hostvars, host)
        if is_silent(variables):
            continue
        if list_suspect_units(variables, host):
            suspects.append(host)
        if host in voters and any(find_look(variables, component) for component in ENSEMBLES):
            witnesses.append(host)
    if not suspects:
        return []
    return witnesses + [host for host in suspects if host not in voters][:EXAMINED]


def list_units_to_examine(hostvars: Any, host: str) -> list[str]:
    return list_suspect_units(raw(hostvars, host), host)


def _has_idle_member(hostvars: Any, group: list[str], component: str) -> bool:
    """Return whether a member answers but does not serve, as behind a firewall that blocks only its peers."""
    for host in group:
        answer = find_look(raw(hostvars, host), component).get("answer")
        if answer and not answer["healthy"] and answer["mode"] in ("none", "follower", "leader"):
            return True
    return False


def list_members_to_reach(
    hostvars: Any, groups: Groups, host: str, examined: list[str] | None = None
) -> dict[str, list]:
    """Return the daemons that a machine tries, its own too. Agents need not reach each other."""
    if examined is None:
        return {component: members(groups.get(component, []), hostvars, component) for component in ENSEMBLES}
    votes = any(host in groups.get(component, []) for component in ENSEMBLES)
    found = {}
    for component in DAEMONS:
        others = examined if votes or component in ENSEMBLES else [host]
        found[component] = members([name for name in others if name in groups.get(component, [])], hostvars, component)
    for component in ENSEMBLES:
        group, variables = groups.get(component, []), COMPONENTS[component].peer_ports
        # Not without need, because the daemons log each such connection.
        if host in group and len(group) > 1 and _has_idle_member(hostvars, group, component):
            for member in found[component]:
                name = str(member["host"])
                member["peer_ports"] = [int(str(setting(hostvars, groups, variable, name))) for variable in variables]
    return found
