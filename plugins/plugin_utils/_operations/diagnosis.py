# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turn the machines' answers into the first lines of the status: the causes, and the steps in their order."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import causes, finishing, remedies
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.answers import Groups, Looks, list_divergences
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.faults import Fault, Kind
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import REFUSED
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.findings import Findings
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import Step


@dataclass
class Diagnosis:
    faults: list[Fault]
    problems: list[str]  # one line for each machine
    outside: list[str]  # the steps for causes outside the cluster
    commands: list[Step]
    finishes: bool  # whether the commands finish a rotate or a restore


def diagnose_cluster(
    groups: Groups,
    hostvars: Any,
    looks: Looks,
    state: Mapping[str, Any],
    units: Mapping[str, str],
    findings: Findings,
    backup: str,
) -> Diagnosis:
    """units: machine -> its units that are not active. backup: the last one, or ""."""
    refusals = [row.way_out for row in findings.rows if row.state == REFUSED]
    if findings.refusal or findings.preflight.lines():
        refusals.append(None)
    losses = causes.judge_losses(hostvars, groups, looks)
    faults = causes.find_faults(hostvars, groups, looks, state, losses, findings)
    known = {host for seen_by_host in looks.values() for host, seen in seen_by_host.items() if "daemons" in seen}
    known |= {fault.host for fault in faults}
    problems = causes.describe_causes(faults)
    problems += [f"{host}: {said}" for host, said in units.items() if host not in known]
    diverged = list_divergences(hostvars)
    problems += diverged if faults else state["problems"]
    silent = [fault.host for fault in faults if fault.kind == Kind.UNREACHABLE]
    local = all(read(hostvars[host], "aurora_cluster_provider") == "local" for host in silent)
    outside = remedies.advise_on_machines(faults, local)
    commands = remedies.advise_in_doubt(faults, bool(refusals)) or remedies.advise_restore(losses, backup)
    if finish := finishing.advise_finishing(hostvars, groups, faults, losses, commands):
        commands = finish
    elif not commands:
        commands = remedies.advise_on_daemons(faults, causes.list_leaderless(groups, state["members"]), refusals)
    if diverged and not finish:
        outside.append(remedies.COMPARE_SERVERS)
    if problems and not outside and not commands and all(fault.kind != Kind.NOEXEC for fault in faults):
        commands = [Step("The cause is unknown. Start the daemons, and see the log of any that fail.", "site")]
    return Diagnosis(faults, problems, outside, commands, bool(finish))
