# SPDX-License-Identifier: GPL-3.0-or-later
"""No machine that is there is destroyed to make it anew: its disk may hold what the cluster knows."""

from __future__ import annotations

import pytest
from doubles.cloudstack import Fault
from doubles.cloudstack.told import MACHINE
from doubles.cloudstack.wishes import machine, names, removal, wish, writes

OURS = {"aurora_cluster": "blue", "aurora_role": "mesos_slave"}


@pytest.mark.parametrize("check_mode", [True, False])
@pytest.mark.parametrize("state", ["Error", "Unknown", "Shutdown", "Frozen", None])
@pytest.mark.parametrize("marks", [{"tags": OURS}, {"group": "aurora-cluster-blue"}])
def test_a_machine_in_whatever_state_is_named_and_stays(run, double, state, marks, check_mode):
    """One of ours, one that somebody else tagged, or one of a run that was cut off: nobody can tell them apart."""
    ident = double.add_machine("b", state=state, **marks)["id"]
    result = run(check_mode=check_mode, purge=True, **wish("a", "b"))
    said = f"- b: machine {ident} is in state {state or 'unknown'} and will not be recreated automatically"
    assert said in result["msg"]
    assert result["msg"].endswith("or delete it if you do not need its disk. Then run again")
    assert (writes(double), names(double)) == ([], ["b"])


def test_a_failed_machine_that_was_there_before_stays_whatever_the_cloud_answers(ask, world):
    """A deployment fails, and the cloud says the id of another machine."""
    world.machines({**MACHINE, "name": "old", "state": "Error"})
    failed = {"jobid": "1", "jobstatus": 2, "jobresultcode": 530, "jobresult": {"errorcode": 530, "errortext": "no"}}
    world.answers["queryAsyncJobResult"] = failed
    assert ask()["failed_parts"].keys() == {"sample1"}
    assert world.sent("destroyVirtualMachine") == []


@pytest.mark.usefixtures("idle_clock")
def test_a_deployment_whose_end_nobody_knows_leaves_the_machine(run, double):
    double.cloud.seconds["deployVirtualMachine"] = 30
    assert "timed out after" in run(job_timeout=1, **wish("a"))["failed_parts"]["a"]
    assert (names(double), double.cloud.calls["destroyVirtualMachine"]) == (["a"], 0)


@pytest.mark.parametrize("group", ["zookeeper", "mesos_master", "aurora_scheduler"])
def test_a_machine_with_another_name_is_not_purged_for_an_empty_one(run, double, group):
    run(**{**wish(), "machines": [machine("zk1", groups=[group, "devtools"])]})
    double.cloud.calls.clear()
    renamed = {**wish(), "machines": [machine("zookeeper1", groups=["devtools", group])]}
    result = run(purge=True, **renamed)
    assert (
        f"zk1: `purge` would destroy this machine and its {group} data, and zookeeper1 would replace the machine without inheriting that data"
        in result["msg"]
    )
    assert (writes(double), names(double)) == ([], ["zk1"])
    # In two steps, both machines are there for a while.
    assert run(**renamed)["deployed"] == ["zookeeper1"]
    assert run(purge=True, **renamed)["destroyed"] == ["zk1"]


def test_the_last_with_the_data_is_not_purged_for_a_machine_that_joins_its_group(run, double):
    """One that is there already is as empty as a new one."""
    run(**{**wish(), "machines": [machine("zk1", groups=["zookeeper"]), machine("m1", groups=["mesos_slave"])]})
    double.cloud.calls.clear()
    moved = {**wish(), "machines": [machine("m1", groups=["mesos_slave", "zookeeper"])]}
    assert (
        "and its zookeeper data, and m1 would replace the machine without inheriting that data"
        in run(purge=True, **moved)["msg"]
    )
    assert (writes(double), names(double)) == ([], ["m1", "zk1"])
    run(**moved)
    assert run(purge=True, **moved)["destroyed"] == ["zk1"]


@pytest.mark.parametrize("mine", [True, False])
def test_a_machine_that_can_be_recovered_is_told_as_such(run, double, mine):
    double.cloud.faults.append(Fault("updateVirtualMachine", code=432, where="call"))
    double.cloud.shows_destroyed = True
    run(**wish("zk1", cluster="blue" if mine else "green"))
    run(**removal(cluster="blue" if mine else "green"))
    double.cloud.calls.clear()
    for check_mode in (True, False):
        said = run(check_mode=check_mode, **wish("zk0", "zk1"))["msg"]
        assert "was destroyed but can still be recovered with its disk. Recover or expunge machine" in said
        assert ("with the same name outside this cluster" in said) is not mine
    assert writes(double) == []
    double.cloud.rows["machine"].clear()
    assert run(**wish("zk1"))["deployed"] == ["zk1"]


def test_a_destroyed_machine_in_another_network_is_in_nobodys_way(run, double):
    double.cloud.faults.append(Fault("updateVirtualMachine", code=432, where="call"))
    double.cloud.shows_destroyed = True
    wanted = {"cluster": "blue", "machines": [machine("a", zone="advanced", networks=["storage"])]}
    run(**wanted)
    run(state="absent", cluster="blue")
    wanted["machines"][0]["networks"] = ["cluster"]
    assert run(**wanted)["deployed"] == ["a"]


@pytest.mark.usefixtures("expunging")
def test_what_a_cut_off_removal_left_goes_with_the_next(run, double):
    run(**wish("a", "b"))
    double.cloud.faults.append(Fault("destroyVirtualMachine", name="b", text="busy"))
    double.cloud.faults.append(Fault("deleteSecurityGroup", text="busy", code=530, where="call"))
    assert run(**removal())["failed_parts"].keys() == {"b"}
    assert run(**removal())["failed_parts"].keys() == {"security group blue"}
    done = run(**removal())
    assert (done["failed"], done["warnings"]) == (False, [])
    kinds = ("machine", "keypair", "affinitygroup", "volume")
    assert [names(double, kind) for kind in (*kinds, "securitygroup")] == [
        [],
        [],
        [],
        [],
        ["default"] * len(double.cloud.users),
    ]
