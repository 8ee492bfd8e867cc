# SPDX-License-Identifier: GPL-3.0-or-later
"""The exporter of the role cluster_monitoring, as Prometheus asks it."""

from __future__ import annotations

import base64
import datetime
import json
import shutil
import socketserver
import ssl
import subprocess
import time
import urllib.error
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import ClassVar

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.certificates import certificates
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from outages.certificates import sign_again

ROOT = Path(__file__).parents[2]
FILES = [f"roles/cluster_monitoring/files/{name}.py" for name in ("exporter", "job_metrics")]
FILES += ["plugins/module_utils/_look/fetch.py"]
# As the unit starts it, but with credentials of the test's own.
START = (
    "import runpy, sys, fetch; fetch.CREDENTIALS = sys.argv.pop(1); runpy.run_path('exporter.py', run_name='__main__')"
)
LOGIN = "Basic " + base64.b64encode(b"operator:secret").decode()
PAGES = {
    "/figures": b'{"master/cpus_percent": 1e-05, "slave/registered": 1.0, "name": "x", "9lives": "3", "on": true, "a-b": 2, "n": null, "d": {"e": 1}}',
    "/page": b"<html>It works!</html>",
    "/list": b"[1, 2]",
    "/words": b'{"name": "x"}',
    "/bytes": bytes(range(256)),
}
USAGE = [
    {"job": "shop/prod/web", "instance": 0, "cpu_seconds": 1.5, "memory_bytes": 7, "disk_bytes": None},
    {
        "job": "shop/prod/web",
        "instance": 0,
        "cpu_seconds": 99,
        "memory_bytes": 99,
    },  # the task before, which is stopping
    {"job": None, "instance": None, "memory_bytes": 99},  # of Apache's executor
]
PAGES["/j/usage"] = json.dumps({"tasks": USAGE}).encode()
SRVR = "Zookeeper version: 3.8.0\nLatency min/avg/max: 0/0.5/12\nReceived: 7\nSent: 6\nConnections: 2\nOutstanding: 0\nMode: {}\nNode count: 5\n"


class Daemon(BaseHTTPRequestHandler):
    logins: ClassVar[list[str | None]] = []

    def do_GET(self):
        self.logins.append(self.headers.get("Authorization"))
        closed = self.path == "/closed" and self.logins[-1] != LOGIN
        self.send_response(401 if closed else 200)
        self.end_headers()
        self.wfile.write(PAGES["/figures" if self.path == "/closed" else self.path])

    def log_message(self, *_):
        pass


class ZooKeeper(socketserver.BaseRequestHandler):
    mode = "leader"

    def handle(self):
        word = self.request.recv(4)
        answer = (
            SRVR.format(self.mode) if word == b"srvr" else "mntr is not executed because it is not in the whitelist.\n"
        )
        self.request.sendall(
            (answer if self.mode else "This ZooKeeper instance is not currently serving requests\n").encode()
        )


@pytest.fixture(scope="module")
def daemon():
    with ThreadingHTTPServer(("127.0.0.1", 0), Daemon) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@pytest.fixture(scope="module")
def place(tmp_path_factory):
    return tmp_path_factory.mktemp("exporter")


@pytest.fixture(scope="module")
def ask(daemon, place):
    """How to ask the exporter for a target: status, and the lines with figures or the reason. It knows some targets as the cluster's own."""
    for file in FILES:
        shutil.copy(ROOT / file, place)
    shutil.copytree(ROOT / "embedded/announcements", place / "announcements")
    shutil.copytree(ROOT / "plugins/module_utils/_aurora_api", place / "aurora_api")
    (place / "credentials.json").write_text(
        json.dumps({"logins": [["operator", "secret"]], "authority": "", "plain_ports": []})
    )
    own = [f"{daemon}/closed", f"{daemon}/j/usage", "http://127.0.0.1:1/j/usage"]
    (place / "targets.json").write_text(
        json.dumps([*({"labels": {"__param_target": url}} for url in own), {"labels": {"component": "machine"}}])
    )
    with socketserver.TCPServer(("127.0.0.1", 0), None) as free:
        port = free.server_address[1]
    command = ["/usr/bin/python3", "-c", START, "credentials.json", str(port), "targets.json"]

    def question(target: str) -> tuple[int, list[str]]:
        try:
            answer = urllib.request.urlopen(f"http://127.0.0.1:{port}/?target={target}", timeout=20)
        except urllib.error.HTTPError as error:
            return error.code, [error.reason]
        assert answer.headers["Content-Type"].startswith("text/plain; version=0.0.4")
        return answer.status, [line for line in answer.read().decode().splitlines() if line[0] != "#"]

    with subprocess.Popen(command, cwd=place) as process:
        try:
            while True:
                assert process.poll() is None
                try:
                    question("x")
                    break
                except urllib.error.URLError:  # it does not listen yet
                    time.sleep(0.1)
            yield question
        finally:
            process.terminate()


def test_numbers_become_figures_and_nothing_else_does(ask, daemon):
    assert ask(f"{daemon}/figures") == (
        200,
        ["master_cpus_percent 1e-05", "slave_registered 1.0", "_9lives 3.0", "a_b 2.0"],
    )


def test_an_observer_s_figures_get_the_labels_of_their_task(ask, daemon):
    status, lines = ask(f"{daemon}/j/usage")
    labels = '{aurora_job="shop/prod/web",role="shop",shard="0"}'
    assert status == 200
    assert sorted(lines) == [f"aurora_task_cpu_seconds_total{labels} 1.5", f"aurora_task_memory_bytes{labels} 7.0"]


def test_a_stopped_observer_fails_only_its_own_target(ask):
    assert ask("http://127.0.0.1:1/j/usage") == (200, [])


@pytest.mark.parametrize("path", ["page", "list", "words", "bytes", "nowhere"])
def test_a_target_that_answers_garbage_is_an_error_with_a_reason(ask, daemon, path):
    status, [reason] = ask(f"{daemon}/{path}")
    assert status == 502
    assert reason.startswith(f"{daemon}/{path}: ")


@pytest.mark.parametrize(
    "target", ["", "x", "file:///etc/passwd", "http://", "http://127.0.0.1:1/", "telnet://127.0.0.1:1"]
)
def test_what_is_no_target_is_an_error(ask, target):
    assert ask(target)[0] == 502


def test_only_the_cluster_s_daemons_see_its_login(ask, daemon):
    Daemon.logins.clear()
    assert ask(f"{daemon}/closed?of=others")[0] == 502
    assert Daemon.logins == [None]
    assert ask(f"{daemon}/closed")[0] == 200
    assert Daemon.logins == [None, None, LOGIN]


@pytest.mark.parametrize(("mode", "leads"), [("leader", 1), ("standalone", 1), ("follower", 0)])
def test_zookeeper_without_mntr_tells_the_most_important_figures(ask, monkeypatch, mode, leads):
    monkeypatch.setattr(ZooKeeper, "mode", mode)
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), ZooKeeper) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        status, figures = ask(f"telnet://127.0.0.1:{server.server_address[1]}")
        monkeypatch.setattr(ZooKeeper, "mode", "")
        alone = ask(f"telnet://127.0.0.1:{server.server_address[1]}")
        server.shutdown()
    assert status == 200
    assert {"zk_avg_latency 0.5", "zk_outstanding_requests 0.0", "zk_znode_count 5.0", f"zk_leads {leads}.0"} <= {
        *figures
    }
    assert (alone[0], "has no quorum" in alone[1][0]) == (502, True)


def ask_daemon_with_tls(ask, place, name):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(place / f"{name}.crt", place / f"{name}.key")
    kept = {path: path.read_text() for path in (place / "credentials.json", place / "targets.json")}
    with ThreadingHTTPServer(("127.0.0.1", 0), Daemon) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, daemon=True).start()
        url = f"https://127.0.0.1:{server.server_port}/figures"
        try:
            (place / "credentials.json").write_text(json.dumps({"logins": [], "authority": str(place / "ca.crt")}))
            (place / "targets.json").write_text(json.dumps([{"labels": {"__param_target": url}}]))
            return {metric: float(value) for metric, value in map(str.split, ask(url)[1])}
        finally:
            server.shutdown()
            for path, text in kept.items():
                path.write_text(text)


def test_an_expired_certificate_is_reported_and_gets_no_request(ask, place):
    Secrets(str(place)).certificate("expired", ["127.0.0.1"])
    yesterday = datetime.datetime.now(datetime.UTC) - datetime.timedelta(days=1)
    (place / "expired.crt").write_bytes(sign_again(place / "expired.crt", yesterday))
    Daemon.logins.clear()
    assert (ask_daemon_with_tls(ask, place, "expired"), Daemon.logins) == ({"certificate_expired": 1}, [])


def test_a_daemon_with_tls_tells_when_its_certificate_expires(ask, place):
    Secrets(str(place)).certificate("daemon", ["127.0.0.1"])
    figures = ask_daemon_with_tls(ask, place, "daemon")
    own, authority = (certificates((place / name).read_bytes())[0] for name in ("daemon.crt", "ca.crt"))
    assert figures["certificate_expiry_seconds"] == own.not_valid_after_utc.timestamp()
    assert figures["certificate_lifetime_seconds"] == 730 * 86400
    assert figures["authority_expiry_seconds"] == authority.not_valid_after_utc.timestamp()
