# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether a flag that has a variable may also stand in <daemon>_options.

It may while the variable is unset. So a release can give a flag a variable, and inventories that set the flag keep working.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import find_problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import Known, load_roles

# The plan, the firewall, other components or a secured cluster's settings read these variables, and would miss a value in the options.
# No release has accepted their flags there. Adding a variable breaks the inventories that set its flag.
READ_ELSEWHERE = {
    *("zookeeper_client_port", "zookeeper_data_dir", "zookeeper_data_log_dir"),
    *("mesos_master_cluster", "mesos_master_hostname", "mesos_master_port", "mesos_master_quorum"),
    *("mesos_master_work_dir", "mesos_master_zk"),
    *("mesos_slave_attributes", "mesos_slave_hostname", "mesos_slave_isolation", "mesos_slave_launcher"),
    *("mesos_slave_master", "mesos_slave_observer_port", "mesos_slave_port", "mesos_slave_resources"),
    *("mesos_slave_work_dir", "aurora_scheduler_backup_dir", "aurora_scheduler_cluster_name"),
    *("aurora_scheduler_executor_path", "aurora_scheduler_hostname", "aurora_scheduler_http_port"),
    *("aurora_scheduler_log_file_path", "aurora_scheduler_log_quorum_size", "aurora_scheduler_log_zk_group_path"),
    *("aurora_scheduler_mesos_master_address", "aurora_scheduler_serverset_path", "aurora_scheduler_zk_endpoints"),
}


def find_conflict(flag: str, variable: str, variables: Mapping[str, object]) -> str:
    """Return why a host's options cannot have the flag, or an empty text. `variables` are the host's, without the role's defaults."""
    if variable in READ_ELSEWHERE:
        return f"{flag!r} has a dedicated variable: set {variable} instead"
    if variables.get(variable) not in (None, ""):
        return f"{flag!r} and {variable} are both set: remove one of them"
    return ""


def find_value_problems(options: str, flag: str, value: Any, variable: str, known: Known) -> list[str]:
    """Return what is wrong with a flag's number in the options. The limits of the flag's variable apply there too."""
    if variable in READ_ELSEWHERE or known.options[variable].get("type") != "int":
        return []
    return [text.replace(variable, f"{options}.{flag}") for text in find_problems(variable, value, known)]


def list_bypassing_flags(role: str, variables: Mapping[str, Any]) -> list[str]:
    """Return an error for each flag in a role's options or environment that would bypass the guards of its variable, such as those of a data directory.

    `variables` are the role's own, so this also holds for a role without preflight, and for values that preflight cannot evaluate.
    """
    places = {f"{daemon}_options": daemon for daemon in (role, f"{role}_observer")}
    if role in ("mesos_master", "mesos_slave"):  # Mesos also reads each flag from the environment
        places[f"{role}_environment"] = role
    found = []
    for name, daemon in places.items():
        given = variables.get(name)
        for key in given if isinstance(given, Mapping) else ():
            flag = str(key)
            if name.endswith("_environment"):
                flag = flag.removeprefix("MESOS_").lower() if flag.startswith("MESOS_") else ""
            if (variable := load_roles().typed.get(daemon, {}).get(flag)) in READ_ELSEWHERE:
                found.append(f"{name}: {find_conflict(key, variable, {})}")
    return found
