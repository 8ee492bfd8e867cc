# SPDX-License-Identifier: GPL-3.0-or-later
"""The front as a real process. test_zookeeper_tunnel.py has it together with the tunnel."""

from __future__ import annotations

import contextlib
import resource
import socket
import ssl
import threading
import time

import pytest
from ports import free_port
from zookeeper_tls import Machine, serve_echo


def test_a_front_without_a_free_file_keeps_serving_and_logs_little(tmp_path, capfd):
    machine, port, said = Machine(tmp_path), free_port(), ""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(machine.authority)
    # pylint: disable-next=used-before-assignment  # the first item binds it
    with serve_echo() as (name, _senders), machine.front(name, port) as front, contextlib.ExitStack() as stack:

        def connect():
            return stack.enter_context(socket.create_connection(("127.0.0.1", port), 60))

        session = stack.enter_context(context.wrap_socket(connect(), server_hostname="localhost"))
        session.sendall(b"1")
        assert session.recv(1) == b"1"
        resource.prlimit(front.pid, resource.RLIMIT_NOFILE, (16, 16))
        for _connection in range(30):  # these wait in the kernel's queue
            connect()
        deadline = time.monotonic() + 60
        while "Cannot accept" not in said and time.monotonic() < deadline:
            time.sleep(0.05)
            said += capfd.readouterr().err
        session.sendall(b"2")
        assert session.recv(1) == b"2"
    assert 0 < (said + capfd.readouterr().err).count("Cannot accept") < 100


def test_a_handshake_waits_for_the_election_and_needs_a_running_server(tmp_path):
    machine, port, answers = Machine(tmp_path), free_port(), [b"not currently serving"] * 2 + [b"Mode: leader"]
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(machine.authority)
    server, asked = socket.create_server(("127.0.0.1", 0)), []

    def answer():
        for text in answers:
            with server.accept()[0] as connection:
                asked.append(connection.recv(4))
                connection.sendall(text)

    def shake_hands():
        context.wrap_socket(socket.create_connection(("127.0.0.1", port), 60), server_hostname="localhost").close()

    with machine.front(f"localhost:{server.getsockname()[1]}", port):
        with server:
            threading.Thread(target=answer, daemon=True).start()
            began = time.monotonic()
            shake_hands()
            assert asked == [b"srvr"] * 3 or time.monotonic() - began > 1.5  # the wait has a limit
            server.shutdown(socket.SHUT_RDWR)
        with pytest.raises(OSError, match=r"EOF|reset"):
            shake_hands()
