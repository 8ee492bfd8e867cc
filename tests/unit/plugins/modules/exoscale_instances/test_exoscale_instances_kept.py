# SPDX-License-Identifier: GPL-3.0-or-later
"""What is there stays: machines in any state, labels of earlier versions, and what others need."""

from __future__ import annotations

import json

import pytest
from doubles.exoscale import Fault
from doubles.exoscale.wishes import PUBLIC_KEY, machine, names, removal, wish, writes

GROUPS = ["zookeeper", "mesos_master"]


@pytest.mark.parametrize("check_mode", [True, False])
def test_a_machine_that_ran_and_is_in_error_stays(run, double, check_mode):
    run(**wish("a", "b"))
    double.instance("a")["state"] = "error"
    double.cloud.calls.clear()
    result = run(check_mode=check_mode, purge=True, **wish("a", "b"))
    ident = double.instance("a")["id"]
    assert f"- a: machine {ident} is in state error and will not be recreated automatically" in result["msg"]
    assert (writes(double), names(double)) == ([], ["a", "b"])


def test_a_state_that_nobody_knows_yet_is_named(run, double):
    run(**wish("a"))
    double.cloud.calls.clear()
    listed = {"instances": [{**double.instance("a"), "state": "hibernating"}]}
    document = json.dumps(listed)
    double.server.intercept = lambda operation, call: (
        (200, "application/json", document) if (operation, call.zone) == ("list-instances", "ch-gva-2") else None
    )
    assert "is in state hibernating and will not be recreated automatically" in run(**wish("a"))["msg"]
    assert writes(double) == []


def test_a_creation_that_took_too_long_leaves_the_machine(run, double):
    """It may still come to an end, and what the state means is not documented."""
    double.cloud.faults.append(Fault("create-instance", "", reason="unknown", outcome="timeout"))
    assert run(**wish("a"))["failed"]
    assert (names(double), double.cloud.calls["delete-instance"]) == (["a"], 0)
    assert "a: machine" in run(**wish("a"))["msg"]


def test_a_machine_in_two_groups_is_made(run, double):
    asked = {**wish(), "machines": [machine("a", groups=GROUPS)]}
    told = run(check_mode=True, **asked)
    assert run(**asked)["diff"] == told["diff"]
    assert double.instance("a")["labels"]["aurora_role"] == "zookeeper+mesos_master"
    assert run(**asked)["changed"] is False


def test_a_group_that_is_named_twice_is_meant_once(run, double):
    """Its machine was refused, and the others were made."""
    group = double.cloud.by_name("security-group", "default")
    members = [machine("a", security_groups=["default", "default", group["id"]])]
    result = run(**{**wish(), "machines": members})
    assert (result["failed"], result["deployed"]) == (False, ["a"])


def test_a_label_with_a_comma_means_the_same_and_is_written_anew_with_others(run, double):
    labels = {"aurora_cluster": "blue", "aurora_role": "zookeeper,mesos_master"}
    run(**{**wish(), "machines": [machine("a", groups=GROUPS)]})
    double.instance("a")["labels"] = dict(labels)
    asked = {**wish(), "machines": [machine("a", groups=GROUPS)]}
    assert run(**asked)["changed"] is False
    asked["machines"][0]["tags"] = {"site": "geneva"}
    assert run(**asked)["failed"] is False
    assert double.instance("a")["labels"] == {**labels, "aurora_role": "zookeeper+mesos_master", "site": "geneva"}


def test_a_label_that_a_machine_carries_is_one_that_exoscale_takes(run, double):
    """The vendor's page says that a value should not begin with a digit, and nobody knows how strict that is."""
    refused = run(**wish("a", cluster="2nd"))["msg"]
    assert "a: cluster: '2nd' is not a valid Exoscale label value" in refused
    assert writes(double) == []
    double.add_instance("a", labels={"aurora_cluster": "2nd", "aurora_role": "mesos_slave"})
    asked = wish("a", cluster="2nd")
    del asked["key_pair"], asked["security_group"]
    assert run(**asked)["failed"] is False


def test_an_anti_affinity_group_that_would_be_too_large_is_told_before(run, double):
    double.cloud.add("anti-affinity-group", {"name": "mine", "description": ""})
    ident = [{"id": double.cloud.by_name("anti-affinity-group", "mine")["id"]}]
    for number in range(7):
        double.add_instance(f"other{number}", anti_affinity_groups=ident)
    asked = {**wish(), "machines": [machine(name, affinity_groups=["mine"]) for name in "ab"]}
    assert (
        "a, b: anti-affinity group mine would have 9 machines (7 existing), but Exoscale allows at most 8"
        in run(**asked)["msg"]
    )
    assert writes(double) == []


def test_a_group_that_a_rule_of_another_lets_in_is_told_with_its_name(run, double):
    run(**wish("a"))
    group = double.cloud.by_name("security-group", "blue")
    rule = {"id": "7b0bbb1c-3a0c-4b0e-8a55-1f3c8d3a9a11", "flow-direction": "ingress", "protocol": "all"}
    double.cloud.by_name("security-group", "default")["rules"].append({**rule, "security-group": {"id": group["id"]}})
    done = run(**removal())
    assert (done["failed"], done["warnings"]) == (
        False,
        ["Keeping security group blue: it is referenced by rules in default. Remove those rules and run again."],
    )
    double.cloud.by_name("security-group", "default")["rules"].clear()
    assert run(**removal())["warnings"] == []
    assert names(double, "security-group") == ["default"]


def test_what_a_cut_off_removal_left_goes_with_the_next(run, double):
    run(**wish("a", "b", spread=["mesos_slave"]))
    double.cloud.faults.append(Fault("delete-instance", "busy", name="b", reason="busy"))
    double.cloud.faults.append(Fault("delete-rule-from-security-group", "busy", reason="busy"))
    assert run(**removal())["failed_parts"].keys() == {"b"}
    assert run(**removal())["failed_parts"].keys() == {"security group blue"}
    assert run(**removal())["failed"] is False
    kinds = ("instance", "ssh-key", "anti-affinity-group", "security-group")
    assert [names(double, kind) for kind in kinds] == [[], [], [], ["default"]]


@pytest.mark.parametrize("name", ["my key", "-key", "k" * 256])
def test_an_ssh_key_needs_a_name_that_exoscale_takes(run, double, name):
    result = run(**wish("a", key_pair={"name": name, "public_key": PUBLIC_KEY}))
    assert f"key_pair: '{name}' is not a valid Exoscale SSH key name" in result["msg"]
    assert writes(double) == []
