# SPDX-License-Identifier: GPL-3.0-or-later
"""How a machine's credentials are shown, against real servers with and without TLS."""

from __future__ import annotations

import base64
import http.server
import json
import ssl
import threading

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import ask, fetch
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets

PASSWORD = """a "b' $c%d:e@f é"""


class Daemon(http.server.BaseHTTPRequestHandler):
    """Lets in who knows the password, and notes what it was shown."""

    def do_GET(self):
        self.server.shown.append(self.headers.get("Authorization"))
        wanted = "Basic " + base64.b64encode(f"operator:{PASSWORD}".encode()).decode()
        self.send_response(200 if self.headers.get("Authorization") == wanted else 401)
        self.end_headers()
        self.wfile.write(b'{"slave/registered": 0}')

    def log_message(self, *_args):
        pass


@pytest.fixture(scope="module")
def store(tmp_path_factory):
    made = Secrets(str(tmp_path_factory.mktemp("secrets")))
    made.certificate("localhost", ["localhost"])
    return made


@pytest.fixture
def serve(store):
    servers = []

    def start(tls: bool):
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Daemon)
        server.shown = []
        if tls:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(store.path("localhost.crt"), store.path("localhost.key"))
            server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        servers.append(server)
        return server

    yield start
    for server in servers:
        server.shutdown()
        server.server_close()


@pytest.fixture
def know(tmp_path, monkeypatch):
    monkeypatch.setattr(fetch, "CREDENTIALS", str(tmp_path / "credentials.json"))
    monkeypatch.setattr(fetch, "TRANSITION", str(tmp_path / "transition"))

    def write(**known):
        (tmp_path / "credentials.json").write_text(
            json.dumps({"logins": [["operator", PASSWORD]], "plain_ports": [], **known})
        )
        return tmp_path

    return write


def test_a_password_is_shown_to_who_asks_for_it(serve, know):
    server = serve(tls=False)
    know()
    assert fetch.fetch("localhost", server.server_port, "/", 5)[0] == 200
    assert server.shown[0] is None
    assert server.shown[1]


def test_a_former_password_is_tried_too(serve, know):
    server = serve(tls=False)
    know(logins=[["operator", "new"], ["operator", PASSWORD]])
    assert fetch.fetch("localhost", server.server_port, "/", 5)[0] == 200


def test_a_daemon_with_tls_is_verified(serve, know, store):
    server = serve(tls=True)
    know(authority=store.path("ca.crt"))
    assert fetch.fetch("localhost", server.server_port, "/", 5)[0] == 200
    answer = ask.ask("mesos_slave", "127.0.0.1", [server.server_port])  # the certificate is not for this name
    assert answer["mode"] == "silent"
    assert "certificate" in answer["message"]


def test_no_password_goes_in_the_clear_where_tls_is_expected(serve, know, store):
    server = serve(tls=False)
    directory = know(authority=store.path("ca.crt"))
    with pytest.raises(fetch.Refused, match="password over plain HTTP"):
        fetch.fetch("localhost", server.server_port, "/", 5)
    assert server.shown == [None]
    (directory / "transition").touch()
    assert fetch.fetch("localhost", server.server_port, "/", 5)[0] == 200
    (directory / "transition").unlink()
    know(authority=store.path("ca.crt"), plain_ports=[server.server_port])
    assert fetch.fetch("localhost", server.server_port, "/", 5)[0] == 200


def test_a_daemon_that_lets_nobody_in_is_not_taken_for_one_that_is_down(serve, know):
    server = serve(tls=False)
    answer = ask.ask("mesos_slave", "localhost", [server.server_port])
    assert (answer["mode"], answer["healthy"]) == ("silent", False)
    assert "requires credentials" in answer["message"]
