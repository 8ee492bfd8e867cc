# SPDX-License-Identifier: GPL-3.0-or-later
"""Where each caller sends a scheduler's login, against a real port without TLS and a real one with it."""

from __future__ import annotations

import http.server
import importlib.util
import json
import socket
import ssl
import sys
import threading
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _aurora_api, _leader, _scheduler_port
from ansible_collections.aurora.cluster.plugins.module_utils._agents import maintenance, symptoms
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire
from ansible_collections.aurora.cluster.plugins.module_utils._look import fetch
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets

JOB_METRICS = Path(__file__).parents[4] / "roles/cluster_monitoring/files/job_metrics.py"
IS_LOCAL = _scheduler_port.is_local
RESULTS = {
    "maintenanceStatus": {"maintenanceStatusResult": {"statuses": []}},
    "getTasksWithoutConfigs": {"scheduleStatusResult": {"tasks": []}},
    "getJobs": {"getJobsResult": {"configs": []}},
}


class Scheduler(http.server.BaseHTTPRequestHandler):
    """Asks for a login for each call, and counts the logins."""

    def send(self, status, body=b""):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        self.send(200, b'{"jvm_available_processors": 1}')

    def do_POST(self):
        call = wire.unpack(self.rfile.read(int(self.headers["Content-Length"])), wire.JSON)
        self.server.logins += "Authorization" in self.headers
        if self.server.status or "Authorization" not in self.headers:
            self.send(self.server.status or 401)
            return
        answer = {"success": {"responseCode": "OK", "result": RESULTS[call.name]}}
        self.send(200, wire.pack(call._replace(kind=wire.ANSWER, values=answer), wire.JSON))

    def log_message(self, *_args):
        pass


@pytest.fixture(scope="module")
def store(tmp_path_factory):
    made = Secrets(str(tmp_path_factory.mktemp("secrets")))
    made.certificate("localhost", ["localhost"])
    return made


@pytest.fixture
def scheduler(store, tmp_path, monkeypatch):
    """A scheduler that counts as another machine's."""
    plain, proxy = (http.server.ThreadingHTTPServer(("127.0.0.1", 0), Scheduler) for _server in range(2))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(store.path("localhost.crt"), store.path("localhost.key"))
    proxy.socket = context.wrap_socket(proxy.socket, server_side=True)
    for server in (plain, proxy):
        server.logins, server.status = 0, 0
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
    known = {"logins": [["operator", "secret"]], "authority": store.path("ca.crt"), "plain_ports": [plain.server_port]}
    (tmp_path / "credentials.json").write_text(json.dumps(known))
    monkeypatch.setattr(fetch, "CREDENTIALS", str(tmp_path / "credentials.json"))
    monkeypatch.setattr(_scheduler_port, "is_local", lambda _host, _port: False)
    member = {"host": "localhost", "ports": [plain.server_port], "proxy_port": proxy.server_port}
    yield SimpleNamespace(plain=plain, proxy=proxy, member=member)
    for server in (plain, proxy):
        stop(server)


def stop(server):
    server.shutdown()
    server.server_close()


def read_jobs(member):
    _leader.Leader([member], 0).call("getJobs")


def read_policies(member):
    maintenance.Aurora([member]).find_policies(["agent"])


def read_waiting_tasks(member):
    answer = {"port": member["ports"][0], "waiting": {"PENDING": 1}}
    seen = {"members": {"aurora_scheduler": {member["host"]: answer}}, "tasks": [], "agents": []}
    if unchecked := symptoms.examine_work({"aurora_scheduler": [member]}, [], seen, 0).unchecked:
        raise _leader.Absent(unchecked)


ABSENT = (_leader.Absent, maintenance.Absent)
CALLERS = pytest.mark.parametrize("call", [read_jobs, read_policies, read_waiting_tasks])


@CALLERS
def test_the_login_goes_to_the_proxy(scheduler, call):
    call(scheduler.member)
    assert (scheduler.plain.logins, scheduler.proxy.logins > 0) == (0, True)


@CALLERS
def test_a_stopped_proxy_is_named_and_not_bypassed(scheduler, call):
    stop(scheduler.proxy)
    with pytest.raises(ABSENT, match=f"port {scheduler.proxy.server_port} is open between the machines"):
        call(scheduler.member)
    assert scheduler.plain.logins == 0


@CALLERS
def test_a_proxy_without_its_scheduler_is_an_absent_scheduler(scheduler, call):
    scheduler.proxy.status = 502
    with pytest.raises(ABSENT, match=f"localhost:{scheduler.proxy.server_port}.* does not answer its proxy"):
        call(scheduler.member)
    assert scheduler.plain.logins == 0


@CALLERS
def test_a_wrong_certificate_gets_no_login(scheduler, call):
    with pytest.raises(ABSENT, match=f"TLS with the proxy on port {scheduler.proxy.server_port} failed"):
        call({**scheduler.member, "host": "127.0.0.1"})
    assert (scheduler.plain.logins, scheduler.proxy.logins) == (0, 0)


@CALLERS
def test_a_scheduler_without_a_proxy_gets_the_login_at_its_own_port(scheduler, call):
    call({**scheduler.member, "proxy_port": None})
    assert (scheduler.plain.logins > 0, scheduler.proxy.logins) == (True, 0)


def test_the_scheduler_s_own_machine_needs_no_proxy(scheduler, monkeypatch):
    monkeypatch.setattr(_scheduler_port, "is_local", IS_LOCAL)
    stop(scheduler.proxy)
    read_jobs(scheduler.member)
    assert scheduler.plain.logins == 1


def test_a_proxy_that_hangs_is_given_up_soon(scheduler, monkeypatch):
    monkeypatch.setattr(_scheduler_port, "CONNECT_TIMEOUT", 0.1)
    with socket.create_server(("127.0.0.1", 0)) as silent, pytest.raises(_leader.Absent, match="timed out"):
        read_jobs({**scheduler.member, "proxy_port": silent.getsockname()[1]})


def test_a_scheduler_without_its_proxy_does_not_hide_the_leader(scheduler):
    other = {**scheduler.member, "host": "127.0.0.1"}
    assert _leader.Leader([other, scheduler.member], 0).call("getJobs") == {"configs": []}
    assert maintenance.Aurora([other, scheduler.member]).call("maintenanceStatus", ["agent"]) == {}


@pytest.fixture
def exporter(monkeypatch):
    monkeypatch.setitem(sys.modules, "fetch", fetch)
    monkeypatch.setitem(sys.modules, "aurora_api", _aurora_api)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    spec = importlib.util.spec_from_file_location("job_metrics", JOB_METRICS)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def test_the_exporter_reports_a_stopped_proxy_but_no_stopped_scheduler(scheduler, exporter):
    url = f"https://localhost:{scheduler.proxy.server_port}/api"
    assert exporter.call(url, "getJobs") == {"configs": []}
    scheduler.proxy.status = 502
    with pytest.raises(exporter.AbsentError):
        exporter.call(url, "getJobs")
    stop(scheduler.proxy)
    with pytest.raises(OSError, match="refused"):
        exporter.read_samples(url)


@pytest.mark.parametrize(("has_tls", "logins", "samples"), [("no", 0, []), ("yes", 2, [("aurora_cron_jobs", {}, 0)])])
def test_targets_from_before_tls_get_no_login(scheduler, exporter, monkeypatch, has_tls, logins, samples):
    monkeypatch.setenv("TARGETS_HAVE_TLS", has_tls)
    assert exporter.read_samples(f"http://localhost:{scheduler.plain.server_port}/api") == samples
    assert scheduler.plain.logins == logins
