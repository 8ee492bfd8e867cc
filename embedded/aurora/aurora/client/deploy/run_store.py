# SPDX-License-Identifier: GPL-3.0-or-later
"""The records of runs.py in ZooKeeper: a znode ROLE:ENV:NAME for each job, beside the schedulers' election."""

import contextlib
import json
import logging
import posixpath
from collections.abc import Iterator
from typing import Any

from kazoo.exceptions import KazooException, NoAuthError, NoNodeError
from kazoo.handlers.threading import KazooTimeoutError

from ...common import zookeeper
from ..clusters import find_entry, find_zookeeper
from ..exit_codes import AUTH, NETWORK, Exit
from . import runs

SUFFIX = "@runs"  # no role has such a name, so no service is announced there
ANSWER = 30  # seconds
NO_ZOOKEEPER = "clusters.json has no zk and scheduler_zk_path. To record it, run this on a devtools machine"
NO_LOGIN = "ZooKeeper accepts no login of this user. Run aurora.cluster.devtools, and run this with become"
Plain = dict[str, Any]


class RunStore:
    """login is NAME:PASSWORD in a secured cluster."""

    def __init__(self, cluster: str, login: str = "", patience: int = ANSWER) -> None:
        self.patience = patience  # seconds to connect
        self.hosts, election = find_zookeeper(find_entry(cluster))
        self.root, self.login = election.rstrip("/") + SUFFIX, login if self.hosts else ""

    def path(self, key: str) -> str:
        return f"{self.root}/{key.replace('/', ':')}"

    @contextlib.contextmanager
    def session(self) -> Iterator[Any]:
        logging.getLogger("kazoo").setLevel(logging.CRITICAL)
        what = f"Cannot use the records of one-off jobs in {self.root}"
        try:
            zk = zookeeper.connect(self.hosts, self.login, wait=self.patience)
            try:
                yield zk
            finally:
                zk.stop()
                zk.close()
        except NoAuthError:
            raise Exit(AUTH, f"{what}: {NO_LOGIN}") from None
        except (KazooTimeoutError, KazooException, ValueError):  # ValueError is for a malformed address
            raise Exit(NETWORK, f"{what}: ZooKeeper at {self.hosts} is not responding") from None

    def read(self) -> dict[str, Plain]:
        """Return ROLE/ENV/NAME -> record."""
        if not self.hosts:
            return {}
        with self.session() as zk:
            if not zk.exists_async(self.root).get(timeout=ANSWER):
                return {}
            names = zk.get_children_async(self.root).get(timeout=ANSWER)
            asked = {name.replace(":", "/"): zk.get_async(self.path(name)) for name in names if name.count(":") == 2}
            return {key: runs.parse(answer.get(timeout=ANSWER)[0]) for key, answer in asked.items()}

    def find_obstacle(self) -> str:
        """Return why no record can be written, or an empty string. Nothing changes, because the trial ends in an error."""
        if not self.hosts:
            return NO_ZOOKEEPER
        with self.session() as zk:
            parent = self.root
            while not zk.exists_async(parent).get(timeout=ANSWER):
                parent = posixpath.dirname(parent)
            trial = zk.transaction()
            trial.create(posixpath.join(parent, SUFFIX))
            trial.check(self.path("absent"), 0)
            return NO_LOGIN if isinstance(trial.commit_async().get(timeout=ANSWER)[0], NoAuthError) else ""

    def write(self, records: dict[str, Plain]) -> None:
        with self.session() as zk:
            for key, record in records.items():
                data = json.dumps(record).encode()
                try:
                    zk.set_async(self.path(key), data).get(timeout=ANSWER)
                except NoNodeError:
                    zk.create_async(self.path(key), data, makepath=True).get(timeout=ANSWER)

    def delete(self, key: str) -> None:
        with self.session() as zk, contextlib.suppress(NoNodeError):
            zk.delete_async(self.path(key)).get(timeout=ANSWER)
