# SPDX-License-Identifier: GPL-3.0-or-later
"""The upstream scheduler's library asks for a client certificate, and the master and the health check still reach it.

It needs a build of the upstream scheduler, like guard_in_upstream.py.
"""

import subprocess

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import ask, fetch
from conftest import free_port, started
from upstream import start_upstream

CERTIFICATE = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=one -addext subjectAltName=IP:127.0.0.1,IP:127.0.0.2"


def test_only_a_machine_with_a_certificate_reads_the_state_of_the_log(installed, monkeypatch, tmp_path):
    key, authority, own = tmp_path / "key", tmp_path / "ca.crt", tmp_path / "own.pem"
    subprocess.run([*CERTIFICATE.split(), "-keyout", key, "-out", authority], check=True, capture_output=True)
    own.write_text(key.read_text() + authority.read_text())
    tls = {"ENABLED": "true", "VERIFY_SERVER_CERT": "true", "VERIFY_IPADD": "true"}
    tls |= {"CA_FILE": str(authority), "CERT_FILE": str(own), "KEY_FILE": str(own)}
    settings = {f"LIBPROCESS_SSL_{name}": value for name, value in tls.items()}
    with started(installed, master=False) as cluster:
        command = [cluster.base / "mesos/usr/sbin/mesos-master", "--ip=127.0.0.2", "--hostname=127.0.0.2", "--quorum=1"]
        options = [
            f"--port={cluster.master_port}",
            f"--zk=zk://{cluster.zk}/mesos",
            f"--work_dir={cluster.base}/master",
        ]
        cluster.spawn("master", *command, *options, **settings)
        port = free_port()
        settings |= {"LIBPROCESS_SSL_REQUIRE_CLIENT_CERT": "true", "EVENT_NOEPOLL": "1"}
        url = start_upstream(cluster, **settings, LIBPROCESS_PORT=str(port))
        member = {"host": "127.0.0.1", "ports": [int(url.rpartition(":")[2])], "library_port": port, "needs_log": True}
        known = {"authority": str(authority), "plain_ports": member["ports"]}
        with pytest.raises(OSError):  # noqa: PT011 - OpenSSL ends the connection in several ways
            fetch.fetch("127.0.0.1", port, "/metrics/snapshot", 50, known=known)

        monkeypatch.setattr(ask, "credentials", lambda: known)
        monkeypatch.setattr(ask, "IDENTITIES", ())
        assert "cannot read log/recovered" in ask.ask_member("aurora_scheduler", member, 50)["message"]
        monkeypatch.setattr(ask, "IDENTITIES", (str(own),))
        answer = ask.ask_member("aurora_scheduler", member, 50)
        assert (answer["healthy"], answer["votes"]) == (True, True)
