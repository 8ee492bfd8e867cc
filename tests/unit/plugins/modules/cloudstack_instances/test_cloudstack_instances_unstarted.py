# SPDX-License-Identifier: GPL-3.0-or-later
"""A machine that could not start stays stopped, so that a retry uses nothing up."""

from __future__ import annotations

import pytest
from doubles.cloudstack import Fault
from doubles.cloudstack.limits import VOLUMES, set_limit
from doubles.cloudstack.wishes import machine, names, writes

CHANGE = "changeServiceForVirtualMachine"


def one(name="a", **fields):
    return {"cluster": "blue", "machines": [machine(name, **fields)]}


@pytest.mark.parametrize(("zone", "address"), [("basic", None), ("advanced-sg", "10.203.0.2")])
def test_three_failures_and_a_smaller_offering_need_one_volume(run, double, zone, address):
    set_limit(double.cloud, "alice", VOLUMES, 1)
    for _attempt in range(3):
        failed = run(**one(zone=zone, offering="Huge"))
        assert "insufficient capacity" in failed["msg"]
        assert "stays stopped, and the next run starts it" in failed["msg"]
        assert (failed["new"], failed["deployed"], failed["machines"][0]["address"]) == (["a"], [], address)
    told = run(check_mode=True, **one(zone=zone))
    assert (told["diff"]["after"]["a"]["offering"], double.cloud.calls[CHANGE]) == ("Small", 0)
    done = run(**one(zone=zone))
    assert (done["started"], done["new"], done["warnings"], done["diff"]) == (["a"], ["a"], [], told["diff"])
    assert [(row["state"], row["offering"]) for row in done["machines"]] == [("Running", "Small")]
    again = run(**one(zone=zone))
    assert (again["changed"], again["new"]) == (False, [])


def test_a_custom_offering_gets_its_smaller_size(run, double):
    custom = {"offering": "Custom", "memory": 1024, "cpu_mhz": 1000}
    assert run(**one(cpus=16, **custom))["failed"]
    assert (run(**one(cpus=2, **custom))["started"], double.machine("a")["cpunumber"]) == (["a"], 2)


@pytest.mark.parametrize("doubt", ["used root disk", "used data disk", "no root disk", "no listing"])
def test_a_machine_that_may_have_run_keeps_its_offering_and_its_host_key(run, double, doubt):
    double.cloud.faults.append(Fault("startVirtualMachine"))
    run(**one(offering="Medium", disk_offering="Twenty"))
    root, data = double.cloud.rows["volume"]
    if doubt == "no listing":
        double.cloud.faults.append(Fault("listVolumes", "not available", 432, where="call"))
    elif doubt == "no root disk":
        del root["virtualmachineid"]
    else:
        (root if doubt == "used root disk" else data)["state"] = "Ready"
    done = run(**one())
    assert (done["started"], done["new"], done["machines"][0]["offering"]) == (["a"], [], "Medium")
    assert "offering (actual: Medium; configured: Small)" in done["warnings"][-1]
    assert ("Cannot tell whether a ever ran" in done["warnings"][0]) == (doubt == "no listing")


def test_a_machine_does_not_start_with_an_offering_that_could_not_be_changed(run, double):
    double.cloud.faults += [Fault("startVirtualMachine"), Fault(CHANGE, "other storage tags", 431, where="call")]
    run(**one(offering="Large"))
    assert "other storage tags" in run(**one())["failed_parts"]["a"]
    assert double.machine("a")["state"] == "Stopped"


def test_another_zone_is_refused_and_the_remedy_works(run, double):
    run(**one(offering="Huge", groups=["zookeeper"]))
    double.cloud.calls.clear()
    moved = {"zone": "advanced-sg", "groups": ["zookeeper"]}
    assert "cannot move to advanced-sg. Use a different name, and set `purge`" in run(**one(**moved))["msg"]
    assert writes(double) == []
    done = run(purge=True, **one("b", **moved))
    assert (done["destroyed"], done["deployed"]) == (["a"], ["b"])


def test_a_member_is_not_purged_for_a_successor_that_never_ran(run, double):
    double.add_machine("old", tags={"aurora_cluster": "blue", "aurora_role": "zookeeper"})
    run(**one(offering="Huge", groups=["zookeeper"]))
    assert "old: `purge` would destroy this machine" in run(purge=True, **one(groups=["zookeeper"]))["msg"]


@pytest.mark.usefixtures("expunging")
def test_a_retry_waits_for_the_room_that_purge_frees(run, double):
    double.add_machine("old", tags={"aurora_cluster": "blue"})
    double.cloud.faults.append(Fault("startVirtualMachine"))
    assert run(**one())["failed"]
    double.cloud.seconds["destroyVirtualMachine"] = 0.3
    present = {}
    double.server.intercept = lambda command, _params: present.update({command: names(double)})
    assert run(purge=True, **one())["started"] == present["startVirtualMachine"] == ["a"]


def test_a_retry_warns_that_the_root_disk_keeps_its_size(run, double):
    run(**one(offering="Huge", root_disk=100))
    assert run(check_mode=True, **one(root_disk=100))["warnings"] == []
    assert "(actual: 100 GB; configured: 20 GB)" in run(**one(root_disk=20))["warnings"][0]
