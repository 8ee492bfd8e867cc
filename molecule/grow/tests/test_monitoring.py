# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus watches every daemon and machine, notices one that ends, and goes again without a trace in the plan."""

from __future__ import annotations

import time

from conftest import CLUSTER, NAMES

# By component; `machine` is for its own figures.
DAEMONS = {
    "one": {"zookeeper", "mesos_master", "mesos_slave", "task_usage", "aurora_scheduler", "aurora_jobs", "machine"},
    "two": {"mesos_slave", "task_usage", "machine"},
    "three": {"mesos_slave", "task_usage", "machine"},
}


def targets() -> list[dict]:
    return CLUSTER.get("one", 9090, "/api/v1/targets?state=active")["data"]["activeTargets"]


def wait_until(condition, seconds: int = 60) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, [(target["labels"], target["lastError"]) for target in targets()]
        time.sleep(1)


def test_everything_is_watched_until_it_is_no_more():
    run = CLUSTER.play("playbooks/monitoring.yml")
    assert run.status == 0, run.said
    assert "http://" in run.words
    assert "/consoles/cluster.html" in run.words
    wait_until(lambda: {target["health"] for target in targets()} == {"up"})
    seen: dict[str, set[str]] = {name: set() for name in NAMES}
    for target in targets():
        seen[target["labels"]["machine"]].add(target["labels"]["component"])
    assert seen == DAEMONS
    disks = CLUSTER.get("one", 9090, "/api/v1/query?query=node_filesystem_avail_bytes")["data"]["result"]
    assert {disk["metric"]["machine"] for disk in disks if disk["metric"]["mountpoint"] == "/"} == {*NAMES}

    CLUSTER.machine("two").check_output("systemctl stop thermos")
    try:
        wait_until(lambda: "down" in {target["health"] for target in targets()})
        [down] = [target for target in targets() if target["health"] == "down"]
        assert (down["labels"]["machine"], down["labels"]["component"]) == ("two", "mesos_slave")
    finally:
        CLUSTER.machine("two").check_output("systemctl start thermos")

    again = CLUSTER.play("playbooks/site.yml")
    assert (again.status, again.changes) == (0, {}), again.said
    gone = CLUSTER.play("playbooks/monitoring_absent.yml")
    assert gone.status == 0, gone.said
    assert CLUSTER.machine("one").run("systemctl is-active cluster-prometheus").rc != 0
    again = CLUSTER.play("playbooks/site.yml")
    assert (again.status, again.changes) == (0, {}), again.said
