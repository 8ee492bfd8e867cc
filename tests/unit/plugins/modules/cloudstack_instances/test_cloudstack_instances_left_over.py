# SPDX-License-Identifier: GPL-3.0-or-later
"""Public addresses that a cluster needs no more are given back, and nobody gets in by them."""

from __future__ import annotations

import pytest
from doubles.cloudstack import Fault
from doubles.cloudstack.gateway import lets_in, ways
from doubles.cloudstack.wishes import PUBLIC_KEY, machine, removal, wish


def isolated(*members, networks=("cluster",), admins="203.0.113.0/24", **fields):
    return {
        "cluster": "blue",
        "machines": [machine(name, zone="advanced", networks=[*networks], groups=["mesos_slave"]) for name in members],
        "key_pair": {"name": "blue", "public_key": PUBLIC_KEY},
        "public_access": {"admin_cidrs": [admins]},
        **fields,
    }


def gets_in(double, source):
    return [
        machine["name"]
        for way, (address, machine, network, port) in ways(double.cloud).items()
        if lets_in(double.cloud, address, way[1], port, network, source)
    ]


def test_the_address_of_a_network_that_is_left_goes(run, double):
    run(**isolated("a"))
    wanted = isolated("b", networks=["storage"], purge=True)
    told = run(check_mode=True, **wanted)
    done = run(**wanted)
    assert (done["failed"], told["diff"]) == (False, done["diff"])
    [address] = double.cloud.rows["publicipaddress"]
    assert address["associatednetworkid"] == double.cloud.by_name("network", "storage")["id"]
    assert run(**wanted)["changed"] is False


def test_a_former_admin_gets_in_by_no_other_network_of_a_machine(run, double):
    run(**isolated("a", networks=["storage", "cluster"]))
    assert gets_in(double, "203.0.113.7") == ["a"]
    assert run(**isolated("a", networks=["cluster", "storage"], admins="198.51.100.0/24"))["failed"] is False
    assert gets_in(double, "203.0.113.7") == []
    assert gets_in(double, "198.51.100.7") == ["a"]


def test_the_last_machine_takes_the_address_along(run, double):
    run(**isolated("a"))
    done = run(**isolated("a", state="absent"))
    assert (done["failed"], done["destroyed"], double.cloud.rows["publicipaddress"]) == (False, ["a"], [])


@pytest.mark.usefixtures("expunging")
def test_a_cluster_goes_whole_though_its_access_is_not_named(run, double):
    run(**isolated("a", "b"))
    wanted = isolated(state="absent", machines=None, public_access=None)
    told = run(check_mode=True, **wanted)
    done = run(**wanted)
    assert (done["failed"], told["diff"]) == (False, done["diff"])
    kinds = ("machine", "publicipaddress", "portforwardingrule", "firewallrule", "egressrule")
    assert {kind: double.cloud.rows[kind] for kind in kinds} == {kind: [] for kind in kinds}


@pytest.mark.parametrize("code", [401, 431, 530])
@pytest.mark.parametrize(
    ("command", "left"),
    [
        ("listVolumes", "Data disks"),
        ("listAffinityGroups", "Anti-affinity groups"),
        ("listSecurityGroups", "The security group"),
        ("listSSHKeyPairs", "The key pair"),
        ("listPublicIpAddresses", "Public addresses"),
    ],
)
@pytest.mark.usefixtures("expunging")
def test_what_cannot_be_looked_up_keeps_no_machine(run, double, command, left, code):
    double.add_machine("a", tags={"aurora_cluster": "blue"})
    double.cloud.faults.append(Fault(command, text="not for you", code=code, where="call", times=None))
    done = run(**removal())
    assert (done["failed"], done["destroyed"]) == (False, ["a"])
    if (command, code) != ("listPublicIpAddresses", 431):
        [warning] = done["warnings"]
        assert warning.startswith(left)
        assert f"may have been left behind in the cloud. CloudStack {command} failed: not for you ({code})." in warning


@pytest.mark.parametrize("code", [431, 432, 531])
def test_a_cloud_without_such_addresses_has_none_to_give_back(run, double, code):
    run(**wish("a"))
    double.cloud.faults.append(Fault("listPublicIpAddresses", text="not offered", code=code, where="call"))
    done = run(**removal())
    assert (done["failed"], done["destroyed"]) == (False, ["a"])
