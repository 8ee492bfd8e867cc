# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell whether ZooKeeper's servers have one history. Emptied servers can have begun a second one without the others.

Each transaction has the time of its leader's wall clock. So equal and unequal times of one zxid are proof, but the order of times is not.
Of two histories, only the operator knows the right one.
"""

from __future__ import annotations

import datetime
from collections.abc import Collection, Mapping

from ansible_collections.aurora.cluster.plugins.module_utils._stored.history import History


def _index_times(history: History) -> dict[int, int]:
    return {known[0]: known[1] for known in (history.first, *history.samples, history.last) if known}


def is_one_history(one: History, other: History) -> bool | None:
    """Return whether the zxids that both servers are known to have are the same transactions; None without such a zxid."""
    if not one.last or not other.last:
        return None
    own, others = _index_times(one), _index_times(other)
    shared = own.keys() & others.keys()
    return all(own[zxid] == others[zxid] for zxid in shared) if shared else None


def _seems_younger(young: History, old: History) -> bool:
    """With right clocks, a later transaction of one history has a higher number."""
    return bool(young.first and old.last) and young.first[0] <= old.last[0] and young.first[1] > old.last[1]


def may_differ(one: History, other: History) -> bool:
    verdict = is_one_history(one, other)
    return (_seems_younger(one, other) or _seems_younger(other, one)) if verdict is None else not verdict


def list_begun_anew(histories: Mapping[str, History], serving: Collection[str]) -> list[str]:
    """Return the servers that serve in an older epoch than another server has stored. In one history, epochs only rise."""
    stored = [history.position >> 32 for host, history in histories.items() if host not in serving and history.written]
    return [host for host in serving if 0 < histories[host].epoch < max(stored, default=0)]


def _describe_transaction(transaction: list[int]) -> str:
    moment = datetime.datetime.fromtimestamp(transaction[1] // 1000, datetime.UTC)
    return f"{transaction[0]:#x} of {moment:%F %T} UTC"


def find_doubts(histories: Mapping[str, History], serving: Collection[str], spare: int) -> dict[str, str]:
    """Return host -> what was seen of each server that does not serve and may be the survivor of another history."""
    doubts = {}
    for host, own in histories.items():
        if host in serving or own.damaged or not own.last:
            continue
        verdicts = {name: is_one_history(own, other) for name, other in histories.items() if name != host}
        alike = {host, *filter(verdicts.get, verdicts)}
        if len(alike) > spare or alike.intersection(serving):
            continue
        for name, verdict in verdicts.items():
            other = histories[name]
            if verdict is False:
                doubts[host] = f"has another history than {name}: they have different transactions with the same number"
            elif verdict is None and _seems_younger(other, own):
                doubts[host] = (
                    f"may have another history than {name}, or a clock was wrong: its last transaction is "
                    f"{_describe_transaction(own.last)}, but {name} begins with {_describe_transaction(other.first)}"
                )
    return doubts
