# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An inventory of a cloud may list somebody else's cluster of the same name. No run may take the two for one."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import cluster_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import InvalidValueError, read
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.run import list_running_playbooks
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.warnings import warn

ALLOW = "aurora_cluster_several_owners"
CLOUDSTACK_LINE = """owner: "{{ instances_cloudstack_project | default('') }}\""""
EXOSCALE_LINE = 'zones: "{{ instances_exoscale_zones | default([]) }}"'
# A host variable that only the CloudStack inventory sets. Its beginning is the option hostvars_prefix.
TELLING = "service_offering_id"
MOST_NAMES = 3


@dataclass(frozen=True)
class Owner:
    """`place` is the id of a project, or of an account's domain: names repeat in other domains."""

    kind: str
    name: str
    place: str


def _read_owner(variables: Mapping[str, Any]) -> Owner | None:
    for prefix in [name.removesuffix(TELLING) for name in variables if name.endswith(TELLING)]:
        if f"{prefix}port_forwards" not in variables:
            continue
        if project := variables.get(f"{prefix}project_id"):
            return Owner("project", variables.get(f"{prefix}project") or project, project)
        if account := variables.get(f"{prefix}account"):
            return Owner("account", account, variables.get(f"{prefix}domain_id") or "")
    return None


def _name_hosts(hosts: list[str]) -> str:
    more = f" and {len(hosts) - MOST_NAMES} more" if len(hosts) > MOST_NAMES else ""
    return ", ".join(hosts[:MOST_NAMES]) + more


def _advise(file: str, line: str) -> str:
    return f"If that is intended, set {ALLOW}=true. Otherwise add this line to the inventory's {file}: {line}"


def describe_missing_owner(variables: Mapping[str, Any]) -> str | None:
    """Return the warning for a CloudStack inventory without `owner`. The machines cannot show whether their only account is the key's."""
    if read(variables, "aurora_cluster_provider") != "cloudstack" or read(variables, ALLOW):
        return None
    advice = _advise("cloudstack.yml, in place of `projects`, `domain` and `account`", CLOUDSTACK_LINE)
    return f"`owner` is not set, so a run may change a cluster of the same name in another account or project. {advice}"


def _check_cloudstack(owners: dict[Owner, list[str]], variables: Mapping[str, Any]) -> list[str]:
    named = "; ".join(f"{owner.kind} {owner.name} has {_name_hosts(hosts)}" for owner, hosts in owners.items())
    advice = _advise("cloudstack.yml", CLOUDSTACK_LINE)
    if len(owners) > 1:
        return [f"the cluster's machines have several owners ({named}). {advice}"]
    if read(variables, "aurora_cluster_provider") != "cloudstack":
        return []
    # Before provision and after destroy, the other cluster is the only one.
    [owner] = owners
    project = str(read(variables, "instances_cloudstack_project") or "").strip()
    fitting = (owner.name.strip().casefold(), owner.place.casefold()) if owner.kind == "project" else ("",)
    if project.casefold() in fitting:
        return []
    problem = f"instances_cloudstack_project is {project or 'not set'}, but {named}. {advice}"
    if project or "provision" in list_running_playbooks():
        return [problem]
    warn(problem)  # the user may give the project only to provision and destroy
    return []


def _check_exoscale(zones: dict[str, str], variables: Mapping[str, Any]) -> list[str]:
    """A key sees one organisation. But the role may search fewer zones than the inventory."""
    managed = [str(zone).strip().casefold() for zone in read(variables, "instances_exoscale_zones") or []]
    outside = [f"{host} in {zone}" for host, zone in zones.items() if managed and zone not in managed]
    if not outside:
        return []
    advice = _advise("exoscale.yml", EXOSCALE_LINE)
    return [f"the cluster has machines outside of instances_exoscale_zones ({_name_hosts(outside)}). {advice}"]


def find_owner_problems(hostvars: Any, groups: Mapping[str, list[str]]) -> list[str]:
    """The filter _owner_problems: return a line for each cloud in which the cluster has machines of others."""
    owners: dict[Owner, list[str]] = {}
    zones: dict[str, str] = {}
    for host in cluster_hosts(groups):
        # Only what the inventory plugin has set: merging all variables of each host would take long.
        given = hostvars._inventory.get_host(host).vars
        if owner := _read_owner(given):
            owners.setdefault(owner, []).append(host)
        elif given.get("exoscale_zone"):
            zones[host] = given["exoscale_zone"]
    first = next(iter([hosts[0] for hosts in owners.values()] or zones), None)
    if first is None:
        return []
    variables = hostvars[first]
    try:
        if read(variables, ALLOW):
            return []
        problems = _check_cloudstack(owners, variables) if owners else []
        return problems + (_check_exoscale(zones, variables) if zones else [])
    except InvalidValueError as error:
        return [str(error)]
