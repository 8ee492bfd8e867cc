# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which members of an ensemble hold the cluster's data. Pure, like the rest of the plan.

A member that was not inspected, or whose disk cannot be read, may hold the data. It never counts as lost.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_program import EMBEDDED
from ansible_collections.aurora.cluster.plugins.module_utils._stored.history import History
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import resize
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.turns import is_healthy

Looks = dict[str, dict[str, Any]]  # host -> what component_facts has seen of one component


@dataclass
class Loss:
    """Who holds the state of one ensemble, and who has lost it."""

    emptied: list[str]  # these have no state, or only a state that began after the loss
    damaged: dict[str, str]  # host -> the file that its daemon cannot start with
    survivors: list[str]  # the newest first
    majority_lost: bool  # whether too few members are left for the others to join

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


def _began_anew(seen: Mapping[str, Any], witness: Mapping[str, Any]) -> bool:
    """Return whether a ZooKeeper server has a second history, which emptied servers began without the witness."""
    own, other = get_history(seen), get_history(witness)
    if is_healthy(witness) or not other.written:
        return False
    if is_healthy(seen) and 0 < own.epoch < other.position >> 32:
        return True
    if not own.first or not other.last:
        return False
    # In one history, a later transaction has a higher number.
    (first_zxid, first_time), (last_zxid, last_time) = own.first, other.last
    return first_zxid <= last_zxid and first_time > last_time


def _list_emptied(component: str, looks: Looks, spare: int) -> list[str]:
    """Return the members without the ensemble's history. An ensemble that has never run has lost nothing."""
    histories = {host: get_history(seen) for host, seen in looks.items()}
    deployed = [host for host, seen in looks.items() if seen["settings"] is not None]
    witnesses = [host for host, history in histories.items() if history.written or history.damaged]
    # Schedulers get their first state before any has settings, and a ZooKeeper server before its start. Masters write their own.
    has_begun = bool(witnesses) or (component == "aurora_scheduler" and bool(deployed))
    emptied = []
    for host, history in histories.items():
        had_state = has_begun or (component == "zookeeper" and _was_started(looks[host]))
        if (history.votes is False and had_state and not history.damaged) or any(
            _began_anew(looks[host], looks[witness]) for witness in witnesses if witness != host
        ):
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
    damaged, positions = {}, {}
    for host, seen in looks.items():
        history = get_history(seen)
        if host in emptied:
            continue
        if history.damaged and not is_healthy(seen):
            damaged[host] = history.damaged
        # The embedded scheduler keeps its jobs in ZooKeeper, so its log has no entries.
        elif history.votes and not history.damaged and (history.position or seen.get("kind") == EMBEDDED):
            positions[host] = history.position
    survivors = sorted(positions, key=lambda host: -positions[host])
    return Loss(emptied, damaged, survivors, majority_lost=len(emptied) + len(damaged) > max(spare, 0))


def find_losses(looks: Mapping[str, Looks], groups: Mapping[str, list[str]]) -> dict[str, Loss]:
    """Return component -> loss of each ensemble in which a member has lost its state. looks: component -> host -> look."""
    judged = {name: judge_ensemble(name, looks.get(name, {}), groups.get(name, [])) for name in ENSEMBLES}
    return {name: loss for name, loss in judged.items() if loss.lost}
