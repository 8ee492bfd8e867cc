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

from relay import relay  # roles/_common/files/relay.py, which the role puts beside this file

HANDSHAKE, LOOK_UP = 10, 10  # seconds: for a client's handshake, and between two lookups of the host's name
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


async def serve(host: str, client_port: str, tls_port: str, certificate: str) -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)
    context.num_tickets = 0
    address = resolve(host)[0]
    source = None if ":" in address else (SOURCE, 0)

    async def admit(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError):  # the client then tries another server
            await relay((reader, writer), await asyncio.open_connection(address, client_port, local_addr=source))

    # Without a free file, asyncio logs `backlog` errors in a row, and serves nobody meanwhile. So only the kernel gets the long queue.
    server = await asyncio.start_server(
        admit, address, tls_port, ssl=context, ssl_handshake_timeout=HANDSHAKE, backlog=1
    )
    with server.sockets[0].dup() as listener:
        listener.listen(4096)
    report_ready()
    await wait_for_move(host, address)
    print(f"{host} is no longer {address}, so this program ends, and systemd starts it again.", flush=True)


if __name__ == "__main__":
    asyncio.sslproto.SSLProtocol.max_size = 1 << 15  # by default, each connection would fill a buffer of 256 KiB
    try:
        asyncio.run(serve(*sys.argv[1:]))
    except OSError as error:
        sys.exit(f"Cannot serve TLS at {sys.argv[1]}:{sys.argv[3]} (zookeeper_tls_port): {error}")
