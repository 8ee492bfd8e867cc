# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the instances that executors announce in ZooKeeper. An instance stays known for as long as ZooKeeper cannot tell."""

from __future__ import annotations

import functools
import logging
import socket
import threading
import time
from typing import Any

from kazoo.client import KazooState
from kazoo.exceptions import NoAuthError

from .members import is_starting, parse_endpoint
from .reader import ANSWER, ERRORS, Logins, Reader

# All in seconds.
OUTAGE = 5  # after this long without ZooKeeper, the sessions of executors may have expired
SETTLE = 3  # after an outage, until ZooKeeper has deleted the nodes of expired sessions
HOLD = 30  # after an outage, for executors to announce their instances again
REREAD = 15  # between readings of all jobs, which also look up the host names again
RENEW = 15  # without an answer, until a new client takes over

# HOST:PORT as announced -> IP address.
Servers = dict[str, str]
# A source is ROLE/ENVIRONMENT/JOB:PORT, where PORT is the name of a port, or empty for the primary port.
Instances = dict[str, Servers]

log = logging.getLogger("announcements")


class Follower:
    """`known` has the instances of each source. A source that has never been read is missing from it."""

    def __init__(self, settings: dict[str, Any], logins: Logins, known: Instances, doubts: bool) -> None:
        self.settings = settings
        self.sources = set(settings["backends"].values())
        self.known = {source: servers for source, servers in known.items() if source in self.sources}
        self.changed = threading.Event()
        self.heard = self.started = time.monotonic()
        self.in_contact = False
        self.forbidden: set[str] = set()
        self.doubted: set[tuple[str, str]] = set()
        self._found: Instances = {}
        self._ignored: dict[str, set[str]] = {}
        self._stale = set(self.sources)
        self._outage = self._reread = 0.0
        self._lost = doubts
        self._logins = logins
        self._connect()

    def _connect(self) -> None:
        self._reader = Reader(self.settings["ensemble"], self._logins, self._note_event)
        self._reader.client.add_listener(self._note_state)
        self._reader.client.start_async().wait(ANSWER)
        self._renewed, self._reread = time.monotonic(), 0.0

    def close(self) -> None:
        self._reader.client.remove_listener(self._note_state)
        self._reader.close()

    def _path(self, source: str) -> str:
        return f"{self.settings['path']}/{source.partition(':')[0]}"

    def _note_state(self, state: str) -> None:
        """Watches end with their connection, so everything has to be read again."""
        self._lost |= state == KazooState.LOST
        self._reread = 0.0
        self.changed.set()

    def _note_event(self, event: Any) -> None:
        paths = (event.path, (event.path or "").rpartition("/")[0])  # of a job, or of its member
        self._stale.update(source for source in self.sources if self._path(source) in paths)
        self.changed.set()

    def _parse_member(self, data: bytes | None, source: str) -> tuple[str, int]:
        """Return the host and port that a znode announces. Raise ValueError for anything that must not reach HAProxy."""
        host, port, _shard = parse_endpoint(data, source.partition(":")[2])
        offered = any(low <= port <= high for low, high in self.settings["ports"])
        if not offered or port in self.settings["reserved_ports"]:
            raise ValueError("its port is not one of the agents' ports for tasks")
        return host, port

    def _read_servers(self, source: str, addresses: dict[str, str]) -> Servers:
        servers, ignored = {}, set()
        for path, data in self._reader.read_members(self._path(source)).items():
            try:
                host, port = self._parse_member(data, source)
            except ValueError as error:
                ignored.add(f"Ignoring {path!r} because {error}: {(data or b'')[:200]!r}")
                continue
            if is_starting(data):
                continue
            if host not in addresses:
                try:
                    addresses[host] = socket.gethostbyname(host)
                except (OSError, UnicodeError):
                    addresses[host] = ""
            name = f"{host}:{port}"
            if address := addresses[host] or self.known.get(source, {}).get(name):
                servers[name] = address
            else:
                ignored.add(f"Ignoring {path!r} because the name {host} does not resolve")
        for message in sorted(ignored - self._ignored.get(source, set())):
            log.warning("%s", message)
        self._ignored[source] = ignored
        return servers

    def is_unusable(self, source: str) -> bool:
        """Return whether a job has announced instances, and all of them are ignored."""
        return bool(self._ignored.get(source)) and not self.known.get(source)

    def _read_stale(self) -> bool:
        """Read the jobs that have changed. Return whether ZooKeeper answered."""
        if not self._reader.client.connected:
            return False
        if time.monotonic() > self._reread:
            self._reread = time.monotonic() + REREAD
            self._stale.update(self.sources)
        addresses: dict[str, str] = {}
        admits_clients = functools.cache(self._reader.admits_clients)  # one handshake for all jobs
        try:
            self._reader.client.exists_async("/").get(timeout=ANSWER)
            for source in sorted(self._stale):
                self._stale.discard(source)
                try:
                    servers = self._read_servers(source, addresses)
                    if self._found.get(source, {}).keys() - servers.keys() and not admits_clients():
                        self._reread = 0.0  # the missing executors may run, and be unable to return
                        return False
                    self._found[source] = servers
                    self.forbidden.discard(source)
                except NoAuthError:
                    if source not in self.forbidden:
                        log.error("ZooKeeper denies reading %s: the balancer needs a login", self._path(source))
                    self.forbidden.add(source)
        except ERRORS:
            self._reread = 0.0
            return False
        return True

    def update(self) -> None:
        """Bring `known` up to date. After an outage, an instance stays until it was seen again, or for HOLD seconds."""
        if self._reader.has_missed_switch():
            self.close()
            self._connect()
        self.changed.clear()
        answered, now = self._read_stale(), time.monotonic()
        if answered != self.in_contact:
            log.warning("ZooKeeper answers" if answered else "ZooKeeper does not answer: keeping the known instances")
        self.in_contact = answered
        if self._lost or now - self.heard > OUTAGE or (not answered and self.heard == self.started):
            self._lost, self._outage = False, now
            self.doubted = {(source, name) for source, servers in self.known.items() for name in servers}
        if not answered:
            # Kazoo 2.8 gives up when no name resolves. A ZooKeeper that lost its data refuses a client that has seen newer data.
            if now - max(self.heard, self._renewed) > RENEW:
                self.close()
                self._connect()
            return
        self.heard = now
        if now > self._outage + HOLD:
            self.doubted = set()
        elif now > self._outage + SETTLE:
            self.doubted = {(source, name) for source, name in self.doubted if name not in self._found.get(source, {})}
        for source, found in self._found.items():
            held = {name: ip for name, ip in self.known.get(source, {}).items() if (source, name) in self.doubted}
            self.known[source] = {**held, **found}
