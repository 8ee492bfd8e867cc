# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a task reads from the variables and facts of other machines."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import (
    cluster_name,
    setting,
    zk_endpoints,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read, select_hosts
from jinja2 import Undefined

Hostvars = Mapping[str, Mapping[str, Any]]
Groups = Mapping[str, list[str]]


def find_given(hostvars: Hostvars, hosts: Iterable[str], name: str, default: Any = None) -> Any:
    """Return the value of a variable on the first machine that has one."""
    for host in hosts:
        variables = hostvars[host]
        if name in variables and not isinstance(value := variables[name], Undefined):
            return value
    return default


def find_scheduler_cluster_name(hostvars: Hostvars, groups: Groups, default: str | None = None) -> str:
    """The filter _scheduler_cluster_name: return the name that the schedulers are given, else the default, else the cluster's name."""
    default = cluster_name(groups, hostvars) if default is None else default
    return find_given(hostvars, groups.get("aurora_scheduler", []), "aurora_scheduler_cluster_name", default)


def find_scheduler_endpoints(hostvars: Hostvars, groups: Groups) -> str:
    """The filter _scheduler_endpoints: return the ZooKeeper servers that the schedulers are given, else those of the cluster."""
    given = find_given(hostvars, groups.get("aurora_scheduler", []), "aurora_scheduler_zk_endpoints")
    return given or zk_endpoints(groups.get("zookeeper", []), hostvars)


def find_agents_images(hostvars: Hostvars, groups: Groups) -> Any:
    """The filter _agents_images: return mesos_slave_images, or "" for agents elsewhere and for agents whose own flags bring images."""
    options: Any = setting(hostvars, groups, "mesos_slave_options")
    if not groups.get("mesos_slave") or "image_providers" in options or "containerizers" in options:
        return ""
    return setting(hostvars, groups, "mesos_slave_images")


def list_looks(hostvars: Hostvars, groups: Groups, component: str) -> list[dict[str, Any]]:
    """The filter _looks_of: return what this command has seen of a component on each member. Under --limit, some are missing."""
    looks = [find_look(hostvars[host], component) for host in groups.get(component, [])]
    return [look for look in looks if look]


def list_lock_refusals(hosts: list[str], hostvars: Hostvars) -> list[str]:
    """The filter _lock_refusals: return each reason for which a machine has refused the lock, once."""
    refusals = []
    for result in ("__aurora_cluster_first_lock", "__aurora_cluster_lock"):
        refusals += [hostvars[host].get(result, {}).get("refusal") for host in hosts]
    return list(dict.fromkeys(filter(None, refusals)))


def list_wiped_hosts(hosts: list[str], hostvars: Hostvars, here: str, asked_here: bool) -> list[str]:
    """The filter _wiped_hosts: return the machines whose data `reset` deletes. asked_here is reset_data as the play on `here` sees it."""
    if asked_here and not read(hostvars[here], "reset_data"):  # a variable of the import, which all machines get too
        return list(hosts)
    return select_hosts(hosts, hostvars, "reset_data")


def list_audit_remarks(hosts: list[str], hostvars: Hostvars) -> list[str]:
    """The filter _audit_remarks: return the remarks of each machine's security report, after the machine's name."""
    remarks = [f"{host}: {remark}" for host in hosts for remark in hostvars[host]["__report"]["remarks"]]
    agents = [host for host in hosts if "mesos_slave" in hostvars[host].get("group_names", ())]
    if shared := [host for host in agents if not hostvars[host]["__report"]["separates_roles"]]:
        where = "" if shared == agents else f"{', '.join(shared)}: "
        remarks.append(f"{where}Every task sees the command lines of the other tasks on its agent.")
    return remarks


def find_answering(hosts: list[str], hostvars: Hostvars, result: str) -> str:
    """The filter _first_answering: return the first machine whose registered request has the status 200, or ""."""
    return next((host for host in hosts if hostvars[host].get(result, {}).get("status") == 200), "")
