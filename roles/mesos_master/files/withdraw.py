# SPDX-License-Identifier: GPL-3.0-or-later
"""Take a Mesos master that has ended out of the leader election: withdraw.py started|ended RECORD.

Mesos leaves its znode behind, so the other masters would wait until its ZooKeeper session expires.
"""

from __future__ import annotations

import json
import os
import posixpath
import sys
import time
from typing import NamedTuple

import election  # roles/_common/files/election.py, which the role puts beside this file
import znodes

NOTICE = 0.2  # seconds for the other masters to see that a replica has left


class Master(NamedTuple):
    """The settings of one run of the master. An unset flag is empty."""

    zk: str
    hostname: str
    port: str
    advertise_ip: str
    advertise_port: str
    quorum: str


def read_flag(name: str) -> str:
    """Return a flag as Mesos reads it from the environment."""
    value = os.environ.get(f"MESOS_{name.upper()}") or os.environ.get(f"LIBPROCESS_{name.upper()}", "")
    if not value.startswith("file://"):
        return value
    with open(value[len("file://") :], encoding="utf-8") as stream:
        return stream.read().strip()


def read_flags() -> dict[str, str]:
    return {name: read_flag(name) for name in Master._fields}


def is_left_by(master: Master, content: str) -> bool:
    """Return whether a candidate's znode describes this master, and the master's port is free. In doubt, the answer is no."""
    try:
        address = json.loads(content)["address"]
        hostname = master.hostname or address["hostname"]  # without the flag, Mesos chooses the name
        if (address["hostname"], address["port"]) != (hostname, int(master.advertise_port or master.port)):
            return False
        if master.advertise_ip:
            return address["ip"] == master.advertise_ip and election.is_free("", int(master.port))
        return election.is_local(address["ip"]) and election.is_free(address["ip"], int(master.port))
    except (OSError, ValueError, LookupError, TypeError):
        return False


def split_address(zk: str) -> tuple[str, str, str]:
    """Return the login, the servers and the path of zk://login@servers/path."""
    authority, _slash, path = zk[len("zk://") :].partition("/")
    login, _at, servers = authority.rpartition("@")
    return login, servers, "/" + path.strip("/")


def read_replicas(session: znodes.Session, path: str) -> dict[str, str]:
    """Return znode -> IP:PORT of the registry's replicas."""
    group, found = posixpath.join(path, "log_replicas"), {}
    with znodes.unless_gone():
        for node in [posixpath.join(group, name) for name in session.children(group)]:
            with znodes.unless_gone():
                _process, _at, found[node] = session.read(node).partition("@")  # log-replica(1)@IP:PORT
    return found


def delete_replica(session: znodes.Session, replicas: dict[str, str], candidate: str) -> None:
    """A new leader asks the replicas only once, as soon as a quorum is listed. So a dead replica must leave before its candidate."""
    address = json.loads(candidate)["address"]
    for node, endpoint in replicas.items():
        if endpoint == f"{address['ip']}:{address['port']}":
            with znodes.unless_gone():
                session.delete(node)


def delete_candidates(master: Master, server: str) -> None:
    """Delete the master's znodes. ZooKeeper never reuses their names, so a master that starts meanwhile keeps its own."""
    login, _servers, path = split_address(master.zk)
    with znodes.connect(server, (login,) if login else (), election.ANSWER) as session, znodes.unless_gone():
        replicas = read_replicas(session, path)  # before the port is checked
        for node in [posixpath.join(path, name) for name in session.children(path) if name.startswith("json.info_")]:
            with znodes.unless_gone():
                candidate = session.read(node)
                if is_left_by(master, candidate):
                    delete_replica(session, replicas, candidate)
                    if not master.quorum or len(replicas) <= int(master.quorum):  # no replica to spare
                        time.sleep(NOTICE)
                    session.delete(node)
                    print(f"The master has left the leader election: deleted {node}.", flush=True)


def withdraw(record: str) -> None:
    flags = election.read_record(record) or read_flags()
    master = Master(*(flags.get(name, "") for name in Master._fields))
    if master.zk.startswith("zk://"):
        _login, servers, _path = split_address(master.zk)
        election.withdraw("master", servers, lambda server: delete_candidates(master, server))


if __name__ == "__main__":
    event, record = sys.argv[1:]
    try:
        if event == "started":
            election.write_record(record, read_flags())
        else:
            withdraw(record)
    except OSError as error:
        sys.exit(f"Cannot keep track of the master's settings: {error}")
