# SPDX-License-Identifier: GPL-3.0-or-later
"""A machine of a cluster with TLS gets another address, in the steps of docs/hosts.md."""

from __future__ import annotations

import re

import pytest
import yaml
from layouts.inventories import Layout
from layouts.runs import Run

LAYOUT = Layout("one machine", security="tls")
OLD, NEW = "192.0.2.1", "192.0.2.77"
MOVE = f"ip address del {OLD}/24 dev eth0 && ip address add {NEW}/24 dev eth0"


@pytest.mark.operation
@pytest.mark.xdist_group(str(LAYOUT))
@pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str)
def test_restart_gives_the_daemons_the_new_address_and_a_certificate_for_it(cluster):
    def play(playbook):
        done = cluster.play(playbook, Run())
        assert done.returncode == 0, done.stdout[-3000:] + done.stderr
        return done.stdout

    play("site")
    move = cluster.home / "move.yml"
    move.write_text(yaml.safe_dump([{"hosts": "one", "gather_facts": False, "tasks": [{"shell": MOVE}]}]))
    moved = cluster.machines.play(cluster.inventory, move)
    assert moved.returncode == 0, moved.stdout
    inventory = yaml.safe_load(cluster.inventory.read_text())
    inventory["aurora_cluster"]["vars"]["cluster_address"] = NEW
    cluster.inventory.write_text(yaml.safe_dump(inventory))

    play("hosts")
    play("restart")
    # The plan compares every certificate and setting with the inventory.
    planned = play("site")
    daemons = ["zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler"]
    assert re.findall(r"^(\w+) +one +same", planned, re.MULTILINE)[:4] == daemons, planned
