# SPDX-License-Identifier: GPL-3.0-or-later
"""What would make a member forget what it holds is refused for the whole cluster, before anything is changed anywhere."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from conftest import CLUSTER, HERE, NAMES, task, znode
from scenario import Scenario

UNITS = ["zookeeper", "mesos-master", "mesos-agent", "aurora-scheduler"]


def everything() -> dict[str, str]:
    """What a run could change: when each unit started, which units there are, and what the settings hold."""
    asked = (
        "systemctl show --property=ActiveEnterTimestampMonotonic,ActiveState "
        + " ".join(UNITS)
        + "; cat /etc/default/*-cluster /etc/zookeeper/cluster/* /etc/systemd/system/*.service; dpkg-query --show; cat /etc/hosts"
    )
    return {name: CLUSTER.machine(name).run(asked).stdout for name in NAMES}


@pytest.fixture(scope="module")
def before() -> dict[str, str]:
    assert "precious" in znode("create /precious the-only-copy") or znode("get /precious") == "the-only-copy"
    assert task()[0] == "RUNNING"
    return everything()


def refused(before: dict[str, str], *arguments: str | Path, **variables) -> str:
    running = task()
    run = CLUSTER.play("playbooks/site.yml", *arguments, variables=variables)
    assert run.status != 0, run.said
    assert run.changes == {}, run.said
    assert "Nothing has been changed. This run cannot continue:" in run.said
    assert everything() == before
    assert task() == running
    return run.words


def test_three_of_each_are_not_made_of_one_in_passing(before):
    said = refused(before, "-i", HERE / "inventory_grown.yml")
    newcomers = "; ".join(
        f"{component} on two, three" for component in ("zookeeper", "mesos_master", "aurora_scheduler")
    )
    assert f"{newcomers}: cannot add a new member while changes to the existing members (one) are refused" in said
    assert (
        "zookeeper on one: the zookeeper group would change the ensemble membership from one (standalone) to 1=one 2=two 3=three"
        in said
    )
    assert (
        "mesos_master on one: mesos_master_quorum or the mesos_master group would change the master quorum from 1 to 2"
        in said
    )
    assert (
        "aurora_scheduler on one: aurora_scheduler_log_quorum_size or the aurora_scheduler group would change" in said
    )
    assert znode("get /precious") == "the-only-copy"


def test_new_members_are_not_started_behind_a_limit_either(before):
    said = refused(before, "-i", HERE / "inventory_grown.yml", "--limit", "two")
    assert "zookeeper on two: cannot add a new member: this run did not inspect one, three" in said


def test_what_a_daemon_is_is_not_changed_in_passing(before):
    changes = {
        "zookeeper_data_dir": ("/srv/zookeeper", "the data directory from /var/lib/zookeeper to /srv/zookeeper"),
        "zookeeper_data_log_dir": (
            "/srv/log",
            "the transaction log directory from /var/lib/zookeeper to /srv/log",
        ),
        "mesos_master_work_dir": (
            "/srv/mesos",
            "the registry directory from /var/lib/mesos/master to /srv/mesos",
        ),
        "mesos_master_zk": ("zk://one:2181/other", "master leader election from /mesos to /other"),
        "mesos_slave_work_dir": ("/srv/agent", "the agent's work directory"),
        "mesos_slave_attributes": ({"host": "a"}, "the agent's attributes from host:one to host:a"),
        "mesos_slave_resources": ({"cpus": 2}, "the agent's resources from cpus:1;disk:2048;mem:512 to cpus:2"),
        "mesos_slave_port": (5052, "the agent's port from 5051 to 5052"),
        "aurora_scheduler_log_file_path": ("/srv/db", "the replicated log directory"),
        "aurora_scheduler_serverset_path": (
            "/aurora/other",
            "scheduler leader election from /aurora/scheduler",
        ),
    }
    words = refused(before, **{variable: value for variable, (value, _said) in changes.items()})
    missing = [said for variable, (_value, said) in changes.items() if said not in words or f"{variable} " not in words]
    assert missing == [], words


def test_what_an_agent_only_gets_more_of_is_let_through(before):
    variables = {
        "mesos_slave_resources": {"cpus": 2, "mem": 512, "disk": 2048},
        "mesos_slave_attributes": {"rack": "a"},
    }
    run = CLUSTER.play("playbooks/plan.yml", variables=variables)
    assert run.status == 0, run.said
    assert "6 restart" not in run.words
    assert "3 restart" in run.words
    assert everything() == before


def without(directory: Path, group: str, name: str) -> Path:
    """The scenario's inventory with a machine less in a group."""
    inventory = yaml.safe_load((HERE / "inventory.yml").read_text())
    inventory["all"]["vars"]["aurora_cluster_packages"]["directory"] = str(HERE.parents[1] / ".cache/packages")
    del inventory["aurora_cluster"]["children"][group]["hosts"][name]
    path = directory / "inventory.yml"
    path.write_text(yaml.safe_dump(inventory))
    return path


def test_a_machine_that_is_no_agent_any_more_is_named_and_left_alone(before, tmp_path):
    cluster = Scenario("mol-grow", without(tmp_path, "mesos_slave", "one"))
    run = cluster.play("playbooks/site.yml")
    assert run.status == 0, run.said
    assert (
        "mesos_slave one left still installed: aurora-ports.service, mesos-agent.service, thermos.service" in run.words
    )
    started = "systemctl show --property=ActiveEnterTimestampMonotonic --value mesos-agent"
    assert CLUSTER.machine("one").check_output(started) in before["one"]
    # It takes part again as the agent it was.
    back = CLUSTER.play("playbooks/plan.yml", "-e", "plan_detailed_exitcode=true")
    assert back.status == 0, back.said
    assert "6 same" in back.words or "7 same" in back.words


def test_a_plan_tells_by_its_exit_code_whether_there_is_something_to_do(before):
    changed = {"mesos_master_options": {"offer_timeout": "5mins"}}
    assert CLUSTER.play("playbooks/plan.yml", variables=changed).status == 0
    run = CLUSTER.play("playbooks/plan.yml", variables={**changed, "plan_detailed_exitcode": True})
    assert run.status == 2
    assert "mesos_master one restart changed: mesos-master-cluster" in run.words
    assert everything() == before


@pytest.mark.operation
def test_a_canary_that_does_not_come_back_ends_the_roll_at_once(before):
    """Mesos would refuse another isolation; the canary's unit ends again and again, and the other agents are not touched."""
    refused_by_mesos = {"mesos_slave_options": {"fetcher_cache_size": "nonsense"}}
    # Preflight would refuse the value too.
    run = CLUSTER.play("playbooks/mesos_slave.yml", "--skip-tags", "preflight", variables=refused_by_mesos)
    try:
        assert run.status != 0
        assert "stopped waiting because mesos-agent.service has failed or keeps restarting" in run.words
        assert sum(count > 0 for count in run.changed.values()) == 1, run.said
    finally:
        back = CLUSTER.play("playbooks/mesos_slave.yml")
    assert back.status == 0, back.said
