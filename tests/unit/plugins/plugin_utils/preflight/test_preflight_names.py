# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster whose names are in DNS: hosts_manage: false."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.modules import machine_info
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import inventory
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import names as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from clusters import cluster

OWN = ["127.0.0.0/8", "10.0.0.1"]


def problems_of(variables, everywhere):
    hosts, groups = cluster()
    for host in hosts:
        hosts[host].update(everywhere)
    hosts["mesos-slave1"] = {**everywhere, **variables}
    problems = Problems(hosts)
    inventory.check_inventory(hosts, groups, {}, problems)
    preflight.check_named(hosts, problems)
    return problems.lines()


@pytest.mark.parametrize(
    "variables",
    [{}, {"ansible_host": "agent1.example.org"}, {"cluster_address": "agent1"}, {"ansible_host": "10.9.0.1"}],
)
@pytest.mark.parametrize("switch", [False, "no"])
def test_no_address_is_needed(variables, switch):
    assert problems_of(variables, {"hosts_manage": switch}) == []


@pytest.mark.parametrize(
    ("variables", "everywhere", "said"),
    [
        ({}, {"hosts_manage": True}, "no address is configured: set ansible_host"),
        ({"cluster_address": "10.0.0.999"}, {"hosts_manage": False}, "cluster_address: '10.0.0.999' is not"),
        (
            {"cluster_address": "127.0.0.1"},
            {"hosts_manage": False},
            "cluster_address: cannot use 127.0.0.1: other machines cannot reach",
        ),
        ({"cluster_address": ["agent1"]}, {"hosts_manage": False}, "cluster_address: 'agent1' is not"),
        (
            {},
            {"hosts_manage": False, "firewall_enabled": True},
            "no address is configured, but one is required for firewall_enabled",
        ),
    ],
)
def test_what_still_needs_an_address(variables, everywhere, said):
    (line,) = problems_of(variables, everywhere)
    assert line.startswith(f"host mesos-slave1: {said}")


def test_tls_needs_no_address():
    assert problems_of({}, {"hosts_manage": False, "aurora_cluster_security": "tls"}) == []


@pytest.mark.parametrize("variables", [{}, {"ansible_host": "agent1.example.org"}])
def test_a_machine_without_an_address_may_be_left_out(variables):
    hosts, groups = cluster()
    hosts["mesos-slave1"] = variables
    for host in hosts:
        hosts[host]["hosts_on_missing"] = "warn"
    problems, warnings = Problems(hosts), Problems(hosts)
    inventory.check_inventory(hosts, groups, {}, problems)
    preflight.check_left_out(hosts, warnings)
    assert problems.lines() == []
    (line,) = warnings.lines()
    assert line.startswith(
        "host mesos-slave1: no address is configured, so the host is omitted from the hosts files (hosts_on_missing)"
    )


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        ({"cluster_address": "agent1.example.org"}, "cluster_address: 'agent1.example.org' is not"),
        ({"hosts_candidates": ["private_ip"]}, "no address is configured"),
    ],
)
def test_what_is_no_missing_address_is_told_all_the_same(variables, said):
    (line,) = problems_of({**variables}, {"hosts_on_missing": "warn"})
    assert line.startswith(f"host mesos-slave1: {said}")


def test_never_are_all_left_out():
    hosts, groups = cluster()
    hosts = {host: {"hosts_on_missing": "warn"} for host in hosts}
    problems = Problems(hosts)
    inventory.check_inventory(hosts, groups, {}, problems)
    assert "all 5 hosts: no address is configured: set ansible_host, or cluster_address" in problems.lines()[0]
    assert "If all names are in DNS, set hosts_manage to false instead" in problems.lines()[0]


@pytest.mark.parametrize(
    ("needed", "said"),
    [
        (["a"], []),
        (
            ["b", "c"],
            [
                "host a: cannot resolve b to an IPv4 address, and the inventory provides no address for the hosts files: add the"
            ],
        ),
    ],
)
def test_a_name_that_hosts_files_leave_out_is_asked_for_where_the_cluster_needs_it(needed, said):
    problems = Problems("ab")
    preflight.check_resolved({"b": []}, OWN, "a", False, problems, needed=needed)
    assert [line[: len(start)] for line, start in zip(problems.lines(), said, strict=True)] == said


@pytest.mark.parametrize(
    ("names", "alone", "said"),
    [
        ({}, False, ""),  # not asked
        ({"a": ["10.0.0.1"], "b": ["10.0.0.2"]}, False, ""),
        ({"a": ["127.0.1.1"]}, True, ""),
        (
            {"a": ["10.0.0.1"], "c": [], "b": []},
            False,
            "cannot resolve b, c to an IPv4 address, and hosts_manage is false: add",
        ),
        ({"a": []}, False, "cannot resolve a to an IPv4 address, and"),
        (
            {"a": ["127.0.1.1", "10.0.0.1"]},
            False,
            "the machine resolves its own name to 127.0.1.1, so other machines cannot reach",
        ),
        (
            {"a": ["10.0.0.7"]},
            False,
            "the machine resolves its own name to 10.0.0.7, which is not assigned to any interface",
        ),
    ],
)
def test_machines_know_each_other_s_names(names, alone, said):
    problems = Problems("ab")
    preflight.check_resolved(names, OWN, "a", alone, problems)
    assert [line.startswith(f"host a: {said}") for line in problems.lines()] == [True] * bool(said), problems.lines()


def test_names_are_looked_up_as_programs_do(monkeypatch):
    known = {"zk1": ["10.0.0.2", "10.0.0.2", "10.0.0.1"]}

    def getaddrinfo(name, *_arguments):
        if name not in known:
            raise machine_info.socket.gaierror(-2, "Name or service not known")
        return [(2, 1, 6, "", (address, 0)) for address in known[name]]

    monkeypatch.setattr(machine_info.socket, "getaddrinfo", getaddrinfo)
    assert machine_info.looked_up(["zk2", "zk1"]) == {"zk2": [], "zk1": ["10.0.0.2", "10.0.0.1"]}
    assert machine_info.looked_up([]) == {}
