# SPDX-License-Identifier: GPL-3.0-or-later
"""Public addresses that the cloud keeps: those by which a network sends out, and those whose release it refuses."""

from __future__ import annotations

import pytest
from doubles.cloudstack import Fault
from doubles.cloudstack.gateway import ways
from doubles.cloudstack.wishes import machine, names, tags


def isolated(*members, network="cluster", method="static_nat", **fields):
    return {
        "cluster": "blue",
        "machines": [machine(name, zone="advanced", networks=[network]) for name in members] or None,
        "public_access": {"method": method, "admin_cidrs": ["203.0.113.0/24"]},
        **fields,
    }


def gone(**fields):
    return isolated(state="absent", **fields)


def reached(double):
    return sorted(row["name"] for _address, row, _network, port in ways(double.cloud).values() if port == 22)


@pytest.mark.parametrize(("network", "kind", "place"), [("cluster", "network", "cluster"), ("tier", "vpc", "cloud")])
@pytest.mark.parametrize(("method", "count"), [("static_nat", 3), ("port_forward", 1)])
@pytest.mark.usefixtures("expunging")
def test_the_source_nat_address_of_a_new_network(run, double, network, kind, place, method, count):
    double.cloud.by_name(kind, place)["_fresh"] = True
    wanted = isolated("a", "b", network=network, method=method)
    told = run(check_mode=True, **wanted)
    first = run(**wanted)
    assert (first["failed"], told["diff"]) == (False, first["diff"])
    assert reached(double) == ["a", "b"]
    assert len(double.cloud.rows["publicipaddress"]) == count
    assert run(**wanted)["changed"] is False

    told = run(check_mode=True, **gone(method=method))
    done = run(**gone(method=method))
    assert (done["failed"], done["warnings"], told["diff"]) == (False, told["warnings"], done["diff"])
    [kept] = double.cloud.rows["publicipaddress"]
    [warning] = done["warnings"]
    assert f"{kept['ipaddress']}, which may incur charges: a source NAT address" in warning
    assert (kept["issourcenat"], tags(kept)) == (True, {"aurora_cluster": "blue"} if method == "port_forward" else {})
    assert double.cloud.rows["portforwardingrule"] == double.cloud.rows["firewallrule"] == []
    assert run(**gone(method=method))["changed"] is False
    assert run(**wanted)["failed"] is False
    assert (reached(double), len(double.cloud.rows["publicipaddress"])) == (["a", "b"], count)


def test_a_source_nat_address_that_forwarded_ports_has_no_rules_left(run, double):
    double.cloud.by_name("network", "cluster")["_fresh"] = True
    run(**isolated("a", method="port_forward"))
    assert run(**isolated("a"))["failed"] is False
    assert (reached(double), double.cloud.rows["portforwardingrule"]) == (["a"], [])
    assert [tags(row) for row in double.cloud.rows["publicipaddress"]] == [{}, {"aurora_cluster": "blue"}]


@pytest.mark.parametrize("where", ["call", "job"])
def test_addresses_that_cannot_be_released_keep_nothing_else(run, double, where):
    run(**isolated("a", "b", "c", network="tier"))
    fault = Fault("disassociateIpAddress", text="in use by a load balancer", code=431, where=where, times=2)
    double.cloud.faults.append(fault)
    result = run(**gone())
    kept = [row["ipaddress"] for row in double.cloud.rows["publicipaddress"]]
    assert len(kept) == 2
    assert all(f"public address {address}: in use" in result["failed_parts"]["public access"] for address in kept)
    assert names(double, "acllist") == ["default_allow", "default_deny"]
    assert run(**gone())["failed"] is False
    assert double.cloud.rows["publicipaddress"] == []
