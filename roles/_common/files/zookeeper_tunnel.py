# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a daemon whose ZooKeeper client has no TLS: zookeeper_tunnel.py PROGRAM ARGUMENT...

ZOOKEEPER_TUNNEL names the cluster's servers. In MESOS_ZK and -zk_endpoints=, ports on loopback replace them, and a child process forwards these.
The daemon inherits the listening sockets, so nobody else can take their ports for as long as it runs.
"""

from __future__ import annotations

import asyncio
import contextlib
import fcntl
import functools
import os
import re
import signal
import socket
import sys
import traceback

import znodes  # plugins/module_utils/_look/znodes.py, which the role puts beside this file
from relay import Connection, relay

CONNECT = 3  # seconds for a connection with its handshake. The daemon's client waits no longer
FLAG = "-zk_endpoints="
Doors = dict[socket.socket, str]  # listening socket -> the server that it stands for


async def reach(server: str, servers: str) -> Connection:
    """Each connection reads the machine's choice again, so the switch to TLS restarts no daemon."""
    host, _colon, client_port = server.rpartition(":")
    ports = znodes.read_tls_ports(servers)
    context, errors = znodes.create_tls_context() if ports else None, []
    for port in ports or [int(client_port)]:
        try:
            return await asyncio.wait_for(asyncio.open_connection(host, port, ssl=context), CONNECT)
        except OSError as error:
            errors.append(f"{host}:{port}{' with TLS' if ports else ''}: {str(error) or 'no answer'}")
    raise OSError("; ".join(errors))


async def forward(server: str, servers: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.closing(writer):
        try:
            await relay((reader, writer), await reach(server, servers))
        except OSError as error:
            print(f"Cannot reach ZooKeeper: {error}", file=sys.stderr, flush=True)


async def serve(doors: Doors, servers: str, daemon: int) -> None:
    """Return when the daemon has ended, and no sooner: it needs ZooKeeper while it stops."""
    for door, server in doors.items():
        await asyncio.start_server(functools.partial(forward, server, servers), sock=door)
    ended = asyncio.Event()
    asyncio.get_running_loop().add_reader(daemon, ended.set)
    await ended.wait()


def open_door() -> socket.socket:
    door = socket.socket(proto=socket.IPPROTO_TCP)  # only with this protocol, asyncio sends without delay
    door.bind(("127.0.0.1", 0))
    door.listen()
    return door


def die_with(end: int) -> None:
    """Let the kernel kill this process when a socket's peer ends. systemd then starts both again; a standby would stay out of the election."""
    os.set_inheritable(end, True)
    fcntl.fcntl(end, fcntl.F_SETOWN, os.getpid())
    fcntl.fcntl(end, fcntl.F_SETSIG, signal.SIGKILL)
    fcntl.fcntl(end, fcntl.F_SETFL, os.O_ASYNC)


def open_tunnel(servers: str) -> str:
    """Return the local addresses that stand for host:port,host:port. Another ZooKeeper's servers stay as they are."""
    if not znodes.share_server(servers, os.environ.get("ZOOKEEPER_TUNNEL", "").split(",")):
        return servers
    doors = {open_door(): server.strip() for server in servers.split(",")}
    to_tunnel, to_daemon = (end.detach() for end in socket.socketpair())  # closed when a process ends
    if not os.fork():
        os.close(to_tunnel)
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        try:
            asyncio.new_event_loop().run_until_complete(serve(doors, servers, to_daemon))
        except Exception:
            traceback.print_exc()
        finally:
            os._exit(0)
    die_with(to_tunnel)
    os.close(to_daemon)
    addresses = ",".join(f"127.0.0.1:{door.getsockname()[1]}" for door in doors)
    for door in doors:
        os.set_inheritable(door.detach(), True)
    return addresses


def redirect_master(given: str) -> str:
    """Return the master's new flag zk. Its password stays in a file."""
    url = given
    if given.startswith("file://"):
        with open(given.removeprefix("file://"), encoding="utf-8") as stream:
            url = stream.read().strip()
    if not (parts := re.fullmatch(r"(zk://(?:.*@)?)([^/@]+)(/.*)", url)):
        return given
    path = os.path.join(os.environ["RUNTIME_DIRECTORY"].partition(":")[0], "zk")
    url = parts[1] + open_tunnel(parts[2]) + parts[3]
    with open(path, "w", encoding="utf-8", opener=functools.partial(os.open, mode=0o600)) as stream:
        stream.write(url)
    return f"file://{path}"


def main(program: str, *arguments: str) -> None:
    if "MESOS_ZK" in os.environ:
        os.environ["MESOS_ZK"] = redirect_master(os.environ["MESOS_ZK"])
    words = [FLAG + open_tunnel(word.removeprefix(FLAG)) if word.startswith(FLAG) else word for word in arguments]
    for number in (signal.SIGPIPE, signal.SIGXFSZ):  # Python ignores these, and the daemon would inherit that
        signal.signal(number, signal.SIG_DFL)
    os.execvp(program, [program, *words])


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except OSError as error:
        sys.exit(f"Cannot start {sys.argv[1]}: {error}")
