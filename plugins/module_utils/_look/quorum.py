# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether a member may stop or join at this moment."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look.ask import READS_REGISTRY


def is_out_of_service(answer: Mapping[str, Any]) -> bool:
    """Return whether a member is known not to serve. A member that denies access, or whose name is unknown, may serve others."""
    if answer["mode"] in ("silent", "unknown"):
        return bool(answer.get("timed_out"))
    return not answer["healthy"]


def costs_no_quorum(daemon: str, own: Mapping[str, Any], others: Collection[Mapping[str, Any]], quorum: int) -> bool:
    """Return whether no working quorum depends on a member. Otherwise, two members that hang could never be restarted."""
    if not is_out_of_service(own):
        return False
    empty = sum(answer.get("votes") is False for answer in others)  # the replicas count these too
    for answer in others:
        if is_out_of_service(answer):
            continue
        # A ZooKeeper server serves only in a quorum, and without this member the others are too few.
        if not answer["healthy"] or daemon == "zookeeper":
            return False
        # A follower does not know whether its leader serves, but a leader that answers reports that itself.
        leader_is_out = answer["mode"] == "follower" and own["mode"] == "leader"
        if answer.get("replicas", 0) - empty >= quorum and not leader_is_out:
            return False
    return True


def awaits_registry(answers: Collection[Mapping[str, Any]], need: int) -> bool:
    """Return whether enough members will be healthy as soon as the elected master has read its registry."""
    healthy = sum(answer["healthy"] for answer in answers)
    return healthy + 1 == need and any(answer["message"] == READS_REGISTRY for answer in answers)


def keeps_quorum(daemon: str, own: Mapping[str, Any] | None, others: Collection[Mapping[str, Any]], need: int) -> bool:
    """Return whether a member may have its turn. own: its answer, if it may restart while no quorum works."""
    if sum(answer["healthy"] for answer in others) >= need:
        return True
    return own is not None and costs_no_quorum(daemon, own, others, need)
