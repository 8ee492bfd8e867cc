# SPDX-License-Identifier: GPL-3.0-or-later
"""The request through the scheduler's proxy, from its answer to the proxy's restart."""

from __future__ import annotations

import http.server
import socket
import ssl
import threading
from pathlib import Path

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.aurora.cluster.plugins.module_utils._look import answer, proxy, unit
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import verdict
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.restarts import list_units_to_renew
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets

TEMPLATE = Path(__file__).parents[5] / "roles/aurora_scheduler/templates/aurora-proxy.conf.j2"
SCHEDULER = "aurora-scheduler.service"


class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.logins.append(self.headers["Authorization"])
        self.send_response(self.server.statuses.pop(0))
        self.end_headers()

    def log_message(self, *_args):
        pass


@pytest.fixture(scope="module")
def store(tmp_path_factory):
    made = Secrets(str(tmp_path_factory.mktemp("secrets")))
    made.certificate("other", ["other.example.org"])
    return made


@pytest.fixture
def nginx(store, monkeypatch):
    """A server with a certificate for another name, from an unknown authority."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(store.path("other.crt"), store.path("other.key"))
    with http.server.HTTPServer(("127.0.0.1", 0), Page) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        server.context, server.logins = context, []
        entry = {"unit": proxy.PROXY, "address": "127.0.0.1", "port": server.server_port}
        monkeypatch.setattr(proxy, "listening", lambda: [{"unit": SCHEDULER}, entry])
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


def look_at(monkeypatch, modes):
    left = iter(modes)
    monkeypatch.setattr(answer, "ask", lambda *_given: {"mode": next(left)})
    daemons = {name: {"active": True, "hangs": "", "unread": ""} for name in (SCHEDULER, proxy.PROXY)}
    seen = {"settings": None, "daemons": daemons}
    asked = {"host": "127.0.0.1", "port": 8081, **dict.fromkeys(("address", "setting", "library_port", "agents"))}
    answer.ask_daemon(None, {"component": "aurora_scheduler", "ask": asked}, SCHEDULER, seen)
    return seen


@pytest.mark.parametrize("status", [200, 307, 401, 403, 400, 500, 502, 504])
def test_only_a_status_of_the_proxy_itself_is_a_fault(nginx, status):
    nginx.statuses, words = [status], f"/health returned HTTP {status}"
    passage = proxy.check_proxy()
    assert (words in passage.fault, words in passage.unchecked) == (status in (502, 504), status in (400, 500))
    assert (nginx.statuses, nginx.logins) == ([], [None])


def test_a_demand_for_a_certificate_is_no_fault_but_the_address_is_unchecked(nginx, monkeypatch):
    nginx.context.verify_mode, nginx.statuses = ssl.CERT_REQUIRED, [502]
    seen = look_at(monkeypatch, ["leader"])
    hostvars, groups = {"a": {"ansible_facts": {"aurora_cluster_aurora_scheduler": seen}}}, {"aurora_scheduler": ["a"]}
    [warning] = verdict.warn_of_proxies(hostvars, groups)
    assert ("on a is unchecked: https://127.0.0.1:" in warning, list_units_to_renew(seen, {})) == (True, [])
    hostvars["a"][verdict.UNITS] = {"unchecked": ""}
    assert verdict.warn_of_proxies(hostvars, groups) == []


def test_a_restarting_scheduler_gets_time(nginx, monkeypatch):
    monkeypatch.setattr(proxy, "PAUSE", 0)
    nginx.statuses = [502, 502, 200]
    assert (proxy.check_proxy(600), nginx.statuses) == (proxy.Passage(), [])


def test_a_proxy_that_never_answers_is_a_fault(monkeypatch):
    monkeypatch.setattr(proxy, "PATIENCE", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as server:
        assert "gave no answer" in proxy.ask_proxy(*server.getsockname()).fault


@pytest.mark.parametrize(
    ("modes", "renewed"), [(["follower", "follower"], [proxy.PROXY]), (["leader", "silent"], []), (["unknown"], [])]
)
def test_the_proxy_restarts_only_while_its_scheduler_answers(nginx, monkeypatch, modes, renewed):
    nginx.statuses = [502]
    assert list_units_to_renew(look_at(monkeypatch, modes), {}) == renewed


@pytest.mark.parametrize(
    ("options", "address"),
    [
        ({}, "192.0.2.1"),
        ({"ip": None}, "192.0.2.1"),
        ({"ip": "0.0.0.0"}, "192.0.2.1"),
        ({"ip": "192.0.2.9"}, "192.0.2.9"),
        ({"ip": "2001:db8::1"}, "[2001:db8::1]"),
    ],
)
def test_the_proxy_passes_requests_to_the_address_of_the_scheduler(options, address):
    variables = {"options": options, "hostname": "one", "http_port": 8081, "tls_port": 8443}
    variables = {f"aurora_scheduler_{name}": value for name, value in variables.items()}
    templar = Templar(DataLoader(), variables={**variables, "_common_address": "192.0.2.1"})
    text = templar.template(trust_as_template(TEMPLATE.read_text()))
    assert f"proxy_pass http://{address}:8081;\n      proxy_set_header Host one:8081;" in text


def test_the_error_of_nginx_is_not_taken_for_a_poll():
    error = 'connect() failed (111: Connection refused) while connecting to upstream, request: "GET /health HTTP/1.1"'
    assert unit.telling(f'{error}\n192.0.2.1 - - "GET /health HTTP/1.1" 200', 5) == error
