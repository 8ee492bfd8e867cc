# SPDX-License-Identifier: GPL-3.0-or-later
"""What the commands for one job do with the records that the playbook `jobs` keeps of one-off jobs."""

import contextlib
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ..clusters import find_entry, find_zookeeper
from ..deploy import runs
from ..exit_codes import Exit, tell
from .launches import Launch

MACHINES_CLUSTER = Path("/etc/aurora/clusters.json")
CREDENTIALS = Path("/etc/aurora-cluster/credentials.json")
PATIENCE = 5  # seconds; the command works without ZooKeeper too
AFTER_CREATION = 2  # the same, when a scheduler has just taken the job: ZooKeeper works then, so waiting will not help


def find_login(cluster: str) -> str:
    """Return the machine's login for ZooKeeper, which only root can read. No other cluster gets it."""
    with contextlib.suppress(OSError, ValueError, KeyError):
        if find_entry(cluster).file == MACHINES_CLUSTER:
            return f"aurora:{json.loads(CREDENTIALS.read_bytes())['zookeeper']['aurora']}"
    return ""


def open_store(cluster: str, login: str = "", patience: int = PATIENCE) -> Any:
    """Return None if the settings name no ZooKeeper, as those of a team's member do not."""
    if not find_zookeeper(find_entry(cluster))[0]:
        return None
    from ..deploy.run_store import RunStore  # here, because kazoo takes long to load

    return RunStore(cluster, login, patience)


def read_record(cluster: str, path: str, patience: int = PATIENCE) -> dict[str, Any] | None:
    """Return None if there is no record, or it cannot be read."""
    try:
        return store.read().get(path) if (store := open_store(cluster, "", patience)) else None
    except Exit as error:
        tell(f"WARNING: {error}")
        return None


@contextlib.contextmanager
def renewing(launch: Launch) -> Iterator[None]:
    """Replace the record of a run without success by that of this launch, at its start and after its watch.

    Otherwise the old failure would count again once the scheduler has forgotten the launch.
    """
    command, job = launch.command, launch.command.loaded.data
    path = "/".join(command.job.values())
    old = None if job["service"] else read_record(command.cluster, path, AFTER_CREATION)
    if old is None or (old.get("end") == runs.FINISHED and old["instances"] >= job["instances"]):
        yield
        return

    def write() -> bool:
        try:
            if tasks := [*launch.seen.values()] or command.tasks():
                record = runs.make_record(runs.compute_digest(job), job["instances"], tasks, {})
                record["end"] = runs.UNKNOWN if record["end"] == runs.PENDING else record["end"]
                open_store(command.cluster, find_login(command.cluster)).write({path: record})
        except Exit:
            tell(
                f"WARNING: cannot replace the record of the former run of {command.name}, which needs root on a devtools "
                "machine. When the job has ended, run aurora.cluster.jobs within two days, so that it records the result"
            )
            return False
        return True

    is_written = write()
    try:
        yield
    finally:
        if is_written and launch.seen:
            write()
