# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of a route, with a real HAProxy, watcher and ZooKeeper."""

from __future__ import annotations

import contextlib
import csv
import http.client
import json
import re
import socket
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import LOOPBACK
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


def open_websocket(balancer, host):
    connection = socket.create_connection(("127.0.0.1", balancer.port), 60)
    headers = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="
    connection.sendall(f"GET / HTTP/1.1\r\nHost: {host}\r\n{headers}\r\n\r\n".encode())
    assert connection.recv(1000).startswith(b"HTTP/1.1 101")
    return connection


def test_timeout_lets_the_websockets_of_one_route_be_idle_for_longer(balancer):
    instance = Instance("idle")
    with routed(balancer, {"tunnel_timeout": 2}, timeout=600), announced(balancer, JOB, instance):
        wait_for_all(balancer, instance)
        with open_websocket(balancer, "own") as own, open_websocket(balancer, "other") as other:
            assert other.recv(1000) == b""
            own.sendall(b"echo\n")
            assert own.recv(1000) == b"echo\n"


@pytest.mark.parametrize("protocol", ["http", "tcp"])
def test_a_client_that_never_closes_its_side_holds_no_connection(balancer, protocol):
    def count_sessions():
        rows = csv.DictReader(request(balancer.status_port, "/routes;csv")[1].removeprefix("# ").splitlines())
        return sum(int(row["scur"]) for row in rows if row["pxname"] in ("web", "tcp:own") and row["type"] == "0")

    port, instance = free_port(), Instance("closing")
    route = {"job": JOB, "protocol": "tcp", "listen": port} if protocol == "tcp" else JOB
    with configured(balancer, {"own": route}, client_timeout=1), announced(balancer, JOB, instance):
        client = (
            socket.create_connection(("127.0.0.1", port), 60) if protocol == "tcp" else open_websocket(balancer, "own")
        )
        with client:
            client.sendall(b"echo\nGET / HTTP/1.0\r\n\r\n"[5 * (protocol == "tcp") :])
            while client.recv(1000):
                pass
            until("the balancer has closed it", lambda: not count_sessions(), 20)


@pytest.mark.parametrize("protocol", ["http", "tcp"])
def test_a_client_that_has_closed_its_side_gets_a_slow_answer(balancer, protocol):
    port, instance = free_port(), Instance("slow")
    instance.delay = 3
    route = {"job": JOB, "protocol": "tcp", "listen": port} if protocol == "tcp" else {"job": JOB, "timeout": 60}
    with (
        configured(balancer, {"own": route}, client_timeout=1),
        announced(balancer, JOB, instance),
        socket.create_connection(("127.0.0.1", port if protocol == "tcp" else balancer.port), 60) as client,
    ):
        client.sendall(b"GET / HTTP/1.1\r\nHost: own\r\n\r\n")
        client.shutdown(socket.SHUT_WR)
        assert client.recv(1000).startswith(b"HTTP/1.1 200")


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


@pytest.mark.parametrize("networks", [[], ["10.1.0.0/16"]])
def test_tcp_is_at_the_loopback_address_for_a_client_that_no_list_admits(balancer, networks):
    port, instance = free_port(), Instance("store")
    route = {"job": JOB, "protocol": "tcp", "listen": port, "networks": networks}
    with configured(balancer, {"store": route}, tcp_clients=["10.0.0.1"]), announced(balancer, JOB, instance):
        with contextlib.closing(http.client.HTTPConnection(LOOPBACK, port, 60)) as connection:
            connection.request("GET", "/")
            assert json.load(connection.getresponse())["name"] == "store"
        with pytest.raises(ConnectionError):
            request(port)


def test_a_local_balancer_listens_only_at_the_loopback_address(balancer):
    port = free_port()
    with configured(balancer, {"store": {"job": JOB, "protocol": "tcp", "listen": port}}, local=True):
        socket.create_connection((LOOPBACK, port), 60).close()
        for closed in (port, balancer.port):
            with pytest.raises(ConnectionRefusedError):
                socket.create_connection(("127.0.0.1", closed), 60)


def test_the_page_of_routes_shows_only_routes(balancer):
    tables = re.findall(r'<a class=px href="#([^"]+)"', request(balancer.status_port, "/routes")[1])
    assert {name.partition(":")[0] for name in tables} == {"route"}
