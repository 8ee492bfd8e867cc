# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that a role in a user's play runs in its place: on a member of its group, which resolves the names of the others."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, DAEMONS, ENSEMBLES, SERVICES
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import TOP_GROUP, cluster_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import explain_unnamed_level
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.colocation import (
    COLOCATED,
    list_colocated,
    needs_acceptance,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.job_roles import ROLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.names import check_resolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

Groups = Mapping[str, list[str]]
Variables = Mapping[str, Any]


def _works_outside_group(role: str, variables: Variables) -> bool:
    groups = variables["groups"]
    if role not in DAEMONS:
        return True
    if variables["_common_secured"]:  # a machine's groups decide which logins it gets
        return False
    if role == "zookeeper":  # a standalone server
        is_single = len(variables["ansible_play_hosts_all"]) == 1 and not variables.get("ansible_limit")
        return is_single and role in groups and len(groups[role]) < 2 and str(variables["zookeeper_id"]) == "1"
    if role == "cluster_balancer":  # the routes are those of the group
        return bool(groups.get(role))
    return role not in ENSEMBLES


def _show_group_lines(role: str, groups: Groups, hosts: list[str]) -> str:
    own = [name for name in groups if name not in ("all", "ungrouped", TOP_GROUP) and set(groups[name]) == set(hosts)]
    lines = [f"[{role}:children]", own[0]] if own else [f"[{role}]", *hosts]
    return "".join(f"\n    {line}" for line in [*lines, f"[{TOP_GROUP}:children]", role])


def check_group(role: str, variables: Variables) -> list[str]:
    """Return an error if the role would give a wrong result, because this host is outside its group, or the group outside the cluster."""
    groups = variables["groups"]
    members = groups.get(role, [])
    if variables["inventory_hostname"] in members or _works_outside_group(role, variables):
        return list(filter(None, [explain_unnamed_level(role, groups, variables)]))
    outside = [host for host in variables["ansible_play_hosts_all"] if host not in members]
    error = f"not in the group {role}, from which the role takes its members. "
    if members and role in ENSEMBLES:
        error += f"The group has {', '.join(members)}, and a second ensemble needs an inventory of its own. "
    return [f"{error}Add these lines to the inventory, or the same in YAML:{_show_group_lines(role, groups, outside)}"]


def describe_colocation(task_vars: Variables, variables: Variables) -> list[str]:
    """Return the warning for a layout that site refuses. task_vars are untemplated."""
    host = task_vars["inventory_hostname"]
    if host in list_colocated(task_vars["groups"]) and needs_acceptance(task_vars.get(ROLES), variables):
        return [f"host {host}: {COLOCATED}"]
    return []


def compare_check_modes(keyword: bool, variables: Variables) -> list[str]:
    """Return an error if the keyword check_mode differs from --check. The roles' conditions see only the option."""
    if keyword == variables["ansible_check_mode"]:
        return []
    return [
        f"the role does not support the keyword `check_mode: {str(keyword).lower()}`. Remove the keyword, and use --check for a dry run"
    ]


def list_needed_names(role: str, variables: Variables) -> list[str]:
    """Return the inventory's names that a machine must resolve for this role."""
    groups = variables["groups"]
    names = [variables["inventory_hostname"]] if COMPONENTS[role].ports else []
    if role in ENSEMBLES:
        names += groups.get(role, [])
    addresses = [variables[name] for name in COMPONENTS[role].needs.values()]
    named = re.split(r"[/,@:\s]", " ".join(text for text in addresses if isinstance(text, str)))
    names += [host for host in groups.get("zookeeper", []) if host in named]
    return list(dict.fromkeys(names))


def check_names(role: str, variables: Variables, machine: Mapping[str, Any]) -> list[str]:
    """Return an error if a needed name is unknown, or if the daemon would listen where nobody reaches it."""
    host, groups = variables["inventory_hostname"], variables["groups"]
    problems = Problems([host])
    if unknown := sorted(name for name, addresses in machine["names"].items() if not addresses):
        problems.add(f"cannot resolve {', '.join(unknown)} to an IPv4 address: add the names to DNS")
    elif role in DAEMONS and role not in SERVICES:
        has_own_address = role == "zookeeper" and "clientPortAddress" in variables["zookeeper_options"]
        alone = set(machine["names"] if has_own_address else cluster_hosts(groups)) <= {host}
        check_resolved(machine["names"], machine["addresses"], host, alone, problems)
    remedy = f". Or let the role hosts write the names:\n    roles: [aurora.cluster.hosts, aurora.cluster.{role}]"
    if left_out := set(machine["names"]).difference(groups.get(TOP_GROUP, [])):
        remedy += "\n  It needs these lines in the inventory, or the same in YAML:"
        remedy += "".join(f"\n    {line}" for line in [f"[{TOP_GROUP}]", *sorted(left_out)])
    return [line.removeprefix(f"host {host}: ") + remedy for line in problems.lines()]
