# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The level of security and the proxy's port that apply to a machine in this run."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._look.lacking import PROXY, SECURITY
from jinja2 import pass_context
from jinja2.runtime import Context

LEVEL, DEFAULT_LEVEL = "aurora_cluster_security", "tls"
TLS_PORT = "aurora_scheduler_tls_port"
# The fact that lists what a running cluster lacks, and does not get from this playbook (playbooks/plays/tasks/hold_back.yml).
HELD_BACK = "_common_holds"
# The fact that lists what one scheduler has, and keeps although the others lack it.
KEPT = "_common_keeps"


def get_level(variables: Mapping[str, Any]) -> Any:
    """Return the level as it is written, because preflight must get past a wrong value."""
    if LEVEL in variables:
        return variables[LEVEL]
    return "none" if SECURITY in variables.get(HELD_BACK, ()) else DEFAULT_LEVEL


@pass_context
def complete_level(context: Context, written: str) -> str:
    """The filter _level: `aurora_cluster_security | default('') | aurora.cluster._level`."""
    return written or get_level({HELD_BACK: context.get(HELD_BACK, ())})


def read_level(task_vars: Mapping[str, Any], templar: Any) -> Any:
    """Return the level for an action. A variable of the play counts too."""
    return templar.template(task_vars.get(LEVEL, "")) or get_level({HELD_BACK: task_vars.get(HELD_BACK, ())})


def may_have_proxy(variables: Mapping[str, Any]) -> bool:
    """Return whether a scheduler has the proxy, unless its port is 0."""
    is_held_back = PROXY in variables.get(HELD_BACK, ()) and PROXY not in variables.get(KEPT, ())
    return get_level(variables) == "tls" and not is_held_back


def explain_unnamed_level(component: str, groups: Mapping[str, list[str]], variables: Mapping[str, Any]) -> str:
    """Return an error if a component joins servers outside the inventory, whose level no default can know. Otherwise return ""."""
    if LEVEL in variables or get_level(variables) == "none":
        return ""
    for group, address in COMPONENTS[component].needs.items():
        given = (variables.get(name) for name in (address, "aurora_cluster_zookeeper"))
        if not groups.get(group) and any(isinstance(value, str) and value for value in given):
            return (
                f"{LEVEL} is not set, but the inventory has no group {group} and joins other servers: "
                "set it to the level of these servers, one of none, authentication and tls"
            )
    return ""
