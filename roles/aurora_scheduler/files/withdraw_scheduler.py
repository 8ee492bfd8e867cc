# SPDX-License-Identifier: GPL-3.0-or-later
"""Take an Aurora scheduler that has crashed out of the leader election: withdraw_scheduler.py started|ended RECORD FLAG...

A scheduler that stops closes its ZooKeeper session. After a crash, the other schedulers would wait until that session expires.
That also holds for a standby, because its place in the queue may come first meanwhile.
"""

from __future__ import annotations

import contextlib
import json
import os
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


class Znode(NamedTuple):
    """An ephemeral znode of the election: a candidate's lock with its host name, or the leader's member_… with its host name and port."""

    path: str
    session: int
    content: str

    @property
    def is_member(self) -> bool:
        return posixpath.basename(self.path).startswith("member_")


def has_ended(scheduler: Scheduler) -> bool:
    """Return whether the scheduler's name means this machine, and its port is free. In doubt, the answer is no."""
    try:
        addresses = socket.gethostbyname_ex(scheduler.hostname)[2]
        return all(map(election.is_local, addresses)) and election.is_free(scheduler.ip, int(scheduler.http_port))
    except (OSError, ValueError):
        return False


def names_scheduler(znode: Znode, scheduler: Scheduler) -> bool:
    if not znode.is_member:
        return znode.content == scheduler.hostname
    try:
        endpoint = json.loads(znode.content)["serviceEndpoint"]
        return bool(endpoint["host"] == scheduler.hostname and str(endpoint["port"]) == scheduler.http_port)
    except (ValueError, LookupError, TypeError):
        return False


def may_be_scheduler(command_line: bytes) -> bool:
    """A scheduler's flags are on its command line, or in an @FILE."""
    return b"\0-serverset_path" in command_line or (b"\0@" in command_line and b"aurora" in command_line.lower())


def is_only_scheduler() -> bool:
    """Return whether no process of this machine has a scheduler's command line. If /proc hides other users' processes, the answer is no."""
    if not os.access("/proc/1/cmdline", os.R_OK):
        return False
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError), open(f"/proc/{pid}/cmdline", "rb") as stream:
            if int(pid) != os.getpid() and may_be_scheduler(stream.read()):
                return False
    return True


def select_own(found: list[Znode], scheduler: Scheduler) -> list[Znode]:
    """Return the znodes of the scheduler's sessions. The member comes last, so that a second attempt still finds its session."""
    leaders = {znode.session for znode in found if znode.is_member}
    named = [znode for znode in found if names_scheduler(znode, scheduler)]
    sessions = {znode.session for znode in named if znode.is_member}
    # A lock names no port, so it could belong to a second scheduler on this machine.
    standbys = {znode.session for znode in named} - leaders
    if standbys and is_only_scheduler():
        sessions |= standbys
    elif standbys:
        print("A lock with this host name stays in the election, because a second scheduler may run here.", flush=True)
    return sorted((znode for znode in found if znode.session in sessions), key=lambda znode: znode.is_member)


def delete_candidate(scheduler: Scheduler, server: str) -> None:
    """Delete the scheduler's znodes. They are listed before the port is checked, so a scheduler that starts meanwhile keeps its znodes."""
    path = posixpath.join("/", scheduler.zk_chroot_path.strip("/"), scheduler.serverset_path.strip("/"))
    logins = (scheduler.zk_digest_credentials,) if scheduler.zk_digest_credentials else ()
    with znodes.connect(server, logins, election.ANSWER) as session, znodes.unless_gone():
        found = []
        for node in [posixpath.join(path, name) for name in session.children(path)]:
            with znodes.unless_gone():
                if owner := session.read_owner(node):
                    found.append(Znode(node, owner, session.read(node)))
        for znode in select_own(found, scheduler) if has_ended(scheduler) else ():
            with znodes.unless_gone():
                session.delete(znode.path)
                print(f"The scheduler has left the leader election: deleted {znode.path}.", flush=True)


def withdraw(record: str, words: list[str]) -> None:
    flags = election.read_record(record) or read_flags(words)
    scheduler = Scheduler(*(flags.get(name, "") for name in Scheduler._fields))
    if scheduler.zk_endpoints and scheduler.hostname:
        election.withdraw("scheduler", scheduler.zk_endpoints, lambda server: delete_candidate(scheduler, server))


if __name__ == "__main__":
    event, record, *words = sys.argv[1:]
    try:
        if event == "started":
            election.write_record(record, read_flags(words))
        else:
            withdraw(record, words)
    except OSError as error:
        sys.exit(f"Cannot keep track of the scheduler's settings: {error}")
