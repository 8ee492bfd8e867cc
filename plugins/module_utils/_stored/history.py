# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell how much of its ensemble's history a member has on its disk. Existing files prove nothing: an emptied daemon writes new ones."""

from __future__ import annotations

import contextlib
import os
from dataclasses import dataclass, field
from pathlib import Path

from ansible_collections.aurora.cluster.plugins.module_utils._stored import leveldb, zookeeper

METADATA = b"0000000000"  # the key of a replica's status; an entry of the log has its position plus 1
VOTING = b"\x08\x01"  # the status, after the record's type and length
ELECTION_ENTRIES = 2  # what the first leader may have written before a majority stored anything
READINGS = 5  # of files that a running daemon keeps replacing
SAMPLES = 64


@dataclass
class History:
    """What one member has stored."""

    votes: bool | None = None  # whether it has state that lets it vote; None if that is not known
    written: bool = False  # whether the state is more than that of a new ensemble
    position: int = 0  # the last zxid, or the length of the replicated log
    damaged: str = ""  # a file that the daemon cannot start with
    holes: int | None = 0  # how many entries a replica has missed in the midst of its log; None if that is not known
    # Only ZooKeeper: the epoch of its last leader, and zxid and time of its oldest and its newest transaction.
    epoch: int = 0
    first: list[int] = field(default_factory=list)
    last: list[int] = field(default_factory=list)
    samples: list[list[int]] = field(default_factory=list)  # further transactions, which all servers choose alike
    lacks_logs: bool = False  # whether its separate log directory is empty; `damaged` then names what is missing
    lacks_writes: bool = False  # whether it serves in an ensemble, could start, but has newer data only in its memory
    has_gap: bool = False  # whether it could start, but would serve without the changes that its logs skip


def _read_replica(directory: Path) -> History:
    if not (directory / "CURRENT").exists():
        return History(votes=False)
    try:
        entries = [entry for entry in leveldb.read_entries(directory, only_ends=True) if not entry.is_deletion]
    except ValueError as error:
        return History(votes=False, damaged=str(error))
    statuses = sorted(entry for entry in entries if entry.key == METADATA)
    position = max((int(entry.key) for entry in entries if entry.key.isdigit()), default=0)
    votes = bool(statuses) and statuses[-1].value[4:6] == VOTING
    return History(votes=votes, written=position > ELECTION_ENTRIES, position=position)


def _skips_changes(reached: int, zxid: int) -> bool:
    """Return whether transactions are missing between two zxids. Each leader's epoch counts from 1."""
    return zxid > reached + 1 and zxid % 2**32 != 1


def _is_sample(zxid: int) -> bool:
    """Choose many transactions of a short epoch, and few of a long one."""
    count = zxid % 2**32
    is_power_of_two = count & (count - 1) == 0
    return is_power_of_two or count % 2048 == 0


def _read_logs(history: History, logs: dict[int, Path]) -> None:
    """Add what the server would replay to the history of its newest snapshot. The server itself does not notice a gap."""
    reached, gap = history.position, ""
    replayed_from = max((zxid for zxid in logs if zxid <= history.position + 1), default=0)
    for zxid, log in logs.items():
        try:
            for transaction in zookeeper.read_transactions(log):
                history.first, history.last = history.first or transaction, transaction
                if _is_sample(transaction[0]):
                    history.samples = [*history.samples[1 - SAMPLES :], transaction]
                if zxid < replayed_from:
                    break
                if _skips_changes(reached, transaction[0]):
                    gap = str(log.with_name("log.*"))
                reached = max(reached, transaction[0])
        except ValueError:
            if zxid >= replayed_from:
                history.damaged = str(log)
    # Without a snapshot, the beginning of the logs is unknown.
    if gap and history.votes and not history.damaged:
        history.damaged, history.has_gap = gap, True


def _read_server(data: Path, log_data: Path) -> History:
    snapshots = zookeeper.list_files(data / "version-2", "snapshot")
    logs = zookeeper.list_files(log_data / "version-2", "log")
    if logs and not logs[max(logs)].stat().st_size:  # the unit removes it (roles/zookeeper/files/check-logs.sh)
        del logs[max(logs)]
    whole = [zxid for zxid, path in snapshots.items() if zookeeper.is_whole(path)]
    history = History(votes=bool(whole) or (log_data / "initialize").exists(), position=max(whole, default=0))
    _read_logs(history, logs)
    history.position = max([history.position, *logs, *history.last[:1]])
    history.written = bool(logs) or history.position % 2**32 > 0
    try:
        history.epoch = zookeeper.read_epoch(data / "version-2/currentEpoch")
        zookeeper.read_epoch(data / "version-2/acceptedEpoch")
    except ValueError as error:
        history.damaged = str(error)
    if not whole and (logs or snapshots):
        history.damaged = str(data / "version-2/snapshot.*")
    # A server creates this directory before its first snapshot. Without it, the server would forget all later changes.
    if snapshots and not (log_data / "version-2").is_dir():
        history.damaged, history.lacks_logs = str(log_data / "version-2"), True
    # An interrupted restore has replaced the snapshots, but not yet the logs.
    if (log_data / "replaced-by").exists() and not (data / "replaced-by").exists():
        history.damaged = str(log_data / "version-2")
    return history


def locate_replica(component: str, directories: list[str]) -> Path:
    return Path(directories[0], "replicated_log" if component == "mesos_master" else "")


def _read_member(component: str, directories: list[str]) -> History:
    if component == "zookeeper":
        return _read_server(Path(directories[0]), Path(directories[-1]))
    return _read_replica(locate_replica(component, directories))


def read_history(component: str, directories: list[str]) -> History:
    """Return what a member of an ensemble has in its data directories."""
    if all(os.access(path, os.R_OK | os.X_OK) for path in directories if os.path.isdir(path)):
        with contextlib.suppress(OSError, NotImplementedError):
            # A running daemon may have replaced a file meanwhile. So only the same damage twice in a row counts.
            suspect = ""
            for _reading in range(READINGS):
                history = _read_member(component, directories)
                if history.damaged in ("", suspect):
                    return history
                suspect = history.damaged
    return History()
