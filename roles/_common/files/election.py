# SPDX-License-Identifier: GPL-3.0-or-later
"""Take a daemon that has ended out of a leader election in ZooKeeper: what the programs for the master and the scheduler share.

systemd runs such a program before and after the daemon. A playbook writes new settings before it stops the daemon, so the first run records
the settings that the second run needs.
"""

from __future__ import annotations

import json
import os
import socket
import threading
import time
from collections.abc import Callable, Mapping

import znodes  # plugins/module_utils/_look/znodes.py, which the role puts beside this file

# Seconds: for one answer of ZooKeeper, between two attempts, and for everything.
ANSWER, PAUSE, LIMIT = 1.5, 0.2, 4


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
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((ip, port))
        except OSError:
            return False
    return True


def keep_trying(delete_znodes: Callable[[], None], problems: list[str]) -> None:
    """Try until ZooKeeper answers, because it may be electing its own leader."""
    while True:
        try:
            delete_znodes()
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


def withdraw(daemon: str, delete_znodes: Callable[[], None]) -> None:
    """Run a function that deletes a daemon's znodes. If it has not succeeded within the limit, say why."""
    problems = ["ZooKeeper does not answer"]
    # A thread, because no timeout of a socket limits the lookup of a name.
    worker = threading.Thread(target=keep_trying, args=(delete_znodes, problems), daemon=True)
    worker.start()
    worker.join(LIMIT)
    for problem in problems[-1:]:
        print(f"The {daemon} stays in the leader election until its ZooKeeper session expires: {problem}.", flush=True)
