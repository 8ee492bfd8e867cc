# SPDX-License-Identifier: GPL-3.0-or-later
"""Take a leading Aurora scheduler that has crashed out of the leader election: withdraw_scheduler.py started RECORD FLAG... | ended RECORD.

A scheduler that stops closes its ZooKeeper session. After a crash, the other schedulers would wait until that session expires.
"""

from __future__ import annotations

import json
import posixpath
import socket
import sys
from typing import NamedTuple

import election  # roles/_common/files/election.py, which the role puts beside this file
import znodes


class Scheduler(NamedTuple):
    """The flags of one run of the scheduler. An unset flag is empty."""

    zk_endpoints: str
    zk_chroot_path: str
    zk_digest_credentials: str
    serverset_path: str
    hostname: str
    ip: str
    http_port: str


def read_flags(words: list[str]) -> dict[str, str]:
    """Return the flags that matter here, from words such as -name=value. @FILE stands for the lines of a file."""
    flags = {}
    for word in words:
        if word.startswith("@"):
            with open(word[1:], encoding="utf-8") as stream:
                flags.update(read_flags(stream.read().splitlines()))
            continue
        name, _equals, value = word.lstrip("-").partition("=")
        if name in Scheduler._fields:
            flags[name] = value
    return flags


def is_left_by(scheduler: Scheduler, content: str) -> bool:
    """Return whether a leader's znode names this machine and this scheduler, and the scheduler's port is free. In doubt, the answer is no."""
    try:
        endpoint, port = json.loads(content)["serviceEndpoint"], int(scheduler.http_port)
        if (endpoint["host"], endpoint["port"]) != (scheduler.hostname, port):
            return False
        addresses = socket.gethostbyname_ex(scheduler.hostname)[2]
        return all(map(election.is_local, addresses)) and election.is_free(scheduler.ip, port)
    except (OSError, ValueError, LookupError, TypeError):
        return False


def delete_leader(scheduler: Scheduler) -> None:
    """Delete the znodes of the leader's session. Only member_… names a port; the lock could be another scheduler's on this machine."""
    path = posixpath.join("/", scheduler.zk_chroot_path.strip("/"), scheduler.serverset_path.strip("/"))
    logins = (scheduler.zk_digest_credentials,) if scheduler.zk_digest_credentials else ()
    with znodes.connect(scheduler.zk_endpoints, logins, election.ANSWER) as session, znodes.unless_gone():
        owners, members = {}, []
        for name in session.children(path):
            node = posixpath.join(path, name)
            with znodes.unless_gone():
                owners[node] = session.read_owner(node)
                if owners[node] and name.startswith("member_") and is_left_by(scheduler, session.read(node)):
                    members.append(node)
        for member in members:
            locks = [node for node, owner in owners.items() if owner == owners[member] and node != member]
            # The member goes last, so that a second attempt still finds the session.
            for node in [*locks, member]:
                with znodes.unless_gone():
                    session.delete(node)
            print(f"The scheduler has left the leader election: deleted {' and '.join([*locks, member])}.", flush=True)


def withdraw(record: str) -> None:
    flags = election.read_record(record)
    scheduler = Scheduler(*(flags.get(name, "") for name in Scheduler._fields))
    if scheduler.zk_endpoints:
        election.withdraw("scheduler", lambda: delete_leader(scheduler))


if __name__ == "__main__":
    event, record, *words = sys.argv[1:]
    try:
        if event == "started":
            election.write_record(record, read_flags(words))
        else:
            withdraw(record)
    except OSError as error:
        sys.exit(f"Cannot keep track of the scheduler's settings: {error}")
