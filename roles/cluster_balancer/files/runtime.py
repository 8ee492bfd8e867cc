# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and change the servers of a running HAProxy through its runtime API."""

from __future__ import annotations

import logging
import socket
from typing import NamedTuple

# An instance gets requests after one good check, and none after two bad checks.
CHECKS = "check inter 2s fastinter 500ms downinter 500ms rise 1 fall 2"
# Without these, HAProxy 2.6 keeps no connection to a server that is added later. A stopping task waits for idle connections to be purged.
POOL = "pool-max-conn -1 pool-purge-delay 1s"
PROMPT = b"\n> "

log = logging.getLogger("watcher")


class Server(NamedTuple):
    address: str
    healthy: bool
    enabled: bool
    weight: int


def describe_server(name: str, address: str, options: str) -> str:
    """Return address and options of a server. The configuration and the runtime API get the same text."""
    return f"{address}:{name.rpartition(':')[2]} {CHECKS} {POOL} {options}".rstrip()


class Runtime:
    """One connection, so that all commands reach the same process during a reload. Methods raise OSError if HAProxy is gone."""

    def __init__(self, path: str) -> None:
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.settimeout(10)
        try:
            self._socket.connect(path)
            self.ask("prompt")
            self.info = dict(line.partition(": ")[::2] for line in self.ask("show info").splitlines())
        except OSError:
            self.close()
            raise

    def close(self) -> None:
        self._socket.close()

    def ask(self, command: str) -> str:
        self._socket.sendall(command.encode() + b"\n")
        answer = bytearray()
        while not answer.endswith(PROMPT):
            if not (chunk := self._socket.recv(65536)):
                raise ConnectionResetError("HAProxy closed the connection")
            answer += chunk
        return answer[: -len(PROMPT)].decode(errors="replace").strip()

    def set_variable(self, name: str, value: int | str) -> None:
        self.ask("experimental-mode on")
        self.ask(f"set var proc.{name} {'int' if isinstance(value, int) else 'str'}({value})")

    def list_servers(self) -> dict[str, dict[str, Server]]:
        """Return backend -> name -> server."""
        _version, header, *lines = self.ask("show servers state").splitlines()
        columns = header.split()[1:]
        found: dict[str, dict[str, Server]] = {}
        for line in filter(None, lines):
            row = dict(zip(columns, line.split(), strict=False))
            found.setdefault(row["be_name"], {})[row["srv_name"]] = Server(
                row["srv_addr"], row["srv_op_state"] == "2", row["srv_admin_state"] == "0", int(row["srv_uweight"])
            )
        return found

    def _enable_server(self, server: str) -> None:
        """HAProxy takes a server for healthy when it is enabled. The weight keeps requests away until it is marked as down."""
        self.ask(f"set server {server} weight 0")
        self.ask(f"enable health {server}")
        self.ask(f"set server {server} state ready")
        self.ask(f"set server {server} health down")
        self.ask(f"set server {server} weight 1")

    def set_servers(self, backend: str, wanted: dict[str, str], present: dict[str, Server], options: str) -> bool:
        """Give a backend the wanted servers: HOST:PORT -> IP address. Return whether HAProxy accepted them all."""
        accepted = True
        for name in present.keys() - wanted.keys():
            if present[name].enabled:
                self.ask(f"set server {backend}/{name} state maint")
            else:  # HAProxy refuses this until the server's last connection has ended
                self.ask(f"del server {backend}/{name}")
        disabled = []
        for name, address in wanted.items():
            server, seen = f"{backend}/{name}", present.get(name)
            if seen is None:
                answer = self.ask(f"add server {server} {describe_server(name, address, options)}")
                if "registered" not in answer:
                    log.error("HAProxy refused the server %s: %s", server, answer)
                    accepted = False
                    continue
            elif seen.address != address:
                self.ask(f"set server {server} addr {address}")
            if seen is None or not seen.enabled or not seen.weight:
                disabled.append(server)
        if disabled:  # HAProxy 2.6 gives an added server no cookie. Without a dynamic-cookie-key, this has no effect.
            self.ask(f"enable dynamic-cookie backend {backend}")
        for server in disabled:
            self._enable_server(server)
        return accepted
