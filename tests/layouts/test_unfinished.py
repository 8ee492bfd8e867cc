# SPDX-License-Identifier: GPL-3.0-or-later
"""An unfinished rotate or restore has a way out if the backup, the controller, a machine or its state is gone."""

from __future__ import annotations

import json
import shutil
import subprocess

import pytest
from layouts import interruptions, snapshots
from layouts.interruptions import check_refusal, check_settled, check_success, follow_status, kill_before
from layouts.inventories import Layout
from layouts.runs import Run

pytestmark = [
    pytest.mark.operation,
    pytest.mark.xdist_group("unfinished"),
    pytest.mark.parametrize("cluster", [Layout("three of each", security="tls")], indirect=True, ids=str),
]
AFTER_ZOOKEEPER = "1 aurora.cluster._common : Write the configuration and systemd units for the Mesos master"
BEFORE_STATE = "1 Restore the saved state"
LAST = "three", "192.0.2.3"


@pytest.fixture
def deployed(cluster):
    if not hasattr(cluster, "empty"):
        cluster.empty = snapshots.take_snapshot(cluster.machines, LAST[0])
        check_success(cluster.play("site", Run()))
    return cluster


def empty_last_machine(cluster):
    snapshots.restore_snapshot(cluster.machines, *LAST, cluster.empty)


def test_a_controller_with_the_old_passwords_finishes_a_rotation(deployed):
    secrets, old = deployed.home / ".secrets", interruptions.read_passwords(deployed)
    kill_before(deployed, AFTER_ZOOKEEPER, "rotate")
    lost = interruptions.read_passwords(deployed)
    for name in old:
        (secrets / name).write_text(old[name])
    (deployed.home / "own.yml").write_text(
        json.dumps([{"hosts": "mesos_master", "become": True, "roles": ["aurora.cluster.mesos_master"]}])
    )
    check_refusal(deployed.machines.play(deployed.inventory, deployed.home / "own.yml"), "rotate has not finished")
    follow_status(deployed, "rotate")
    interruptions.check_rotated(deployed, old)
    assert set(lost.values()) & set(interruptions.read_passwords(deployed).values()) == {old["executors"]}


def test_a_rotation_deploys_a_replaced_machine(deployed):
    old = interruptions.read_passwords(deployed)
    kill_before(deployed, AFTER_ZOOKEEPER, "rotate")
    empty_last_machine(deployed)
    follow_status(deployed, "rotate")
    check_success(deployed.play("site", Run()))  # for the clients
    interruptions.check_rotated(deployed, old)


def test_a_restore_brings_lost_state_back_during_a_rotation(deployed):
    old = interruptions.read_passwords(deployed)
    kill_before(deployed, AFTER_ZOOKEEPER, "rotate")
    for host in ("two", "three"):
        deployed.run_command(host, "rm -r /var/lib/mesos/master/replicated_log")
    follow_status(deployed, "restore", "rotate")
    interruptions.check_rotated(deployed, old)


def test_a_restore_ends_without_its_backup_and_with_a_replaced_machine(deployed):
    kill_before(deployed, BEFORE_STATE, "restore", *interruptions.take_backup(deployed))
    shutil.rmtree(deployed.home / "backups")
    empty_last_machine(deployed)
    assert "is not on this controller" in follow_status(deployed, "restore")
    check_success(deployed.play("site", Run()))  # for the clients
    check_settled(deployed)


def test_a_restore_ends_without_the_secrets(deployed):
    kill_before(deployed, BEFORE_STATE, "restore", *interruptions.take_backup(deployed))
    shutil.rmtree(deployed.home / ".secrets")
    said, [command] = interruptions.ask_status(deployed)
    assert said.index("-e rotate_over_tasks=true") < said.index(command)
    check_success(interruptions.run_printed(deployed, command, "-e", "rotate_over_tasks=true"))
    check_success(deployed.play("rotate", Run()))
    check_settled(deployed)


def test_status_names_a_machine_with_retired_passwords(deployed):
    before = snapshots.take_snapshot(deployed.machines, LAST[0])
    check_success(deployed.play("rotate", Run()))
    new = interruptions.read_passwords(deployed)
    snapshots.restore_snapshot(deployed.machines, *LAST, before)
    assert "three: has passwords that aurora.cluster.rotate has retired" in follow_status(deployed, "rotate")
    assert interruptions.read_passwords(deployed) == new
    check_settled(deployed)


def test_a_rotation_does_not_begin_with_read_only_secrets(deployed):
    secrets = deployed.home / ".secrets"
    subprocess.run(["mount", "--bind", "--read-only", secrets, secrets], check=True)
    try:
        done = deployed.play("rotate", Run())
        assert (done.returncode, "is read-only" in done.stdout) == (2, True), done.stdout[-3000:]
        check_settled(deployed)
    finally:
        subprocess.run(["umount", secrets], check=True)
