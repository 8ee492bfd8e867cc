# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell roles/_common/tasks/rollout which members change together, and in which sequence the others follow. Pure, like the rest of the plan."""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES, SERVICES
from ansible_collections.aurora.cluster.plugins.module_utils._look.ask import LEADING
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import is_local
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.batches import split_batches
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import (
    NEW,
    TURN_HALT,
    TURN_JOIN,
    TURN_RENEW,
    TURN_ROLL,
    TURN_START,
    TURN_STILL,
    TURN_WRITE,
    Row,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.turns import is_healthy, is_silent, list_expired

# `write` touches no daemon, and `start` changes members together. `join` and `roll` go in batches, and only `roll` stops a serving member.
WRITE, START, JOIN, ROLL = "write", "start", "join", "roll"
PHASES = {
    TURN_WRITE: WRITE,
    TURN_START: START,
    TURN_STILL: START,
    TURN_JOIN: JOIN,
    TURN_HALT: JOIN,
    TURN_ROLL: ROLL,
    TURN_RENEW: ROLL,
}


def find_phase(row: Row) -> str:
    """Return the phase of the rollout that changes a member, or "" if none does."""
    if row.component in SERVICES and row.turn and row.state != NEW:
        return ROLL  # a load balancer may answer requests although it is not healthy
    return PHASES.get(row.turn, "")


def describe_rollout(rows: list[Row], restarted: Collection[str] = ()) -> dict[str, Any]:
    """Return the part of a plan that the rollout reads, by component and host: each agent's task would take long to search the rows.

    restarted: the components that restart as they are.
    """
    phases: dict[str, dict[str, str]] = {}
    steps: dict[str, dict[str, dict[str, Any]]] = {}
    for row in rows:
        phases.setdefault(row.component, {})[row.host] = find_phase(row)
        if row.steps:
            steps.setdefault(row.component, {})[row.host] = vars(row.steps)
    return {"phases": phases, "steps": steps, "restarted": list(restarted)}


def list_batches(rows: list[Row], hostvars: Mapping[str, Any], serial: Any = 1) -> list[list[str]]:
    """Return the batches of one component: members that hang, joining members, the other members, and the leader.

    A member can join only a quorum, and no healthy member stops while another is missing.
    In a resize, joining members come last, because the other members must be configured for them first.
    """
    resizes = any(row.needs for row in rows if row.turn == TURN_ROLL)

    def rank_row(row: Row) -> float:
        if row.turn == TURN_ROLL:
            return rank_member(hostvars[row.host], row.component)
        return math.inf if resizes or row.turn == TURN_HALT else 0.5

    waiting = [row for row in rows if find_phase(row) in (JOIN, ROLL)]
    # Every agent may have a local balancer. Its reload interrupts nothing, so all follow the first together.
    local = dict.fromkeys(
        row.host for row in waiting if row.component == "cluster_balancer" and is_local(hostvars[row.host])
    )
    others = [row.host for row in sorted(waiting, key=rank_row) if row.host not in local]
    return split_batches(list(local), [1, "100%"]) + split_batches(others, serial)


def rank_member(host: Mapping[str, Any], component: str) -> int:
    """Return a member's place in a rolling update. No healthy member can stop while the quorum lacks an unhealthy one."""
    seen = host["ansible_facts"][f"aurora_cluster_{component}"]
    if component in ENSEMBLES and (not is_healthy(seen) or list_expired(component, seen)):
        return 0 if is_silent(seen) else 1
    return 3 if leads(host, component) else 2


def leads(host: Mapping[str, Any], component: str) -> bool:
    answer = host["ansible_facts"][f"aurora_cluster_{component}"]["answer"]
    return bool(answer) and answer["mode"] in LEADING
