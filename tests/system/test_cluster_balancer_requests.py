# SPDX-License-Identifier: GPL-3.0-or-later
"""What the load balancer does with a request, with a real HAProxy, watcher and ZooKeeper."""

from __future__ import annotations

import contextlib
import http.client
import json
import socket
import ssl
import subprocess

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from balancer import request, until
from balancer_traffic import Instance, announced, ask, configured, serving

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def balancer(tmp_path_factory):
    with serving(tmp_path_factory.mktemp("lb")) as balancer:
        yield balancer


@pytest.mark.parametrize(
    ("host", "path", "name"),
    [
        ("shop.example.org", "/", "shop"),
        ("SHOP.Example.org.:8080", "/", "shop"),
        ("shop.example.org", "/api", "api"),
        ("shop.example.org", "/api?a=b", "api"),
        ("shop.example.org", "/api/v1", "api"),
        ("shop.example.org", "/apix", "shop"),
        ("shop.example.org.example.com", "/", "rest"),
        ("other", "/static/a.css", "shop"),
        ("other", "/staticx", "rest"),
    ],
)
def test_a_request_reaches_its_route_with_its_whole_path(balancer, host, path, name):
    answer = ask(balancer, host, path)
    assert (answer["name"], answer["path"]) == (name, path)


def test_a_host_with_a_slash_chooses_no_path(balancer):
    status, body = request(balancer.port, "/admin", Host="shop.example.org/api")
    assert status == 400 or json.loads(body)["name"] == "shop"  # HAProxy 3.0 refuses it


def test_a_route_without_instances_is_a_plain_503(balancer):
    assert request(balancer.port, Host="empty.example.org") == (503, "No instance of this service is available.\n")


def test_a_client_cannot_forge_its_address(balancer):
    names = ("X-Forwarded-For", "x_forwarded_for", "X-Real-IP", "Forwarded", "X-Forwarded-Proto", "X-Forwarded-Host")
    headers = ask(balancer, "other", **dict.fromkeys(names, "forged"))["headers"]
    assert sorted(header for header in headers if header[0] not in ("host", "accept-encoding")) == [
        ["connection", "close"],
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


def test_a_names_own_certificate_wins_over_a_wildcard_with_another_kind_of_key(balancer):
    certificates = []
    for name, key in (("*.example.org", "ec -pkeyopt ec_paramgen_curve:P-256"), ("shop.example.org", "rsa:2048")):
        command = f"openssl req -x509 -newkey {key} -nodes -subj /CN={name} -keyout - -out -"
        path = balancer.base / f"{key[:2]}.pem"
        path.write_bytes(subprocess.run(command.split(), check=True, capture_output=True).stdout)
        certificates.append({"name": name, "path": path})
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with configured(balancer, certificates=certificates):
        for host, name in (("shop.example.org", b"shop.example.org"), ("www.example.org", b"*.example.org")):
            plain = socket.create_connection(("127.0.0.1", balancer.https_port), 60)
            with context.wrap_socket(plain, server_hostname=host) as connection:
                assert name in connection.getpeercert(binary_form=True)


def test_an_upgrade_to_http2_does_not_reach_the_task(balancer):
    headers = {"Connection": "Upgrade, HTTP2-Settings", "Upgrade": "h2c", "HTTP2-Settings": "AAMAAABk"}
    assert "upgrade" not in dict(ask(balancer, "other", **headers)["headers"])


def test_no_request_meets_an_idle_connection(balancer):
    balancer.reload()  # the instances are now in HAProxy's file
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port, timeout=60)) as connection:
        for _turn in range(2):
            connection.request("POST", "/idle")
            response = connection.getresponse()
            response.read()
            assert response.status == 200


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


def test_a_slow_request_is_not_repeated(balancer):
    seen = balancer.instances["rest"].requests
    with configured(balancer, server_timeout=1):
        assert request(balancer.port, "/slow")[0] == 504
        until("the instance has the request", lambda: "/slow" in seen)
        assert seen.count("/slow") == 1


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
