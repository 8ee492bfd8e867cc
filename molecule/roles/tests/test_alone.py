# SPDX-License-Identifier: GPL-3.0-or-later
"""Only ZooKeeper, from its README, in the kinds of play that people write. The tests build on each other, and leave empty machines."""

from __future__ import annotations

import json

import pytest
import yaml
from conftest import MACHINES, NAMES, REACH, ask_zookeepers, read_play, read_samples, read_starts, write
from leaders import wait_for

pytestmark = pytest.mark.operation
ROLE = "aurora.cluster.zookeeper"
ENSEMBLE = ["follower", "follower", "leader"]


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    """All tests share one directory, because the ensemble's secrets are in it."""
    return tmp_path_factory.mktemp("project")


@pytest.fixture
def inventory(project):
    write(project / "group_vars/all.json", json.dumps(REACH))
    return write(project / "hosts.ini", *read_samples("roles/zookeeper/README.md", "Only ZooKeeper"))


@pytest.fixture
def play(inventory):
    def run(*options, parameters=None, **keywords):
        own = {"hosts": "kafka_zk", "gather_facts": False, "roles": [{"role": ROLE, **(parameters or {})}], **keywords}
        return MACHINES.play("-i", inventory, write(inventory.with_name("own.yml"), yaml.safe_dump([own])), *options)

    return run


def check_refusal(run, words):
    assert (run.status != 0, run.changes, words in run.words) == (True, {}, True), run.said


def wait_for_ensemble():
    wait_for("an ensemble", lambda: sorted(ask_zookeepers().values()) == ENSEMBLE)


def test_hosts_outside_the_group_get_the_lines_to_add(play, inventory):
    inventory.write_text(inventory.read_text().partition("[zookeeper:children]")[0])
    check_refusal(play(), "[zookeeper:children] kafka_zk")


def test_unknown_names_get_the_lines_to_add(play):
    check_refusal(play(), f"roles: [aurora.cluster.hosts, {ROLE}]")


def test_a_new_ensemble_does_not_start_in_batches(play):
    assert play(roles=["aurora.cluster.hosts"]).status == 0
    check_refusal(play(serial=1), "Remove `serial`")


def test_the_sample_runs_as_printed(inventory):
    run = MACHINES.play("-i", inventory, write(inventory.with_name("own.yml"), read_play("zookeeper")))
    assert (run.status, sorted(ask_zookeepers().values())) == (0, ENSEMBLE), run.said
    client = "java -cp /usr/share/java/zookeeper.jar org.apache.zookeeper.ZooKeeperMain -server node1:2181"
    MACHINES.machine("node1").check_output(f"{client} create /kafka")


def test_what_the_plan_refuses_is_refused(play, inventory):
    inventory.write_text(inventory.read_text().replace("zookeeper_id=3", "zookeeper_id=4"))
    check_refusal(play(ignore_errors=True), "would change the server ID from 3 to 4")


def test_the_strategy_free_restarts_no_serving_member(play):
    check_refusal(play(parameters={"zookeeper_sync_limit": 6}, strategy="free"), "strategy: linear")


def test_with_a_member_down_no_other_stops(play):
    MACHINES.machine("node3").check_output("systemctl stop zookeeper")
    wait_for("a leader", lambda: "leader" in ask_zookeepers().values())
    check_refusal(play(parameters={"zookeeper_sync_limit": 6}, serial=1), "must be healthy before this member can stop")


def test_the_strategy_free_starts_a_member(play):
    run = play(strategy="free")
    assert (run.status, [*run.changes], "free strategy" in run.said) == (0, ["node3"], False), run.said
    wait_for_ensemble()


def test_a_failed_member_ends_the_roll(play):
    before = read_starts("zookeeper")
    run = play(parameters={"zookeeper_java_options": "-XX:+NoSuchOption"}, ignore_errors=True)
    restarted = [name for name, start in read_starts("zookeeper").items() if start != before[name]]
    assert (run.status, len(run.changes), restarted) == (2, 1, [*run.changes]), run.said
    assert [MACHINES.machine(name).file("/run/aurora-cluster/lock").size for name in NAMES] == [0, 0, 0]
    run = play()
    assert (run.status, [*run.changes]) == (0, restarted), run.said


def test_serial_keeps_the_users_order(play):
    before = read_starts("zookeeper")
    parameters = {"vars": {"zookeeper_sync_limit": 6}, "tags": ["zk"]}
    run = play("--tags=zk", parameters=parameters, serial=1, order="reverse_sorted")
    after = read_starts("zookeeper")
    assert (run.status, sorted(NAMES, key=after.get)) == (0, NAMES[::-1]), run.said
    assert min(after.values()) > max(before.values())
    assert run.said.count("Check that the ensemble can maintain quorum without") == len(NAMES)


def test_an_emptied_ensemble_that_may_have_held_jobs_needs_a_confirmation(play, inventory):
    inventory.write_text(inventory.read_text() + "[aurora_scheduler]\nnode1\n")
    for name in NAMES:
        MACHINES.machine(name).check_output("systemctl stop zookeeper && rm -r /var/lib/zookeeper/version-2")
    check_refusal(play(), "aurora_cluster_confirm")
    run = play("-e", "aurora_cluster_confirm=example", parameters={"zookeeper_data_log_dir": "/var/lib/zookeeper-log"})
    assert (run.status, sorted(ask_zookeepers().values())) == (0, ENSEMBLE), run.said


def test_reset_removes_what_the_role_has_deployed(inventory):
    options = {"aurora_cluster_confirm": "example", "reset_data": True}
    run = MACHINES.play("-i", inventory, "aurora.cluster.reset", variables=options)
    assert (run.status, any(ask_zookeepers().values())) == (0, False), run.said
