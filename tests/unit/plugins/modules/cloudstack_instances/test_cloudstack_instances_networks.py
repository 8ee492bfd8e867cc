# SPDX-License-Identifier: GPL-3.0-or-later
"""Machines in isolated networks and VPC tiers: reached by exactly those who shall, and all of it gone with the cluster."""

from __future__ import annotations

import threading

import pytest
from doubles.cloudstack import Fault
from doubles.cloudstack.gateway import lets_in, ways
from doubles.cloudstack.wishes import PUBLIC_KEY, machine, names, tags, wish, writes

ADMIN = "203.0.113.7"
ACCESS = {"admin_cidrs": ["203.0.113.0/24"]}


def isolated(*members, network="cluster", access=None, **fields):
    return {
        "cluster": "blue",
        "machines": [machine(name, zone="advanced", networks=[network], groups=["mesos_slave"]) for name in members],
        "key_pair": {"name": "blue", "public_key": PUBLIC_KEY},
        "public_access": {**ACCESS, **(access or {})},
        **fields,
    }


def gone(**fields):
    return {**isolated(**fields), "machines": None, "state": "absent"}


def reach(double, source=ADMIN):
    """What a computer of this address reaches: the names of machines and their ports, by public address and port."""
    return {
        way: (machine["name"], port)
        for way, (address, machine, network, port) in ways(double.cloud).items()
        if lets_in(double.cloud, address, way[1], port, network, source)
    }


def rules(double, kind="firewallrule"):
    return sorted((row.get("startport"), row.get("endport"), row["cidrlist"]) for row in double.cloud.rows[kind])


def everything_is_gone(double):
    kinds = ("machine", "publicipaddress", "portforwardingrule", "firewallrule", "egressrule", "acl", "keypair")
    assert {kind: len(double.cloud.rows[kind]) for kind in kinds} == dict.fromkeys(kinds, 0)
    assert names(double, "acllist") == ["default_allow", "default_deny"]


@pytest.mark.parametrize("network", ["cluster", "storage", "tier"])
@pytest.mark.parametrize("method", ["port_forward", "static_nat"])
@pytest.mark.usefixtures("expunging")
def test_machines_are_reached_by_the_admins_alone_and_again_nothing_changes(run, double, network, method):
    wanted = isolated("a", "b", network=network, access={"method": method})
    told = run(check_mode=True, **wanted)
    assert (told["failed"], writes(double), double.cloud.rows["publicipaddress"]) == (False, [], [])
    first = run(**wanted)
    assert (first["failed"], first["deployed"]) == (False, ["a", "b"])
    assert told["diff"] == first["diff"]
    ports = sorted((name, port) for name, port in reach(double).values())
    assert ports == [("a", 22), ("b", 22)]
    assert reach(double, "198.51.100.1") == {}
    assert all(tags(row) == {"aurora_cluster": "blue"} for row in double.cloud.rows["publicipaddress"])
    assert len(double.cloud.rows["publicipaddress"]) == (1 if method == "port_forward" else 2)

    double.cloud.calls.clear()
    for check_mode in (True, False):
        again = run(check_mode=check_mode, **wanted)
        assert (again["failed"], again["changed"], again["diff"]) == (False, False, {"before": {}, "after": {}})
    assert writes(double) == []
    assert again["machines"] == first["machines"]

    told = run(check_mode=True, **gone(network=network, access={"method": method}))
    done = run(**gone(network=network, access={"method": method}))
    assert told["diff"] == done["diff"]
    assert (done["failed"], done["warnings"]) == (False, [])
    everything_is_gone(double)
    assert double.cloud.by_name("network", "tier")["aclname"] == "default_deny"
    assert run(**gone(network=network, access={"method": method}))["changed"] is False


@pytest.mark.usefixtures("expunging")
def test_a_cluster_may_be_in_a_network_and_in_a_tier(run, double):
    wanted = isolated("a", "b")
    wanted["machines"][1]["networks"] = ["tier"]
    assert run(**wanted)["failed"] is False
    assert sorted(reach(double).values()) == [("a", 22), ("b", 22)]
    assert run(**wanted)["changed"] is False
    assert run(**gone())["failed"] is False
    everything_is_gone(double)


@pytest.mark.parametrize("network", ["cluster", "tier"])
@pytest.mark.usefixtures("expunging")
def test_ids_that_only_listings_tell(run, double, network):
    made = ("associateIpAddress", "createEgressFirewallRule", "createNetworkACLList")
    jobs = set()

    def alter(command, answer):
        [body] = answer.values()
        if command in made:
            body.pop("id", None)
            jobs.add(body.get("jobid"))
        elif command == "queryAsyncJobResult" and body["jobid"] in jobs:
            for thing in body.get("jobresult", {}).values():
                thing.pop("id", None)
        return answer

    double.server.alter = alter
    assert run(**isolated("a", network=network))["failed"] is False
    assert jobs
    assert sorted(reach(double).values()) == [("a", 22)]
    assert run(**isolated("a", network=network))["changed"] is False
    assert run(**gone(network=network))["failed"] is False
    everything_is_gone(double)


@pytest.mark.parametrize("method", ["port_forward", "static_nat"])
def test_an_address_that_is_acquired_and_not_listed(run, double, method):
    def alter(command, answer):
        if command == "listPublicIpAddresses":
            answer["listpublicipaddressesresponse"] = {}
        return answer

    double.server.alter = alter
    result = run(**isolated("a", access={"method": method}))
    assert "acquired for a is missing from the response" in result["failed_parts"]["public access"]
    double.server.alter = None
    assert run(**isolated("a", access={"method": method}))["failed"] is False
    assert sorted(reach(double).values()) == [("a", 22)]


def test_what_is_reported_is_where_ssh_finds_a_machine(run, double):
    result = run(**isolated("a", "b"))
    [address] = double.cloud.rows["publicipaddress"]
    found = {row["name"]: (row["ssh_address"], row["ssh_port"]) for row in result["machines"]}
    assert found == {"a": (address["ipaddress"], 2201), "b": (address["ipaddress"], 2202)}
    assert {way: name for way, (name, _port) in reach(double).items()} == {way: name for name, way in found.items()}


def test_a_new_address_of_a_machine_is_reported(run, double):
    [row] = run(**isolated("a", access={"method": "static_nat"}))["machines"]
    assert row["public_address"] == double.machine("a")["publicip"]
    assert row["ssh_address"] is None


def test_the_firewall_is_never_opened_to_all_in_between(run, double):
    seen = []
    double.server.intercept = lambda command, params: seen.append(rules(double))
    run(**isolated("a", "b"))
    assert {cidr for there in seen for _first, _last, cidr in there} <= {"203.0.113.0/24"}


def test_networks_and_ports_that_change(run, double):
    nat = {"method": "static_nat", "admin_ports": ["22", "5050-5051"]}
    run(**isolated("a", access=nat))
    assert rules(double) == [(22, 22, "203.0.113.0/24"), (5050, 5051, "203.0.113.0/24")]
    other = {**nat, "admin_ports": ["22", "8081"], "admin_cidrs": ["198.51.100.7/32"]}
    told = run(check_mode=True, **isolated("a", access=other))
    done = run(**isolated("a", access=other))
    assert told["diff"] == done["diff"]
    assert rules(double) == [(22, 22, "198.51.100.7/32"), (8081, 8081, "198.51.100.7/32")]


def test_ports_that_overlap_are_one_rule_which_takes_the_place_of_narrower_ones(run, double):
    run(**isolated("a", access={"method": "static_nat"}))
    wanted = isolated("a", access={"method": "static_nat", "admin_ports": ["22", "1000-2000", "1-1024"]})
    assert run(**wanted)["failed"] is False
    assert rules(double) == [(1, 2000, "203.0.113.0/24")]
    assert run(**wanted)["changed"] is False


@pytest.mark.parametrize("network", ["storage", "tier"])
@pytest.mark.parametrize("method", ["port_forward", "static_nat"])
def test_no_address_is_acquired_in_a_network_that_a_machine_is_not_in(run, double, network, method):
    run(**isolated("a"))
    double.cloud.calls.clear()
    result = run(**isolated("a", "b", network=network, access={"method": method}))
    assert f"a: cannot move an existing machine from cluster to {network}." in result["msg"]
    assert writes(double) == []


def test_a_rule_that_somebody_widened_is_narrowed_again(run, double):
    run(**isolated("a"))
    double.cloud.rows["firewallrule"][0]["cidrlist"] = "203.0.113.0/24,0.0.0.0/0"
    result = run(**isolated("a"))
    assert (result["failed"], result["changed"]) == (False, True)
    assert "tcp 2201 from 0.0.0.0/0" in str(result["diff"]["before"])
    assert rules(double) == [(2201, 2201, "203.0.113.0/24")]
    assert run(**isolated("a"))["changed"] is False


def test_a_machine_that_comes_gets_the_next_port_and_one_that_goes_takes_its_own_along(run, double):
    run(**isolated("a", "b"))
    run(**isolated("a", "b", "c"))
    assert sorted((name, way[1]) for way, (name, _port) in reach(double).items()) == [
        ("a", 2201),
        ("b", 2202),
        ("c", 2203),
    ]
    told = run(check_mode=True, **isolated("a", "c", purge=True))
    done = run(**isolated("a", "c", purge=True))
    assert told["diff"] == done["diff"]
    assert (rules(double), sorted(way[1] for way in reach(double))) == (
        [(2201, 2201, "203.0.113.0/24"), (2203, 2203, "203.0.113.0/24")],
        [2201, 2203],
    )
    run(**isolated("a", "c", "d"))
    assert sorted((name, way[1]) for way, (name, _port) in reach(double).items()) == [
        ("a", 2201),
        ("c", 2203),
        ("d", 2202),
    ]


@pytest.mark.parametrize("method", ["port_forward", "static_nat"])
def test_one_machine_of_several_is_removed_with_its_way_in(run, double, method):
    access = {"method": method}
    run(**isolated("a", "b", access=access))
    one = {**gone(access=access), "machines": [{"name": "a"}]}
    told = run(check_mode=True, **one)
    done = run(**one)
    assert (done["failed"], done["destroyed"], told["diff"]) == (False, ["a"], done["diff"])
    assert [name for name, _port in reach(double).values()] == ["b"]
    assert len(double.cloud.rows["publicipaddress"]) == 1
    assert run(**isolated("b", access=access))["changed"] is False
    assert len(rules(double)) == 1


def test_an_address_of_ones_own_is_used_and_kept(run, double):
    run(**isolated("x", cluster="green"))
    [address] = double.cloud.rows["publicipaddress"]
    address["tags"].clear()
    double.cloud.rows["firewallrule"].append(
        {**double.cloud.rows["firewallrule"][0], "id": "web", "startport": 443, "endport": 443}
    )
    access = {"address": address["ipaddress"], "first_port": 2201}
    result = run(**isolated("a", access=access))
    assert (result["failed"], result["machines"][0]["ssh_port"]) == (False, 2202)
    assert len(double.cloud.rows["publicipaddress"]) == 1
    assert run(**isolated("a", access=access))["changed"] is False
    done = run(**gone(access=access))
    assert (done["failed"], done["destroyed"]) == (False, ["a"])
    assert double.cloud.rows["publicipaddress"] == [address]
    assert [row["publicport"] for row in double.cloud.rows["portforwardingrule"]] == ["2201"]
    assert [row["startport"] for row in double.cloud.rows["firewallrule"]] == [2201, 443]


def test_a_rule_of_others_that_opens_an_address_of_ones_own_is_told(run, double):
    run(**isolated("a"))
    [address] = double.cloud.rows["publicipaddress"]
    address["tags"].clear()
    wide = {
        **double.cloud.rows["firewallrule"][0],
        "id": "wide",
        "startport": 1,
        "endport": 65535,
        "cidrlist": "0.0.0.0/0",
    }
    double.cloud.rows["firewallrule"].append(wide)
    result = run(**isolated("a", access={"address": address["ipaddress"]}))
    assert any(
        "allows tcp 1-65535 from 0.0.0.0/0, which is not in your configuration" in text for text in result["warnings"]
    )
    assert wide in double.cloud.rows["firewallrule"]


def test_two_clusters_in_one_network_leave_each_other_alone(run, double):
    run(**isolated("a"))
    green = isolated("x", cluster="green")
    run(**green)
    assert sorted(name for name, _port in reach(double).values()) == ["a", "x"]
    assert run(**isolated("a"))["changed"] is False
    assert run(**gone())["failed"] is False
    assert [name for name, _port in reach(double).values()] == ["x"]
    # The machine of the other cluster still needs the way out.
    assert len(double.cloud.rows["egressrule"]) == 1


def test_what_goes_out_by_default_needs_no_rule_and_a_wish_may_leave_it(run, double):
    run(**isolated("a", network="storage"))
    run(**isolated("b", cluster="green", access={"egress": False}))
    assert double.cloud.rows["egressrule"] == []


def test_a_network_that_does_not_say_what_goes_out(run, double):
    del double.cloud.by_name("network", "cluster")["egressdefaultpolicy"]
    result = run(**isolated("a"))
    assert (result["failed"], double.cloud.rows["egressrule"]) == (False, [])
    assert any(
        "Cannot determine whether network cluster allows outgoing traffic" in text for text in result["warnings"]
    )


def test_what_a_network_offering_says_counts(run, double):
    network = double.cloud.by_name("network", "cluster")
    del network["egressdefaultpolicy"]
    network["networkofferingid"] = "o"
    double.cloud.add("networkoffering", {"id": "o", "name": "isolated", "egressdefaultpolicy": False})
    run(**isolated("a"))
    assert len(double.cloud.rows["egressrule"]) == 1


@pytest.mark.parametrize(("may_start", "kept"), [(True, ["a", "b"]), (False, ["b"])], ids=["Stopped", "Error"])
@pytest.mark.usefixtures("expunging")
def test_a_failed_deployment_is_reached_once_it_is_repaired(run, double, may_start, kept):
    if not may_start:
        double.cloud.faults.append(Fault("startVirtualMachine", "not available", 432, where="call", times=None))
    double.cloud.faults.append(Fault("deployVirtualMachine", name="a", text="No suitable host"))
    first = run(**isolated("a", "b"))
    assert first["failed_parts"].keys() == {"a"}
    assert sorted(name for name, _port in reach(double).values()) == kept
    second = run(**isolated("a", "b"))
    assert (second["failed"], sorted(name for name, _port in reach(double).values())) == (False, ["a", "b"])
    assert run(**isolated("a", "b"))["changed"] is False


@pytest.mark.parametrize(
    "command", ["associateIpAddress", "createPortForwardingRule", "createFirewallRule", "createEgressFirewallRule"]
)
def test_what_failed_half_way_is_finished_by_the_next_run(run, double, command):
    double.cloud.faults.append(Fault(command, text="try again", code=530))
    first = run(**isolated("a"))
    assert first["failed"]
    assert "try again" in first["msg"]
    assert run(**isolated("a"))["failed"] is False
    assert [name for name, _port in reach(double).values()] == ["a"]
    assert len(double.cloud.rows["publicipaddress"]) == 1
    assert run(**isolated("a"))["changed"] is False


def test_addresses_are_acquired_side_by_side_and_one_that_fails_costs_no_other(run, double):
    together = threading.Barrier(3)
    double.cloud.seconds["associateIpAddress"] = lambda name: together.wait(timeout=120) * 0
    double.cloud.faults.append(Fault("associateIpAddress", text="Insufficient address capacity"))
    wanted = isolated("a", "b", "c", access={"method": "static_nat"})
    first = run(**wanted)
    assert "Insufficient address capacity" in first["msg"]
    assert [tags(row) for row in double.cloud.rows["publicipaddress"]] == [{"aurora_cluster": "blue"}] * 2
    together = threading.Barrier(1)
    assert run(**wanted)["failed"] is False
    assert len(double.cloud.rows["publicipaddress"]) == 3
    assert run(**wanted)["changed"] is False


def test_addresses_that_were_acquired_before_one_was_refused_go_with_the_cluster(run, double):
    def limit(command, params):
        if command == "associateIpAddress" and double.cloud.calls[command] == 3:
            double.cloud.faults.append(Fault(command, text="Maximum number of resources", code=535, where="call"))

    double.server.intercept = limit
    access = {"method": "static_nat"}
    assert "The account has reached a resource limit" in run(**isolated("a", "b", "c", access=access))["msg"]
    assert [tags(row) for row in double.cloud.rows["publicipaddress"]] == [{"aurora_cluster": "blue"}] * 2
    assert run(**gone(access=access))["failed"] is False
    everything_is_gone(double)


def test_an_address_that_may_have_been_acquired_is_told(run, double):
    def alter(command, answer):
        if command == "associateIpAddress":
            raise ConnectionError("lost")
        return answer

    double.server.alter = alter
    double.server.handle_error = lambda *arguments: None
    assert "public IP address without the aurora_cluster tag and release it" in run(**isolated("a"))["msg"]


def test_an_address_that_cannot_be_tagged_is_named(run, double):
    double.cloud.faults.append(Fault("createTags", text="no tags", code=530))
    result = run(**isolated("a"))
    [address] = double.cloud.rows["publicipaddress"]
    assert f"Public IP address {address['ipaddress']} was acquired but could not be tagged" in result["msg"]


@pytest.mark.usefixtures("expunging")
def test_an_account_that_may_not_expunge_still_gives_addresses_back(run, double):
    run(**isolated("a"))
    assert run(**gone())["failed"] is False
    assert double.cloud.rows["publicipaddress"] == double.cloud.rows["portforwardingrule"] == []


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ({"network": "cloud"}, "cloud is a VPC, not a network: specify one of its tiers (open tier, tier)"),
        ({"network": "bare"}, "bare is a VPC, not a network: create a tier in the VPC first, then specify that tier"),
        ({"network": "open tier"}, "uses ACL default_allow, which does not belong to this cluster"),
        ({"network": "wire"}, "network wire is of type L2 and has no firewall"),
        (
            {"access": {"address": "198.51.100.99"}},
            "address 198.51.100.99 is not allocated to this account (allocated: none)",
        ),
        (
            {"access": {"address": "198.51.100.99", "method": "static_nat"}},
            "`address` is only valid with port forwarding",
        ),
        ({"access": {"admin_cidrs": []}}, "public_access: admin_cidrs is empty"),
        ({"access": {"admin_cidrs": ["203.0.113.7/24"]}}, "is not a valid network (did you mean 203.0.113.0/24?)"),
        ({"access": {"admin_ports": ["x"]}}, "'x' is not a valid port"),
        ({"access": {"first_port": 0}}, "first_port must be between 1 and 65535, got 0"),
    ],
)
def test_bad_wishes(run, double, fields, text):
    result = run(**isolated("a", **fields))
    assert result["failed"]
    assert text in result["msg"]
    assert writes(double) == []


@pytest.mark.parametrize(("services", "told"), [(["Dhcp"], True), (["Dhcp", "UserData"], False)])
def test_a_network_that_brings_no_keys_is_told_before_the_first_machine(run, double, services, told):
    """CloudStack refuses such a machine; others, in other networks, would be made and cost money."""
    [row] = [row for row in double.cloud.rows["network"] if row["name"] == "cluster"]
    row["service"] = [{"name": name} for name in (*services, "PortForwarding", "Firewall")]
    wanted = isolated("a")
    wanted["machines"] += isolated("b", network="storage")["machines"]
    result = run(**wanted)
    assert result["failed"] == told
    assert ("a: network cluster does not provide the UserData service" in str(result.get("msg"))) == told
    assert names(double, "machine") == ([] if told else ["a", "b"])


def test_public_access_without_a_network(run, double):
    wanted = isolated("a")
    del wanted["machines"][0]["networks"]
    assert "Specify one in `networks`" in run(**wanted)["msg"]
    result = run(**{**wish("a"), "public_access": ACCESS})
    assert "public_access requires an isolated network" in result["msg"]
    assert writes(double) == []


def test_an_address_that_forwards_all_to_one_machine_forwards_no_port(run, double):
    run(**isolated("x", cluster="green", access={"method": "static_nat"}))
    [address] = double.cloud.rows["publicipaddress"]
    result = run(**isolated("a", access={"address": address["ipaddress"]}))
    assert "is used for static NAT to x and cannot be used for port forwarding" in result["msg"]


def test_the_whole_world_is_let_in_only_by_name_and_with_a_warning(run, double):
    result = run(**isolated("a", access={"admin_cidrs": ["0.0.0.0/0"]}))
    assert any("allows access from anywhere" in text for text in result["warnings"])


@pytest.mark.parametrize(("first", "then"), [("port_forward", "static_nat"), ("static_nat", "port_forward")])
@pytest.mark.parametrize("network", ["cluster", "tier"])
def test_the_other_way_in_takes_the_place_of_the_first(run, double, network, first, then):
    run(**isolated("a", "b", network=network, access={"method": first}))
    wanted = isolated("a", "b", network=network, access={"method": then})
    told = run(check_mode=True, **wanted)
    done = run(**wanted)
    assert (done["failed"], told["diff"]) == (False, done["diff"])
    assert sorted(reach(double).values()) == [("a", 22), ("b", 22)]
    assert len(double.cloud.rows["publicipaddress"]) == (2 if then == "static_nat" else 1)
    assert run(**wanted)["changed"] is False


def test_an_acl_rule_that_somebody_added_is_taken_away(run, double):
    run(**isolated("a", network="tier"))
    rule = double.cloud.rows["acl"][0]
    double.cloud.add(
        "acl", {**rule, "id": "wide", "cidrlist": "0.0.0.0/0", "traffictype": "Ingress", "protocol": "all"}
    )
    double.cloud.add("acl", {**rule, "id": "deny", "action": "Deny"})
    result = run(**isolated("a", network="tier"))
    assert "all from 0.0.0.0/0 (ingress rule for tiers" in str(result["diff"]["before"])
    assert {row["id"] for row in double.cloud.rows["acl"]} & {"wide", "deny"} == set()
    assert run(**isolated("a", network="tier"))["changed"] is False


def test_a_failed_machine_keeps_its_address_for_the_next_run(run, double):
    double.cloud.faults.append(Fault("deployVirtualMachine", name="a", text="No suitable host"))
    access = {"method": "static_nat"}
    assert run(**isolated("a", "b", access=access))["failed"]
    kept = sorted(row["ipaddress"] for row in double.cloud.rows["publicipaddress"])
    assert run(**isolated("a", "b", access=access))["failed"] is False
    assert sorted(row["ipaddress"] for row in double.cloud.rows["publicipaddress"]) == kept
