# SPDX-License-Identifier: GPL-3.0-or-later
"""The same of security groups, their rules and key pairs, which clouds tell of in many ways."""

from __future__ import annotations

import pytest
from doubles.cloudstack.told import ACCESS, GROUP, MACHINE


def test_a_group_that_the_cloud_keeps_is_not_gone(ask, world):
    world.answers["listSecurityGroups"] = {"count": 1, "securitygroup": [GROUP]}
    world.answers["deleteSecurityGroup"] = {"success": "false"}
    result = ask(state="absent", machines=None, **ACCESS)
    assert (result["failed"], result["changed"]) == (True, False)
    assert "gave no reason" in result["msg"]


def test_a_group_whose_account_is_not_told(ask, world):
    world.answers["createSecurityGroup"] = {"securitygroup": {"id": "g", "name": "blue"}}
    result = ask(**ACCESS)
    assert (result["failed"], result["changed"]) == (True, True)
    assert "has no account for security group blue" in result["msg"]
    assert "peer_cidrs" in result["msg"]

    peers = {**ACCESS["security_group"], "peer_cidrs": ["10.0.0.0/8"]}
    assert ask(**{**ACCESS, "security_group": peers})["deployed"] == ["sample1"]


def test_a_group_whose_account_is_told_when_it_is_listed(ask, world):
    world.answers["createSecurityGroup"] = {"securitygroup": {"id": "g", "name": "blue"}}
    world.answers["listSecurityGroups"] = lambda params: (
        {"count": 1, "securitygroup": [GROUP]} if "id" in params else {}
    )
    assert ask(**ACCESS)["deployed"] == ["sample1"]
    accounts = {
        params.get("usersecuritygrouplist[0].account") for params in world.sent("authorizeSecurityGroupIngress")
    }
    assert accounts == {None, "alice"}


@pytest.mark.parametrize(
    "rule",
    [
        {"ruleid": "6", "protocol": "tcp", "startport": None, "endport": None, "cidr": "10.0.0.0/8"},
        {"ruleid": "6", "protocol": "tcp", "cidr": "10.0.0.0/8"},
        {"ruleid": "6", "protocol": "tcp", "startport": "all", "endport": "", "cidr": "10.0.0.0/8"},
        {"ruleid": "6", "protocol": None, "cidr": None},
        {"ruleid": "6"},
        {"ruleid": "6", "protocol": "icmp", "icmptype": None, "icmpcode": "x", "cidr": "ten"},
    ],
)
def test_a_rule_that_lacks_something_is_removed_all_the_same(ask, world, rule):
    world.machines(MACHINE)
    world.answers["listSecurityGroups"] = {"count": 1, "securitygroup": [{**GROUP, "ingressrule": [rule]}]}
    assert ask(**ACCESS)["failed"] is False
    assert [params["id"] for params in world.sent("revokeSecurityGroupIngress")] == ["6"]


RULES = [
    {"ruleid": "1", "protocol": "tcp", "startport": 22, "endport": 22, "cidr": "203.0.113.0/24"},
    {"ruleid": "2", "protocol": "tcp", "startport": 1, "endport": 65535, "securitygroupname": "blue"},
    {"ruleid": "3", "protocol": "udp", "startport": 1, "endport": 65535, "securitygroupname": "blue"},
    {"ruleid": "4", "protocol": "icmp", "icmptype": -1, "icmpcode": -1, "securitygroupname": "blue"},
]


@pytest.mark.parametrize("change", [str, lambda value: float(value) if isinstance(value, int) else value])
def test_rules_that_are_written_another_way_are_the_same(ask, world, change):
    world.machines(MACHINE)
    rules = [{key: change(value) for key, value in rule.items()} for rule in RULES]
    rules[0]["cidr"] = " 203.0.113.0/24"
    world.answers["listSecurityGroups"] = {"count": 1, "securitygroup": [{**GROUP, "ingressrule": rules}]}
    assert ask(security_group=ACCESS["security_group"])["changed"] is False


@pytest.mark.parametrize("change", [str.upper, "MD5:{}".format, lambda mark: mark.replace(":", ""), lambda mark: "?"])
def test_a_fingerprint_that_is_written_another_way_is_the_same(ask, world, change):
    world.machines(MACHINE)
    mark = change("86:59:86:ce:b3:0b:bc:3b:34:cd:0c:55:49:ef:ac:af")
    world.answers["listSSHKeyPairs"] = {"count": 1, "sshkeypair": [{"name": "blue", "fingerprint": mark}]}
    result = ask(key_pair=ACCESS["key_pair"])
    assert (result["failed"], result["changed"]) == (False, False)


def test_a_rule_without_an_id_cannot_be_removed_and_is_told(ask, world):
    world.machines(MACHINE)
    rule = {"protocol": "tcp", "startport": 22, "endport": 22, "cidr": "10.0.0.0/8"}
    world.answers["listSecurityGroups"] = {"count": 1, "securitygroup": [{**GROUP, "ingressrule": [rule]}]}
    result = ask(**ACCESS)
    assert "Remove them manually" in result["failed_parts"]["security group blue"]


def test_a_group_whose_id_only_the_listing_tells(ask, world):
    seen = []
    world.answers["createSecurityGroup"] = lambda params: seen.append(params) or {}
    world.answers["listSecurityGroups"] = lambda params: {"count": 1, "securitygroup": [GROUP]} if seen else {}
    assert ask(**ACCESS)["deployed"] == ["sample1"]
    assert world.sent("deployVirtualMachine")[0]["securitygroupids"] == "g"


def test_a_key_pair_that_is_one_of_several_is_no_drift(ask, world):
    world.machines({**MACHINE, "keypairs": "k1,blue"})
    world.answers["listSSHKeyPairs"] = {"count": 1, "sshkeypair": [{"name": "blue"}]}
    result = ask(key_pair={"name": "blue"})
    assert (result["changed"], result["warnings"]) == (False, [])


def test_a_rule_in_capitals_is_the_same_rule(ask, world):
    world.machines(MACHINE)
    rules = [
        {"ruleid": "1", "protocol": "TCP", "startport": "22", "endport": "22", "cidr": "203.0.113.0/24"},
        {
            "ruleid": "2",
            "protocol": "ICMP",
            "icmptype": -1,
            "icmpcode": -1,
            "securitygroupname": "blue",
            "account": "alice",
        },
        *(
            {
                "ruleid": name,
                "protocol": name,
                "startport": 1,
                "endport": 65535,
                "securitygroupname": "blue",
                "account": "alice",
            }
            for name in ("Tcp", "UDP")
        ),
    ]
    world.answers["listSecurityGroups"] = {"count": 1, "securitygroup": [{**GROUP, "ingressrule": rules}]}
    assert ask(security_group=ACCESS["security_group"])["changed"] is False


def test_a_group_of_another_account_is_not_the_clusters(ask, world):
    world.machines(MACHINE)
    rule = {
        "ruleid": "9",
        "protocol": "icmp",
        "icmptype": -1,
        "icmpcode": -1,
        "securitygroupname": "blue",
        "account": "eve",
    }
    world.answers["listSecurityGroups"] = {"count": 1, "securitygroup": [{**GROUP, "ingressrule": [rule]}]}
    result = ask(**ACCESS)
    assert "icmp from group blue of eve" in result["diff"]["before"]["security group blue"]
    assert [params["id"] for params in world.sent("revokeSecurityGroupIngress")] == ["9"]
    assert len(world.sent("authorizeSecurityGroupIngress")) == 4
