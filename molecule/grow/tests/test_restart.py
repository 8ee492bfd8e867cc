# SPDX-License-Identifier: GPL-3.0-or-later
"""All daemons restart, agents in their batches; no task or agent notices, and no other run comes between."""

from __future__ import annotations

import time

import pytest
from conftest import CLUSTER, NAMES, agents, task

pytestmark = pytest.mark.operation

MEMBERS = {"zookeeper": ["one"], "mesos-master": ["one"], "mesos-agent": NAMES, "aurora-scheduler": ["one"]}


def starts() -> dict[str, dict[str, int]]:
    """unit -> member -> when it was started, in microseconds of the clock that the machines of one computer share."""
    found = {}
    for unit, names in MEMBERS.items():
        asked = f"systemctl show --property=ActiveEnterTimestampMonotonic --value {unit}"
        found[unit] = {name: int(CLUSTER.machine(name).check_output(asked)) for name in names}
    return found


def lock() -> str:
    return CLUSTER.machine("one").run("cat /run/aurora-cluster/lock").stdout


def test_everything_restarts_while_another_run_is_kept_out():
    before, running, registered = starts(), task(), agents()
    process = CLUSTER.start("playbooks/restart.yml")
    try:
        deadline = time.monotonic() + 120
        while not lock():
            assert time.monotonic() < deadline
            time.sleep(0.5)
        other = CLUSTER.play("playbooks/zookeeper.yml", "-e", "zookeeper_sync_limit=7")
        said = process.communicate(timeout=300)[0]
    finally:
        process.kill()
    assert process.returncode == 0, said
    assert (other.status != 0, other.changes) == (True, {}), other.said
    assert "has been changing this cluster since" in other.words
    assert f"(restart.yml, process {process.pid})" in other.words
    assert lock() == ""

    after = starts()
    for unit, members in before.items():
        for name, when in members.items():
            assert after[unit][name] > when, f"{unit} on {name} did not restart"
    canary, *others = sorted(after["mesos-agent"].values())
    assert canary < min(others)
    assert (task(), agents()) == (running, registered)


def test_a_task_lives_on_whose_executor_is_slow_to_come_back_to_its_agent():
    """As on a busy machine with many tasks."""
    running, registered = task(), agents()
    for name in NAMES:  # wherever it is
        CLUSTER.machine(name).check_output(
            "pkill -STOP -f '[t]hermos_executor'; systemctl restart mesos-agent; sleep 6; pkill -CONT -f '[t]hermos_executor'; true"
        )
    deadline = time.monotonic() + 60
    while agents() != registered:
        assert time.monotonic() < deadline
        time.sleep(0.5)
    assert task() == running


def test_only_what_has_a_daemon_is_restarted():
    run = CLUSTER.play("playbooks/restart.yml", "-e", "restart_components=devtools,zookeeper")
    assert (run.status != 0, run.changes) == (True, {})
    assert (
        "restart_components has invalid entries (devtools). Set it to one or more of zookeeper, mesos_master"
        in run.words
    )
