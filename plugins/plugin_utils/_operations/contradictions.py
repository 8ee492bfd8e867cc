# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the faults that no daemon reports about itself: preflight, the plan or the master contradicts the daemon, or knows its cause."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._look import framework
from ansible_collections.aurora.cluster.plugins.module_utils._look.cluster_health import blame_for_framework, leading
from ansible_collections.aurora.cluster.plugins.module_utils._look.executor import describe_missing_executor
from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_guard import UNGUARDED
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.answers import Looks
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.faults import Fault, Kind
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.difference import programs
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hand_edits import describe_hand_edits
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.findings import Findings


def find_name_fault(host: str, looks: Looks, unresolved: list[str], findings: Findings) -> Fault | None:
    """Return the fault of a machine that its hosts file keeps from the others. unresolved: the deployed machines that it cannot look up."""
    said = []
    for seen_by_host in looks.values():
        for unit, daemon in seen_by_host.get(host, {}).get("daemons", {}).items():
            if daemon.get("loopback"):
                said.append(f"{unit.removesuffix('.service')} {daemon['loopback']}")
    if (said or unresolved) and host in findings.hosts_files:
        said.insert(0, f"the hosts file lacks the names of {join_names(unresolved) or 'the cluster'}")
    return Fault(host, Kind.NAMES, "; ".join(said)) if said else None


def list_missing(seen: Mapping[str, Any]) -> list[str]:
    """Return the packages and programs that site would install for a deployed component."""
    return list(dict.fromkeys([*programs(dict(seen))[0], *seen.get("missing_programs", [])]))


def explain_failure(fault: Fault, seen: Mapping[str, Any], findings: Findings) -> Fault:
    """Return the fault of a unit that does not serve with the sentences of preflight or the plan, if they have any."""
    stoppers = findings.list_unit_stoppers(fault.host, fault.unit)
    if fault.kind != Kind.IDLE:
        stoppers += seen.get("clashes", [])
    if stoppers:
        return replace(fault, kind=Kind.BLOCKED, text=f"{fault.text}: {'; '.join(stoppers)}")
    if fault.kind == Kind.IDLE:
        return fault
    if missing := list_missing(seen):
        return replace(fault, kind=Kind.INCOMPLETE, text=f"{fault.text}, and the machine lacks {', '.join(missing)}")
    if edits := describe_hand_edits(dict(seen)):
        return replace(fault, kind=Kind.EDITED, text=f"{fault.text}: {edits[0]}")
    if fault.kind == Kind.FAILS and (files := seen["daemons"][fault.unit]["differs"]):
        text = f"{fault.text}, and differs from the inventory in {', '.join(sorted(files))}"
        return replace(fault, kind=Kind.DIFFERS, text=text)
    return fault


def find_launch_faults(hostvars: Any, looks: Looks, findings: Findings) -> Iterator[Fault]:
    """Yield what keeps a deployed agent from starting any task. The inventory's executor does not count while the schedulers use another."""
    schedulers = [seen.get("settings") or {} for seen in looks["aurora_scheduler"].values()]
    deployed = {settings["thermos_executor_path"] for settings in schedulers if settings.get("thermos_executor_path")}
    for host, seen in looks["mesos_slave"].items():
        if seen.get("settings") is None:
            continue
        machine = raw(hostvars, host).get("_common_machine", {})
        noexec = {os.path.normpath(place["path"]) for place in machine.get("directories", []) if place["noexec"]}
        if noexec.intersection(map(os.path.normpath, seen["directories"])):
            for text in findings.list_task_stoppers(host):
                yield Fault(host, Kind.NOEXEC, text, "mesos_slave")
        if (path := machine.get("missing_executor")) and (path in deployed or not deployed):
            kind = Kind.NO_EXECUTOR if list_missing(seen) else Kind.NO_OWN_EXECUTOR
            yield Fault(host, kind, describe_missing_executor(path), "mesos_slave")


def find_ignored_masters(looks: Looks) -> Iterator[Fault]:
    """Yield each master whose messages the log of another drops. Such a master looks healthy until the quorum needs it."""
    logs = {host: seen.get("log_members") or {} for host, seen in looks["mesos_master"].items()}
    admitted = {host: log["admits"].split() for host, log in logs.items() if "admits" in log}
    for host, log in logs.items():
        ignoring = [other for other in admitted if "address" in log and log["address"] not in admitted[other]]
        if ignoring:
            text = f"mesos-master is ignored by {join_names(ignoring)}, where {log['address']} is no member's address"
            yield Fault(host, Kind.IGNORED, text, "mesos_master")


def find_guard_faults(looks: Looks) -> Iterator[Fault]:
    for host, seen in looks["aurora_scheduler"].items():
        if any(daemon.get("unguarded") for daemon in seen.get("daemons", {}).values()):
            yield Fault(host, Kind.UNGUARDED, f"aurora-scheduler {UNGUARDED}", "aurora_scheduler")


def find_framework_faults(state: Mapping[str, Any]) -> Iterator[Fault]:
    for component, host in blame_for_framework(dict(state)):
        text = framework.PROBLEMS[state["framework"]]
        if component == "mesos_master":
            schedulers = state["members"].get("aurora_scheduler", {})
            unaware = tuple(name for name in leading(schedulers) if schedulers[name]["healthy"])
            yield Fault(host, Kind.REMOVED, text, component, unaware=unaware)
        else:
            yield Fault(
                host, Kind.IDLE, f"aurora-scheduler leads, but {text}", component, COMPONENTS[component].units[0]
            )
