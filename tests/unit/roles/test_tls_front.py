# SPDX-License-Identifier: GPL-3.0-or-later
"""The front as a real process. test_zookeeper_tunnel.py has it together with the tunnel."""

from __future__ import annotations

import contextlib
import resource
import socket
import ssl
import time

from ports import free_port
from zookeeper_tls import Machine, serve_echo


def test_a_front_without_a_free_file_keeps_serving_and_logs_little(tmp_path, capfd):
    machine, port, said = Machine(tmp_path), free_port(), ""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(machine.authority)
    with serve_echo() as (name, _senders), machine.front(name, port) as front, contextlib.ExitStack() as stack:

        def connect():
            return stack.enter_context(socket.create_connection(("127.0.0.1", port), 60))

        session = stack.enter_context(context.wrap_socket(connect(), server_hostname="localhost"))
        session.sendall(b"1")
        assert session.recv(1) == b"1"
        resource.prlimit(front.pid, resource.RLIMIT_NOFILE, (16, 16))
        for _ in range(30):  # these wait in the kernel's queue
            connect()
        deadline = time.monotonic() + 60
        while "Traceback" not in said and time.monotonic() < deadline:
            time.sleep(0.05)
            said += capfd.readouterr().err
        session.sendall(b"2")
        assert session.recv(1) == b"2"
    assert 0 < (said + capfd.readouterr().err).count("Traceback") < 1000
