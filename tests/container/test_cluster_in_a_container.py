# SPDX-License-Identifier: GPL-3.0-or-later
"""A whole cluster in a container: needs root, Docker or Podman, and access to an image of Debian 12."""

from __future__ import annotations

import base64
import json
import os
import ssl
import subprocess
import urllib.request
from collections.abc import Iterator
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
ENGINE = os.environ.get("CONTAINER_ENGINE", "podman")


def container(command: str, seconds: int = 1200) -> str:
    done = subprocess.run(
        [ROOT / "tools/container.sh", command], check=False, capture_output=True, text=True, timeout=seconds
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def there(kind: str) -> bool:
    return subprocess.run([ENGINE, kind, "inspect", "aurora-cluster"], check=False, capture_output=True).returncode == 0


def log_in(port: int, path: str) -> str:
    """As a user who has accepted the certificate."""
    command = [ENGINE, "exec", "aurora-cluster", "cat", "/var/lib/aurora-cluster/aurora/secrets/operator"]
    login = base64.b64encode(b"operator:" + subprocess.check_output(command).strip()).decode()
    request = urllib.request.Request(f"https://localhost:{port}{path}", headers={"Authorization": f"Basic {login}"})
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with urllib.request.urlopen(request, timeout=10, context=context) as answer:
        return answer.read().decode()


def get(port: int, path: str) -> str:
    with urllib.request.urlopen(f"http://localhost:{port}{path}", timeout=10) as answer:
        return answer.read().decode()


@pytest.fixture
def cluster() -> Iterator[str]:
    assert not there("container"), "a container aurora-cluster exists already: remove it with tools/container.sh down"
    try:
        yield container("up")
    finally:
        container("down")


def test_a_cluster_starts_answers_at_localhost_survives_a_stop_and_goes(cluster):
    assert "Hello World from " in cluster
    for _start in range(2):
        assert json.loads(log_in(5050, "/version"))["version"] == "1.11.0"
        assert "www-data" in log_in(8443, "/scheduler")
        assert "Hello Web from " in get(18080, "/")
        assert all("Thermos" in log_in(port, "/") for port in (1338, 1339))
        subprocess.run([ENGINE, "stop", "--time=20", "aurora-cluster"], check=True, capture_output=True)
        container("up")
    container("down")
    assert not there("container")
    assert not there("volume")
