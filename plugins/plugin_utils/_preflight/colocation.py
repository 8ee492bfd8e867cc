# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep teams' tasks off the machines of masters and schedulers, whose addresses the other daemons trust."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import InvalidValueError, read
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.job_roles import ROLES

ACCEPTED = "aurora_cluster_colocated_agents"
COLOCATED = (
    f"{ROLES} has logins, and an agent shares its machine with a master or a scheduler. A team's task there could pose as "
    "that daemon, and run programs as root on every agent. Run aurora.cluster.remove for this agent if it is deployed, "
    f"and take it out of the group mesos_slave. Or accept the risk with {ACCEPTED}: true (docs/teams.md)"
)


def list_colocated(groups: Mapping[str, list[str]]) -> list[str]:
    """Return the agents on the machines of masters and schedulers."""
    trusted = {*groups.get("mesos_master", []), *groups.get("aurora_scheduler", [])}
    return [host for host in groups.get("mesos_slave", []) if host in trusted]


def needs_acceptance(roles: Any, variables: Mapping[str, Any]) -> bool:
    """Return whether a colocated agent runs teams' tasks without the user's consent.

    `roles` may be untemplated, because the lookup of a role's secret would generate a missing password.
    """
    entries = roles.values() if isinstance(roles, Mapping) else ()
    if not any(isinstance(role, Mapping) and role.get("logins") for role in entries):
        return False
    try:
        return not read(variables, ACCEPTED)
    except InvalidValueError:
        return False  # check_types reports it
