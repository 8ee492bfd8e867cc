# SPDX-License-Identifier: GPL-3.0-or-later
"""What of a machine is open: to which addresses its ports are, and what daemons and files show to strangers."""

from __future__ import annotations

import socket
import ssl
import threading

import pytest
from ansible_collections.aurora.cluster.plugins.modules import security_report
from ansible_collections.aurora.cluster.plugins.modules.security_report import everywhere
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets


@pytest.mark.parametrize(
    ("family", "address", "expected"),
    [
        (socket.AF_INET, "0.0.0.0", True),
        (socket.AF_INET, "127.0.0.1", False),
        (socket.AF_INET6, "::", True),
        (socket.AF_INET6, "::1", False),
        (socket.AF_INET6, "::ffff:127.0.0.1", False),  # as Java listens
    ],
)
def test_a_port_is_open_on_every_address_or_not(family, address, expected):
    with socket.socket(family) as listening:
        listening.bind((address, 0))
        port = listening.getsockname()[1]
        assert port not in everywhere()  # nobody listens yet
        listening.listen()
        assert (port in everywhere()) == expected


@pytest.fixture(scope="module")
def authorities(tmp_path_factory):
    """The directories of two clusters' secrets."""
    stores = [Secrets(str(tmp_path_factory.mktemp("secrets"))) for _number in range(2)]
    for store in stores:
        store.certificate("one", ["one", "127.0.0.1"])
    return stores


@pytest.fixture
def port(authorities):
    """Somebody who speaks TLS and answers nothing."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(authorities[0].path("one.crt"), authorities[0].path("one.key"))
    listening = socket.create_server(("127.0.0.1", 0))

    def serve():
        while True:
            try:
                connection, _address = listening.accept()
            except OSError:  # the test is over
                return
            with connection:
                try:
                    context.wrap_socket(connection, server_side=True).close()
                except OSError:
                    continue

    threading.Thread(target=serve, daemon=True).start()
    yield listening.getsockname()[1]
    listening.shutdown(socket.SHUT_RDWR)
    listening.close()


@pytest.mark.parametrize(
    ("trusted", "days", "said"), [(0, 30, None), (0, 999, "expires in 7"), (1, 30, "failed verification: ")]
)
def test_a_certificate_that_ends_or_is_not_trusted(authorities, port, monkeypatch, trusted, days, said):
    """One that has ended is not trusted either."""
    authority = authorities[trusted].path("ca.crt")
    monkeypatch.setattr(security_report, "credentials", lambda: {"authority": authority})
    found = security_report.doors("mesos_master", "127.0.0.1", port, days)
    assert len(found) == bool(said)
    assert all(line.startswith(f"the certificate for mesos_master on port {port} {said}") for line in found)


def test_an_authority_that_ends_before_what_it_signed(authorities, monkeypatch):
    path = authorities[0].path("ca.crt")
    monkeypatch.setattr(security_report, "credentials", lambda: {"authority": path})
    assert security_report.authorities(30) == []
    (line,) = security_report.authorities(4000)
    assert line.startswith(f"the certificate authority {path} expires in 36")
    monkeypatch.setattr(security_report, "credentials", dict)
    assert security_report.authorities(4000) == []


@pytest.mark.parametrize("secured", [True, False])
def test_a_daemon_that_cannot_be_asked_is_not_taken_for_a_closed_one(authorities, monkeypatch, secured):
    known = {"authority": authorities[0].path("ca.crt")} if secured else {}
    monkeypatch.setattr(security_report, "credentials", lambda: known)
    (line,) = security_report.doors("mesos_slave", "127.0.0.1", 1, 30)
    assert line.startswith("mesos_slave on port 1 did not respond")


@pytest.mark.parametrize(
    ("component", "answer", "told"),
    [
        ("mesos_master", 200, ["accepts commands without authentication", "does not use TLS"]),
        ("mesos_master", 307, ["accepts commands without authentication", "does not use TLS"]),
        ("mesos_master", 401, ["does not use TLS"]),
        ("aurora_scheduler", 307, []),
        ("aurora_scheduler", 401, []),
        ("aurora_scheduler", 200, ["accepts commands without authentication"]),
    ],
)
def test_what_a_stranger_is_answered(monkeypatch, component, answer, told):
    monkeypatch.setattr(security_report, "credentials", dict)
    monkeypatch.setattr(security_report, "status", lambda *_arguments: answer)
    found = security_report.doors(component, "one", 5050, 30)
    assert len(found) == len(told)
    assert all(said in line for said, line in zip(told, found, strict=False))


def test_secrets_that_everybody_can_read(tmp_path):
    for name, mode in (("ca.crt", 0o644), ("aurora-executor-stop-delay", 0o644), ("closed", 0o640), ("open", 0o644)):
        (tmp_path / name).touch()
        (tmp_path / name).chmod(mode)
    (tmp_path / "nowhere").symlink_to(tmp_path / "gone")
    assert security_report.readable(str(tmp_path)) == [f"{tmp_path}/open is world-readable"]
