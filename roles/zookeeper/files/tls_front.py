# SPDX-License-Identifier: GPL-3.0-or-later
"""Serve TLS in front of a ZooKeeper server: tls_front.py HOST CLIENT_PORT TLS_PORT CERTIFICATE.

ZooKeeper's own TLS needs several times the processor time for a handshake, and all clients connect again after an election.
"""

from __future__ import annotations

import asyncio
import asyncio.sslproto
import contextlib
import os
import socket
import ssl
import sys

from relay import Connection, relay  # roles/_common/files/relay.py, which the role puts beside this file

HANDSHAKE, LOOK_UP = 10, 10  # seconds: for a client's handshake, and between two lookups of the host's name
ELECTION, PAUSE = 1.5, 0.1  # seconds: a client's longest wait for an election, and between two questions about it
SOURCE = "127.0.0.2"  # so that no client gains what an `ip:` ACL grants to this machine


def resolve(host: str) -> list[str]:
    """Return the addresses of a name. As in Java, IPv4 comes first."""
    found = sorted(socket.getaddrinfo(host, None, type=socket.SOCK_STREAM), key=lambda entry: entry[0])
    return [str(entry[4][0]) for entry in found]


def report_ready() -> None:
    if path := os.environ.get("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            systemd.sendto(b"READY=1", path.replace("@", "\0", 1) if path.startswith("@") else path)


async def wait_for_move(host: str, address: str) -> None:
    """Return when a name no longer means the address. At a boot, it may first mean loopback."""
    while True:
        await asyncio.sleep(LOOK_UP)
        with contextlib.suppress(OSError):
            if address not in await asyncio.to_thread(resolve, host):
                return


class Front:
    def __init__(self, address: str, client_port: str, certificate: str) -> None:
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(certificate)
        self.context.num_tickets = 0
        self.address, self.client_port = address, client_port
        self.election: asyncio.Task[bool] | None = None  # all clients share one wait

    async def connect(self) -> Connection:
        source = None if ":" in self.address else (SOURCE, 0)
        return await asyncio.open_connection(self.address, self.client_port, local_addr=source)

    async def wait_for_election(self) -> bool:
        """Return whether the server runs. It drops its clients during an election, so their handshakes would only slow it down."""
        try:
            async with asyncio.timeout(ELECTION):
                while True:
                    reader, writer = await self.connect()
                    with contextlib.closing(writer):
                        writer.write(b"srvr")
                        if b"not currently serving" not in await reader.read(1 << 10):
                            return True
                    await asyncio.sleep(PAUSE)
        except OSError as error:
            return not isinstance(error, ConnectionRefusedError)

    async def admit(self, client: socket.socket) -> None:
        if not self.election or self.election.done():
            self.election = asyncio.create_task(self.wait_for_election())
        if not await self.election:
            client.close()
            return
        loop, reader = asyncio.get_running_loop(), asyncio.StreamReader()
        with contextlib.suppress(OSError):  # the client then tries another server
            transport, protocol = await loop.connect_accepted_socket(
                lambda: asyncio.StreamReaderProtocol(reader), client, ssl=self.context, ssl_handshake_timeout=HANDSHAKE
            )
            with contextlib.closing(asyncio.StreamWriter(transport, protocol, reader, loop)) as writer:
                await relay((reader, writer), await self.connect())

    async def accept(self, listener: socket.socket) -> None:
        clients: set[asyncio.Task[None]] = set()  # the loop keeps only weak references
        while True:
            try:
                client, _peer = await asyncio.get_running_loop().sock_accept(listener)
            except OSError as error:
                print(f"Cannot accept a client: {error}", file=sys.stderr, flush=True)
                await asyncio.sleep(1)
                continue
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            clients.add(task := asyncio.create_task(self.admit(client)))
            task.add_done_callback(clients.discard)


async def serve(host: str, client_port: str, tls_port: str, certificate: str) -> None:
    address = resolve(host)[0]
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    listener = socket.create_server((address, int(tls_port)), family=family, backlog=4096)
    listener.setblocking(False)
    accepting = asyncio.create_task(Front(address, client_port, certificate).accept(listener))
    report_ready()
    await wait_for_move(host, address)
    accepting.cancel()
    print(f"{host} is no longer {address}, so this program ends, and systemd starts it again.", flush=True)


if __name__ == "__main__":
    asyncio.sslproto.SSLProtocol.max_size = 1 << 15  # by default, each connection would fill a buffer of 256 KiB
    try:
        asyncio.run(serve(*sys.argv[1:]))
    except OSError as error:
        sys.exit(f"Cannot serve TLS at {sys.argv[1]}:{sys.argv[3]} (zookeeper_tls_port): {error}")
