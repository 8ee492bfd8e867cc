# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plan a restore: whose state each ensemble gets, and what is lost. Pure, like the rest of the plan."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, ENSEMBLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import resize, states
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.histories import may_differ
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.last_copy import find_danger
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.losses import (
    Looks,
    Loss,
    count_quorum,
    get_history,
    has_data_only_in_memory,
    judge_ensemble,
    list_holders,
    rank_survivor,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.new_members import too_many
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.recovery_terms import (
    FROM_BACKUP,
    Groups,
    Recovery,
    Request,
    explain_lost_majority,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import SAME
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.turns import is_healthy
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.ways_out import CHOOSE_HISTORY


def needs_backup(component: str, looks: Looks, group: list[str]) -> bool:
    """Return whether the restore of a backup must include an ensemble, because it has lost too much state to continue.

    An empty member does not vote until it has copied the state, so a majority with state is enough.
    """
    loss = judge_ensemble(component, looks, group)
    if component != "mesos_master" and loss.majority_lost and loss.newest:
        return False  # the survivor has newer jobs than the backup
    holding = [host for host in group if looks.get(host, {}).get("state")]
    return len(holding) < resize.majority(len(group)) or loss.majority_lost


def _check_gone(looks: dict[str, Looks], groups: Groups, request: Request) -> list[str]:
    """Return refusals unless each machine with a daemon is either in the run or confirmed as gone."""
    if request.gone and not request.survivor:
        return [
            "restore_gone works only if restore_from names a machine. For a backup, replace the lost machines first."
        ]
    left_out = {host for component in looks for host in groups.get(component, []) if host not in looks[component]}
    refusals = []
    if unconfirmed := sorted(left_out.difference(request.gone)):
        refusals.append(f"--limit leaves out {', '.join(unconfirmed)}. Leave out only the machines in restore_gone.")
    if present := [host for host in request.gone if host not in left_out]:
        refusals.append(
            f"restore_gone names {', '.join(present)}. Name only machines of the cluster that --limit leaves out."
        )
    for component in ENSEMBLES:
        if (group := groups.get(component)) and len(looks[component]) < count_quorum(
            component, looks[component], group
        ):
            refusals.append(f"{component}: too few members are left for a quorum. Replace the lost machines first.")
    return refusals


def choose_source(loss: Loss, looks: Looks, named: str) -> str:
    """Return the newest survivor with the fewest holes. The operator may name an equal one, or any if the best has holes."""
    if named not in loss.survivors:
        return loss.newest
    best = loss.newest
    if loss.doubted:  # the name chooses the history, because the positions of two histories say nothing
        best = next(
            host for host in loss.survivors if not may_differ(get_history(looks[host]), get_history(looks[named]))
        )
    is_whole = get_history(looks[best]).holes == 0
    return best if is_whole and rank_survivor(looks[named]) != rank_survivor(looks[best]) else named


def _describe_state(component: str, seen: Mapping[str, Any]) -> str:
    history = get_history(seen)
    place = f"zxid {history.position:#x}" if component == "zookeeper" else f"position {history.position}"
    words = "damaged" if history.damaged else place if history.position else "empty"
    return f"{words}, serving" if is_healthy(seen) else words


def _describe_copy(component: str, source: str, members: Looks, loss: Loss) -> list[str]:
    """Return what a survivor's state would replace, and what it lacks."""
    named = {host: f"{host} ({_describe_state(component, seen)})" for host, seen in members.items()}
    lines = [f"{component}: the state of {named.pop(source)} would replace that of {', '.join(named.values())}."]
    lines += [f"{host} {doubt}." for host, doubt in loss.doubted.items()]
    if (holes := get_history(members[source]).holes) != 0:
        found = "could not be checked for holes" if holes is None else f"has holes: it lacks {holes} of its entries"
        others = [host for host in loss.survivors if host != source]
        choice = f"name {' or '.join(others)} in restore_from, or " if others else ""
        lines.append(
            f"The log of {source} {found}. With holes, no member may be able to lead. Instead, you can {choice}restore a backup."
        )
    return lines


def _plan_copy(
    component: str, looks: dict[str, Looks], group: list[str], loss: Loss, named: str, recovery: Recovery
) -> str:
    """Give all members the state of one survivor. Return the obstacle, or ""."""
    members = {host: seen for host, seen in looks[component].items() if host in group}
    if loss.doubted and named not in loss.survivors:
        return f"{'; '.join(f'{host} {doubt}' for host, doubt in loss.doubted.items())}. {CHOOSE_HISTORY}"
    if not loss.newest:
        return str(explain_lost_majority(component, loss))
    if unread := [host for host, seen in members.items() if get_history(seen).votes is None]:
        return f"cannot tell how new the state of {', '.join(unread)} is. {FROM_BACKUP}"
    if outside := too_many(members, group, list(states.still_there(component, looks, group))):
        return f"{outside}. Stop the members outside the group, wait a minute, and run this again."
    recovery.sources[component] = choose_source(loss, members, named)
    recovery.costs += _describe_copy(component, recovery.sources[component], members, loss)
    return resize.directory_mismatch(members)


def _plan_bystander(component: str, looks: dict[str, Looks], group: list[str], loss: Loss, recovery: Recovery) -> str:
    """Plan for an ensemble that keeps its state, but stops with the others. Return the obstacle, or ""."""
    members = {host: seen for host, seen in looks[component].items() if host in group}
    dangers = {host: find_danger(component, host, members, group) for host in members if host not in loss.lost}
    endangered = [host for host, danger in dangers.items() if danger]
    if not endangered:
        return ""
    # A stopped server may be unable to start. A replica's copy would pass its holes on.
    usable = list_holders(component, members, group) if component == "zookeeper" else set(group).difference(loss.lost)
    if len(set(usable).difference(endangered)) >= count_quorum(component, members, group):
        recovery.set_aside[component] += endangered
        return resize.within(members[endangered[0]]["directories"])
    if loss.newest:
        del recovery.set_aside[component]
        return _plan_copy(component, looks, group, loss, "", recovery)
    for host in endangered:
        history = get_history(members[host])
        only_lacks_end = history.damaged.endswith("log.*") and not history.has_gap
        if not only_lacks_end:  # a confirmation accepts the stop, but the member must also be able to start
            return f"{host} {dangers[host]}"
    return ""


def _describe_memory(looks: dict[str, Looks]) -> list[str]:
    return [
        f"{component} on {host} has its data only in memory, and would lose that copy."
        for component in ENSEMBLES
        for host, seen in looks.get(component, {}).items()
        if has_data_only_in_memory(component, seen)
    ]


def _check_survivor(named: str, sources: Mapping[str, str], losses: Mapping[str, Loss], needless: bool) -> list[str]:
    if named in sources.values():
        return []
    for component, source in sources.items():
        has = (
            f"an older or less complete state of {component} than {source}"
            if named in losses[component].survivors
            else ""
        )
        return [
            f"restore_from names {named}, which has {has or f'no usable state of {component}'}. Use -e restore_from={source}."
        ]
    # After an interrupted restore, all members have the state and only need to start.
    if needless or not any(named in loss.survivors for loss in losses.values()):
        return [
            f"No ensemble has lost its majority, so there is nothing to restore from {named}. Run aurora.cluster.status."
        ]
    return []


def _list_unchanged_agents(looks: dict[str, Looks]) -> list[str]:
    """Return the agents that serve, and would start again just as they are."""
    return [
        host
        for host, seen in looks.get("mesos_slave", {}).items()
        if is_healthy(seen) and not any(daemon["differs"] for daemon in seen["daemons"].values())
    ]


def _list_unchanged_units(looks: dict[str, Looks], groups: Groups) -> dict[str, list[str]]:
    """Return the ensembles' units of each host, if all members serve and would start again just as they are. Otherwise return none."""
    units: dict[str, list[str]] = {}
    for component in ENSEMBLES:
        for host in groups.get(component, []):
            seen = looks[component].get(host)
            if not seen or not is_healthy(seen) or not seen["state"] or get_history(seen).damaged:
                return {}
            if states.member_row(component, host, seen, True, "").state != SAME:
                return {}
            units.setdefault(host, []).append(COMPONENTS[component].units[0])
    return units


def plan_restore(looks: dict[str, Looks], groups: Groups, request: Request) -> Recovery:
    recovery = Recovery(refusals=_check_gone(looks, groups, request))
    if recovery.refusals:
        return recovery
    losses = {
        name: judge_ensemble(name, looks[name], groups[name], request.gone) for name in ENSEMBLES if groups.get(name)
    }
    recovery.lost = [component for component, loss in losses.items() if loss.majority_lost]
    unserved = []
    for component, loss in losses.items():
        group = groups[component]
        members = {host: seen for host, seen in looks[component].items() if host in group}
        if sum(map(is_healthy, members.values())) < resize.majority(len(group)):
            unserved.append(component)
        if not request.survivor and (component in request.components or needs_backup(component, members, group)):
            continue
        if not loss.majority_lost and not loss.doubted:
            recovery.set_aside[component] = [
                host for host in loss.lost if host in loss.damaged or members.get(host, {}).get("state")
            ]
        elif obstacle := _plan_copy(component, looks, group, loss, request.survivor, recovery):
            recovery.refusals.append(f"{component}: {obstacle}")
    if request.survivor and not recovery.refusals:
        # A restore that was interrupted after the schedulers' start has not ended the stray tasks.
        recovery.only_finishes = not unserved and not recovery.sources
        needless = recovery.only_finishes and any(recovery.set_aside.values())  # that is a case for restart_reinit
        if request.resumes and (needless or request.new_secrets):  # other playbooks refuse to run
            recovery.only_finishes = False
        if recovery.sources or not request.resumes:
            recovery.refusals = _check_survivor(request.survivor, recovery.sources, losses, needless)
    if not recovery.only_finishes:
        for component in list(recovery.set_aside):
            if obstacle := _plan_bystander(component, looks, groups[component], losses[component], recovery):
                recovery.refusals.append(f"{component}: {obstacle}")
        recovery.costs += _describe_memory(looks)
        recovery.unchanged_agents = [] if request.new_secrets else _list_unchanged_agents(looks)
        is_whole = not recovery.lost and not recovery.sources and not any(recovery.set_aside.values())
        # An older registry may lack agents. They must register before a scheduler asks for their tasks.
        if is_whole and not request.new_secrets and "mesos_master" not in request.components:
            recovery.unchanged_units = _list_unchanged_units(looks, groups)
    return recovery
