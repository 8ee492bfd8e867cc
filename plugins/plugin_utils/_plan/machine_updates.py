# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan of aurora.cluster.update_machines, from the machines' reports."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import asdict
from datetime import datetime, timedelta
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._computer import computer
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import is_local
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import agent_names, setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import select_looks
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import machines
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.batches import split_batches
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rollout import leads
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.unplanned import list_dangers

SEEN = "__aurora_cluster_waiting"
PLAN = "__aurora_cluster_updates"
LATE = timedelta(hours=6)  # a time that passed this recently means a late start, not tomorrow


def package_versions(facts: Mapping[str, Any]) -> dict[str, str]:
    """Return package -> the versions that the inventory allows, from the facts about a machine's components."""
    programs = [program for seen in select_looks(facts).values() for program in seen["wanted"]["programs"]]
    return {program["name"]: program["version"] for program in programs if program.get("version")}


def read_options(given: Mapping[str, Any], now: str) -> dict[str, Any]:
    """Return the options of a machine from its variables. Nothing else in the playbook reads these variables."""
    options = machines.Wish(
        reboot=read(given, "update_machines_reboot"),
        release=read(given, "update_machines_release") or "",
        outage=read(given, "update_machines_outage"),
        only_security=read(given, "update_machines_security"),
        versions=package_versions(given["ansible_facts"]),
        reboot_timeout=read(given, "update_machines_reboot_timeout"),
        deadline=deadline(read(given, "update_machines_until") or "", now),
        pause=read(given, "aurora_cluster_pause_between_members") or 0,
        names=read(given, "hosts_manage"),
        overload=read(given, "mesos_slave_drain_overload"),
    )
    return asdict(options)


def machine_plan(
    hosts: list[str], hostvars: Mapping[str, Any], groups: Mapping[str, list[str]], state: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the plan (plugin_utils/_plan/machines.py). state: what the module cluster_state returned."""
    leaders = {
        host: sum(host in (groups.get(component) or []) and leads(hostvars[host], component) for component in ENSEMBLES)
        for host in hosts
    }
    registered = {agent["name"]: agent["drained"] for agent in state["agents"]}
    # After an interrupted run, a missing agent may have been drained by an operator. Only the note says that the playbook drained it.
    drained = [
        host for host in hosts if registered.get(agent_names([host], hostvars)[0], bool(hostvars[host][SEEN]["begun"]))
    ]
    looks = {host: hostvars[host][SEEN] for host in hosts}
    # dataclasses cannot copy Ansible's own dictionaries.
    options = {host: machines.Wish(**plain(facts["options"])) for host, facts in looks.items()}
    local = [host for host in groups.get("cluster_balancer") or [] if is_local(hostvars[host])]
    plan = machines.plan(looks, groups, leaders, drained, options, computer(), local)
    batches = list_drain_batches(plan, setting(hostvars, groups, "mesos_slave_serial"))
    plan["batches"] = [agent_names(batch, hostvars) for batch in batches]
    with_tasks = {task["agent"] for task in state["tasks"]}
    unfinished = [host for host in drained if agent_names([host], hostvars)[0] in with_tasks]
    plan["refusals"] += refuse_unfinished_drains(plan, unfinished)
    plan["refusals"] += list_dangers(hostvars, groups, {host for host, row in plan["rows"].items() if row["turn"]})
    return plan


def list_drain_batches(plan: Mapping[str, Any], serial: Any) -> list[list[str]]:
    """Return the machines that may be drained, in the batches of the playbook's plays."""
    resumed, agents, members = [], [], []
    for host, row in plan["rows"].items():
        if row["turn"] == machines.RESUMED + machines.TURN_AGENTS:
            resumed.append(host)
        elif row["turn"] == machines.TURN_AGENTS:
            agents.append(host)
        else:
            members.append([host])
    drains = {*plan["drains"]}
    batches = [resumed, *split_batches(agents, serial), *members]
    return [leaving for batch in batches if (leaving := [host for host in batch if host in drains])]


def refuse_unfinished_drains(plan: Mapping[str, Any], unfinished: list[str]) -> list[str]:
    """An interrupted drain in turn leaves closed agents with tasks. A reboot must not take these agents for empty."""
    found = []
    for host in unfinished:
        row = plan["rows"][host]
        if row["turn"] and not row["drain"] and row["wish"]["reboot"] != machines.NEVER:
            found.append(
                f"{host}: a drain has closed the agent, but tasks still run there. "
                f"Run aurora.cluster.drain or aurora.cluster.undrain with -e machines={host} first."
            )
    return found


def machine_turns(hostvars: Mapping[str, Any], _groups: Mapping[str, list[str]], turn: str) -> list[str]:
    """Return the hosts of a play, in their order."""
    plan: Mapping[str, Any] = next((hostvars[host][PLAN] for host in hostvars if PLAN in hostvars[host]), {"rows": {}})
    return [host for host, row in plan["rows"].items() if row["turn"] == turn]


def deadline(until: str, now: str) -> str:
    """Return the next time at which a clock shows HH:MM, in the form in which `now` is given; empty without `until`."""
    if not until:
        return ""
    found = re.fullmatch(r"([01]?\d|2[0-3]):([0-5]\d)", until.strip())
    if not found:
        raise AnsibleError(
            f"Nothing has been changed. update_machines_until ({until}) is not a valid time. Use a quoted HH:MM value such as '05:00'."
        )
    begin = datetime.fromisoformat(now)
    end = begin.replace(hour=int(found[1]), minute=int(found[2]), second=0, microsecond=0)
    return (end if end > begin else end + timedelta(days=1)).isoformat()


def list_passed_deadlines(hosts: list[str], hostvars: Mapping[str, Any], now: str) -> list[str]:
    """Return a sentence for each update_machines_until that passed too recently to mean tomorrow."""
    by_time: dict[str, list[str]] = {}
    for host in hosts:
        if until := read(hostvars[host], "update_machines_until"):
            by_time.setdefault(until, []).append(host)
    found = []
    for until, late in by_time.items():
        passed = datetime.fromisoformat(now) - datetime.fromisoformat(deadline(until, now)) + timedelta(days=1)
        if passed < LATE:
            where = f" for {join_names(late)}" if late != hosts else ""
            found.append(
                f"update_machines_until ({until}) passed {passed // timedelta(minutes=1)} min ago{where}. The controller's clock shows {now[11:16]}."
            )
    return found
