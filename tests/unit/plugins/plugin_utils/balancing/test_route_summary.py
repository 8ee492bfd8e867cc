# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.route_summary import (
    describe_routes,
    describe_tcp_access,
    list_targets,
)


@pytest.mark.parametrize(
    ("reached_at", "own", "shown"),
    [
        ("203.0.113.4", "10.0.0.4", "203.0.113.4"),
        ("edge.example.org", "10.0.0.4", "edge.example.org"),
        ("alias", "10.0.0.4", "10.0.0.4"),
        ("alias", ["10.0.0.4", "fd00::4"], "10.0.0.4"),
        ("edge", "", "edge"),
    ],
)
def test_a_routes_address_is_no_ssh_alias(reached_at, own, shown):
    variables = {"ansible_host": reached_at, "cluster_address": own, "cluster_balancer_routes": {"*": "www/prod/web"}}
    (route,) = list(describe_routes({"one": variables}, {"cluster_balancer": ["one"]}, {}).values())
    assert route["address"] == f"http://{shown}/"


def test_each_kind_of_route_has_its_address():
    store = {"job": "a/b/store", "protocol": "tcp", "listen": 6379, "networks": ["10.1.0.0/16"]}
    routes = {"Bücher.example.org": "a/b/web", "store": store}
    hostvars = {
        "one": {
            "cluster_balancer_routes": routes,
            "cluster_balancer_certificates": {"bücher.example.org.": "authority"},
        }
    }
    groups = {"cluster_balancer": ["one"]}
    described = describe_routes(hostvars, groups, {})
    assert [route["address"] for route in described.values()] == [
        "tcp://one:6379",
        "https://xn--bcher-kva.example.org/",
    ]
    assert list_targets(hostvars, groups, {"store": ["a:1"]}) == []
    [remark] = describe_tcp_access(hostvars, groups)
    assert "machines of the cluster and 10.1.0.0/16 can reach a/b/store on port 6379" in remark
