# SPDX-License-Identifier: GPL-3.0-or-later
"""One session with ZooKeeper, which reads the members of jobs."""

from __future__ import annotations

import contextlib
import itertools
import json
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException, NoAuthError, NoNodeError
from kazoo.handlers.threading import KazooTimeoutError

from .kazoo_handler import Handler
from .members import is_starting

SESSION = 10  # seconds
ANSWER = 2  # seconds for one request
ERRORS = (KazooException, KazooTimeoutError)

Logins = list[tuple[str, str]]
Members = dict[str, "bytes | None"]  # path -> data, or None if the node may not be read


def load_logins(path: Path) -> Logins:
    """Return the logins in the file of the executors' --announcer-zookeeper-auth-config, if the machine has it."""
    try:
        return [(login["scheme"], login["credential"]) for login in json.loads(path.read_bytes()).get("auth", [])]
    except FileNotFoundError:
        return []


class Reader:
    """Methods raise one of ERRORS if ZooKeeper does not answer, and NoAuthError if it refuses."""

    def __init__(self, ensemble: str, logins: Logins, watch: Callable[[Any], None] | None = None) -> None:
        """watch is called with each change of a job that was read. The caller starts `client`."""
        retry = {"max_tries": -1, "max_delay": 1}
        # TLS also without a login: if only that port fails, executors lose their nodes, and the client port would show no instances.
        self._handler = Handler(ensemble, wants_tls=True)
        self.client = KazooClient(
            ensemble, timeout=SESSION, handler=self._handler, connection_retry=retry, auth_data=logins
        )
        self._watch = watch
        self._settled: dict[str, dict[tuple[int, str], bytes | None]] = {}

    def has_missed_switch(self) -> bool:
        """Return whether the machine has switched to TLS since this client connected."""
        with contextlib.suppress(OSError):
            return self._handler.is_plain and bool(self._handler.read_tls_ports())
        return False

    def admits_clients(self) -> bool:
        """Return whether a server takes new connections. An open one outlives an expired certificate, or a new rule of a firewall."""
        with contextlib.suppress(OSError):
            if not (ports := self._handler.read_tls_ports()):
                return True
            hosts = [server.rpartition(":")[0] for server in self._handler.servers]
            # The session's server comes first, because a dead one would take longer than a leaving task waits.
            for host, port in (*self._handler.reached, *itertools.product(hosts, ports)):
                with contextlib.suppress(OSError), self._handler.connect_tls(host, port):
                    return True
        return False

    def close(self) -> None:
        """End the session in the background, because a frozen server would block."""

        def end() -> None:
            with contextlib.suppress(*ERRORS):
                self.client.stop()
                self.client.close()

        threading.Thread(target=end, daemon=True).start()

    def list_children(self, path: str) -> list[str]:
        try:
            return sorted(self.client.get_children_async(path).get(timeout=ANSWER))
        except NoNodeError:
            return []

    def read_members(self, path: str) -> Members:
        """Return the members of the job at a path. An executor changes only a starting member, so the others are read once."""
        try:
            names, stat = self.client.get_children_async(path, self._watch, True).get(timeout=ANSWER)
        except NoNodeError:
            created = self.client.exists_async(path, self._watch).get(timeout=ANSWER)
            return self.read_members(path) if created else {}
        # Jobs may be nested, and other programs may keep nodes of their own here.
        keys = [(stat.czxid, f"{path}/{name}") for name in names if name.startswith("member_")]
        before = self._settled.get(path, {})
        members = {key: before[key] for key in keys if key in before}
        requests = {key: self.client.get_async(key[1], self._watch) for key in keys if key not in before}
        for key, request in requests.items():
            try:
                members[key] = request.get(timeout=ANSWER)[0]
            except NoNodeError:
                continue
            except NoAuthError:
                members[key] = None
        self._settled[path] = {key: data for key, data in members.items() if not is_starting(data)}
        return {node: data for (_created, node), data in members.items()}
