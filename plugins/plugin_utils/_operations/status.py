# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Put the status together from the machines' answers: the verdict, the tables, and the values for scripts."""

from __future__ import annotations

import os
from collections.abc import Mapping

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, HELPERS
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.route_summary import (
    describe_routes,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import cluster_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import (
    finishing,
    remedies,
    status_tables,
    verdict,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.answers import (
    Looks,
    collect_looks,
    find_state,
    find_unit_states,
    merge_answers,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.backup_timer import read_timer
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.memory import (
    warn_of_jobs_limit,
    warn_of_memory,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.summary import (
    cluster_units,
    describe_machine,
    interfaces,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import describe_other_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.held_back import warn_of_held_back
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import cluster_plan
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import SAME, read_rows
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import (
    aligned,
    grouped,
    hosts_files,
    join_names,
    node_exporters,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.unfinished import collect_answers
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.findings import compare_machines

ROUTES = "__aurora_cluster_routes"  # see playbooks/plays/gather_status.yml


def _with_all_units(groups: Mapping, hostvars: Mapping, row: tuple) -> tuple:
    """Return a machine's row with the stopped units that only the inspection of its components has seen, such as Alertmanager."""
    host, address, role, state = row
    asked = cluster_units(host, groups, hostvars)
    seen = [find_look(hostvars[host], name).get("daemons", {}) for name in COMPONENTS if host in groups.get(name, [])]
    daemons = {unit: daemon for found in seen for unit, daemon in found.items() if unit not in HELPERS}
    units = {unit.removesuffix(".service"): daemon["active"] for unit, daemon in daemons.items()}
    stopped = [f"{unit} inactive" for unit, active in units.items() if not active and unit not in asked]
    if not stopped:
        return row if asked != ["ssh"] or not units else (host, address, role, "running")
    return host, address, role, ", ".join(stopped if state == "running" or asked == ["ssh"] else [state, *stopped])


def describe_machines(groups: Mapping, hostvars: Mapping) -> tuple[list[tuple], dict[str, str]]:
    """Return a row for each machine, and machine -> its units that are not active."""
    rows, stopped = [], {}
    for host in groups.get("aurora_cluster", []):
        units = cluster_units(host, groups, hostvars)
        asked = describe_machine(host, groups, hostvars, find_unit_states(raw(hostvars, host), units))
        rows.append(row := _with_all_units(groups, hostvars, asked))
        # Some daemons cannot be asked over the network, as Thermos' observer.
        if row[3] not in ("running", "unreachable") and (units != ["ssh"] or row[3] != asked[3]):
            stopped[host] = row[3]
    return rows, stopped


def make_plan(groups: Mapping, hostvars: Mapping) -> dict:
    """Return the plan of site for the machines that have answered."""
    looked_at = [
        host
        for host in groups.get("aurora_cluster", [])
        if all(find_look(hostvars[host], name) for name in COMPONENTS if host in groups.get(name, []))
    ]
    return cluster_plan(hostvars, groups, looked_at, [name for name in COMPONENTS if name in groups])


def list_changes(plan: Mapping, with_components: bool) -> list[tuple]:
    to_do = [row for row in read_rows(plan["rows"]) if row.state != SAME and with_components]
    return [
        *hosts_files(plan["hosts_files"]),
        *grouped(to_do),
        *node_exporters(plan["node_exporters"]["missing"], []),
        *grouped(read_rows(plan["firewalls"])),
    ]


def describe_refusal(groups: Mapping, hostvars: Mapping, unsecured: str, other_secrets: str) -> str:
    """Return why site would not even make a plan, or ""."""
    silent = []
    for host in groups.get("aurora_cluster", []):
        if (find_unit_states(raw(hostvars, host), []) or {}).get("unreachable"):
            silent.append(host)
    words = "aurora.cluster.site would refuse to run"
    if silent:
        return f"{words} because {join_names(silent)} {'is' if len(silent) == 1 else 'are'} unreachable"
    if unsecured:
        return f"{words} until the security level matches the inventory"
    return f"{words}. {other_secrets}" if other_secrets else ""


def list_warnings(groups: Mapping, looks: Looks, state: Mapping, routes: Mapping, empty_routes: list[str]) -> list[str]:
    named = {symptom["route"] for symptom in state.get("symptoms", [])}
    warnings = []
    if others := [route for route in empty_routes if route not in named]:
        warnings.append(f"Warning: these routes have no healthy instance, so their requests fail: {', '.join(others)}")
    if split := [name for name, route in routes.items() if route["instances"] == [] and name not in empty_routes]:
        warnings.append(
            f"Warning: the balancers have no healthy instance in common for these routes: {', '.join(split)}"
        )
    warnings += map(str, remedies.warn_of_damaged_files(looks, groups))
    return warnings + verdict.shorten(state.get("failed_launches", []))


def cluster_status(groups: Mapping, hostvars: Mapping, backups: list[str] | None = None) -> dict:
    """The filter cluster_status; filter/cluster_status.yml lists the keys. backups: the existing backups, the newest last."""
    groups = plain(groups)  # Ansible's lists evaluate all their items for each `in`
    name, hosts = cluster_name(groups, hostvars), groups.get("aurora_cluster", [])
    looks, state = collect_looks(hostvars, groups), find_state(hostvars)
    state["members"] = merge_answers(state["members"], looks)
    machines, stopped = describe_machines(groups, hostvars)
    plan = make_plan(groups, hostvars)
    other_secrets = describe_other_secrets(hostvars, groups, hosts[0]) if hosts else ""
    unsecured, secure_it = verdict.half_secured(groups, hostvars)
    timer = read_timer(name)
    all_backups = sorted([*(backups or []), *(timer.backups if timer else [])], key=os.path.basename)
    backup = all_backups[-1] if all_backups else ""
    healthy = [hostvars[host][ROUTES]["healthy"] for host in hosts if "healthy" in hostvars[host].get(ROUTES, {})]
    routes = describe_routes(hostvars, groups, healthy[0] if healthy else {})
    for route_name, route in routes.items():
        route["responses"] = state.get("responses", {}).get(route_name)
    empty_routes = sorted(set(state.get("empty_routes", [])))

    findings = compare_machines(hostvars, groups, plan, secure_it or other_secrets)
    judged = verdict.judge_daemons(groups, hostvars, looks, state, stopped, plan, findings, unsecured, backup)
    warnings = list_warnings(groups, looks, state, routes, empty_routes) + verdict.warn_of_proxies(hostvars, groups)
    warnings += verdict.shorten(warn_of_memory(hostvars, hosts)) + warn_of_jobs_limit(state)
    held_back = warn_of_held_back(hostvars[hosts[0]]) if hosts else []
    warnings += held_back
    warnings += finishing.warn_of_retired(collect_answers(hostvars, hosts))
    said = verdict.write_first_lines(name, state, judged) + warnings
    if timer and timer.problem:
        said.append(f"The scheduled backup has a problem: {timer.problem}")
    if judged.traces:
        said += ["", *judged.traces]

    changes = list_changes(plan, with_components=not unsecured and not other_secrets)
    tables = status_tables.build_tables(groups, hostvars, machines, state, routes, changes)
    deployed = status_tables.certificates(groups, hostvars)
    facts = status_tables.list_facts(groups, state, backup, timer, empty_routes, deployed)
    if refusal := describe_refusal(groups, hostvars, unsecured, other_secrets):
        facts.append(("Plan", refusal))
    objections = [] if judged.problems else findings.preflight.lines()
    notes = [f"aurora.cluster.site would refuse {line}" for line in objections] + findings.notes
    facts += [("Note", note) for note in verdict.shorten(notes)]
    if not (judged.problems or objections or other_secrets or held_back or changes):
        facts.append(("Plan", "aurora.cluster.site would make no changes"))
    pages = interfaces(groups, hostvars)
    return {
        **status_tables.name_values(groups, hostvars, machines, state),
        "routes": routes,
        "certificates": deployed,
        "backup_problem": timer.problem if timer else "",
        "headline": verdict.write_headline(name, state, judged),
        "problems": judged.problems,
        "advice": judged.advice,
        "symptoms": state.get("symptoms", []),
        "unchecked": state.get("unchecked", []),
        "warnings": warnings,
        "tables": tables,
        "facts": facts,
        "plan": [other_secrets] if other_secrets and not unsecured else plan["table"] + plan["refusals"],
        "interfaces": [page.rsplit(None, 1) for page in pages],
        "text": [*said, "", *status_tables.format_tables(tables, state), *aligned(facts), "", *pages],
    }
