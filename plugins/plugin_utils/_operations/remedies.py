# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Say what fixes each fault."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, ENSEMBLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.disks import FIND_DISK
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.answers import Looks
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.faults import Fault, Kind
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.mounts import advise_on_mounts
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import table, ways_out
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.losses import Loss, find_damaged_file
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import REFUSED
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.turns import is_healthy
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.findings import Findings
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import Step

# What aurora.cluster.site does about a fault.
SITE = {
    Kind.NAMES: "Write the hosts files, and restart the daemons that listen at a wrong address.",
    Kind.EXPIRED: "Renew the certificates.",
    Kind.MISSING: "Install the missing daemons.",
    Kind.STOPPED: "Start the stopped daemons.",
    Kind.HANGS: "Restart the daemons that hang.",
    Kind.BLOCKED: "After the steps above, start the daemons.",
    Kind.INCOMPLETE: "Install the missing programs.",
    Kind.IGNORED: "Write the hosts files, and the masters' lists of members.",
    Kind.UNGUARDED: "Restart the scheduler with the guard. For a fork that cannot have it, first set aurora_scheduler_allow_unguarded: true.",
    Kind.EDITED: "Undo the edit.",
    Kind.NO_EXECUTOR: "Install the executor.",
    Kind.DIFFERS: "Write the files of the failing daemons as the inventory has them.",
    Kind.FAILS: "Find the cause in the daemon's log, correct it, and then start the daemon.",
    Kind.UNFINISHED: "Finish the run.",
}
# No count shows which side is right, because a server can also have missed deletions.
COMPARE_SERVERS = (
    "Find the ZooKeeper servers with the wrong data, and replace their state. "
    'See "ZooKeeper servers have different data" in docs/operations/outages.md.'
)


def _list_hosts(faults: list[Fault], kind: Kind) -> list[str]:
    return list(dict.fromkeys(fault.host for fault in faults if fault.kind == kind))


def _group_by_component(faults: list[Fault], kind: Kind) -> dict[str, list[str]]:
    found: dict[str, list[str]] = {}
    for fault in faults:
        if fault.kind == kind:
            found.setdefault(fault.component, []).append(fault.host)
    return found


def advise_on_machines(faults: list[Fault], local: bool) -> list[str]:
    """Return the steps for causes outside the cluster. local: whether the unreachable machines are on this computer."""
    steps = []
    if unmounted := _list_hosts(faults, Kind.MOUNT):
        steps.append(advise_on_mounts(unmounted))
    silent = _list_hosts(faults, Kind.UNREACHABLE)
    if silent and local:
        steps.append(
            "Run make up, or aurora.cluster.provision with this inventory. Local machines do not start again after a reboot of this computer."
        )
    elif silent:
        steps.append(
            f"Start {join_names(silent)}, or check that the controller can log in: ansible {silent[0]} -m ping"
        )
    if slow := _list_hosts(faults, Kind.SILENT):
        steps.append(
            f"Log in to {join_names(slow)}, and see what hangs. Other playbooks would wait for it without a limit. "
            "If a machine is only slow, raise status_timeout."
        )
    if _list_hosts(faults, Kind.DISK):
        steps.append(
            f"Free up or repair these disks first. Until then, aurora.cluster.site refuses to run. {FIND_DISK}."
        )
    if cut_off := _list_hosts(faults, Kind.CUT_OFF):
        steps.append(
            f"Repair the network, the firewall or the hosts file of {join_names(cut_off)}. Restart nothing: the daemons join again by themselves."
        )
    if closed := _list_hosts(faults, Kind.NO_TLS):
        steps.append(
            f"Open ZooKeeper's TLS port (zookeeper_tls_port) of {join_names(closed)} to all machines. "
            "If the error is about a certificate, or the port has changed, run aurora.cluster.site."
        )
    for gone in (fault for fault in faults if fault.kind == Kind.GONE):
        steps.append(f"The agent registers as a new agent without its old id. On {gone.host}, run: rm {gone.path}")
    if bare := _list_hosts(faults, Kind.NO_OWN_EXECUTOR):
        steps.append(
            f"Put the executor on {join_names(bare)}, or correct aurora_scheduler_executor_path. aurora.cluster.site does not install that file."
        )
    return steps


def advise_restore(losses: Mapping[str, Loss], backup: str) -> list[Step]:
    """Return the one step for a cluster in which an ensemble's majority has lost its state, or no step. backup: the last one, or ""."""
    sources = {component: loss.newest for component, loss in losses.items() if loss.majority_lost}
    if not sources:
        return []
    if not all(sources.values()):
        if unknown := [host for name, loss in losses.items() if sources.get(name) == "" for host in loss.unknown]:
            names = join_names(sorted(set(unknown)))
            return [
                Step(
                    f"The disk of {names} was not read, and may have the data. Repair or replace it, and run aurora.cluster.status again."
                )
            ]
        components = ",".join(component for component, survivor in sources.items() if not survivor)
        text = f"{ways_out.MOUNT} Otherwise restore the last backup; later changes are lost."
        if not backup:
            return [
                Step(f"{text} This controller has none: give its directory to aurora.cluster.restore, in restore_from.")
            ]
        return [Step(text, "restore", {"restore_from": backup, "restore_components": components})]
    return [ways_out.advise_survivor(next(iter(sources.values())), list(sources))]


def quote_refusals(faults: list[Fault], findings: Findings, steps: list[Step]) -> list[str]:
    """Return the refusals of site in their own words, which have the remedy. Lost state and disks have their own steps."""
    disks = tuple(fault.text.partition(": ")[2] for fault in faults if fault.kind == Kind.DISK)
    said = [line for line in findings.preflight.lines() if not line.endswith(disks)]
    advised = {fault.component for fault in faults if fault.kind in (Kind.LOST, Kind.DOUBTED)}
    rows = [row for row in findings.rows if row.state == REFUSED and row.component not in advised]
    said += table.refusals([row for row in rows if row.way_out not in steps])
    return [*filter(None, [findings.refusal]), *(f"aurora.cluster.site would refuse {text}" for text in said)]


def _advise_start_by_hand(faults: list[Fault]) -> list[Step]:
    stopped: dict[str, list[str]] = {}
    for fault in faults:
        if fault.kind == Kind.STOPPED:
            stopped.setdefault(fault.unit.removesuffix(".service"), []).append(fault.host)
    text = "While aurora.cluster.site refuses to run,"
    return [Step(text, hosts=hosts, systemctl=f"start {unit}") for unit, hosts in stopped.items()]


def _advise_on_removal(masters: list[str], schedulers: list[str]) -> Step:
    text = "Restart the leading master, which then forgets the removal."
    components = "mesos_master"
    if schedulers:  # the upstream scheduler compares its tasks with the master's after an election, and then hourly
        text += " Restart the leading scheduler too, which takes the ended tasks for running."
        components += ",aurora_scheduler"
    text += " Aurora then starts its tasks again, which can take some minutes."
    return Step(text, "restart", {"restart_components": components}, sorted({*masters, *schedulers}))


def advise_on_daemons(faults: list[Fault], leaderless: list[str], refusals: list[Step | None]) -> list[Step]:
    """Return the steps for the daemons, the first step first. refusals: those of site, each with its way out if it has one."""
    rejoins = []
    for host in _list_hosts(faults, Kind.LOST):
        components = [fault.component for fault in faults if (fault.host, fault.kind) == (host, Kind.LOST)]
        rejoins.append(ways_out.advise_reinit(host, components))
    site = []
    if purposes := [purpose for kind, purpose in SITE.items() if _list_hosts(faults, kind)]:
        # A stopped daemon that has nothing to do with a refusal must not wait until the operator accepts a loss.
        if _list_hosts(faults, Kind.EXPIRED) or _list_hosts(faults, Kind.HANGS):
            site = [step for step in refusals if step and step not in (*rejoins, ways_out.REPAIR_OTHERS)]
        if refusals and not rejoins and not site:
            site = _advise_start_by_hand(faults)
        site.append(Step(" ".join(purposes), "site"))
    # A member can join only a quorum that serves.
    steps = site + rejoins if leaderless or _list_hosts(faults, Kind.EXPIRED) else rejoins + site
    if masters := _list_hosts(faults, Kind.REMOVED):
        # site waits for a scheduler that has registered. But the leader restarts only if the other masters serve.
        place = (
            len(steps)
            if any(fault.component == "mesos_master" for fault in faults if fault.kind != Kind.REMOVED)
            else 0
        )
        steps.insert(place, _advise_on_removal(masters, [host for fault in faults for host in fault.unaware]))
    for component, hosts in _group_by_component(faults, Kind.IDLE).items():
        if COMPONENTS[component].units:
            text = f"If this lasts for two minutes, restart {component} on {join_names(hosts)}."
            steps.append(Step(text, "restart", {"restart_components": component}, hosts))
    return steps


def advise_in_doubt(faults: list[Fault], refused: bool) -> list[Step]:
    """Return the steps while a ZooKeeper server may have another history. None of them starts that server, or replaces data."""
    if not _list_hosts(faults, Kind.DOUBTED):
        return []
    harmless = [] if refused else [fault for fault in faults if fault.kind in SITE]
    return [*advise_on_daemons(harmless, [], []), ways_out.CHOOSE_HISTORY]


def warn_of_damaged_files(looks: Looks, groups: Mapping[str, list[str]]) -> list[Step]:
    """Return a warning for each member that serves, but could not start again."""
    warnings = []
    for component in ENSEMBLES:
        for host, seen in looks[component].items():
            if is_healthy(seen) and (file := find_damaged_file(seen)):
                step = ways_out.find_way_out(component, host, looks[component], groups[component])
                text = f"Warning: {component} on {host} serves, but {file} is damaged or missing. {step.text}"
                warnings.append(replace(step, text=text))
    return warnings
