# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Select the machines for a play: machines that preflight has not fully inspected (plugins/action/machine_info.py), and others."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from ansible import context
from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, ENSEMBLES, PORTLESS
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.core_version import core_problem
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain_groups
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.other_machines import find_given
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import select_hosts
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import COLLECTION
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import HELD_BACK
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import WITH_TEAMS, list_team_writers
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw, telling
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import PLAN
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import NEW
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.turns import is_healthy
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.extra_vars import require_whole

LEAVING = "aurora_cluster_leaving"


def _asked(variables: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return preflight's result, or {} if a plan has already used it. Applying that plan may have changed the machine."""
    answer = variables.get("_common_machine") or {}
    return answer if answer.get("asked", 0) > variables.get("__aurora_cluster_planned", 0) else {}


def unseen(
    hosts: list[str],
    hostvars: Any,
    groups: Mapping[str, list[str]],
    components: list[str],
    operation: str = "",
) -> dict[str, list[str]]:
    """Return host -> components that still need inspection: the host's own components, and all ensembles if it may be a leaving member."""
    found = {}
    for host in hosts:
        answer = _asked(raw(hostvars, host))
        seen = [*answer.get("ansible_facts", {}), *(f"aurora_cluster_{name}" for name in answer.get("hanging", []))]
        everywhere = operation == "resize" or host in groups.get(LEAVING, [])
        own = [component for component in COMPONENTS if host in groups.get(component, [])]
        # An ensemble that is not in the inventory neither gains nor loses members.
        present = {name for name in ENSEMBLES if name in groups} if everywhere else set()
        wanted = [component for component in components if component in own or component in present]
        if left := [component for component in wanted if f"aurora_cluster_{component}" not in seen]:
            found[host] = left
    return found


def is_silent(variables: Mapping[str, Any]) -> bool:
    """Return whether a task has exceeded status_timeout on a machine (playbooks/plays/tasks/no_answer.yml)."""
    return "exceeded" in (variables.get("_common_machine") or {})


def is_unreachable(machine: Mapping[str, Any]) -> bool:
    """The filter _is_unreachable: return whether the connection failed in a task of machine_info, or in Ansible's cleanup after it.

    A silent machine counts too, because no play may wait for it again.
    """
    return bool(machine.get("connection_failed") or machine.get("unreachable") or machine.get("exceeded"))


def list_unreachable(hostvars: Any) -> list[str]:
    """The filter _unreachable_hosts: return the machines that did not answer when the run asked for their daemons."""
    return [host for host in hostvars if is_unreachable(raw(hostvars, host).get("_common_machine") or {})]


def list_hosts_to_inspect(
    hostvars: Any,
    groups: Mapping[str, list[str]],
    components: list[str],
    operation: str = "",
    only_reachable: bool = False,
) -> list[str]:
    """Return the machines with components that still need inspection."""
    hosts = unseen(groups.get("aurora_cluster", []), hostvars, plain_groups(groups), components, operation)
    left_out = set(list_unreachable(hostvars)) if only_reachable else set()
    if only_reachable:  # a machine with a full disk can take a login, but no module
        left_out |= {host for host in hosts if raw(hostvars, host).get("_common_machine", {}).get("problem")}
    return [host for host in hosts if host not in left_out]


def list_hosts_to_hold_back(
    hostvars: Any, groups: Mapping[str, list[str]], deploys: bool, brings: list[str]
) -> list[str]:
    """Return the cluster, unless the run is a whole site. That holds nothing back, but must forget what an earlier playbook has."""
    machines, command = groups.get("aurora_cluster"), context.CLIARGS
    deployed = list_team_writers(brings, command.get("tags") or ["all"], command.get("skip_tags") or [])
    is_whole = deploys and command.get("subset") is None and len(deployed) == len(WITH_TEAMS)
    return ["aurora_cluster"] if machines and (not is_whole or raw(hostvars, machines[0]).get(HELD_BACK)) else []


def list_hosts_with_release(hostvars: Any, groups: Mapping[str, list[str]]) -> list[str]:
    """Return one scheduler for each release of Aurora that the inventory names."""
    found: dict[str, str] = {}
    for host in groups.get("aurora_scheduler", []):
        if host in hostvars and (release := find_given(hostvars, [host], "aurora_scheduler_release")):
            found.setdefault(str(release), host)
    return list(found.values())


def list_chosen_machines(hostvars: Any, _groups: Mapping[str, list[str]]) -> list[str]:
    """Return the agents that tasks/machines.yml has read from the option `machines`."""
    return find_given(hostvars, hostvars, "__aurora_cluster_machines", [])


def list_hosts_to_update(hostvars: Any, groups: Mapping[str, list[str]], state: str, leaving: list[str]) -> list[str]:
    """Return the machines whose hosts files the role hosts must look at. Preflight has compared only the usual entries."""
    if leaving or state != "present":
        return ["aurora_cluster"]
    return hosts_files_to_write(groups.get("aurora_cluster", []), hostvars)


def list_firewalls_to_update(hostvars: Any, groups: Mapping[str, list[str]], compared: bool) -> list[str]:
    """Return the machines with a firewall. If preflight has just `compared` them, only differing firewalls count."""
    hosts = select_hosts(groups.get("aurora_cluster", []), hostvars, "firewall_enabled")
    if compared:
        hosts = [host for host in hosts if (raw(hostvars, host).get("_common_machine") or {}).get("firewall", True)]
    return hosts


def list_telling_hosts(hostvars: Any, groups: Mapping[str, list[str]], state: str) -> list[str]:
    """Return the machines that write the hosts files of others. An inventory without machines is refused on localhost."""
    hosts = list(hosts_left_out(hostvars, groups)) if state == "present" else []
    return hosts or ([] if groups.get("aurora_cluster") else ["localhost"])


def hosts_files_to_write(hosts: list[str], hostvars: Any) -> list[str]:
    """Return the hosts whose hosts files are not known to match what the role hosts would write."""
    answers = {host: raw(hostvars, host).get("_common_machine") or {} for host in hosts}
    return [host for host, answer in answers.items() if not (answer.get("hosts") or {}).get("as_wanted")]


def hosts_left_out(hostvars: Any, groups: Mapping[str, list[str]]) -> dict[str, list[str]]:
    """Return machine of this run -> machines whose hosts files it writes. These are outside --limit, and lack the name of a new machine."""
    plans = (raw(hostvars, host).get(PLAN) for host in hostvars)
    rows: list[dict[str, str]] = next((plan["rows"] for plan in plans if plan), [])
    deployed = {row["host"] for row in rows if row["state"] != NEW}
    return telling(hostvars, groups, {row["host"] for row in rows} - deployed)


def list_acl_hosts(hostvars: Any, groups: Mapping[str, list[str]]) -> list[str]:
    """Return one secured ZooKeeper server that served when this command looked at it."""
    for host in groups.get("zookeeper", []):
        seen = find_look(raw(hostvars, host), "zookeeper")
        if is_healthy(seen) and (seen["settings"] or {}).get("security") and not is_silent(raw(hostvars, host)):
            return [host]
    return []


def silent_daemons(members: Mapping[str, Mapping[str, Mapping[str, Any]]]) -> list[dict[str, str]]:
    """Return daemon, host and unit of each daemon that the module cluster_state found unhealthy."""
    return [
        {"daemon": component, "host": host, "unit": unit}
        for component, answers in members.items()
        for host, answer in answers.items()
        if not answer["healthy"]
        # A unit without a port reports its health through the first unit.
        for unit in (
            *(name for name in COMPONENTS[component].units if name in PORTLESS),
            COMPONENTS[component].units[0],
        )
    ]


def hosts_needing_exporter(hostvars: Any, groups: Mapping[str, list[str]]) -> list[str]:
    """Return the machines that are new in the plan, or whose node exporter does not listen."""
    if not groups.get("cluster_monitoring"):
        return []
    plan: Mapping[str, Any] = next((raw(hostvars, host)[PLAN] for host in hostvars if PLAN in raw(hostvars, host)), {})
    new = [row["host"] for row in plan.get("rows", []) if row["state"] == NEW]
    return list(dict.fromkeys(new + plan.get("node_exporters", {}).get("missing", [])))


def hosts_to_verify(hostvars: Any, groups: Mapping[str, list[str]], components: list[str]) -> list[str]:
    """Return the machines whose units are checked at the end. A run without changes has seen the units when it made its plan."""
    if isinstance(hostvars, dict) and not hostvars:  # Ansible only lists the hosts or checks the syntax
        return []
    machines = (raw(hostvars, host) for host in groups.get("aurora_cluster", []))
    # The playbook plan takes no lock even if there is something to do, and verify may follow it in the same command.
    if any(given.get("__aurora_cluster_locks") is False and not given.get(PLAN, {}).get("to_do") for given in machines):
        # No run installs an executor that the user provides.
        agents = groups.get("mesos_slave", [])
        return [host for host in agents if raw(hostvars, host).get("_common_machine", {}).get("missing_executor")]
    everywhere = any(COMPONENTS[name].on_all_machines and groups.get(name) for name in components)
    hosts = [host for name in (COMPONENTS if everywhere else components) for host in groups.get(name, [])]
    return list(dict.fromkeys(hosts))


def with_whole_values(hosts: str) -> str:
    """Return the hosts of a playbook's first play unchanged. Fail if ansible-core is too old, or part of a value given with -e would be lost."""
    if too_old := core_problem():
        raise AnsibleError(too_old)
    require_whole()
    return hosts


def is_called(playbook: str) -> bool:
    """The filter _is_called: return whether the command line itself names this playbook of the collection."""
    file = os.path.realpath(os.path.join(COLLECTION, "playbooks", f"{playbook}.yml"))
    names = context.CLIARGS.get("args") or ()
    return any(
        name.removesuffix(".yml") == f"aurora.cluster.{playbook}" or os.path.realpath(name) == file for name in names
    )
