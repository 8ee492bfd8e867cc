# SPDX-License-Identifier: GPL-3.0-or-later
"""What status learns of a route's responses from a real HAProxy."""

from __future__ import annotations

import contextlib
import json

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._agents.responses import Responses
from ansible_collections.aurora.cluster.plugins.module_utils._agents.symptoms import examine_work
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import parse_routes
from balancer import Balancer, request
from balancer_traffic import Instance

ROUTES = {"*": "www/prod/web", "shop.example.org/api": "www/prod/web", "empty.example.org": "www/prod/never"}


@pytest.fixture
def instance():
    return Instance("web")


@pytest.fixture
def start(tmp_path, instance):
    """Start HAProxy with its last known instances, so that it needs no ZooKeeper."""
    with contextlib.closing(Balancer(tmp_path)) as balancer:
        known = {"www/prod/web:": {instance.label: "127.0.0.1"}, "www/prod/never:": {}}
        (tmp_path / "state/instances.json").write_text(json.dumps({"instances": known, "doubts": False}))

        def start_balancer(**values):
            balancer.configure(ROUTES, **values)
            balancer.start_haproxy()
            return balancer

        yield start_balancer


def send(balancer, count, host="other", path="/"):
    return {request(balancer.port, path, Host=host)[0] for _request in range(count)}


def examine(balancer):
    members = {"cluster_balancer": [{"host": "127.0.0.1", "ports": [balancer.status_port]}]}
    seen = {"members": {"cluster_balancer": {"127.0.0.1": {"mode": "follower"}}}, "tasks": [], "agents": []}
    work = examine_work(members, parse_routes(ROUTES)[0], seen, 0)
    assert work.unchecked == []
    return work


def test_a_route_is_a_symptom_only_while_it_fails_most_of_many_requests(start, instance):
    balancer = start()
    send(balancer, 2, "shop.example.org", "/api")
    send(balancer, 3)
    instance.status = 500
    send(balancer, 9)
    assert examine(balancer).symptoms == []
    send(balancer, 21)
    work = examine(balancer)
    text = "www/prod/web: the route * fails: 30 of 33 responses in the last minute had status 500 or above"
    assert [(symptom.kind, symptom.route, symptom.text) for symptom in work.symptoms] == [("requests", "*", text)]
    counts = {name: (found["errors"], found["count"]) for name, found in work.responses.items()}
    assert counts == {"*": (30, 33), "shop.example.org/api": (0, 2), "empty.example.org": (0, 0)}
    instance.status = 404
    send(balancer, 10)
    work = examine(balancer)
    assert (work.symptoms, work.responses["*"]["errors"]) == ([], 30)


@pytest.mark.beyond_core
def test_haproxys_own_errors_count_with_their_time(start, instance):
    balancer, instance.delay = start(server_timeout=1), 5
    assert (send(balancer, 1), send(balancer, 10, "empty.example.org")) == ({504}, {503})
    work = examine(balancer)
    assert (work.responses["*"]["errors"], work.responses["*"]["median_ms"] >= 1000) == (1, True)
    assert [symptom.route for symptom in work.symptoms] == ["empty.example.org"]


def test_the_balancers_are_added_up():
    found = Responses()
    found.add({"count": 30, "errors": 31, "since_error": 0, "slower": {"10": 30, "30": 30}})
    assert (found.is_failing, found.summarize()) == (True, {"count": 30, "errors": 30, "median_ms": None})
    found.add({"count": 30, "errors": 0, "since_error": 900, "slower": {"10": 5, "30": 0}})
    assert (found.is_failing, found.summarize()) == (False, {"count": 60, "errors": 30, "median_ms": 30})


@pytest.mark.beyond_core
def test_a_user_who_tracks_the_same_counter_keeps_it(start, instance):
    lines = [
        "stick-table type ip size 10 store gpc(2),http_req_cnt",
        "http-request track-sc2 src",
        "http-request deny if { sc_http_req_cnt(2) gt 2 }",
        "http-request return status 418 if { sc_get_gpc(0,2) gt 0 }",
    ]
    balancer = start(backend_lines=lines)
    assert [send(balancer, 1) for _request in range(3)] == [{200}, {200}, {403}]
    assert examine(balancer).responses == {}


def test_a_user_who_tracks_the_same_counter_in_responses_keeps_it(start, instance):
    lines = [
        "stick-table type ip size 10 store gpc0",
        "http-request deny if { src_get_gpc0 gt 1 }",
        "http-response track-sc2 src if { status 401 }",
        "http-response sc-inc-gpc0(2) if { status 401 }",
    ]
    balancer, instance.status = start(backend_lines=lines), 401
    assert [send(balancer, 1) for _request in range(3)] == [{401}, {401}, {403}]


def test_requests_that_a_users_rule_allows_are_counted_without_a_warning(start, instance):
    lines = ["http-request allow if { src 127.0.0.0/8 }", "http-request deny"]
    balancer, instance.status = start(global_lines=["zero-warning"], backend_lines=lines), 500
    send(balancer, 10)
    assert [symptom.kind for symptom in examine(balancer).symptoms] == ["requests"]
