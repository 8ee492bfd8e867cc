# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Select the machines on which a playbook takes and releases the lock."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import list_unreachable_hosts

Groups = Mapping[str, list[str]]
# The registered results of lock.yml and of acquire_early.yml in playbooks/plays/tasks.
LOCK, EARLY_LOCK = "__aurora_cluster_lock", "__aurora_cluster_early_lock"


def _list_members(groups: Groups) -> set[str]:
    return {host for component in ENSEMBLES for host in groups.get(component, [])}


def _list_hosts_with(hostvars: Any, groups: Groups, variable: str) -> list[str]:
    return [host for host in groups.get("aurora_cluster", []) if raw(hostvars, host).get(variable)]


def lock_hosts(hostvars: Any, groups: Groups, variable: str) -> list[str]:
    """Return the hosts that hold the lock, among the hosts that have the variable set.

    Ensemble members are preferred, because there are few. If no member has the variable set, all of these hosts hold the lock.
    """
    there, few = _list_hosts_with(hostvars, groups, variable), _list_members(groups)
    return [host for host in there if host in few] or there


def list_early_holders(_hostvars: Any, groups: Groups) -> list[str]:
    """Return the machines that a waiting run locks, in that order: the first machine, and the members of the ensembles."""
    first, *others = groups["aurora_cluster"]
    members = _list_members(groups)
    return [first, *(host for host in others if host in members)]


def list_hosts_to_unlock(hostvars: Any, groups: Groups) -> list[str]:
    """Return the hosts of the last play. A run that has waited holds the lock even if it had nothing to do."""
    return _list_hosts_with(hostvars, groups, LOCK) or lock_hosts(hostvars, groups, EARLY_LOCK)


def list_other_holders(hostvars: Any, groups: Groups, present: list[str]) -> list[str]:
    """Return the machines that may hold this run's lock, except the machines that are `present` in the play and release it themselves."""
    holders = _list_hosts_with(hostvars, groups, LOCK)
    released = set(holders).intersection(present)
    if holders:
        holders.append(groups["aurora_cluster"][0])
    for host in _list_hosts_with(hostvars, groups, EARLY_LOCK)[:1]:
        answers = raw(hostvars, host)[EARLY_LOCK].get("results", [])
        holders += [answer["__holder"] for answer in answers if answer.get("acquired")]
    return [host for host in dict.fromkeys(holders) if host not in released]


def list_lost_hosts(_hostvars: Any, groups: Groups) -> list[str]:
    """Return the machines that may have become unreachable during a task."""
    lost = list_unreachable_hosts()
    return [host for host in groups["aurora_cluster"] if lost is None or host in lost]
