# SPDX-License-Identifier: GPL-3.0-or-later
"""Three ZooKeeper servers on 127.0.0.1, with the role's fixed settings."""

from __future__ import annotations

import contextlib
import socket
import subprocess
from pathlib import Path

import yaml
from balancer import KazooClient, free_port, until

ROLE = Path(__file__).parents[2] / "roles/zookeeper"
SERVERS = (1, 2, 3)


class Ensemble:
    def __init__(self, base):
        self.base, self.processes = base, {}
        self.ports = {server: free_port() for server in SERVERS}
        of_role = yaml.safe_load((ROLE / "vars/main.yml").read_text())["__zookeeper_typed_flags"]
        settings = {name: value for name, value in of_role.items() if "{{" not in str(value)}
        settings |= {"tickTime": 500, "initLimit": 120, "syncLimit": 20, "forceSync": "no", "preAllocSize": 64}
        settings |= {f"server.{server}": f"127.0.0.1:{free_port()}:{free_port()}" for server in SERVERS}
        for server, port in self.ports.items():
            data = base / str(server)
            data.mkdir()
            (data / "myid").write_text(str(server))
            own = settings | {"dataDir": data, "clientPortAddress": "127.0.0.1", "clientPort": port}
            (base / f"{server}.cfg").write_text("".join(f"{name}={value}\n" for name, value in own.items()))

    def start(self, server, *options, program=("java",), classpath="/usr/share/java/zookeeper.jar"):
        java = [*program, "-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", *options]
        main = ["-cp", classpath, "org.apache.zookeeper.server.quorum.QuorumPeerMain"]
        with (self.base / f"{server}.log").open("a") as log:
            self.processes[server] = subprocess.Popen(
                [*java, *main, self.base / f"{server}.cfg"], stdout=log, stderr=log
            )

    def kill(self, server):
        process = self.processes.pop(server)
        process.kill()
        process.wait()

    def ask(self, server, command=b"srvr"):
        with socket.create_connection(("127.0.0.1", self.ports[server]), 10) as connection:
            connection.sendall(command)
            return connection.makefile().read()

    def wait_for(self, server, mode):
        until(f"server {server} is a {mode}", lambda: f"Mode: {mode}" in self.ask(server), 200)

    @contextlib.contextmanager
    def connect(self, server):
        client = KazooClient(f"127.0.0.1:{self.ports[server]}", timeout=60)
        client.start(200)
        try:
            yield client
        finally:
            client.stop()
            client.close()

    def list_nodes(self, server):
        with self.connect(server) as client:
            client.sync("/")
            return set(client.get_children("/")) - {"zookeeper"}

    def create(self, server, path):
        with self.connect(server) as client:
            client.create(path)
