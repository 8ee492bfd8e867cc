# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Variables in `vars` of a user's import_playbook. The roles get them, but hostvars lacks them, so no machine sees those of another machine."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain_variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import Known, effective_value
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.templates import GIVEN, LATE, refers_to
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

# With another value than the inventory's, these have no effect, or a daemon moves while its clients stay.
INVENTORY_ONLY = {
    *("firewall_enabled", "cluster_address"),
    *("cluster_balancer_routes", "cluster_balancer_certificates", "cluster_balancer_local"),
    *("zookeeper_id", *COMPONENTS["zookeeper"].ports, "mesos_master_zk", "aurora_scheduler_serverset_path"),
}
REMEDY = "set it in the inventory, or with -e"


def _is_same(one: Any, other: Any) -> bool:
    try:
        return one is other or bool(one == other)
    except AnsibleError:  # a comparison decrypts, and check_values reports the missing password
        return False


def find_imported(hostvars: Any, own: Mapping[str, Any]) -> dict[str, Any]:
    """Return the variables that a task has and hostvars has not, without templating. own: all variables of the task."""
    if "inventory_hostname" not in own:
        return {}
    inventory = hostvars.raw_get(own["inventory_hostname"])
    found = {}
    for name, value in own.items():
        if name in GIVEN or name in LATE or name.startswith(("ansible_", "_run_", "__")):
            continue
        if name not in inventory or not _is_same(value, inventory[name]):
            found[name] = value
    return found


def _describes_cluster(name: str, known: Known) -> bool:
    """Return whether a variable says how the cluster should be. An option of a playbook says only what one run should do."""
    if role := known.role_of(name):
        return role.name in (*COMPONENTS, "firewall")
    return name.startswith(("aurora_cluster_", "cluster_")) and name != "aurora_cluster_confirm"


def check_paths(imported: Mapping[str, Any], known: Known, problems: Problems) -> None:
    for name in imported:
        if name in known.options and refers_to({**imported, "playbook_dir": ""}, name, "playbook_dir"):
            problems.add(
                f"{name} depends on playbook_dir, which in an import is the collection's directory: use inventory_dir"
            )


def check_imported(
    imported: Mapping[str, Any],
    hosts: Mapping[str, Mapping[str, Any]],
    hostvars: Any,
    known: Known,
    problems: Problems,
    warnings: Problems,
) -> None:
    """hosts: the values with the import's variables."""
    check_paths(imported, known, problems)
    names = [name for name in imported if name in known.options and _describes_cluster(name, known)]
    for name in INVENTORY_ONLY.intersection(names):
        for host, variables in hosts.items():
            inventory = effective_value(plain_variables(hostvars[host], [name]), known.defaults, name)
            if str(variables[name]).lower() != str(inventory).lower():
                problems.add(
                    f"{name} is set in vars of import_playbook, but only the inventory's value counts: {REMEDY}"
                )
    for name in names:
        if name not in INVENTORY_ONLY:
            warnings.add(
                f"{name} is set in vars of import_playbook, where other machines' roles cannot read it: {REMEDY}"
            )
