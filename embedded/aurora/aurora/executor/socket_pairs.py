# SPDX-License-Identifier: GPL-3.0-or-later
"""Unix sockets on standard input. Node.js and ksh93 use them in the place of pipes."""

from __future__ import annotations

import contextlib
import os
import socket
import stat
import struct
from pathlib import Path

from .pipes import BLOCK, LIBC, Pipe, PipeId, find_pipes, identify_pipe

# See sock_diag(7).
REQUEST = struct.Struct("=IHH8xB7xIIq")  # length, type, flags, family, inode, wanted attributes and cookie
ANSWER = struct.Struct("=4xH28xHI")  # type, and the type and value of the first attribute
NETLINK_SOCK_DIAG = 4
SOCK_DIAG_BY_FAMILY = 20
NLM_F_REQUEST = 1
UDIAG_SHOW_PEER = 4
UNIX_DIAG_PEER = 2
NO_COOKIE = -1
SYS_PIDFD_GETFD = 438  # glibc has the function only since 2.36


def find_peer(identity: PipeId) -> PipeId | None:
    """Return the other end of a connected Unix socket, or None."""
    inode, major, minor = identity
    with (
        contextlib.suppress(OSError, struct.error),
        socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM, NETLINK_SOCK_DIAG) as kernel,
    ):
        header = (REQUEST.size, SOCK_DIAG_BY_FAMILY, NLM_F_REQUEST)
        kernel.send(REQUEST.pack(*header, socket.AF_UNIX, inode, UDIAG_SHOW_PEER, NO_COOKIE))
        kind, attribute, peer = ANSWER.unpack_from(kernel.recv(BLOCK, socket.MSG_DONTWAIT))
        if (kind, attribute) == (SOCK_DIAG_BY_FAMILY, UNIX_DIAG_PEER) and peer:
            return peer, major, minor
    return None


def find_socket_pairs(pids: set[int]) -> dict[PipeId, Pipe]:
    """Describe each pair as a pipe to a standard input, with the identity and the paths of the writers' socket."""
    inputs = {identify_pipe(f"/proc/{pid}/fd/0", stat.S_IFSOCK) for pid in pids}
    peers = {identity: peer for identity in inputs if identity and (peer := find_peer(identity))}
    sockets = find_pipes(pids, stat.S_IFSOCK) if peers else {}
    pairs = {}
    for identity, peer in peers.items():
        reading, writing = sockets.get(identity, Pipe()), sockets.get(peer, Pipe())
        pairs[peer] = Pipe(reading.readers, writing.writers, writing.paths, is_socket=True)
    return pairs


def copy_write_end(identity: PipeId, pair: Pipe) -> int:
    """Copy a writer's descriptor, or raise OSError. A socket cannot be opened by its path."""
    for path in pair.paths:
        pid, _fd, number = Path(path).parts[-3:]
        try:
            process = os.pidfd_open(int(pid))
        except ProcessLookupError:
            continue
        handle: int = LIBC.syscall(SYS_PIDFD_GETFD, process, int(number), 0)
        os.close(process)
        if handle < 0:
            continue
        if identify_pipe(f"/proc/self/fd/{handle}", stat.S_IFSOCK) == identity:
            return handle
        os.close(handle)
    raise OSError("cannot copy the socket")
