# SPDX-License-Identifier: GPL-3.0-or-later
"""Take a Mesos master that has ended out of the leader election: withdraw.py started|ended RECORD.

Mesos leaves its znode behind, so the other masters would wait until its ZooKeeper session expires. systemd runs this program before and after
the master. A playbook writes new settings before it stops the master, so `started` records the settings that `ended` needs.
"""

from __future__ import annotations

import json
import os
import posixpath
import socket
import sys
import threading
import time
from typing import NamedTuple

import znodes  # plugins/module_utils/_look/znodes.py, which the role puts beside this file

# Seconds: for one answer of ZooKeeper, between two attempts, and for everything.
ANSWER, PAUSE, LIMIT = 1.5, 0.2, 4


class Master(NamedTuple):
    """The settings of one run of the master. An unset flag is empty."""

    zk: str
    hostname: str
    port: str
    advertise_ip: str
    advertise_port: str


def read_flag(name: str) -> str:
    """Return a flag as Mesos reads it from the environment."""
    value = os.environ.get(f"MESOS_{name.upper()}") or os.environ.get(f"LIBPROCESS_{name.upper()}", "")
    if not value.startswith("file://"):
        return value
    with open(value[len("file://") :], encoding="utf-8") as stream:
        return stream.read().strip()


def read_flags() -> Master:
    return Master(*map(read_flag, Master._fields))


def write_record(path: str) -> None:
    master = read_flags()
    os.umask(0o077)  # the address of ZooKeeper may contain a password
    with open(path, "w", encoding="utf-8") as stream:
        json.dump(master._asdict(), stream)


def read_record(path: str) -> Master:
    try:
        with open(path, encoding="utf-8") as stream:
            return Master(**json.load(stream))
    except (OSError, ValueError, TypeError):  # the unit of another release started the master
        return read_flags()


def is_local(ip: str) -> bool:
    """Return whether an address belongs to this machine. bind() cannot tell, because ip_nonlocal_bind allows every address."""
    with socket.socket(type=socket.SOCK_DGRAM) as route:
        route.connect((ip, 1))  # sends nothing
        return bool(route.getsockname()[0] == ip) or ip.startswith("127.")


def is_free(ip: str, port: int) -> bool:
    """Return whether no process listens on a port. connect() cannot tell, because a firewall may refuse the connection."""
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((ip, port))
        except OSError:
            return False
    return True


def is_left_by(master: Master, content: str) -> bool:
    """Return whether a candidate's znode describes this master, and the master's port is free. In doubt, the answer is no."""
    try:
        address = json.loads(content)["address"]
        if (address["hostname"], address["port"]) != (master.hostname, int(master.advertise_port or master.port)):
            return False
        if master.advertise_ip:
            return address["ip"] == master.advertise_ip and is_free("", int(master.port))
        return is_local(address["ip"]) and is_free(address["ip"], int(master.port))
    except (OSError, ValueError, LookupError, TypeError):
        return False


def delete_candidates(master: Master) -> None:
    """Delete the master's znodes. ZooKeeper never reuses their names, so a master that starts meanwhile keeps its znode."""
    authority, _slash, path = master.zk[len("zk://") :].partition("/")
    login, _at, servers = authority.rpartition("@")
    path = "/" + path.strip("/")
    with znodes.connect(servers, (login,) if login else (), ANSWER) as session, znodes.unless_gone():
        for node in [posixpath.join(path, name) for name in session.children(path) if name.startswith("json.info_")]:
            with znodes.unless_gone():
                if is_left_by(master, session.read(node)):
                    session.delete(node)
                    print(f"The master has left the leader election: deleted {node}.", flush=True)


def keep_trying(master: Master, problems: list[str]) -> None:
    """Try until ZooKeeper answers, because it may be electing its own leader."""
    while True:
        try:
            delete_candidates(master)
        except znodes.ZooKeeperError as error:
            problems.append(str(error))
            return
        except ValueError:  # its text could contain a part of the password
            problems.append("cannot parse the address of ZooKeeper, or its answer")
            return
        except OSError as error:
            problems.append(str(error))
            time.sleep(PAUSE)
        else:
            problems.clear()
            return


def withdraw(master: Master) -> None:
    if not master.zk.startswith("zk://"):
        return
    problems = ["ZooKeeper does not answer"]
    # A thread, because no timeout of a socket limits the lookup of a name.
    worker = threading.Thread(target=keep_trying, args=(master, problems), daemon=True)
    worker.start()
    worker.join(LIMIT)
    for problem in problems[-1:]:
        print(f"The master stays in the leader election until its ZooKeeper session expires: {problem}.", flush=True)


if __name__ == "__main__":
    event, record = sys.argv[1:]
    try:
        if event == "started":
            write_record(record)
        else:
            withdraw(read_record(record))
    except OSError as error:
        sys.exit(f"Cannot keep track of the master's settings: {error}")
