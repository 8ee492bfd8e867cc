# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of a route, with a real HAProxy, watcher and ZooKeeper."""

from __future__ import annotations

import contextlib
import http.client
import json
import socket
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest
from balancer import HAPROXY, free_port, request, until
from balancer_traffic import Instance, announced, ask, configured, serving

pytestmark = pytest.mark.slow
JOB = "www/prod/new"


@pytest.fixture(scope="module")
def balancer(tmp_path_factory):
    with serving(tmp_path_factory.mktemp("lb")) as balancer:
        yield balancer


def routed(balancer, values=(), **keys):
    """The route `own` has the keys. The route `*` goes to the same job without them."""
    return configured(balancer, {"own": {"job": JOB, **keys}, "*": JOB}, **dict(values))


def connect(balancer):
    return contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port, timeout=60))


def count_open(port):
    rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()]
    return sum(row[1].endswith(f":{port:04X}") and row[3] == "01" for row in rows)


def wait_for_all(balancer, *instances):
    for backend in ("route:own", "route:_"):
        until("all are up", lambda b=backend: balancer.servers(b) == {one.label: "UP" for one in instances})


def test_keepalive_is_the_same_before_and_after_a_reload_and_ends_when_the_instance_leaves(balancer):
    instance = Instance("kept")

    def count_connections(host):
        instance.peers.clear()
        for _turn in range(10):
            client.request("GET", "/", headers={"Host": host})
            client.getresponse().read()
        return len(instance.peers)

    with routed(balancer, keepalive=True), connect(balancer) as client:
        with announced(balancer, JOB, instance):
            wait_for_all(balancer, instance)
            assert (count_connections("own") < 5, count_connections("other")) == (True, 10)
            balancer.reload()
            client.close()
            assert (count_connections("other"), count_connections("own") < 5) == (10, True)
        until("the executor sees no open request", lambda: not count_open(instance.server_port), 30)


def test_timeout_lets_one_route_be_slow_and_pause(balancer):
    instance = Instance("slow")
    with routed(balancer, {"server_timeout": 1, "client_timeout": 1}, timeout=60), announced(balancer, JOB, instance):
        wait_for_all(balancer, instance)
        assert request(balancer.port, "/pause", Host="own") == (200, "ab")
        instance.delay = 2
        assert [request(balancer.port, Host=host)[0] for host in ("own", "other")] == [200, 504]


def test_sticky_keeps_a_client_on_its_instance_over_a_reload(balancer):
    one, two = Instance("one"), Instance("two")
    with routed(balancer, sticky=True), announced(balancer, JOB, one), announced(balancer, JOB, two):
        wait_for_all(balancer, one, two)
        with connect(balancer) as client:
            client.request("GET", "/", headers={"Host": "own"})
            response = client.getresponse()
            cookie, name = response.headers["Set-Cookie"].partition(";")[0], json.load(response)["name"]
        for _phase in range(2):
            assert {ask(balancer, "own", Cookie=cookie)["name"] for _turn in range(4)} == {name}
            assert {ask(balancer, "other", Cookie=cookie)["name"] for _turn in range(4)} == {"one", "two"}
            balancer.reload()


def test_without_retry_a_request_that_ends_its_instance_reaches_no_other(balancer):
    one, two = Instance("one"), Instance("two")
    one.dies = two.dies = True
    lines = {"backend_lines": ["retry-on all-retryable-errors"]}
    with routed(balancer, lines, retry=False), announced(balancer, JOB, one), announced(balancer, JOB, two):
        wait_for_all(balancer, one, two)
        assert [request(balancer.port, f"/{host}", Host=host)[0] for host in ("own", "other")] == [502, 502]
    assert [(one.requests + two.requests).count(path) for path in ("/own", "/other")] == [1, 4]


def test_health_is_not_fooled_by_a_redirect_to_https(balancer):
    sick = Instance("sick", 500)
    sick.wants_https = True
    with announced(balancer, JOB, sick, "DOWN"):
        until("its own answer counts", lambda: ",L7STS,500," in request(balancer.status_port, "/routes;csv")[1])


def test_health_waits_for_a_busy_instance(balancer):
    busy = Instance("busy")
    busy.delay = 6
    with announced(balancer, JOB, busy):
        assert not busy.requests


def test_grpc_reaches_an_instance_that_speaks_only_http2(balancer):
    port, config = free_port(), balancer.base / "h2.cfg"
    config.write_text(
        f"frontend h2\n mode http\n timeout client 60s\n bind 127.0.0.1:{port} proto h2\n"
        " option http-buffer-request\n"  # an answer before the request's body would reset the stream
        " http-request return status 200 content-type application/grpc lf-string %HV\n"
    )
    balancer.spawn("h2", HAPROXY, "-db", "-f", config)
    call = ["curl", "--silent", "--noproxy", "*", "--http2-prior-knowledge", "--header", "Host: own", "--data", "x"]
    call += ["--header", "Content-Type: application/grpc", f"http://127.0.0.1:{balancer.port}/shop.Cart/Add"]
    instance = SimpleNamespace(server_port=port, label=f"127.0.0.1:{port}")
    with configured(balancer, {"own": {"job": JOB, "protocol": "grpc"}}), announced(balancer, JOB, instance):
        for _phase in range(2):
            assert subprocess.check_output(call) == b"HTTP/2.0"
            balancer.reload()


def test_tcp_follows_its_job_and_admits_only_machines_and_named_networks(balancer):
    port, old, new = free_port(), Instance("old"), Instance("new")
    route = {"job": JOB, "protocol": "tcp", "listen": port}

    def open_from(source):
        return contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, 60, (source, 0)))

    def ask_name(connection):
        connection.request("GET", "/quitquitquit")  # no rule for HTTP applies
        return json.load(connection.getresponse())["name"]

    with configured(balancer, {"store": route}), open_from("127.0.0.1") as idle:
        with announced(balancer, JOB, old):
            assert ask_name(idle) == "old"
            assert request(balancer.port, Host="store")[0] == 404
            with open_from("127.0.0.2") as stranger, pytest.raises(ConnectionError):
                ask_name(stranger)
            with pytest.raises(ConnectionRefusedError):
                socket.create_connection(("127.0.0.3", port), 60)
            balancer.configure({"store": route | {"networks": "127.0.0.2/31"}})
            balancer.reload()
            assert ask_name(idle) == "old"
        with announced(balancer, JOB, new), open_from("127.0.0.2") as guest, open_from("127.0.0.4") as stranger:
            assert ask_name(guest) == "new"
            with pytest.raises(ConnectionError):
                ask_name(stranger)
