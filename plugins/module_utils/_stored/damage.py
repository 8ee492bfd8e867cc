# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Judge a member's stored history by what its daemon says. A busy member is not a damaged one."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._stored import leveldb
from ansible_collections.aurora.cluster.plugins.module_utils._stored.history import (
    METADATA,
    History,
    locate_replica,
    read_history,
)

FLUSH = 10  # seconds for which the disk of a serving ZooKeeper may stand still: the usual syncLimit
# Seconds for reading a replica's whole log. Only a restore needs the result.
WHILE_SERVING, IN_OUTAGE = 1, 30


def find_missing_logs(history: History, directories: list[str], served: int) -> str:
    """Return the logs of a ZooKeeper server if they lack a zxid that it has served, as after their deletion; otherwise ""."""
    begins_epoch = served % 2**32 == 0  # such a zxid belongs to no transaction
    if history.votes is None or begins_epoch or history.position >= served:
        return ""
    for _second in range(FLUSH):
        time.sleep(1)
        later = read_history("zookeeper", directories)
        if later.votes is None or (later.position > history.position and not later.damaged):
            return ""
    return str(Path(directories[-1], "version-2/log.*"))


def count_holes(replica: Path, seconds: float) -> int | None:
    """Return how many positions a replica lacks between its first and its last; None if that cannot be read in time."""
    deadline = time.monotonic() + seconds
    positions, truncated = set(), 0
    try:
        for entry in leveldb.read_entries(replica, only_ends=False):
            if time.monotonic() > deadline:
                return None
            if entry.is_deletion:  # Mesos deletes only the beginning of its log
                truncated = max(truncated, int(entry.key))
            elif entry.key != METADATA:
                positions.add(int(entry.key))
    except (OSError, ValueError, NotImplementedError):
        return None
    kept = [position for position in positions if position > truncated]
    return max(kept) - min(kept) + 1 - len(kept) if kept else 0


def judge_history(
    component: str, directories: list[str], answer: Mapping[str, Any], says_unreadable: Callable[[], bool]
) -> History:
    """Return what a member has stored. answer: {} if its daemon does not run. says_unreadable: asks the daemon's log."""
    history, serves = read_history(component, directories), answer.get("healthy")
    if history.damaged:
        return history
    if history.votes and not serves and says_unreadable():  # only the daemon reads all of its files
        history.damaged = directories[0]
    elif "zxid" in answer and answer["mode"] != "observer":  # an observer need not write
        history.damaged = find_missing_logs(history, directories, answer["zxid"])
        history.lacks_writes = bool(history.damaged) and answer["mode"] in ("leader", "follower")
    elif component != "zookeeper" and history.votes:
        history.holes = count_holes(locate_replica(component, directories), WHILE_SERVING if serves else IN_OUTAGE)
    return history
