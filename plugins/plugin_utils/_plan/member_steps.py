# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write into each row of an ensemble the steps that change the member. Pure, like the rest of the plan.

roles/_common/tasks/rollout/ensemble_member.yml runs the steps, and decides nothing.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look.log_members import MEMBERS
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.difference import is_harmless
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.losses import (
    Looks,
    count_quorum,
    get_history,
    has_data_only_in_memory,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.recovery import plan_recovery
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.recovery_terms import Groups, Recovery, Request, Rows
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.resize import majority
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import (
    INSTALL,
    NEW,
    REPAIR,
    RESTART,
    START,
    TURN_HALT,
    TURN_JOIN,
    TURN_ROLL,
    TURN_START,
    TURN_STILL,
    MemberSteps,
    QuorumCheck,
    Row,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.turns import is_healthy, is_silent

DEPLOY = "_deploy"


def make_quorum_check(
    host: str, group: list[str], needs: Collection[str] = (), excuses: bool = False
) -> QuorumCheck | None:
    """The filter _quorum_check: return the check before a member stops or joins. needs: members that must all be healthy."""
    others = list(needs) or [other for other in group if other != host]
    need = len(others) if needs else min(majority(len(group)), len(others))  # of two members, one is never a majority
    return QuorumCheck(others=others, need=need, excuses=excuses and not needs) if others else None


def _list_preparations(row: Row, entry: str) -> list[str]:
    if entry != DEPLOY:
        return []
    return ["install", "configure"] if row.state in (NEW, INSTALL) else ["configure"]


def _choose_steps(row: Row, seen: Mapping[str, Any], group: list[str], recovery: Recovery, entry: str) -> MemberSteps:
    component, host, phase = row.component, row.host, row.turn
    in_memory, is_planned = has_data_only_in_memory(component, seen), row.state in (RESTART, INSTALL, NEW)
    steps = MemberSteps(keeps_running=in_memory and not is_planned, unchecked=not phase)
    # Before the new certificate is written: the next run could not tell that a running daemon still has the expired one.
    steps.stops = phase == TURN_STILL and row.expired and seen["answer"] is not None
    if phase == TURN_HALT:
        steps.halts = f"{host}: {component} was not changed ({row.reason}). aurora.cluster.status prints the remedy."
    elif host in recovery.unstarted.get(component, []):
        steps.prepares, steps.stays_stopped = _list_preparations(row, entry), True
    elif phase:
        # So a new release can write its files while another member is down.
        only_writes = row.state in (REPAIR, START) and (phase, entry) == (TURN_ROLL, DEPLOY) and is_harmless({**seen})
        if phase in (TURN_ROLL, TURN_JOIN) and not only_writes:
            steps.quorum_check = make_quorum_check(host, group, row.needs, excuses=phase == TURN_ROLL and not in_memory)
        steps.sets_aside = host in recovery.set_aside.get(component, [])
        if entry == DEPLOY and seen.get("differs", {}).get(MEMBERS) == "content":
            steps.writes_first = [MEMBERS]  # or this master would ignore a new one
        steps.entry = entry
        steps.restarts = entry != DEPLOY or (phase == TURN_ROLL and is_planned and get_history(seen).lacks_writes)
    return steps


def _start_stopped_first(rows: Rows, by_host: Mapping[str, MemberSteps], looks: Looks) -> None:
    """Let ZooKeeper elect a leader before running servers restart. Without one, nobody can tell what they have only in memory."""
    starting = [row for row in rows if row.turn == TURN_START and by_host[row.host].entry]
    stopped = [row for row in starting if not looks[row.host]["answer"] and get_history(looks[row.host]).votes]
    running = [row for row in starting if looks[row.host]["answer"] and row.state in (RESTART, INSTALL)]
    if not stopped or not running or any(map(is_healthy, looks.values())):
        return
    for row in stopped:
        by_host[row.host].prepares = [*_list_preparations(row, by_host[row.host].entry), "service"]
    for row in running:
        by_host[row.host].awaits_leader = True


def _compare_before_start(rows: Rows, by_host: Mapping[str, MemberSteps], looks: Looks, group: list[str]) -> None:
    """Let no ZooKeeper server join a majority that --limit hides. That majority may have begun another history."""
    unseen = [host for host in group if host not in looks]
    compared = [host for host, seen in looks.items() if get_history(seen).last]
    if len(compared) >= majority(len(group)):
        return
    for row in rows:
        steps = by_host[row.host]
        if row.turn == TURN_START and get_history(looks[row.host]).last and not steps.stays_stopped:
            steps.compares_with = unseen


def _wait_for_no_hanging(
    component: str, rows: Rows, by_host: Mapping[str, MemberSteps], looks: Looks, group: list[str]
) -> None:
    """Let no member wait for a quorum that only the restart of hanging members can bring."""
    hanging = [row for row in rows if row.turn == TURN_ROLL and is_silent(looks[row.host])]
    if not hanging:
        return
    voters = 0
    for host, seen in looks.items():
        history = get_history(seen)
        is_whole = (
            history.votes is not False and not history.damaged and not (host in by_host and by_host[host].stays_stopped)
        )
        voters += not is_silent(seen) and (is_whole or has_data_only_in_memory(component, seen))
    lacking = count_quorum(component, looks, group) - voters
    starting = [row for row in rows if row.turn == TURN_START] if lacking > 0 else []
    for row in starting + hanging[: max(min(lacking, len(hanging)) - 1, 0)]:
        steps = by_host[row.host]
        if steps.entry:
            steps.prepares, steps.entry, steps.unchecked = [*_list_preparations(row, steps.entry), "service"], "", True


def _has_only_entry(steps: MemberSteps) -> bool:
    checks = steps.halts or steps.compares_with or steps.quorum_check
    changes = steps.stops or steps.sets_aside or steps.prepares or steps.awaits_leader
    return bool(steps.entry) and not checks and not changes


def finish_plan(
    rows: Rows,
    looks: dict[str, Looks],
    groups: Groups,
    request: Request,
    operation: str = "",
    restarted: Collection[str] = (),
) -> Recovery:
    """Apply the safety rules to the rows of states.plan, and add the members' steps. restarted: the components that restart as they are."""
    recovery = plan_recovery(rows, looks, groups, operation, request)
    for component in filter(looks.get, ENSEMBLES):
        members, group = looks[component], groups.get(component, [])
        own = [row for row in rows if row.component == component and row.host in members]
        entry = "restart" if component in restarted and component not in recovery.reconfigured else DEPLOY
        by_host = {row.host: _choose_steps(row, members[row.host], group, recovery, entry) for row in own}
        if operation != "resize":  # its members count differently until the end
            _wait_for_no_hanging(component, own, by_host, members, group)
            if component == "zookeeper":
                _start_stopped_first(own, by_host, members)
                _compare_before_start(own, by_host, members, group)
        # All or none: Ansible runs different includes one after another, so the first members would wait in vain for a quorum.
        only_enter = all(map(_has_only_entry, by_host.values()))
        for row in own:
            row.steps = by_host[row.host]
            row.steps.only_enters = only_enter
    return recovery


def describe_pauses(rows: Rows, groups: Groups) -> list[str]:
    """Return a line for the plan if a restart must interrupt an ensemble."""
    restarting = {row.component for row in rows if row.turn == TURN_ROLL and row.state in (RESTART, INSTALL)}
    small = [component for component in ENSEMBLES if component in restarting and len(groups.get(component, [])) < 3]
    return [f"Too few members to serve while one is stopped: {', '.join(small)}."] if small else []
