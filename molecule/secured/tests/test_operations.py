# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations on a cluster that asks everybody for a certificate and a password."""

from __future__ import annotations

import pytest
from conftest import CLUSTER, Secured, agents, await_agents, task
from scenario import Scenario

pytestmark = pytest.mark.operation

ONE = Secured("smaller.yml")


def play(name: str, inventory: Scenario = CLUSTER, **variables) -> None:
    run = inventory.play(f"aurora.cluster.{name}", variables=variables, timeout=900)
    assert run.status == 0, run.said


def test_it_shrinks_grows_drains_restarts_and_is_restored(tmp_path):
    running, registered = task(), agents()
    play("resize", ONE)
    play("resize")
    assert task()["taskId"] == running["taskId"]
    await_agents(registered)

    play("drain", machines=running["slaveHost"])
    moved = task()
    assert moved["slaveHost"] != running["slaveHost"]
    play("undrain", machines=running["slaveHost"])

    play("backup", backup_directory=str(tmp_path))
    [backup] = tmp_path.iterdir()
    play("restore", restore_from=str(backup), restore_over_tasks=True, aurora_cluster_confirm="example")
    play("restart")
    assert task()["taskId"] == moved["taskId"]
    play("status")
