# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the values that a role gets in a user's play. Preflight sees only those of the inventory."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import TOP_GROUP
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import READ_BY_OTHERS, plain_variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import find_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import read_role_files
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.written import spelling
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.agreement import check_quorums
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.security import check_security

BALANCING = ("cluster_balancer_routes", "cluster_balancer_certificates", "cluster_balancer_local")
FROM_INVENTORY = {*READ_BY_OTHERS, *BALANCING} - {"mesos_slave_serial"}
SECURITY = [f"aurora_cluster_{name}" for name in ("security", "secrets", "secrets_encrypted")]
PLACES = ["aurora_cluster_secrets_directory", "inventory_dir", "cluster_address", "ansible_host"]
REMOVED = ("common_download_directory", "common_package_directory")  # preflight refuses them as misspelt


def _find_decimal_modes(name: str, files: Mapping[str, Any]) -> Iterator[str]:
    for path, file in files.items():
        mode = file.get("mode") if isinstance(file, Mapping) else None
        if isinstance(mode, int) and not (spelling(mode) or "").startswith("0"):
            yield f'{name}: the mode of {path} must be an octal number in quotes, such as "0640"'


def _drop_tolerated(name: str, value: Any) -> Any:
    """Preflight refuses JAVA_HOME and all of Mesos' flags in the environment. A single role has always taken the harmless ones."""
    if not name.endswith("_environment") or not isinstance(value, Mapping):
        return value
    return {key: item for key, item in value.items() if key != "JAVA_HOME" and not str(key).startswith("MESOS_")}


def find_shared_ids(hostvars: Any, groups: Mapping[str, list[str]]) -> Iterator[str]:
    """Servers with one id would all get the same single line in zoo.cfg, and each would run standalone."""
    owners: dict[str, str] = {}
    for host in groups.get("zookeeper", []):
        number = str(setting(hostvars, groups, "zookeeper_id", host))
        if (first := owners.setdefault(number, host)) != host:
            yield f"{first} and {host} both have zookeeper_id {number}: give each server its own id in the inventory"


def _check_together(role: str, values: Mapping[str, Any], task_vars: Mapping[str, Any]) -> list[str]:
    """Return the problems with the quorum, the secrets and the certificate of this host."""
    host, members, problems = task_vars["inventory_hostname"], task_vars["groups"].get(role, []), Problems()
    check_quorums(dict.fromkeys(members, values), {role: members}, problems)
    check_security({host: values}, {TOP_GROUP: [host], role: [host]}, problems)
    return [line.partition(": ")[2] for line in problems.lines()]


def list_given_names(role: str, task_vars: Mapping[str, Any]) -> list[str]:
    """Return the variables of a role that the user has set."""
    defaults = read_role_files(role, "defaults")
    names = [name for name in defaults if name in load_roles().options]
    return [name for name in names if name in task_vars and task_vars[name] != defaults[name]]


def list_bad_values(role: str, task_vars: Mapping[str, Any], variables: Mapping[str, Any]) -> list[str]:
    """Return what preflight would say of the values that the user gives a role. `variables` evaluates them."""
    known, given = load_roles(), list_given_names(role, task_vars)
    errors = [*find_shared_ids(task_vars["hostvars"], task_vars["groups"])] if role == "zookeeper" else []
    errors += [f"{name} has been removed: rename it to _{name}" for name in REMOVED if name in task_vars]
    values = plain_variables(variables, [*given, *SECURITY, "aurora_cluster_proxy"])
    for name, value in values.items():
        if not isinstance(value, Unresolved):
            errors += find_problems(name, _drop_tolerated(name, value), known)
        if name.endswith("_files") and isinstance(value, Mapping):
            errors += _find_decimal_modes(name, value)
    return errors or _check_together(role, {**values, **plain_variables(variables, PLACES)}, task_vars)


def list_unshared_settings(role: str, task_vars: Mapping[str, Any]) -> list[str]:
    """Return a warning for each parameter of a role that is also read from the inventory, which has another value."""
    inventory = task_vars["hostvars"].raw_get(task_vars["inventory_hostname"])
    warnings = []
    for name, default in read_role_files(role, "defaults").items():
        if name in FROM_INVENTORY and task_vars.get(name, default) != inventory.get(name, default):
            warnings.append(
                f"{name} is set for this role or play only, but is also read from the inventory: set it there"
            )
    return warnings
