# SPDX-License-Identifier: GPL-3.0-or-later
"""A resize that is cut off while the one server with the data stands still; test_resize.py does the like for all components, in `make test-operations`."""

from __future__ import annotations

from conftest import CLUSTER, HERE, NAMES, agents, task, znode

GROWN = ("-i", HERE / "inventory_zookeeper.yml")


def test_a_resize_that_was_cut_off_is_completed_without_loss():
    znode("create /resized the-only-copy")
    before = (znode("get /resized"), task(), agents())
    assert before[0] == "the-only-copy"
    CLUSTER.cut("Unpack the saved state: zookeeper", "playbooks/resize.yml", *GROWN)
    assert not CLUSTER.machine("one").service("zookeeper").is_running
    completed = CLUSTER.play("playbooks/resize.yml", *GROWN, timeout=600)
    assert completed.status == 0, completed.said
    assert all(CLUSTER.machine(name).service("zookeeper").is_running for name in NAMES)
    assert (znode("get /resized"), task(), agents()) == before
