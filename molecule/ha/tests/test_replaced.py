# SPDX-License-Identifier: GPL-3.0-or-later
"""A machine that is lost with its disk, and a new one of its name."""

from __future__ import annotations

import shutil
import time
from pathlib import Path

import pytest
from conftest import MEMBERS, NAMES, THREE, modes, task

pytestmark = pytest.mark.operation


def lose(name: str) -> None:
    """End a machine at once, and delete all it had."""
    directory = THREE.state / "machines" / name
    process = Path("/proc", (directory / "process.pid").read_text().split()[0])
    THREE.machine(name).run("systemctl poweroff --force --force")
    deadline = time.monotonic() + 300
    while process.exists():
        assert time.monotonic() < deadline, f"{name} is still there"
        time.sleep(0.2)
    shutil.rmtree(directory)


def wait_until_not_counted(lost: str) -> None:
    """The masters count a dead master until its ZooKeeper session expires. Until then, site refuses a new master and says to wait."""
    deadline = time.monotonic() + 300
    for name in {*NAMES} - {lost}:
        while count_masters(name) != 2:
            assert time.monotonic() < deadline, f"{name} still counts {lost}"
            time.sleep(1)


def count_masters(name: str) -> float | None:
    try:
        return THREE.get(name, 5050, "/metrics/snapshot").get("registrar/log/ensemble_size")
    except OSError:  # a master restarts when it loses ZooKeeper
        return None


def test_a_new_machine_takes_the_place_of_a_dead_one_of_its_name():
    running = task()["assignedTask"]
    lost = next(name for name in NAMES if name not in ("one", running["slaveHost"]))  # task() asks on one
    lose(lost)
    wait_until_not_counted(lost)
    # The others are to restart as well, and none of them can be taken away before the new one is there.
    changed = {"zookeeper_sync_limit": 9, "mesos_master_options": {"offer_timeout": "9mins"}}
    run = THREE.play("playbooks/provision.yml", "site.yml", variables=changed, timeout=2400)
    assert run.status == 0, run.said
    for unit in MEMBERS:
        assert sorted(modes(unit).values()) == ["follower", "follower", "leader"]
    assert task()["assignedTask"]["taskId"] == running["taskId"]
    assert THREE.play("site.yml", variables=changed).changes == {}


def test_a_majority_that_is_lost_comes_back_from_a_backup(tmp_path):
    assert task()["status"] == "RUNNING"
    assert THREE.play("playbooks/backup.yml", variables={"backup_directory": str(tmp_path)}).status == 0
    [backup] = tmp_path.iterdir()
    for name in ("two", "three"):
        lose(name)
    assert THREE.play("playbooks/provision.yml", timeout=2400).status == 0
    run = THREE.play("site.yml")
    assert (run.status != 0, run.changes) == (True, {}), run.said
    assert "aurora.cluster.restore -e restore_from=one" in run.words
    meant = {"restore_from": str(backup), "restore_over_tasks": True, "aurora_cluster_confirm": "example"}
    run = THREE.play("playbooks/restore.yml", variables=meant, timeout=2400)
    assert run.status == 0, run.said
    for unit in MEMBERS:
        assert sorted(modes(unit).values()) == ["follower", "follower", "leader"]
    deadline = time.monotonic() + 300
    while task()["status"] != "RUNNING":
        assert time.monotonic() < deadline, task()
        time.sleep(1)
