# SPDX-License-Identifier: GPL-3.0-or-later
"""Masters and schedulers that end leave the election. In the whole scenario this follows test_way_to_tls.py, so the cluster has TLS and ZooKeeper has ACLs."""

from __future__ import annotations

import random
import time

import pytest
from conftest import NAMES, THREE, task
from killed_schedulers import kill_standby_and_leader
from leaders import Daemons, Watch, wait_for

pytestmark = pytest.mark.operation

SEED, TIMES = 75, 50
ENDS = ("stop", "restart", "kill --kill-who=main --signal=KILL", "kill --kill-who=main --signal=ABRT")
WITHDRAW = "/usr/bin/python3 -BES /usr/local/lib/cluster-master/withdraw.py ended /run/cluster-master/settings.json"


def read_journal(name: str, since: float) -> str:
    """The withdrawal's identifier in the journal depends on the security level."""
    return THREE.machine(name).check_output(f"journalctl --unit=mesos-master --output=cat --since=@{since:.0f}")


def has_joined(masters: Daemons, name: str) -> bool:
    """A master knows the leader once it has reached ZooKeeper."""
    connection = masters.connect(name)
    try:
        connection.request("GET", "/redirect", headers=masters.headers)
        return connection.getresponse().status == 307
    except OSError:
        return False
    finally:
        connection.close()


def read_invocation(name: str) -> str:
    return THREE.machine(name).check_output("systemctl show --property=InvocationID --value mesos-master")


def test_a_living_master_keeps_its_znode():
    with Watch(Daemons(THREE, "master")) as watch:
        before = watch.find_leader()
        assert [THREE.machine(name).check_output(WITHDRAW) for name in NAMES] == [""] * 3
        assert watch.find_leader() == before


def test_fifty_stops_and_kills_make_no_second_leader_and_lose_no_task():
    masters, dice, began = Daemons(THREE, "master"), random.Random(SEED), time.time()
    state, running = masters.read_state(), task()["assignedTask"]["taskId"]
    assert (running in state[0], len(state[1])) == (True, 3)
    ended_leaders = 0
    with Watch(masters) as watch:
        for _time in range(TIMES):
            term = watch.find_leader()
            leader = watch.terms[term].machine
            name = dice.choice([leader] * 4 + [other for other in NAMES if other != leader])
            end, machine, before = dice.choice(ENDS), THREE.machine(name), read_invocation(name)
            machine.check_output(f"systemctl {end} mesos-master")
            if name == leader:
                ended_leaders += 1
                wait_for("another leader", lambda term=term: watch.find_leader() != term)
            if end == "stop":
                machine.check_output("systemctl start mesos-master")
            wait_for("a new process", lambda name=name, before=before: read_invocation(name) not in ("", before))
            wait_for(f"{name} is back", lambda name=name: has_joined(masters, name))
        wait_for("the same tasks and agents", lambda: masters.read_state() == state)
    deleted = sum(read_journal(name, began).count("has left the leader election") for name in NAMES)
    gaps = sorted(watch.list_gaps())
    print(f"{len(watch.terms)} leaders, {deleted} znodes deleted, gaps: {' '.join(f'{gap:.1f}' for gap in gaps)} s")
    assert watch.find_overlaps() == []
    assert len(watch.terms) > ended_leaders > TIMES // 2
    assert task()["assignedTask"]["taskId"] == running
    # A master may end before it has a znode, and on a busy computer ZooKeeper may answer too late.
    assert deleted > TIMES // 2


def test_a_killed_scheduler_leaves_the_election():
    running = task()["assignedTask"]["taskId"]
    print("Seconds without a scheduler:", [kill_standby_and_leader(THREE) for _time in range(3)])
    assert task()["assignedTask"]["taskId"] == running


def test_a_master_stops_without_zookeeper():
    began, masters = time.time(), Daemons(THREE, "master")
    try:
        for name in NAMES:
            THREE.machine(name).check_output("systemctl stop zookeeper")
        THREE.machine("two").check_output("systemctl stop mesos-master")
        assert THREE.machine("two").check_output("systemctl show --property=Result --value mesos-master") != "timeout"
        wait_for("the reason", lambda: "until its ZooKeeper session expires" in read_journal("two", began))
    finally:
        for name in NAMES:
            THREE.machine(name).check_output("systemctl start zookeeper mesos-master")
    wait_for("all agents", lambda: len(masters.read_state()[1]) == 3)
