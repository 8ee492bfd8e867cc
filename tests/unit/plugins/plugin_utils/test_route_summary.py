# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._route_summary import describe_routes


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
