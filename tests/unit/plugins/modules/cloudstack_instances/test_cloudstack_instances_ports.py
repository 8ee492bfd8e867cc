# SPDX-License-Identifier: GPL-3.0-or-later
"""Ports for the public, for teams and for peers in isolated networks and VPC tiers: open as they were asked for, or refused."""

from __future__ import annotations

import pytest
from doubles.cloudstack.gateway import lets_in, ways
from doubles.cloudstack.wishes import machine, writes

ADMIN, TEAM, STRANGER = "203.0.113.7", "198.51.100.7", "192.0.2.200"
TEAMS = {"cidrs": ["198.51.100.0/24"], "ports": ["8443", "1338"]}
NETWORKS = pytest.mark.parametrize("network", ["cluster", "tier"])


def public(*ports):
    return {"cidrs": ["0.0.0.0/0"], "ports": [*ports], "group": "cluster_balancer"}


def cluster(*rules, network="cluster", balancers="a", **access):
    groups = {name: ["cluster_balancer" if name in balancers else "mesos_slave"] for name in "ab"}
    return {
        "cluster": "blue",
        "machines": [machine(name, zone="advanced", networks=[network], groups=groups[name]) for name in groups],
        "public_access": {"admin_cidrs": ["203.0.113.0/24"], "rules": [*rules], **access},
    }


def reach(double, source):
    """The machines and their ports that a computer of this address reaches."""
    found = ways(double.cloud, (22, 80, 81, 443, 1338, 5050, 8443)).items()
    return sorted(
        f"{row['name']}:{port}"
        for way, (address, row, network, port) in found
        if lets_in(double.cloud, address, way[1], port, network, source)
    )


@pytest.fixture
def apply(run):
    def apply(wanted):
        """Check mode reports what the run does, and a second run changes nothing."""
        told, done = run(check_mode=True, **wanted), run(**wanted)
        assert (done["failed"], done["changed"]) == (False, True), done.get("msg")
        assert told["diff"] == done["diff"]
        assert run(**wanted)["changed"] is False

    return apply


@pytest.fixture
def own_address(run, double):
    """An address that the user has, without the cluster's tag."""
    run(**cluster())
    [address] = double.cloud.rows["publicipaddress"]
    address["tags"].clear()
    return address["ipaddress"]


@NETWORKS
def test_static_nat_opens_public_and_team_ports_on_all_machines_and_closes_them_again(apply, double, network):
    apply(cluster(public("80"), TEAMS, network=network, method="static_nat"))
    assert reach(double, STRANGER) == ["a:80", "b:80"]
    assert reach(double, TEAM) == ["a:1338", "a:80", "a:8443", "b:1338", "b:80", "b:8443"]
    assert reach(double, ADMIN) == ["a:22", "a:80", "b:22", "b:80"]
    apply(cluster(network=network, method="static_nat"))
    assert reach(double, TEAM) == []


def test_the_rules_for_one_network_do_not_overlap(apply, double):
    apply(cluster({"cidrs": ["203.0.113.0/24"], "ports": ["20-80"]}, method="static_nat"))
    assert reach(double, ADMIN) == ["a:22", "a:80", "b:22", "b:80"]


@NETWORKS
def test_forwarded_public_ports_follow_the_balancer_and_the_list(apply, double, network):
    apply(cluster(public("80", "443"), network=network))
    assert reach(double, STRANGER) == ["a:443", "a:80"]
    apply(cluster(public("80-81"), network=network, balancers="b"))
    assert reach(double, STRANGER) == ["b:80", "b:81"]
    apply(cluster(network=network))
    assert (reach(double, STRANGER), reach(double, ADMIN)) == ([], ["a:22", "b:22"])
    assert len(double.cloud.rows["portforwardingrule"]) == 2


def test_public_ports_leave_a_balancer_that_is_no_longer_listed(apply, double):
    apply(cluster(public("80")))
    wanted = cluster(public("80"), balancers="b")
    del wanted["machines"][0]
    apply(wanted)
    assert reach(double, STRANGER) == ["b:80"]


def test_ssh_is_not_forwarded_from_a_public_port(apply, double):
    apply(cluster(public("2201-2202")))
    assert reach(double, STRANGER) == ["a:2201", "a:2202"]
    assert {"a:22", "b:22"} <= {*reach(double, ADMIN)}


@pytest.mark.parametrize("then", ["fewer", "absent"])
def test_the_users_address_loses_only_the_clusters_rules(apply, run, double, own_address, then):
    theirs = {**double.cloud.rows["firewallrule"][0], "id": "mail", "startport": 25, "endport": 25}
    double.cloud.rows["firewallrule"].append(theirs)
    apply(cluster(public("80-81"), address=own_address))
    assert reach(double, STRANGER) == ["a:80", "a:81"]
    gone = {"machines": None, "state": "absent"} if then == "absent" else {}
    assert run(**{**cluster(address=own_address), **gone})["failed"] is False
    assert [row for row in double.cloud.rows["firewallrule"] if row["startport"] < 2201] == [theirs]


def test_a_port_that_somebody_forwarded_is_used_or_refused_but_never_removed(apply, run, double):
    apply(cluster(public("80")))
    [theirs] = [row for row in double.cloud.rows["portforwardingrule"] if row["publicport"] == "80"]
    theirs["tags"].clear()
    double.cloud.calls.clear()
    assert run(**cluster(public("80")))["changed"] is False
    assert (
        "cannot be forwarded to b, because a rule already forwards to a"
        in run(**cluster(public("80"), balancers="b"))["msg"]
    )
    assert "port 2201 on 192.0.2.1 cannot be forwarded" in run(**cluster(public("2000-3000")))["msg"]
    assert writes(double) == []
    apply(cluster())
    assert theirs in double.cloud.rows["portforwardingrule"]


@pytest.mark.parametrize(
    ("wanted", "said"),
    [
        (cluster(public("80"), balancers=""), "in the group cluster_balancer, but the group has no machine"),
        (
            cluster(public("80"), balancers="ab"),
            "but the group has a, b. Put one machine into the group, or use static_nat",
        ),
        (cluster(TEAMS), "port_forward cannot open port 8443 on all machines. Use static_nat"),
        (cluster(public("1-100")), "port_forward opens ssh only to admin_cidrs"),
        (cluster(public("80"), {**public("80"), "group": "mesos_slave"}), "cannot forward port 80 to several groups"),
        (cluster(public("http")), "rules: 'http' is not a valid port"),
        (
            cluster(peer_cidrs=["10.201.0.0/24", "10.9.0.0/16"]),
            "peer_cidrs: 10.9.0.0/16 cannot reach an isolated network",
        ),
        ({**cluster(), "spread": ["mesos_masters"]}, "spread: no machine is in the group mesos_masters"),
    ],
)
def test_what_cannot_be_given_is_refused(run, double, wanted, said):
    assert said in run(**wanted)["msg"]
    assert writes(double) == []


@pytest.mark.parametrize(("network", "missing"), [("cluster", "Firewall"), ("tier", "NetworkACL")])
def test_a_network_that_cannot_filter_is_refused(run, double, network, missing):
    double.cloud.by_name("network", network)["service"] = [{"name": "PortForwarding"}, {"name": "UserData"}]
    assert f"network {network} does not provide {missing}" in run(**cluster(network=network))["msg"]
    assert writes(double) == []


def test_machines_in_two_tiers_and_their_peers_reach_each_other(apply, run, double):
    tier = double.cloud.by_name("network", "tier")
    double.cloud.by_name("network", "open tier").update(aclid=tier["aclid"], aclname=tier["aclname"])
    wanted = cluster(network="tier", method="static_nat", peer_cidrs=["10.9.0.0/16"])
    wanted["machines"][1]["networks"] = ["open tier"]
    forwarded = {**wanted, "public_access": cluster()["public_access"]}
    assert "port_forward cannot reach several tiers of one VPC" in run(**forwarded)["msg"]
    apply(wanted)
    for source in ("10.204.0.2", "10.205.0.2", "10.9.0.2"):
        assert {"a:5050", "b:5050"} <= {*reach(double, source)}
    assert reach(double, STRANGER) == []


def test_an_egress_rule_for_one_destination_does_not_let_everything_out(apply, double):
    apply(cluster())
    [theirs] = double.cloud.rows["egressrule"]
    theirs.update(destcidrlist="10.50.0.0/16", tags=[])
    apply(cluster())
    assert [row["destcidrlist"] for row in double.cloud.rows["egressrule"]] == ["10.50.0.0/16", ""]
    apply(cluster(egress=False))
    assert double.cloud.rows["egressrule"] == [theirs]
