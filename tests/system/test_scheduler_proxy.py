# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's settings in a real nginx, in front of a server that frames its answers as the upstream scheduler does."""

from __future__ import annotations

import contextlib
import http.client
import http.server
import socket
import ssl
import subprocess
import threading
import time
from pathlib import Path

import jinja2
import pytest
from balancer import until
from ports import free_port

ROOT = Path(__file__).parents[2]
TEMPLATE = ROOT / "roles/aurora_scheduler/templates/aurora-proxy.conf.j2"
LARGE = 16 * 2**20  # more than the buffers of nginx and of the sockets hold


class Scheduler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    called = threading.Event()

    def do_POST(self):
        self.called.set()
        self.answer(b"%d" % len(self.rfile.read(int(self.headers["Content-Length"]))))

    def do_GET(self):
        if self.path == "/forwarded":
            self.answer(self.headers["X-Forwarded-Proto"].encode())
            return
        self.answer(bytes(LARGE if self.path == "/large" else 100_000))

    def answer(self, body):
        """Jetty sends no length. It sends chunks only on a connection that stays open."""
        chunked, self.close_connection = not self.close_connection, True
        self.send_response(200)
        if chunked:
            self.send_header("Transfer-Encoding", "chunked")
            body = b"%x\r\n%s\r\n0\r\n\r\n" % (len(body), body)
        self.end_headers()
        self.wfile.write(body[: len(body) // 2] if self.path == "/half" else body)


@pytest.fixture(scope="module")
def port(tmp_path_factory):
    """The proxy's port. The proxy can create no file once it runs."""
    base, port = tmp_path_factory.mktemp("proxy"), free_port()
    pem, runtime = base / "aurora-scheduler.pem", base / "runtime"
    runtime.mkdir()
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", pem]
    subprocess.run(["openssl", "req", "-x509", *key, "-subj", "/CN=one", "-out", pem], check=True, capture_output=True)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Scheduler) as scheduler:
        threading.Thread(target=scheduler.serve_forever, daemon=True).start()
        settings = jinja2.Template(TEMPLATE.read_text(), trim_blocks=True).render(
            _common_address="127.0.0.1",
            aurora_scheduler_options={},
            aurora_scheduler_hostname="one",
            aurora_scheduler_http_port=scheduler.server_port,
            aurora_scheduler_tls_port=port,
        )
        assert "/tmp" not in settings
        settings = settings.replace("/run/aurora-proxy", str(runtime)).replace("/etc/aurora-cluster", str(base))
        (base / "nginx.conf").write_text(settings)
        with subprocess.Popen([ROOT / ".cache/nginx", "-e", "stderr", "-c", base / "nginx.conf"]) as nginx:
            try:
                until("nginx has started", (runtime / "nginx.pid").exists, 30)
                runtime.rename(base / "gone")
                yield port
            finally:
                nginx.terminate()
                scheduler.shutdown()


@pytest.fixture
def client(port):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", port, timeout=60, context=context)) as connection:
        yield connection


def test_the_scheduler_learns_that_a_request_came_with_tls(client):
    client.request("GET", "/forwarded")
    assert client.getresponse().read() == b"https"


def test_a_large_call_needs_no_file(client):
    client.request("POST", "/api", bytes(LARGE))
    answer = client.getresponse()
    assert (answer.status, answer.read()) == (200, b"%d" % LARGE)


def test_the_scheduler_sees_a_call_before_its_upload_ends(client):
    Scheduler.called.clear()
    client.request("POST", "/api", b"a", {"Content-Length": "2"})
    assert Scheduler.called.wait(20)
    client.send(b"b")
    assert client.getresponse().read() == b"2"


def test_a_large_answer_for_a_slow_reader_needs_no_file(client):
    client.request("GET", "/large")
    client.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 2**17)
    time.sleep(1)
    assert len(client.getresponse().read()) == LARGE


def test_half_an_answer_does_not_pass_for_a_whole_one(client):
    client.request("GET", "/half")
    with pytest.raises(http.client.IncompleteRead):
        client.getresponse().read()


def test_one_address_cannot_take_all_threads_of_the_scheduler(client, port):
    def upload(address):
        plain = socket.create_connection(("127.0.0.1", port), 60, (address, 0))
        connection = uploads.enter_context(client._context.wrap_socket(plain))
        Scheduler.called.clear()
        connection.sendall(b"POST /api HTTP/1.1\r\nHost: one\r\nContent-Length: 2\r\n\r\na")
        return connection

    with contextlib.ExitStack() as uploads:
        for address in [*["127.0.0.2"] * 100, "127.0.0.3"]:
            upload(address)
            assert Scheduler.called.wait(20)
        assert upload("127.0.0.2").recv(12) == b"HTTP/1.1 503"
