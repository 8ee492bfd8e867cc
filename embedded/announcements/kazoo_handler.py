# SPDX-License-Identifier: GPL-3.0-or-later
"""Kazoo's connections to the cluster's ZooKeeper. Its own use_ssl accepts any machine's certificate, and knows no second port.

The packages aurora and announcements are installed apart, so each has this file. A test keeps both equal.
"""

from __future__ import annotations

import contextlib
import json
import socket
import ssl
from pathlib import Path
from typing import Any

from kazoo.handlers.threading import SequentialThreadingHandler

TLS_FILE, AUTHORITY = Path("/etc/aurora-cluster/zookeeper-tls.json"), "/etc/aurora-cluster/ca.crt"
CONNECT, HANDSHAKE = 2, 5  # seconds for one server. Kazoo would wait for a whole session before it tries the next


class Handler(SequentialThreadingHandler):
    """Uses only TLS if the machine has switched to it. Each connection decides again, because a task can outlive a switch or an authority."""

    def __init__(self, hosts: str, wants_tls: bool) -> None:
        super().__init__()
        self.servers = {server.strip() for server in hosts.partition("/")[0].lower().split(",") if wants_tls}
        self.is_plain = False  # of the last attempt
        self.reached: list[tuple[str, int]] = []  # the address and port of the last handshake, if there was one

    def read_tls_ports(self) -> list[int]:
        try:
            found = json.loads(TLS_FILE.read_bytes()) if self.servers else {"servers": []}
            return [] if self.servers.isdisjoint(map(str.lower, found["servers"])) else list(found["ports"])
        except FileNotFoundError:
            return []
        except (ValueError, LookupError, TypeError):
            raise OSError(0, f"{TLS_FILE} is damaged") from None

    def find_name(self, address: str) -> str:
        """Kazoo passes only the address, and the certificate is for the name."""
        for name in sorted(server.rpartition(":")[0] for server in self.servers):
            with contextlib.suppress(OSError):
                if any(entry[4][0] == address for entry in socket.getaddrinfo(name, None)):
                    return name
        return address

    def create_connection(self, *arguments: Any, **options: Any) -> socket.socket:
        ports = self.read_tls_ports()
        self.is_plain = not ports
        if self.is_plain:
            return super().create_connection(*arguments, **{**options, "timeout": CONNECT})
        for port in ports[:-1]:  # there are several while the port changes
            with contextlib.suppress(OSError):
                return self.connect_tls(options["address"][0], port)
        return self.connect_tls(options["address"][0], ports[-1])

    def connect_tls(self, address: str, port: int) -> socket.socket:
        with super().create_connection(address=(address, port), timeout=CONNECT) as plain:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.load_verify_locations(AUTHORITY)
            plain.settimeout(HANDSHAKE)
            connection = context.wrap_socket(plain, server_hostname=self.find_name(address))
        self.reached = [(address, port)]
        return connection

    def select(self, readers: list[Any], *others: Any, **options: Any) -> Any:
        """Kazoo would overlook an answer that came in one TLS record with the one before."""
        waiting = [reader for reader in readers if isinstance(reader, ssl.SSLSocket) and reader.pending()]
        return (waiting, [], []) if waiting else super().select(readers, *others, **options)
