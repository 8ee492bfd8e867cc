# SPDX-License-Identifier: GPL-3.0-or-later
"""The tunnel and the front as real processes, around a server that echoes."""

from __future__ import annotations

import contextlib
import os
import signal
import socket
import subprocess
import threading
from pathlib import Path

import pytest
from ports import free_port
from zookeeper_tls import Machine, serve_echo

# It shows its flags, and waits.
DAEMON = ["sh", "-c", 'echo "$1"; echo "$MESOS_ZK"; exec cat', "daemon"]
TLS, PLAIN = "127.0.0.2", "127.0.0.1"  # as the server sees its clients


@pytest.fixture(scope="module")
def machine(tmp_path_factory):
    return Machine(tmp_path_factory.mktemp("machine"))


@pytest.fixture
def server(machine):
    machine.file.unlink(missing_ok=True)
    with serve_echo() as found:
        yield found


@contextlib.contextmanager
def run_daemon(machine, own, flag="", **environment):
    environment |= {"PATH": os.defpath, "ZOOKEEPER_TUNNEL": own, "RUNTIME_DIRECTORY": str(machine.directory)}
    command = machine.command("zookeeper_tunnel.py", *DAEMON, flag)
    with subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as daemon:
        yield daemon, daemon.stdout.readline().strip(), daemon.stdout.readline().strip()


def send(door, data=b"login"):
    """Return the answer, which is empty if the tunnel has closed the connection."""
    with socket.create_connection(("127.0.0.1", int(door.rpartition(":")[2])), 60) as connection:
        threading.Thread(target=connection.sendall, args=(data,)).start()
        with contextlib.suppress(ConnectionError), connection.makefile("rb") as stream:
            return stream.read(len(data))
    return b""


def test_a_running_daemon_follows_the_switch_and_never_falls_back(machine, server):
    (name, senders), port, much = server, free_port(), os.urandom(3 << 20)
    with run_daemon(machine, name, f"-zk_endpoints={name}") as (_daemon, door, _url):
        assert send(door) == b"login"
        machine.switch([name], port)
        assert send(door) == b""
        with machine.front(name, port):
            assert send(door, much) == much
            machine.switch([name], free_port(), port)  # the port is changing
            assert send(door) == b"login"
        machine.file.write_text("{")
        assert send(door) == b""
        machine.switch([name])
        assert send(door) == b"login"
    assert senders == [PLAIN, TLS, TLS, PLAIN]


def test_a_certificate_for_another_name_gets_nothing(machine, server):
    name, port = server[0].replace("localhost", "127.0.0.1"), free_port()
    machine.switch([name], port)
    with machine.front(name, port), run_daemon(machine, name, f"-zk_endpoints={name}") as (_daemon, door, _url):
        assert send(door) == b""
    assert server[1] == []


def test_the_masters_password_stays_in_a_closed_file(machine, server, tmp_path):
    (tmp_path / "url").write_text(f"zk://mesos:secret@{server[0]}/a/mesos\n")
    with run_daemon(machine, server[0], MESOS_ZK=f"file://{tmp_path}/url") as (_daemon, _flag, url):
        file = Path(url.removeprefix("file://"))
        door = file.read_text().removeprefix("zk://mesos:secret@").removesuffix("/a/mesos")
        assert door.startswith("127.0.0.1:")
        assert send(door) == b"login"
        assert file.stat().st_mode & 0o777 == 0o600


def test_another_zookeeper_gets_no_tunnel(machine):
    with run_daemon(machine, "zk1:2181", "-zk_endpoints=zk1:2182,zk2:2181") as (_daemon, flag, _url):
        assert flag == "-zk_endpoints=zk1:2182,zk2:2181"


def test_the_daemon_holds_the_port_and_ends_with_the_tunnel(machine, server):
    with run_daemon(machine, server[0], f"-zk_endpoints={server[0]}") as (daemon, door, _url):
        sockets = [path for path in Path(f"/proc/{daemon.pid}/fd").iterdir() if "socket:" in str(path.readlink())]
        assert len(sockets) == 2  # the port, and the connection to the tunnel
        with pytest.raises(OSError, match="in use"):
            socket.create_server(("", int(door.rpartition(":")[2])))
        [tunnel] = Path(f"/proc/{daemon.pid}/task/{daemon.pid}/children").read_text().split()
        os.kill(int(tunnel), signal.SIGKILL)
        assert daemon.wait(60) == -signal.SIGKILL


def test_the_tunnel_ends_with_the_daemon(machine, server):
    with run_daemon(machine, server[0], f"-zk_endpoints={server[0]}") as (daemon, _door, _url):
        assert daemon.communicate(timeout=60)[0] == ""  # it has the same output
        assert daemon.returncode == 0
