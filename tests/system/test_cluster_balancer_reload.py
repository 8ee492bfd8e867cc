# SPDX-License-Identifier: GPL-3.0-or-later
"""Reloads that change the listeners of a real HAProxy."""

from __future__ import annotations

import contextlib
import socket
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from balancer import Balancer, free_port, request

pytestmark = pytest.mark.slow
HEALTH = "/_balancer/health"


@pytest.fixture
def balancer(tmp_path_factory):
    with contextlib.closing(Balancer(tmp_path_factory.mktemp("lb"))) as balancer:
        balancer.tcp_port = free_port()
        yield balancer


def configure(balancer, networks=(), **values):
    """With the role's default address, `networks` moves the route's listener to 0.0.0.0. No route needs ZooKeeper."""
    route = {"job": "a/prod/db", "protocol": "tcp", "listen": balancer.tcp_port, "networks": list(networks)}
    balancer.configure({"db": route}, {"backends": {"route:db": "db"}}, addresses=["0.0.0.0"], **values)
    (balancer.base / "state/instances.json").write_text('{"instances": {"db": {}}, "doubts": false}')


def is_open(address, port):
    with socket.socket() as client:
        return client.connect_ex((address, port)) == 0


def test_a_listener_changes_its_address_and_the_other_ports_lose_no_request(balancer):
    def send_requests():
        statuses = set()
        while not done.wait(0.005):
            statuses.add(request(balancer.port, HEALTH)[0])
        return statuses

    configure(balancer)
    balancer.start_haproxy()
    done = threading.Event()
    with ThreadPoolExecutor() as pool:
        client = pool.submit(send_requests)
        try:
            for networks in (["127.0.0.0/8"], []):
                configure(balancer, networks)
                balancer.reload()
                assert is_open("127.0.0.2" if networks else "127.0.0.1", balancer.tcp_port)
        finally:
            done.set()
    assert client.result() == {200}


def test_the_sockets_of_an_earlier_release_are_open_after_a_changed_address(balancer):
    configure(balancer, global_lines=["noreuseport"])
    balancer.start_haproxy()
    for networks in ([], ["127.0.0.0/8"]):
        configure(balancer, networks)
        balancer.reload()
    assert request(balancer.port, HEALTH)[0] == 200
    assert is_open("127.0.0.2", balancer.tcp_port)


def test_a_reload_fails_if_a_port_is_closed_and_the_previous_settings_open_it(balancer, capfd):
    configure(balancer)
    balancer.start_haproxy()
    configure(balancer, frontend_lines=["disabled"])
    with pytest.raises(subprocess.CalledProcessError):
        balancer.reload()
    assert f"does not listen on port {balancer.port}" in capfd.readouterr().err
    configure(balancer)
    balancer.reload()
    assert request(balancer.port, HEALTH)[0] == 200
