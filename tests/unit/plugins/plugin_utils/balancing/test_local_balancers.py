# SPDX-License-Identifier: GPL-3.0-or-later
"""Balancers that serve only the tasks of their own agent."""

from __future__ import annotations

import socket
import struct

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._agents.connections import describe_connected_routes
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing import balancer, route_summary
from ansible_collections.aurora.cluster.plugins.plugin_utils._monitoring import monitored
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import planned_hosts, rollout
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import PLAN
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import Row
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.machines import check_taken_ports
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

TCP = {"job": "a/b/db", "protocol": "tcp", "listen": 6379}
SHARED = {
    "cluster_balancer_routes": {"db": TCP, "shop": "a/b/web"},
    "cluster_balancer_certificates": {"*": "authority"},
}
LOCAL = {**SHARED, "cluster_balancer_local": "yes"}
HOSTS = {"a": LOCAL, "b": LOCAL, "c": LOCAL, "edge": SHARED}
GROUPS = {"cluster_balancer": [*HOSTS], "aurora_cluster": [*HOSTS], "mesos_slave": [*"abc"], "zookeeper": ["edge"]}


def test_a_local_balancer_follows_only_tcp_routes_and_gets_no_key():
    local, public = (balancer.watcher_settings(HOSTS, GROUPS, is_local, 10) for is_local in (True, False))
    assert (list(local["backends"]), list(public["backends"])) == (["route:db"], ["route:db", "route:shop"])
    assert balancer.balancer_certificates(HOSTS, GROUPS, "a", "/nowhere") == []


def test_only_one_of_several_public_balancers_waits_before_it_stops():
    assert balancer.watcher_settings(HOSTS, GROUPS, False, 10)["stop_wait"] == 0
    hosts = HOSTS | {"c": SHARED}
    assert [balancer.watcher_settings(hosts, GROUPS, local, 10)["stop_wait"] for local in (True, False)] == [0, 10]


def test_requests_go_to_public_balancers_and_tasks_to_the_loopback_address():
    assert route_summary.list_targets(HOSTS, GROUPS, {"shop": ["a:1"]}) == ["https://edge/ shop"]
    assert route_summary.describe_routes(HOSTS, GROUPS, {})["db"]["address"] == "tcp://127.0.0.100:6379"


@pytest.mark.parametrize(
    ("local", "keys", "port", "address", "is_refused"),
    [
        (True, {}, 6379, "127.0.0.1", False),
        (True, {}, 6379, "::1", False),
        (True, {"networks": "10.1.0.0/16"}, 6379, "10.0.0.1", False),
        (True, {}, 6379, "0.0.0.0", True),
        (True, {}, 6379, "::", True),
        (True, {}, 6379, "127.0.0.100", True),
        (True, {}, 80, "0.0.0.0", False),
        (False, {}, 80, "0.0.0.0", True),
        (False, {}, 6379, "127.0.0.1", False),
        (False, {}, 6379, "10.0.0.1", True),
        (False, {"networks": "10.1.0.0/16"}, 6379, "127.0.0.1", True),
    ],
)
def test_a_port_is_taken_only_at_an_address_that_the_balancer_needs(local, keys, port, address, is_refused):
    variables = {"cluster_balancer_routes": {"db": TCP | keys}, "cluster_balancer_local": local}
    holder = {"port": port, "address": address, "unit": "other.service", "command": "other", "pid": 7}
    problems = Problems()
    check_taken_ports(
        "a", {"a": variables}, {"cluster_balancer": ["a"]}, {"cluster_balancer_port": 80}, [holder], problems
    )
    assert bool(problems.lines()) == is_refused


@pytest.mark.parametrize(
    ("route", "is_refused"), [(TCP, False), (TCP | {"networks": "10.1.0.0/16"}, True), ("a/b/web", True)]
)
def test_a_route_for_other_machines_needs_a_public_balancer(checked, route, is_refused):
    def change(groups):
        variables = {"cluster_balancer_local": True, "cluster_balancer_routes": {"db": route}}
        groups["cluster_balancer"] = {"hosts": dict.fromkeys(groups["mesos_slave"]["hosts"]), "vars": variables}

    assert ["no client can reach these routes: db." in text for text in checked(change).problems] == [True] * is_refused


def test_local_balancers_change_together_after_the_first():
    rows = [Row("cluster_balancer", host, "restart", turn="start") for host in ("edge", *"abc")]
    assert rollout.list_batches(rows, HOSTS) == [["a"], ["b", "c"], ["edge"]]


def test_a_balancer_starts_before_a_starting_agent():
    rows = [Row("mesos_slave", "a", "new", turn="start"), Row("mesos_slave", "b", "restart", turn="roll")]
    rows += [Row("cluster_balancer", host, "new", turn="start") for host in ("a", "b", "edge")]
    hostvars = {"a": {PLAN: {"rows": [row.as_fact() for row in rows]}}}
    assert planned_hosts.list_early_balancers(hostvars, GROUPS) == ["a"]
    assert planned_hosts.list_late_balancers(hostvars, GROUPS) == ["b", "edge"]


def test_prometheus_forgets_the_balancer_and_the_machine_of_a_removed_agent():
    before = monitored.targets(GROUPS, HOSTS, "edge", False)
    others = {name: [host for host in hosts if host != "c"] for name, hosts in GROUPS.items()}
    assert monitored.without_agents(before, ["c"], GROUPS, ["c"]) == monitored.targets(others, HOSTS, "edge", False)
    assert [one["labels"]["machine"] for one in before if one["labels"]["component"] == "certificates"] == ["edge"]


def test_only_open_connections_from_other_machines_are_named():
    def write_line(port, peer, state="01"):
        own, other = (struct.unpack("=I", socket.inet_aton(address))[0] for address in ("10.0.0.1", peer))
        return f"0: {own:08X}:{port:04X} {other:08X}:9C40 {state} 0:0"

    config = "".join(f"frontend tcp:{name}\n  bind 10.0.0.1:{port}\n" for name, port in {"db": 1, "idle": 2}.items())
    lines = [write_line(1, "10.0.0.2"), write_line(1, "10.0.0.2"), write_line(80, "10.0.0.3")]
    lines += [write_line(2, "10.0.0.1"), write_line(2, "127.0.0.1"), write_line(2, "10.0.0.2", "06")]
    assert describe_connected_routes(config, ["\n".join(["sl", *lines])]) == ["db (from 10.0.0.2)"]
