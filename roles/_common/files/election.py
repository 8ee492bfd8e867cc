# SPDX-License-Identifier: GPL-3.0-or-later
"""Take a daemon that has ended out of a leader election in ZooKeeper: what the programs for the master and the scheduler share.

systemd runs such a program before and after the daemon. A playbook writes new settings before it stops the daemon, so the first run records
the settings that the second run needs.
"""

from __future__ import annotations

import json
import os
import re
import socket
import threading
import time
from collections.abc import Callable, Mapping
from pathlib import Path

import znodes  # plugins/module_utils/_look/znodes.py, which the role puts beside this file

# Seconds: for one answer of ZooKeeper, between two attempts, until the next server is asked too, and for everything.
ANSWER, PAUSE, HEAD_START, LIMIT = 1.5, 0.2, 0.5, 4


def write_record(path: str, settings: Mapping[str, str]) -> None:
    os.umask(0o077)  # the settings may contain ZooKeeper's password
    with open(path, "w", encoding="utf-8") as stream:
        json.dump(settings, stream)


def read_record(path: str) -> dict[str, str]:
    """Return the settings of the daemon's start. They are empty if the unit of another release started the daemon."""
    try:
        with open(path, encoding="utf-8") as stream:
            return dict(json.load(stream))
    except (OSError, ValueError, TypeError):
        return {}


def is_local(ip: str) -> bool:
    """Return whether an address belongs to this machine. bind() cannot tell, because ip_nonlocal_bind allows every address."""
    with socket.socket(type=socket.SOCK_DGRAM) as route:
        route.connect((ip, 1))  # sends nothing
        return bool(route.getsockname()[0] == ip) or ip.startswith("127.")


def is_free(ip: str, port: int) -> bool:
    """Return whether no process listens on a port. connect() cannot tell, because a firewall may refuse the connection."""
    if not ip:  # on an agent, aurora-ports.service keeps everybody from binding all addresses
        tables = "".join(table.read_text(encoding="ascii") for table in Path("/proc/net").glob("tcp*"))
        return not re.search(rf":{port:04X} \S+ 0A ", tables)  # 0A: it listens
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((ip, port))
        except OSError:
            return False
    return True


def keep_trying(delete_znodes: Callable[[str], None], server: str, problems: list[str], done: threading.Event) -> None:
    """Try until a server answers, because ZooKeeper may be electing its own leader."""
    while not done.is_set():
        try:
            delete_znodes(server)
            problem = ""
        except znodes.ZooKeeperError as error:
            problem = str(error)
        except ValueError:  # its text could contain a part of the password
            problem = "cannot parse the address of ZooKeeper, or its answer"
        except OSError as error:
            if not done.is_set():
                problems.append(str(error))
            time.sleep(PAUSE)
            continue
        problems.append(problem)
        done.set()


def withdraw(daemon: str, servers: str, delete_znodes: Callable[[str], None]) -> None:
    """Run a function that deletes a daemon's znodes, with the first of the servers that answers. If none has within the limit, say why."""
    problems, done, deadline = ["ZooKeeper does not answer"], threading.Event(), time.monotonic() + LIMIT
    # A thread for each server, because no timeout of a socket limits the lookup of a name.
    for server in servers.split(","):
        threading.Thread(target=keep_trying, args=(delete_znodes, server, problems, done), daemon=True).start()
        if done.wait(HEAD_START):
            break
    done.wait(deadline - time.monotonic())
    if "" not in problems:
        print(
            f"The {daemon} stays in the leader election until its ZooKeeper session expires: {problems[-1]}.",
            flush=True,
        )
