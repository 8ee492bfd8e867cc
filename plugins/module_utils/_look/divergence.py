# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out whether ZooKeeper's servers have different data, by their numbers of znodes after the same transaction."""

from __future__ import annotations

import time
from collections.abc import Callable

DIVERGED = "the ZooKeeper servers have different data"
UNCOMPARED = "The ZooKeeper servers were never at the same transaction, so their data was not compared. Run again when the clients write less."
PATIENCE = 3  # seconds to wait for a moment between the clients' writes
PAUSE = 0.02
LASTING = 1  # seconds for which the same difference must show


def _select_serving(answers: dict[str, dict]) -> dict[str, dict]:
    return {host: said for host, said in answers.items() if said["healthy"] and said.get("nodes") and "zxid" in said}


def _compare_once(answers: dict[str, dict]) -> str | None:
    """Return how the servers differ, "" if they agree, or None if they are at different transactions."""
    # Until the first write, a new leader reports the beginning of its epoch, and its followers report their last transaction.
    opened = max((said["zxid"] for said in answers.values() if said["zxid"] % 2**32 == 0), default=0)
    alike: dict[tuple[str, int], dict[str, int]] = {}  # versions differ in their own znodes
    for host, said in answers.items():
        alike.setdefault((said["version"], max(said["zxid"], opened)), {})[host] = said["nodes"]
    for counts in alike.values():
        if len(set(counts.values())) > 1:
            return f"{DIVERGED}: " + ", ".join(f"{host} has {count} znodes" for host, count in counts.items())
    versions = {version for version, _zxid in alike}
    return "" if len(alike) == len(versions) else None


def _list_surpluses(answers: dict[str, dict]) -> tuple[int, ...]:
    """Return how many znodes each server has more than the smallest. Clients change the counts, but not a real difference."""
    counts = [said["nodes"] for said in answers.values()]
    return tuple(count - min(counts) for count in counts)


def find_divergence(answers: dict[str, dict], ask: Callable[[str], dict], known: str | None = "") -> str | None:
    """Return how the servers that serve differ, "" if they agree, or None if the writes did not pause.

    known: an earlier result. A difference holds until the servers are seen to agree.
    A server reads its zxid and its count one after the other, so a write can fake a difference. The same difference must therefore last.
    """
    deadline = time.monotonic() + PATIENCE
    sightings: dict[tuple[int, ...], list[float]] = {}
    serving = _select_serving(answers)
    while (result := _compare_once(serving)) != "":
        now = time.monotonic()
        if result:
            times = sightings.setdefault(_list_surpluses(serving), [])
            times.append(now)
            if len(times) >= 3 and now - times[0] >= LASTING:
                return result
        # A suspicion gets more time.
        if now > deadline + (2 * PATIENCE if sightings else 0):
            return known or None
        time.sleep(PAUSE)
        serving = _select_serving({host: ask(host) for host in serving})
    return ""
