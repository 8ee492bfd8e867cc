# SPDX-License-Identifier: GPL-3.0-or-later
"""The agent's holder of ports, with real sockets."""

from __future__ import annotations

import runpy
import socket
from pathlib import Path

import pytest

SCRIPT = runpy.run_path(str(Path(__file__).parents[3] / "roles/mesos_slave/files/hold_ports.py"))
hold, read_ports = SCRIPT["hold"], SCRIPT["read_ports"]


def can_listen(address, port):
    try:
        socket.create_server((address, port), reuse_port=True).close()
    except OSError:
        return False
    return True


@pytest.fixture
def held():
    sockets = {}
    yield sockets
    hold(set(), sockets)


def test_a_port_is_held_after_its_task_has_ended_and_until_it_is_released(held):
    with socket.create_server(("", 0)) as task:
        port = task.getsockname()[1]
        hold({port}, held)
        assert held == {}
    hold({port}, held)
    assert (can_listen("", port), can_listen("127.0.0.1", port)) == (False, True)
    hold(set(), held)
    assert can_listen("", port)


def test_a_running_daemon_keeps_its_port(held):
    with socket.create_server(("127.0.0.1", 0)) as daemon:
        port = daemon.getsockname()[1]
        hold({port, 70000}, held)
        socket.create_connection(("127.0.0.1", port)).close()
    assert list(held) == [port]


def test_only_the_ports_of_installed_units_count(tmp_path):
    (tmp_path / "installed.service").touch()
    (tmp_path / "masked.service").symlink_to("/dev/null")
    (tmp_path / "one.ports").write_text("installed.service 8081\nremoved.service 8443\ninstalled.service\n")
    (tmp_path / "two.ports").write_text("masked.service 5050\ninstalled.service 8083\n")
    assert read_ports(tmp_path, tmp_path) == {8081, 8083}
