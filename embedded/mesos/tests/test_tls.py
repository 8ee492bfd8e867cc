# SPDX-License-Identifier: GPL-3.0-or-later
"""A real master with TLS, through the system's OpenSSL."""

import contextlib
import json
import socket
import ssl
import subprocess
import urllib.request

import pytest
import yaml
from conftest import ADDRESS, REPOSITORY, Daemon, daemon, free_port, wait_for

MESSAGE = (
    "POST /master/mesos.internal.UnregisterSlaveMessage HTTP/1.1\r\n"
    f"Libprocess-From: test@{ADDRESS}:1\r\nConnection: Keep-Alive\r\nHost: \r\nContent-Length: 5\r\n\r\n"
    "\n\x03\n\x01a"  # the id of an agent that does not exist
).encode()


class Master:
    def __init__(self, certificate):
        self.port, self.context = free_port(), ssl.create_default_context(cafile=str(certificate))

    def get(self, path):
        with urllib.request.urlopen(f"https://{ADDRESS}:{self.port}{path}", timeout=50, context=self.context) as answer:
            return json.load(answer)

    def connect(self, source=""):
        plain = socket.create_connection((ADDRESS, self.port), 50, (source, 0))
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return self.context.wrap_socket(plain, server_hostname=ADDRESS)


@contextlib.contextmanager
def start_master(root, directory, **more):
    key, certificate = directory / "key.pem", directory / "cert.pem"
    subprocess.run(
        [
            *("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", f"/CN={ADDRESS}", "-days", "2"),
            *("-addext", f"subjectAltName=IP:{ADDRESS},IP:127.0.0.1", "-keyout", key, "-out", certificate),
        ],
        check=True,
        capture_output=True,
    )
    found = Master(certificate)
    command = [daemon(root, "mesos-master"), f"--ip={ADDRESS}", f"--port={found.port}", "--registry=in_memory"]
    found.context.load_cert_chain(certificate, key)
    settings = {
        "LIBPROCESS_SSL_ENABLED": "true",
        "LIBPROCESS_SSL_KEY_FILE": str(key),
        "LIBPROCESS_SSL_CERT_FILE": str(certificate),
    }
    process = Daemon("tls", [*command, f"--hostname={ADDRESS}"], directory, settings | more)
    try:
        process.wait_for_mesos()
        wait_for("the master leads, over TLS", lambda: found.get("/state")["leader"])
        yield found
    finally:
        process.stop()


@pytest.fixture(scope="module")
def master(root, tmp_path_factory):
    with start_master(root, tmp_path_factory.mktemp("tls")) as found:
        yield found


def test_the_ciphers_of_the_roles_serve_modern_clients_and_an_unchanged_mesos(root, tmp_path):
    settings = yaml.safe_load((REPOSITORY / "roles/_common/vars/main.yml").read_text())["_common_libprocess_tls"]
    with start_master(root, tmp_path, LIBPROCESS_SSL_CIPHERS=settings["LIBPROCESS_SSL_CIPHERS"]) as master:
        master.context.maximum_version = ssl.TLSVersion.TLSv1_2
        for offered, chosen in (("ECDHE+AESGCM", "ECDHE-"), ("AES128-SHA:AES256-SHA", "AES256-SHA")):
            master.context.set_ciphers(offered)
            with master.connect() as connection:
                assert connection.cipher()[0].startswith(chosen)


def test_a_certificate_from_another_address_does_not_hang_the_next_connection(root, tmp_path):
    """The upstream scheduler has this library with these settings, and a master's connection to it has no timeout."""
    variables = yaml.safe_load((REPOSITORY / "roles/aurora_scheduler/vars/main.yml").read_text())
    settings = {name: str(value).lower() for name, value in variables["__aurora_scheduler_client_check"].items()}
    settings |= {"LIBPROCESS_SSL_CA_FILE": str(tmp_path / "cert.pem"), "LIBPROCESS_SSL_VERIFY_IPADD": "true"}
    with start_master(root, tmp_path, **settings) as master:
        for _time in range(5):
            with contextlib.suppress(ConnectionError, ssl.SSLError), master.connect("127.0.0.74") as connection:
                assert connection.recv(1) == b""
            assert master.get("/version")["version"] == "1.11.0"


def test_tls_1_2_can_be_turned_off(root, tmp_path):
    switches = {"LIBPROCESS_SSL_ENABLE_TLS_V1_2": "false", "LIBPROCESS_SSL_ENABLE_TLS_V1_3": "true"}
    with start_master(root, tmp_path, **switches) as master:
        master.context.maximum_version = ssl.TLSVersion.TLSv1_2
        master.context.set_ciphers("AES256-SHA")
        with pytest.raises(ssl.SSLError, match="PROTOCOL_VERSION"):
            master.connect()


def test_tls_goes_through_to_the_system_openssl(master):
    assert master.get("/version")["version"] == "1.11.0"


def test_the_master_sends_no_session_ticket(master):
    with master.connect() as connection:
        connection.sendall(b"GET /version HTTP/1.1\r\nHost: \r\n\r\n")
        assert connection.recv(12) == b"HTTP/1.1 200"  # a ticket would have come before it
        assert (connection.version(), connection.session.has_ticket) == ("TLSv1.3", False)


def test_a_message_arrives_although_its_sender_has_closed(master):
    """A replica of the log sends its request for a promise in this way, and never repeats it."""
    for _time in range(200):
        with master.connect() as connection:
            connection.sendall(MESSAGE)
    wait_for("all messages", lambda: master.get("/metrics/snapshot")["master/messages_unregister_slave"] == 200)
