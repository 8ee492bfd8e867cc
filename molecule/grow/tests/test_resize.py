# SPDX-License-Identifier: GPL-3.0-or-later
"""One member of each component becomes three, five, and one again, one of them dies, runs are cut off, and nothing that they hold is lost.

Each test goes on with the members that the one before it has left.
"""

from __future__ import annotations

import pytest
from conftest import CLUSTER, HERE, NAMES, agents, task, znode
from leaders import Daemons, wait_for

pytestmark = pytest.mark.operation

GROWN = ("-i", HERE / "inventory_grown.yml")
FIVE, REPLACED, LEAVING = ((*GROWN, "-i", HERE / f"inventory_{name}.yml") for name in ("five", "replaced", "leaving"))


@pytest.fixture(scope="module")
def before() -> tuple:
    znode("create /precious the-only-copy")
    return held()


def held() -> tuple:
    return znode("get /precious"), task(), agents()


def members(*names: str) -> list[list[str]]:
    """The machines, of these, on which each component runs."""
    units = ["zookeeper", "mesos-master", "aurora-scheduler"]
    return [[name for name in names if CLUSTER.machine(name).service(unit).is_running] for unit in units]


def play(playbook: str, *inventory, **variables) -> dict:
    run = CLUSTER.play(playbook, *inventory, variables=variables, timeout=600)
    assert run.status == 0, run.said
    return run.changes


def provision(*inventory) -> None:
    play("playbooks/provision.yml", *inventory)
    vars(CLUSTER).pop("addresses", None)  # there is another machine now


def test_one_of_each_becomes_three(before):
    CLUSTER.cut("Unpack the saved state: mesos_master", "playbooks/resize.yml", *GROWN)
    play("playbooks/resize.yml", *GROWN)
    assert members(*NAMES) == [NAMES] * 3
    assert held() == before
    assert play("site.yml", *GROWN) == {}


def read_metrics(name: str) -> dict:
    try:
        return CLUSTER.get(name, 5050, "/metrics/snapshot")
    except OSError:
        return {}


@pytest.mark.parametrize("playbook", [HERE / "gate.yml", HERE / "verdict.yml"], ids=["before a turn", "at the end"])
def test_a_check_waits_for_a_leader_whose_question_to_the_registry_was_lost(before, playbook):
    """A new leader asks the listed replicas only once. A busy leader may still list the master that has just ended."""
    state = Daemons(CLUSTER, "master").read_state()
    [old] = [name for name in NAMES if read_metrics(name).get("master/elected")]
    new, deaf = (name for name in NAMES if name != old)
    CLUSTER.machine(deaf).check_output("systemctl restart mesos-master")  # so that it is the last candidate
    wait_for(
        "three replicas", lambda: all(read_metrics(name).get("registrar/log/ensemble_size") == 3 for name in NAMES)
    )
    CLUSTER.machine(deaf).check_output("systemctl kill --kill-who=main --signal=STOP mesos-master")
    CLUSTER.machine(old).check_output("systemctl stop mesos-master")
    wait_for("the new leader", lambda: read_metrics(new).get("master/elected"))
    CLUSTER.machine(deaf).check_output("systemctl kill --kill-who=main --signal=KILL mesos-master")
    CLUSTER.machine(old).check_output("systemctl start mesos-master")
    assert "registrar/state_store_ms" not in read_metrics(new)
    play(playbook, *GROWN, stopping=old)
    wait_for("the same tasks and agents", lambda: Daemons(CLUSTER, "master").read_state() == state)
    wait_for("the scheduler's task", lambda: held() == before)


def test_three_of_each_become_five(before):
    provision(*FIVE)
    play("playbooks/resize.yml", *FIVE)
    assert members(*NAMES, "four", "five") == [[*NAMES, "four", "five"]] * 3
    assert held() == before
    assert play("site.yml", *FIVE) == {}


def test_a_dead_machine_gives_way_to_one_of_another_name(before):
    CLUSTER.machine("five").run("systemctl poweroff --force")
    provision(*REPLACED)
    refused = CLUSTER.play("playbooks/resize.yml", *REPLACED)
    assert (refused.status != 0, refused.changes) == (True, {}), refused.said
    assert "resize_gone" in refused.words, refused.said
    # Mesos reaches no ZooKeeper while its settings hold a name that nobody knows.
    CLUSTER.cut(
        "Write the configuration and systemd units for the Mesos master",
        "playbooks/resize.yml",
        *REPLACED,
        variables={"resize_gone": True},
    )
    play("playbooks/hosts.yml", *REPLACED)
    assert all(CLUSTER.machine(name).run("getent hosts five").succeeded for name in NAMES)
    play("playbooks/resize.yml", *REPLACED, resize_gone=True)
    assert not any(CLUSTER.machine(name).run("getent hosts five").succeeded for name in NAMES)
    assert members(*NAMES, "four", "six") == [[*NAMES, "four", "six"]] * 3
    assert held() == before


def test_five_of_each_become_three(before):
    CLUSTER.cut("Remove the configuration for", "playbooks/resize.yml", *LEAVING)  # the unit is gone by then
    play("playbooks/resize.yml", *LEAVING)
    assert members(*NAMES, "four", "six") == [NAMES] * 3
    assert held() == before


def test_three_of_each_become_one_again(before):
    # Every ZooKeeper server stands still now, and nobody can say who of them knows most, unless they are brought up as they were.
    CLUSTER.cut("Copy the state from", "playbooks/resize.yml")
    refused = CLUSTER.play("playbooks/resize.yml")
    assert (refused.status != 0, refused.changes) == (True, {}), refused.said
    assert "Revert the group change, repair the member with aurora.cluster.site, and run this again." in refused.words
    play("site.yml", *GROWN)
    play("playbooks/resize.yml")
    assert members(*NAMES) == [["one"]] * 3
    for name in NAMES:
        failed = CLUSTER.machine(name).check_output(
            "systemctl list-units --failed --no-legend 'aurora-*' 'mesos-*' 'zookeeper*'"
        )
        assert not failed, name
    assert held() == before
