# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs of ZooKeeper's TLS, in a directory that stands for a machine's /etc/aurora-cluster."""

from __future__ import annotations

import contextlib
import json
import socket
import socketserver
import subprocess
import sys
import threading
from pathlib import Path

ROOT = Path(__file__).parents[2]
PROGRAMS = (
    "embedded/aurora/aurora/common/kazoo_handler.py",
    "plugins/module_utils/_look/znodes.py",
    "roles/_common/files/election.py",
    "roles/_common/files/relay.py",
    "roles/_common/files/zookeeper_tunnel.py",
    "roles/mesos_master/files/withdraw.py",
    "roles/zookeeper/files/tls_front.py",
)


class Machine:
    def __init__(
        self, directory: Path, names: str = "DNS:localhost", python: str = sys.executable, key: str = "ed25519"
    ) -> None:
        self.directory, self.python, self.key = directory, python, key
        self.file, self.authority, self.pem = (directory / name for name in ("zookeeper-tls.json", "ca.crt", "own.pem"))
        for program in PROGRAMS:
            text = (ROOT / program).read_text().replace("/etc/aurora-cluster", str(directory))
            (directory / Path(program).name).write_text(text)
        self.issue(names)

    def issue(self, names: str) -> None:
        """Write a new authority, and a certificate of it."""
        request = ["openssl", "req", "-x509", "-newkey", self.key, "-nodes"]
        signed = ["-CA", "ca.crt", "-CAkey", "ca.key", "-addext", f"subjectAltName={names}"]
        for name, more in (("ca", []), ("own", signed)):
            files = ["-subj", f"/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.crt"]
            subprocess.run([*request, *files, *more], cwd=self.directory, check=True, capture_output=True)
        self.pem.write_text("".join((self.directory / name).read_text() for name in ("own.key", "own.crt")))

    def switch(self, servers: list[str], *ports: int) -> None:
        self.file.write_text(json.dumps({"ports": ports, "servers": servers}))

    def command(self, program: str, *arguments: object) -> list[str]:
        return [self.python, "-BES", str(self.directory / program), *map(str, arguments)]

    @contextlib.contextmanager
    def front(self, server: str, port: int):
        """Yield the process once it has reported that it listens."""
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            systemd.bind("")
            systemd.settimeout(120)
            command = self.command("tls_front.py", *server.split(":"), port, self.pem)
            with subprocess.Popen(command, env={"NOTIFY_SOCKET": f"@{systemd.getsockname()[1:].decode()}"}) as process:
                try:
                    assert systemd.recv(100) == b"READY=1"
                    yield process
                finally:
                    process.kill()


class Echo(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(OSError):
            if self.request.recv(5, socket.MSG_PEEK) == b"srvr":  # the front's own question
                self.request.sendall(self.request.recv(4))
                return
            self.server.senders.append(self.client_address[0])
            while data := self.request.recv(1 << 16):
                self.request.sendall(data)


@contextlib.contextmanager
def serve_echo():
    """Yield host:port of a stand-in for a server, and the addresses of its clients. The front's is 127.0.0.2."""
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Echo) as server:
        server.senders, server.daemon_threads, server.block_on_close = [], True, False
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield f"localhost:{server.server_address[1]}", server.senders
        finally:
            server.shutdown()
