# SPDX-License-Identifier: GPL-3.0-or-later
"""A machine that sends from another address than its address in the cluster."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.machines import check_machine
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.senders import (
    SETTING,
    check_master_names,
    list_receivers,
)
from members import MACHINE

GROUPS = {"mesos_master": ["m"], "mesos_slave": ["a", "named"], "aurora_scheduler": ["s"]}
HOSTVARS = {
    "m": {"ansible_host": "203.0.113.1", "cluster_address": ["fd00::1", "10.0.0.1"]},
    "a": {"ansible_host": "10.0.0.2"},
    "named": {},
    "s": {"ansible_host": "10.0.0.3"},
}
OFF = {"mesos_master_environment": {SETTING: False}}


def find_receivers(component, **variables):
    return list_receivers([component], {"groups": GROUPS, "hostvars": HOSTVARS, "_common_secured": True, **variables})


def judge(variables, **machine):
    problems, warnings = Problems(), Problems()
    machine = {**MACHINE, "addresses": ["10.0.0.1", "10.0.0.111"], "source_addresses": ["10.0.0.1"], **machine}
    check_machine(machine, "a", {"a": variables}, {}, {}, problems, warnings)
    return problems.lines(), warnings.lines()


@pytest.mark.parametrize(
    ("component", "receivers"),
    [
        ("mesos_slave", ["10.0.0.1"]),
        ("aurora_scheduler", ["10.0.0.1"]),
        ("mesos_master", ["10.0.0.3", "10.0.0.2", "named"]),
        ("zookeeper", []),
    ],
)
def test_only_the_routes_of_mesos_messages_count(component, receivers):
    assert find_receivers(component) == receivers


def test_an_open_cluster_and_the_setting_need_no_check():
    assert find_receivers("mesos_slave", _common_secured=False) == []
    assert find_receivers("mesos_slave", **OFF) == []
    assert find_receivers("mesos_slave", hostvars={"m": OFF}) == []


@pytest.mark.parametrize(
    ("variables", "names"),
    [({"cluster_address": "10.0.0.111"}, {}), ({}, {"a": ["10.0.0.111"]})],
    ids=["address", "name"],
)
def test_a_new_machine_is_refused_with_both_addresses_and_the_setting(variables, names):
    [problem], warnings = judge(variables, names=names)
    assert problem.startswith("host a: its address in the cluster is 10.0.0.111, but it sends from 10.0.0.1,")
    assert (f"{SETTING}: false" in problem, warnings) == (True, [])


def test_the_first_of_two_addresses_passes():
    assert judge({"cluster_address": "10.0.0.1"}) == ([], [])


def test_a_secured_machine_is_not_refused():
    problems, [warning] = judge({"cluster_address": "10.0.0.111"}, deployed_with={"has_secrets": True})
    assert (problems, "sends from 10.0.0.1," in warning) == ([], True)


@pytest.mark.parametrize(
    ("found", "variables", "is_refused"),
    [
        (["203.0.113.2"], {}, True),
        (["203.0.113.2", "10.0.0.2"], {}, False),
        (["203.0.113.2"], {"mesos_master_options": {"advertise_ip": "10.0.0.2"}}, False),
        (["203.0.113.2"], {"mesos_master_options": {"ip_discovery_command": "find-address"}}, False),
        (["203.0.113.2"], {"aurora_cluster_security": "none"}, False),
        (["203.0.113.2"], OFF, False),
    ],
)
def test_a_master_must_resolve_another_to_the_address_that_it_has(found, variables, is_refused):
    names = {"one": {"one": ["10.0.0.1"], "two": found}, "two": {"one": ["10.0.0.1"], "two": ["10.0.0.2"]}}
    problems = Problems()
    check_master_names(names, dict.fromkeys(names, variables), {"mesos_master": [*names]}, problems)
    expected = "host one: resolves two to 203.0.113.2, but that master has the address 10.0.0.2"
    assert [line.partition(", so ")[0] for line in problems.lines()] == [expected] * is_refused
