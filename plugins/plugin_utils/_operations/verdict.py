# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The first lines of the status and of the end of site: whether the daemons serve, and whether the work suffers."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._look.proxy import PROXY
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import LEVEL, get_level
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import causes, finishing, remedies
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.answers import (
    Looks,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.diagnosis import diagnose_cluster
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.faults import Kind
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.summary import NOT_CHECKED
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import secure, unfinished
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import read_rows
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.findings import Findings
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import Step

UNITS = "__aurora_cluster_units"  # see playbooks/verify.yml
MANY = 20  # lines of problems or notes
FEW = 5  # symptoms of one kind
MORE = {
    "route": "routes without a healthy instance at a balancer",
    "requests": "routes that fail most requests",
    "inactive_agent": "inactive agents with tasks",
    "awaited_agent": "agents for which the master waits",
    "crashing": "jobs with crashing tasks",
    "waiting": "jobs with waiting tasks",
}


@dataclass
class Verdict:
    problems: list[str] = field(default_factory=list)  # only these decide the exit code
    advice: list[str] = field(default_factory=list)
    traces: list[str] = field(default_factory=list)  # of daemons whose cause is unknown
    is_incomplete: bool = False  # whether the only problem is that machines were left out, or are silent


def shorten(lines: list[str]) -> list[str]:
    return [*lines[:MANY], f"and {len(lines) - MANY} more"] if len(lines) > MANY else list(lines)


def half_secured(groups: Mapping, hostvars: Mapping) -> tuple[str, str]:
    """Say that not every daemon is secured as the inventory wants it, and what to do; two empty texts where all are."""
    hosts = groups.get("aurora_cluster", [])
    settings = [find_look(hostvars[host], component).get("settings") for host in hosts for component in COMPONENTS]
    marks = [secure.read(found.get("security", "")) for found in settings if found is not None]
    wanted = str(get_level(hostvars[hosts[0]])) if hosts else "none"
    there = [mark for mark in marks if (mark.level, mark.step) == (wanted, None)]
    if wanted not in secure.LEVELS or len(there) == len(marks):
        return "", ""
    highest = max((mark.level for mark in marks), key=secure.LEVELS.index)
    if highest == "none" and LEVEL not in hostvars[hosts[0]]:  # nobody has asked for a level yet
        return "", ""
    if secure.LEVELS.index(highest) > secure.LEVELS.index(wanted):
        return (
            f"the cluster is secured ({highest}), but the inventory sets aurora_cluster_security: {wanted}",
            f"Set aurora_cluster_security: {highest} in the inventory.",
        )
    how = f"only {len(there)} of {len(marks)} components are" if there else "no component is"
    return (
        f"{'partially' if there else 'not'} secured: aurora_cluster_security is {wanted}, but {how} running at that level",
        "Run aurora.cluster.secure. If an earlier run was interrupted, the playbook will resume where that run stopped.",
    )


def judge_daemons(
    groups: Mapping,
    hostvars: Mapping,
    looks: Looks,
    state: Mapping,
    stopped: Mapping[str, str],
    plan: Mapping,
    findings: Findings,
    unsecured: str,
    backup: str,
) -> Verdict:
    """stopped: machine -> its units that are not active. unsecured: the problem of half_secured. backup: the last one, or ""."""
    known = {host for seen_by_host in looks.values() for host, seen in seen_by_host.items() if "daemons" in seen}
    left_out = [host for host, units in stopped.items() if units == NOT_CHECKED and host not in known]
    stopped = {host: units for host, units in stopped.items() if units != NOT_CHECKED}
    found = diagnose_cluster(groups, hostvars, looks, state, stopped, findings, backup)
    firewalls = read_rows(plan["firewalls"])
    open_ports = [f"{row.host}: firewall: {row.reason}" for row in firewalls if row.host in plan["open_firewalls"]]
    problems = finishing.list_problems(unfinished.collect_answers(hostvars, groups.get("aurora_cluster", [])))
    problems += [*found.problems, *filter(None, [unsecured]), *open_ports]
    commands = found.commands + ([Step("Load the rules of the firewall.", "firewall")] if open_ports else [])
    if found.finishes:  # of site's refusals, only those of preflight stop these commands too
        commands, findings = found.commands, replace(findings, rows=[], refusal=findings.refusal if unsecured else "")
    if unsecured:  # secure takes the place of site
        commands = [step for step in commands if step.playbook != "site"]
    first: Mapping = next((hostvars[host] for host in groups.get("aurora_cluster", [])), {})
    if LEVEL not in first and get_level(first) == "none":  # site would stop, and a repair is no time to choose
        commands = [replace(step, variables={LEVEL: "none"}) if step.playbook == "site" else step for step in commands]
    refusals = shorten(remedies.quote_refusals(found.faults, findings, commands)) if problems else []
    advice = [*found.outside, *refusals, *map(str, commands)]
    silent = [fault for fault in found.faults if fault.kind == Kind.SILENT]
    # Silence is no proof of an outage. What another machine saw of the daemons is.
    only_silent = len(problems) == len(silent) > 0 and (state.get("unasked", False) or not state["problems"])
    is_incomplete = only_silent or (bool(left_out) and not problems)
    if left_out:
        problems += [f"{host}: {NOT_CHECKED}, because this run leaves out the machine" for host in left_out]
        advice.append("Run aurora.cluster.status without --limit.")
    return Verdict(problems, advice, causes.describe_unknown(found.faults, hostvars), is_incomplete)


def warn_of_proxies(hostvars: Any, groups: Mapping) -> list[str]:
    """Name each proxy whose check had no result. The check at the end of a run is newer than the look."""
    warnings = []
    for host in groups.get("aurora_scheduler", []):
        variables = raw(hostvars, host)
        looked = find_look(variables, "aurora_scheduler").get("daemons", {}).get(PROXY, {})
        if reason := variables.get(UNITS, {}).get("unchecked", looked.get("unchecked")):
            warnings.append(f"Warning: the address of the scheduler on {host} is unchecked: {reason}")
    return warnings


def list_symptoms(state: Mapping[str, Any]) -> list[str]:
    """Return the first symptoms of each kind, and what could not be checked. state: what the module cluster_state saw."""
    lines = []
    for kind, others in MORE.items():
        texts = [symptom["text"] for symptom in state.get("symptoms", []) if symptom["kind"] == kind]
        lines += texts[:FEW]
        if len(texts) > FEW:
            lines.append(f"{others}: {len(texts) - FEW} more")
    return lines + shorten(state.get("unchecked", []))


def describe_work(state: Mapping[str, Any]) -> str:
    """Return half a sentence about the work, or "" if the work has no symptom."""
    if state.get("symptoms"):
        return "its work suffers"
    return "the state of its work is unknown" if state.get("unchecked") else ""


def write_headline(name: str, state: Mapping[str, Any], verdict: Verdict) -> str:
    if verdict.is_incomplete:
        return f"{name} was checked only in part"
    if verdict.problems:
        return f"{name} is unhealthy"
    if work := describe_work(state):
        return f"The daemons of {name} serve, but {work}"
    return f"{name} is healthy"


def write_first_lines(name: str, state: Mapping[str, Any], verdict: Verdict) -> list[str]:
    headline, symptoms = write_headline(name, state, verdict), [f"- {line}" for line in list_symptoms(state)]
    if not verdict.problems:
        return [f"{headline}:", *symptoms] if symptoms else [headline]
    lines = [f"{headline}:", *(f"- {problem}" for problem in shorten(verdict.problems))]
    lines += ["What to do:", *(f"- {step}" for step in verdict.advice)]
    return [*lines, f"Also, {describe_work(state)}:", *symptoms] if symptoms else lines


def conclude_run(name: str, state: Mapping[str, Any], is_partial: bool) -> list[str]:
    """Return the first lines after verify has passed. A run that has asked only a part of the cluster has no verdict."""
    if is_partial:
        lines = [f"Warning: {line}" for line in list_symptoms(state)]
    else:
        lines = write_first_lines(name, state, Verdict())
    return [*lines, ""] if lines else []
