# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which members of an ensemble hold the cluster's data. Pure, like the rest of the plan.

A member that was not inspected, or whose disk cannot be read, may hold the data. It never counts as lost.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_program import EMBEDDED
from ansible_collections.aurora.cluster.plugins.module_utils._stored.history import History
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import resize
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.histories import find_doubts, list_begun_anew
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.mounts import get_mounts
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.turns import is_healthy

Looks = dict[str, dict[str, Any]]  # host -> what component_facts has seen of one component


@dataclass
class Loss:
    """Who holds the state of one ensemble, and who has lost it."""

    emptied: list[str]  # these have no state, or only a state that began after the loss
    damaged: dict[str, str]  # host -> the file that its daemon cannot start with
    survivors: list[str]  # the newest first, and of these the one with the fewest holes
    majority_lost: bool  # whether too few members are left for the others to join
    doubted: dict[str, str] = field(default_factory=dict)  # survivor -> why its history may be another
    unknown: list[str] = field(default_factory=list)  # these were not inspected, or their disks cannot be read

    @property
    def lost(self) -> list[str]:
        return [*self.emptied, *self.damaged]

    @property
    def newest(self) -> str:
        """The survivor to restore from, or "" if only a backup can help."""
        return self.survivors[0] if self.survivors else ""


def get_history(seen: Mapping[str, Any]) -> History:
    return History(**seen.get("history") or {})


def find_damaged_file(seen: Mapping[str, Any]) -> str:
    """Return the file with which a member could not start, or "". A running member serves from its memory meanwhile."""
    damaged = get_history(seen).damaged
    needs_no_snapshot = (seen.get("answer") or {}).get("version", "").startswith("3.4.")
    return "" if needs_no_snapshot and damaged.endswith("snapshot.*") else damaged


def _was_started(seen: Mapping[str, Any]) -> bool:
    return seen["settings"] is not None and any(daemon["enabled"] for daemon in seen["daemons"].values())


def is_new_ensemble(looks: list[Mapping[str, Any]], group: list[str]) -> bool:
    """The filter _is_new_ensemble: return whether ZooKeeper's servers may vote without data, because none has any."""
    if len(group) < 2 or any(seen["state"] is not False for seen in looks):
        return False
    return len(looks) == len(group)


def has_data_only_in_memory(component: str, seen: Mapping[str, Any]) -> bool:
    """Return whether a member works with data that it provably could not read again."""
    answer = seen["answer"]
    if not answer or seen.get("kind") == EMBEDDED:
        return False
    if is_healthy(seen):
        return bool(find_damaged_file(seen) or (answer.get("votes") and get_history(seen).votes is False))
    # ZooKeeper keeps its data while it waits for a quorum. It does not answer before it has read its files.
    daemon = next(iter(seen["daemons"].values()))
    has_started = daemon.get("hangs") or (answer["mode"] == "none" and not daemon.get("just_restarted"))
    return component == "zookeeper" and bool(has_started and find_damaged_file(seen))


def _votes_from_memory(component: str, seen: Mapping[str, Any]) -> bool:
    """Return whether a damaged server has whole data for the next election. With a gap, it may have started without some."""
    return (
        has_data_only_in_memory(component, seen) and seen["answer"]["mode"] == "none" and not get_history(seen).has_gap
    )


def rank_survivor(seen: Mapping[str, Any]) -> tuple[int, float]:
    history = get_history(seen)
    return -history.position, math.inf if history.holes is None else history.holes


def _list_emptied(component: str, looks: Looks, spare: int) -> list[str]:
    """Return the members without the ensemble's history. An ensemble that has never run has lost nothing."""
    histories = {host: get_history(seen) for host, seen in looks.items()}
    deployed = [host for host, seen in looks.items() if seen["settings"] is not None]
    witnesses = [host for host, history in histories.items() if history.written or history.damaged]
    # Schedulers get their first state before any has settings, and a ZooKeeper server before its start. Masters write their own.
    has_begun = bool(witnesses) or (component == "aurora_scheduler" and bool(deployed))
    emptied = list_begun_anew(histories, [host for host, seen in looks.items() if is_healthy(seen)])
    for host, history in histories.items():
        had_state = has_begun or (component == "zookeeper" and _was_started(looks[host]))
        if history.votes is False and had_state and not history.damaged:
            emptied.append(host)
    # A minority may have missed every write. A majority cannot.
    blank = [host for host, history in histories.items() if history.votes and not history.position]
    if len(blank) > spare and any(histories[host].written and not is_healthy(looks[host]) for host in witnesses):
        emptied += blank
    return [host for host in looks if host in emptied]


def count_quorum(component: str, looks: Looks, group: list[str]) -> int:
    return max(
        [resize.majority(len(group)), *(resize.wanted_quorum(component, seen, group) for seen in looks.values())]
    )


def _count_spare(component: str, looks: Looks, group: list[str]) -> tuple[Looks, int]:
    """Return the members that count, and how many of them may be lost. The newcomers of a resize have nothing to lose."""
    deployed = {host: seen for host, seen in looks.items() if seen["settings"] is not None}
    try:
        if waiting := resize.unsettled(component, deployed, group):
            return deployed, resize.counts(component, deployed[waiting[0]]) // 2
        return looks, len(group) - count_quorum(component, looks, group)
    except ValueError:  # a quorum that is no number
        return looks, len(group) // 2


def judge_ensemble(component: str, looks: Looks, group: list[str], gone: Collection[str] = ()) -> Loss:
    """Return who holds the state of one ensemble. looks may lack members, and may be {} for a member.

    gone: machines that will never come back, as the operator has confirmed.
    """
    inspected = {host: looks[host] for host in group if looks.get(host, {}).get("history")}
    looks, spare = _count_spare(component, inspected, group)
    emptied = _list_emptied(component, looks, spare) + [host for host in group if host in gone]
    histories = {host: get_history(seen) for host, seen in looks.items() if host not in emptied}
    serving = [host for host in histories if is_healthy(looks[host])]
    damaged, survivors = {}, []
    for host, history in histories.items():
        if history.damaged:
            if host not in serving and (serving or not _votes_from_memory(component, looks[host])):
                damaged[host] = history.damaged
        # The embedded scheduler keeps its jobs in ZooKeeper, so its log has no entries.
        elif history.votes and (history.position or looks[host].get("kind") == EMBEDDED):
            survivors.append(host)
    survivors.sort(key=lambda host: rank_survivor(looks[host]))
    majority_lost = len(emptied) + len(damaged) > max(spare, 0)
    unknown = [host for host in group if host not in emptied and histories.get(host, History()).votes is None]
    return Loss(emptied, damaged, survivors, majority_lost, find_doubts(histories, serving, len(group) // 2), unknown)


def list_holders(component: str, looks: Looks, group: list[str]) -> list[str]:
    """Return the members that serve the cluster's data."""
    serving = [host for host in group if host in looks and is_healthy(looks[host])]
    lost = judge_ensemble(component, looks, group).lost if serving else []
    return [host for host in serving if host not in lost]


def note_unreadable(seen: Mapping[str, Any]) -> dict[str, Any]:
    """Return a look as it would be if the daemon had already said then that it cannot read its state (_stored/damage.py)."""
    if get_mounts(seen).refusal:  # the state on an absent disk may be undamaged
        return dict(seen)
    history = get_history(seen)
    history.damaged = history.damaged or seen["directories"][0]
    return {**seen, "history": vars(history)}


def find_losses(looks: Mapping[str, Looks], groups: Mapping[str, list[str]]) -> dict[str, Loss]:
    """Return component -> loss of each ensemble in which a member has lost its state, or may have. looks: component -> host -> look."""
    judged = {name: judge_ensemble(name, looks.get(name, {}), groups.get(name, [])) for name in ENSEMBLES}
    return {name: loss for name, loss in judged.items() if loss.lost or loss.doubted}
