# SPDX-License-Identifier: GPL-3.0-or-later
"""What clients get from the load balancer, with a real HAProxy, watcher and ZooKeeper."""

from __future__ import annotations

import contextlib
import http.client
import json
import signal
import socket
import ssl
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.modules import route_info
from ansible_collections.aurora.cluster.plugins.plugin_utils._routes import parse_routes
from ansible_collections.aurora.cluster.plugins.plugin_utils._secrets import Secrets
from balancer import Balancer, request, until

pytestmark = pytest.mark.slow
ROUTES = {
    "shop.example.org": "www/prod/shop",
    "shop.example.org/api": {"job": "www/prod/api", "port": "http"},
    "*/static": "www/prod/shop",
    "*": "www/prod/rest",
    "new.example.org": {"job": "www/prod/new", "health": "/health"},
    "empty.example.org": "www/prod/never",
}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1

    def respond(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path != "/health":
            self.server.requests.append(self.path)
            if self.server.dies:
                self.close_connection = True
                return
        if self.path.startswith("/slow"):
            time.sleep(30)
        if self.path == "/idle":  # as if the connection's idle time ended just now
            self.close_connection = hasattr(self, "used")
            self.used = True
            if self.close_connection:
                return
        if self.headers.get("Upgrade"):
            self.wfile.write(b"HTTP/1.1 101 OK\r\nConnection: upgrade\r\nUpgrade: websocket\r\n")
            self.wfile.write(b"Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n")  # RFC 6455's example
            self.wfile.flush()
            self.connection.sendall(self.rfile.readline())
            return
        body = json.dumps({"name": self.server.name, "path": self.path, "headers": self.headers.items()}).encode()
        self.send_response(self.server.status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = respond

    def log_message(self, *_args):
        pass


class Instance(ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, name, status=200):
        super().__init__(("127.0.0.1", 0), Handler)
        self.name, self.status, self.requests, self.dies = name, status, [], False
        self.label = f"127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, args=(5,), daemon=True).start()

    def handle_error(self, *_args):
        """HAProxy resets the connection of a health check."""


@pytest.fixture(scope="module")
def balancer(tmp_path_factory):
    with contextlib.closing(Balancer(tmp_path_factory.mktemp("lb"))) as balancer:
        balancer.start_zookeeper()
        balancer.instances = {name: Instance(name) for name in ("shop", "api", "rest")}
        for name in ("shop", "rest"):
            balancer.announce(f"www/prod/{name}", balancer.instances[name].server_port)
        balancer.announce("www/prod/api", 0, http=balancer.instances["api"].server_port)
        balancer.configure(ROUTES)
        balancer.start_haproxy()
        balancer.start_watcher()
        until("the balancer is ready", balancer.is_ready)
        yield balancer


@contextlib.contextmanager
def configured(balancer, routes=None, **values):
    balancer.configure(ROUTES if routes is None else routes, **values)
    balancer.reload()
    try:
        yield
    finally:
        balancer.configure(ROUTES)
        balancer.reload()
        until("the balancer is ready", balancer.is_ready)


@contextlib.contextmanager
def announced(balancer, job, instance, state="UP"):
    node = balancer.announce(job, instance.server_port)
    until(f"the instance is {state}", lambda: balancer.servers().get(instance.label) == state)
    try:
        yield
    finally:
        balancer.zk.delete(node)
        until("the instance is gone", lambda: instance.label not in balancer.servers())


@contextlib.contextmanager
def clients(balancer, host="shop.example.org"):
    """Send GET and POST over kept connections, and fail if a request fails. Yields the names of the instances that answered."""
    names, failures, done = [], [], threading.Event()

    def send(method):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port, timeout=60)) as connection:
            while not done.wait(0.005):
                try:
                    connection.request(method, "/", b"x" if method == "POST" else None, {"Host": host})
                    names.append(json.load(connection.getresponse())["name"])
                except (OSError, ValueError, http.client.HTTPException) as error:
                    failures.append(error)
                    connection.close()

    threads = [threading.Thread(target=send, args=(method,)) for method in ("GET", "POST")]
    for thread in threads:
        thread.start()
    try:
        until("a request is answered", lambda: names)
        yield names
    finally:
        done.set()
        for thread in threads:
            thread.join()
    assert not failures


def ask(balancer, host, path="/", **headers):
    return json.loads(request(balancer.port, path, Host=host, **headers)[1])


@pytest.mark.parametrize(
    ("host", "path", "name"),
    [
        ("shop.example.org", "/", "shop"),
        ("SHOP.Example.org.:8080", "/", "shop"),
        ("shop.example.org", "/api", "api"),
        ("shop.example.org", "/api?a=b", "api"),
        ("shop.example.org", "/api/v1", "api"),
        ("shop.example.org", "/apix", "shop"),
        ("shop.example.org/api", "/admin", "shop"),
        ("shop.example.org.example.com", "/", "rest"),
        ("other", "/static/a.css", "shop"),
        ("other", "/staticx", "rest"),
    ],
)
def test_a_request_reaches_its_route_with_its_whole_path(balancer, host, path, name):
    answer = ask(balancer, host, path)
    assert (answer["name"], answer["path"]) == (name, path)


def test_a_route_without_instances_is_a_plain_503(balancer):
    assert request(balancer.port, Host="empty.example.org") == (503, "No instance of this service is available.\n")


def test_a_client_cannot_forge_its_address(balancer):
    names = ("X-Forwarded-For", "x_forwarded_for", "X-Real-IP", "Forwarded", "X-Forwarded-Proto", "X-Forwarded-Host")
    headers = ask(balancer, "other", **dict.fromkeys(names, "forged"))["headers"]
    assert sorted(header for header in headers if header[0] not in ("host", "accept-encoding")) == [
        ["x-forwarded-for", "127.0.0.1"],
        ["x-forwarded-proto", "http"],
        ["x-real-ip", "127.0.0.1"],
    ]


@pytest.mark.parametrize(
    "path",
    [
        *("/quitquitquit", "/abortabortabort", "/QuitQuitQuit/", "//quitquitquit?a", "/a/../abortabortabort;b"),
        *("/%71uitquitqui%54", "/%2571uitquitquit", "/ab%6frtab%4Frtabort", "/%zz/../quitquitquit", "quitquitquit"),
        "http://other/quitquitquit",
    ],
)
def test_the_paths_that_stop_a_task_never_reach_it(balancer, path):
    assert request(balancer.port, path, "POST", Host="other")[0] in (400, 403)
    assert path not in balancer.instances["rest"].requests


def test_the_access_log_has_the_path_without_the_query(balancer):
    ask(balancer, "other", "/logged?token=secret")
    log = balancer.base / "haproxy.log"
    until("the request is logged", lambda: '"GET /logged HTTP/1.1"' in log.read_text())


def test_a_websocket_outlives_a_reload(balancer):
    with socket.create_connection(("127.0.0.1", balancer.port), 60) as connection:
        key = b"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
        connection.sendall(b"GET / HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n%s\r\n" % key)
        assert connection.recv(1000).startswith(b"HTTP/1.1 101")
        balancer.reload()
        connection.sendall(b"echo\n")
        assert connection.recv(1000) == b"echo\n"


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


def test_https_has_a_certificate_for_each_name_and_http_redirects(balancer):
    secrets, certificates = Secrets(str(balancer.base / "secrets")), []
    for name, known_as in (("*", "other"), ("shop.example.org", "shop.example.org")):
        path = balancer.base / f"{known_as}.pem"
        path.write_text("".join(secrets.certificate(known_as, [known_as])))
        certificates.append({"name": name, "path": path, "expires": 1000 + len(known_as), "lifetime": 90})
    context = ssl.create_default_context(cadata=secrets.authority())
    with configured(balancer, certificates=certificates):
        dates = json.loads(request(balancer.status_port, "/certificate")[1])
        assert dates == {"certificate_expiry_seconds": 1005, "certificate_lifetime_seconds": 90}
        for host in ("other", "shop.example.org"):
            with contextlib.closing(http.client.HTTPConnection(host)) as connection:
                plain = socket.create_connection(("127.0.0.1", balancer.https_port), 60)
                connection.sock = context.wrap_socket(plain, server_hostname=host)
                connection.request("GET", "/")
                assert ["x-forwarded-proto", "https"] in json.load(connection.getresponse())["headers"]
    with configured(balancer, certificates=certificates[1:], redirect=True):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port)) as connection:
            connection.request("GET", "/a?b=c", headers={"Host": "shop.example.org:80"})
            location = connection.getresponse().headers["Location"]
        assert location == f"https://shop.example.org:{balancer.https_port}/a?b=c"
        assert ask(balancer, "other")["name"] == "rest"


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


def test_a_change_that_takes_a_route_down_is_reported(balancer, monkeypatch):
    monkeypatch.setattr(route_info, "CHECKING", 0)
    changed = ROUTES | {"shop.example.org": {"job": "www/prod/shop", "port": "htpp"}, "*": ROUTES["new.example.org"]}
    params = {
        "routes": parse_routes(changed)[0],
        "members": {"cluster_balancer": [{"host": "127.0.0.1", "ports": [balancer.status_port]}]},
        "before": {"shop.example.org": ["a:1"], "shop.example.org/api": ["a:2"], "empty.example.org": []},
    }
    with configured(balancer, changed), announced(balancer, "www/prod/new", Instance("strict", 400), "DOWN"):
        until("both are checked", lambda: str(route_info.describe_outages(params)).count("wrong status 400") == 2)
        told = []
        route_info.warn_of_outages(SimpleNamespace(params=params, warn=told.append))
    anything, _named, shop = told
    assert "GET /health with Host: localhost" in anything
    assert "no instance of www/prod/shop announces the htpp port" in shop


def test_an_upgrade_to_http2_does_not_reach_the_task(balancer):
    headers = {"Connection": "Upgrade, HTTP2-Settings", "Upgrade": "h2c", "HTTP2-Settings": "AAMAAABk"}
    assert "upgrade" not in dict(ask(balancer, "other", **headers)["headers"])


@pytest.mark.parametrize(
    ("method", "lines", "lost"), [("GET", [], False), ("POST", [], True), ("POST", ["option http-server-close"], False)]
)
def test_a_line_keeps_requests_off_idle_connections(balancer, method, lines, lost):
    statuses = []
    with (
        configured(balancer, backend_lines=lines),
        contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port, timeout=60)) as connection,
        contextlib.suppress(ConnectionError),
    ):
        for _turn in range(2):
            connection.request(method, "/idle")
            response = connection.getresponse()
            response.read()
            statuses.append(response.status)
    assert (statuses != [200, 200]) == lost


def test_only_safe_requests_are_repeated_when_an_instance_dies(balancer):
    dying = Instance("dying")
    dying.dies = True
    with announced(balancer, "www/prod/rest", dying):
        assert {request(balancer.port, "/get")[0] for _turn in range(6)} == {200}
        assert "/get" in dying.requests
        for _turn in range(6):
            with contextlib.suppress(ConnectionError):
                request(balancer.port, "/post", "POST", b"x")
        assert "/post" in dying.requests
        assert (dying.requests + balancer.instances["rest"].requests).count("/post") == 6


@pytest.mark.parametrize(("lines", "times"), [([], 4), (["retry-on conn-failure empty-response"], 1)])
def test_a_line_keeps_a_slow_request_from_being_repeated(balancer, lines, times):
    path, seen = f"/slow{times}", balancer.instances["rest"].requests
    with configured(balancer, server_timeout=1, backend_lines=lines):
        assert request(balancer.port, path)[0] == 504
        until("the instance has the requests", lambda: seen.count(path) >= times)
        assert seen.count(path) == times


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


def test_only_backend_lines_set_a_forwarded_header(balancer):
    frontend = ["http-request set-header X-Forwarded-Host front"]
    backend = ["http-request set-header X-Forwarded-Port %[dst_port]"]
    with configured(balancer, frontend_lines=frontend, backend_lines=backend):
        headers = json.loads(request(balancer.port, **{"X-Forwarded-Port": "1"})[1])["headers"]
    found = [(name.lower(), value) for name, value in headers if name.lower().endswith(("-host", "-port"))]
    assert found == [("x-forwarded-port", str(balancer.port))]


def test_only_a_trusted_proxy_tells_the_address_and_scheme_of_a_client(balancer):
    path = balancer.base / "any.pem"
    path.write_text("".join(Secrets(str(balancer.base / "secrets")).certificate("any", ["any"])))
    values = {"certificates": [{"name": "*", "path": path}], "redirect": True, "proxy_cidrs": ["::1", "127.0.0.2/31"]}
    with configured(balancer, **values):
        for source, schemes in (("127.0.0.2", ["https", "http", "HTTPS"]), ("127.0.0.1", ["https"])):
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port, 60, (source, 0))) as kept:
                for number, scheme in enumerate(schemes):
                    client = f"192.0.2.{number}"
                    kept.request("GET", "/", None, {"X-Forwarded-For": f"::2, {client}", "X-Forwarded-Proto": scheme})
                    response = kept.getresponse()
                    body = response.read()
                    if source == "127.0.0.1" or scheme == "http":
                        assert response.status == 308
                    else:
                        headers = dict(json.loads(body)["headers"])
                        assert (headers["x-forwarded-for"], headers["x-forwarded-proto"]) == (client, "https")


def test_an_address_that_the_machine_lacks_does_not_stop_the_balancer(balancer):
    with configured(balancer, {"*": "www/prod/shop"}, addresses=["127.0.0.1", "192.0.2.7"]):
        assert ask(balancer, "other")["name"] == "shop"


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
    balancer.end("watcher")
    balancer.end("haproxy")
    balancer.start_haproxy()
    with clients(balancer) as names:
        until("all instances answer", lambda: {*names} == {"shop", "expired", "leaving"})
        balancer.processes["zookeeper"].send_signal(signal.SIGCONT)
        balancer.zk.delete(nodes[0])  # as ZooKeeper does with the node of an expired session
        balancer.start_watcher()
        until("the balancer is ready", balancer.is_ready)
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
