# SPDX-License-Identifier: GPL-3.0-or-later
"""How the load balancer follows the instances of jobs, with a real HAProxy, watcher and ZooKeeper."""

from __future__ import annotations

import contextlib
import http.client
import json
import signal
import subprocess
import time

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._agents.routes import describe_outages
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import parse_routes
from balancer import request, until
from balancer_traffic import ROUTES, Instance, announced, ask, clients, configured, serving

pytestmark = pytest.mark.slow
READY = 'haproxy_backend_active_servers{proxy="watcher"}'


@pytest.fixture(scope="module")
def balancer(tmp_path_factory):
    with serving(tmp_path_factory.mktemp("lb")) as balancer:
        yield balancer


def test_a_kept_connection_follows_the_instances_after_a_reload(balancer):
    old, new = Instance("old"), Instance("new")
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port, timeout=60)) as connection:

        def post():
            connection.request("POST", "/", b"x", {"Host": "new.example.org"})
            return json.load(connection.getresponse())

        with announced(balancer, "www/prod/new", old):
            before = post()
            balancer.reload()
            idle_since = time.monotonic()
        with announced(balancer, "www/prod/new", new):
            time.sleep(max(0, idle_since + 11 - time.monotonic()))  # longer than a request's head may take
            after = post()
    assert (before["name"], after["name"]) == ("old", "new")
    assert sorted(after["headers"]) == sorted(before["headers"])


def test_an_instance_gets_requests_only_when_it_is_healthy(balancer):
    old, new = Instance("old"), Instance("new", 503)
    with (
        announced(balancer, "www/prod/new", old),
        clients(balancer, "new.example.org") as names,
        announced(balancer, "www/prod/new", new, "DOWN"),
    ):
        balancer.reload()
        until("it is checked again", lambda: balancer.servers().get(new.label) == "DOWN")
        assert not new.requests
        new.status = 200
        until("it gets requests", lambda: "new" in names)


def test_a_starting_instance_gets_no_request_and_is_no_outage(balancer):
    starting, marker = Instance("starting"), Instance("marker")
    node = balancer.announce("www/prod/never", starting.server_port, marks={"starting": True})
    with announced(balancer, "www/prod/never", marker):  # the watcher has read both
        assert starting.label not in balancer.servers()
    assert request(balancer.status_port, "/unusable")[1] == "/"
    member = json.loads(balancer.zk.get(node)[0])
    del member["starting"]
    balancer.zk.set(node, json.dumps(member).encode())
    until("it gets requests", lambda: '"starting"' in request(balancer.port, Host="empty.example.org")[1])
    balancer.zk.delete(node)
    until("it is gone", lambda: starting.label not in balancer.servers())


def test_the_settings_of_the_former_release_still_work(balancer):
    """A failed reload restores them, but not the former watcher."""
    path = balancer.base / "settings/watcher.json"
    settings = json.loads(path.read_text())
    del settings["options"]
    path.write_text(json.dumps(settings))
    balancer.reload()
    with announced(balancer, "www/prod/new", Instance("later")):
        assert ask(balancer, "new.example.org")["name"] == "later"


@pytest.mark.parametrize("before", [{}, {"zz.example.org": "www/prod/new"}, {"zz.example.org": "www/prod/shop"}])
def test_a_new_or_changed_route_sends_nothing_to_an_unhealthy_instance(balancer, before):
    well, sick = Instance("well"), Instance("sick", 500)
    with (
        configured(balancer, ROUTES | before),
        announced(balancer, "www/prod/new", well),
        announced(balancer, "www/prod/new", sick, "UP" if "www/prod/new" in before.values() else "DOWN"),
    ):
        until("it is saved", lambda: sick.label in (balancer.base / "state/instances.json").read_text())
        balancer.configure(ROUTES | {"zz.example.org": ROUTES["new.example.org"]})
        balancer.reload()
        assert sick.label not in (balancer.base / "state/haproxy.cfg").read_text()
        assert {ask(balancer, "zz.example.org")["name"] for _turn in range(4)} == {"well"}


def test_a_route_that_is_down_is_reported_while_its_job_has_instances(balancer):
    changed = ROUTES | {"shop.example.org": {"job": "www/prod/shop", "port": "htpp"}, "*": ROUTES["new.example.org"]}
    member = {"host": "127.0.0.1", "ports": [balancer.status_port]}

    def describe(before=()):
        return describe_outages(member, parse_routes(changed)[0], dict(before))

    with configured(balancer, changed), announced(balancer, "www/prod/new", Instance("strict", 400), "DOWN"):
        until("both are checked", lambda: str(describe()).count("wrong status 400") == 2)
        until("the port is missed", lambda: len(describe()) == 3)
        anything, _named, shop = describe()
        lost = describe({"empty.example.org": ["a:1"], "shop.example.org/api": ["a:2"]})
    assert "GET /health with Host: localhost" in anything
    assert "No instance of www/prod/shop announces a usable htpp port" in shop
    assert len(lost) == 4
    assert "had instances before this change, but www/prod/never has announced none" in lost[1]
    assert describe_outages(member, parse_routes(ROUTES)[0], {}) == []


@pytest.mark.parametrize("line", ["balance source", "balance uri", "balance hdr(host)", "balance leastconn"])
def test_a_later_instance_gets_requests_with_another_algorithm(balancer, line):
    with configured(balancer, backend_lines=[line]), announced(balancer, "www/prod/new", Instance("later")):
        assert ask(balancer, "new.example.org")["name"] == "later"


def test_a_cookie_keeps_a_client_on_a_later_instance_and_over_a_reload(balancer):
    with (
        configured(balancer, backend_lines=["cookie S insert dynamic", "dynamic-cookie-key k"]),
        announced(balancer, "www/prod/new", Instance("one")),
        announced(balancer, "www/prod/new", Instance("two")),
        contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port)) as connection,
    ):
        connection.request("GET", "/", headers={"Host": "new.example.org"})
        response = connection.getresponse()
        cookie, name = response.headers["Set-Cookie"].partition(";")[0], json.load(response)["name"]
        assert {ask(balancer, "new.example.org", Cookie=cookie)["name"] for _turn in range(4)} == {name}
        balancer.reload()
        assert {ask(balancer, "new.example.org", Cookie=cookie)["name"] for _turn in range(4)} == {name}


def test_a_changed_route_and_restarts_lose_no_request(balancer):
    balancer.announce("www/prod/next", Instance("next").server_port)
    with clients(balancer) as names:
        with configured(balancer, ROUTES | {"shop.example.org": "www/prod/next"}):
            until("the other job answers", lambda: "next" in names)
            balancer.end("watcher")
            balancer.reload()
            balancer.start_watcher()
            until("the balancer is ready", balancer.is_ready)
        until("the first job answers", lambda: names[-1] == "shop")


def test_bad_znodes_are_logged_and_ignored(balancer):
    job, good = "www/prod/never", Instance("good")
    garbage = (b"", b"\xff", b"[]", b"null", b'{"serviceEndpoint": 1}', b"[" * 100_000)
    nodes = [balancer.zk.create(f"/services/{job}/member_", data, sequence=True, makepath=True) for data in garbage]
    for host in ("127.0.0.1; disable frontend web", "127.0.0.1\ndisable frontend web", "unix@/tmp/x", "a..b", 1):
        nodes.append(balancer.announce(job, good.server_port, host))
    for port in (5051, 0, "31000; disable frontend web", 31000.0, True, balancer.status_port):
        nodes.append(balancer.announce(job, port))
    with announced(balancer, job, good):
        assert balancer.servers("route:empty.example.org") == {good.label: "UP"}
        assert ask(balancer, "empty.example.org")["name"] == "good"
    log = (balancer.base / "watcher.log").read_text()
    assert [log.count(f"Ignoring '{node}'") for node in nodes] == [1] * len(nodes)
    balancer.zk.delete(f"/services/{job}", recursive=True)


def test_the_watcher_uses_the_login_of_the_executors(balancer):
    acl = balancer.log_in("me", "secret")
    balancer.zk.create("/services/www/prod/closed", acl=acl)
    balancer.announce("www/prod/closed", Instance("closed").server_port, acl=acl)
    with configured(balancer, {"*": "www/prod/closed"}, watched={"login": "/etc/login.json"}):
        until("the refusal is logged", lambda: "denies reading" in (balancer.base / "watcher.log").read_text())
        assert not balancer.is_ready()
        (balancer.base / "login.json").write_text('{"auth": [{"scheme": "digest", "credential": "me:secret"}]}')
        (balancer.base / "login.json").rename(balancer.base / "state/login.json")
        until("the instance answers", lambda: request(balancer.port)[0] == 200)


def test_the_last_known_instances_serve_while_zookeeper_is_frozen(balancer):
    expired, leaving = Instance("expired"), Instance("leaving")
    nodes = [balancer.announce("www/prod/shop", instance.server_port) for instance in (expired, leaving)]
    until("both are up", lambda: {balancer.servers().get(one.label) for one in (expired, leaving)} == {"UP"})
    balancer.processes["zookeeper"].send_signal(signal.SIGSTOP)
    until("the balancer reports it", lambda: not balancer.is_ready())
    until("the metrics show it", lambda: f"{READY} 0" in request(balancer.status_port, "/metrics?scope=backend")[1])
    balancer.end("watcher")
    balancer.end("haproxy")
    balancer.start_haproxy()
    with clients(balancer) as names:
        until("all instances answer", lambda: {*names} == {"shop", "expired", "leaving"})
        balancer.processes["zookeeper"].send_signal(signal.SIGCONT)
        balancer.zk.delete(nodes[0])  # as ZooKeeper does with the node of an expired session
        balancer.start_watcher()
        until("the balancer is ready", balancer.is_ready)
        until("the metrics show it", lambda: f"{READY} 1" in request(balancer.status_port, "/metrics?scope=backend")[1])
        saved = balancer.base / "state/instances.json"
        assert expired.label in saved.read_text()
        time.sleep(5)  # more than SETTLE
        balancer.zk.delete(nodes[1])
        until("an instance that leaves is removed", lambda: leaving.label not in saved.read_text())
        assert balancer.servers()[expired.label] == "UP"


def test_the_health_address_fails_before_a_balancer_stops(balancer):
    balancer.configure(ROUTES, {"stop_wait": 600})
    balancer.reload()
    assert request(balancer.port, "/_balancer/health")[0] == 200
    with subprocess.Popen([*balancer.command, "stop", str(balancer.processes["haproxy"].pid)]) as stopping:
        try:
            until("the health address fails", lambda: request(balancer.port, "/_balancer/health")[0] == 503)
            assert ask(balancer, "other")["name"] == "rest"
        finally:
            stopping.terminate()
    balancer.configure(ROUTES)
    balancer.reload()
