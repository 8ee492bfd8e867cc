# SPDX-License-Identifier: GPL-3.0-or-later
"""The scheduler program: parse, check, stand for election, lead."""

import json
import logging
import os
import re
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path

from kazoo.client import KazooState
from kazoo.exceptions import KazooException, NoAuthError

from .. import VERSION
from ..common import mesos, web, zookeeper
from . import api, capacity, flags, security, store
from .scheduler import Scheduler

log = logging.getLogger("main")


def run_at_most(seconds: float, action: Callable[[], object]) -> None:
    thread = threading.Thread(target=action, daemon=True)
    thread.start()
    thread.join(seconds)


class Program:
    def __init__(self, options):
        self.flags, self.state, self.told = options, "IDLE", {}
        self.credentials = security.credentials(options) if options.framework_authentication_file else None
        self.realm = security.realm(options)
        mesos.tls()  # now is the time to say that it is not possible
        capacity.read_limit()  # and that this is wrong
        self.zk = self.scheduler = self.suspended = self.exit_code = None
        handler = type("Handler", (api.Api,), {"program": self})
        self.server = web.Server((options.ip or "0.0.0.0", options.http_port), handler)  # noqa: S104 - upstream's default
        self.host, self.port = options.hostname or socket.getfqdn(), self.server.server_port
        scheme = "https" if options.serverset_endpoint_name == "https" else "http"  # of the proxy in front of it
        self.url = f"{scheme}://{self.host}:{self.port}"

    def leader(self):
        return zookeeper.leader(self.zk, self.flags.serverset_path) if self.zk and self.zk.connected else None

    def leave(self, reason, code=1):
        """The end, whatever other threads wait for. The supervisor starts us again after a code that is not 0."""
        # Closing the session makes other threads fail, and they call this too. The first reason decides the exit code.
        if self.exit_code is None:
            self.exit_code = code
            run_at_most(1, lambda: log.error("exiting: %s", reason))  # the log may be blocked
        self.state = "DEAD"
        if self.zk and self.zk.connected:  # closing the session lets another scheduler lead at once
            run_at_most(3, self.zk.stop)
        os._exit(self.exit_code)

    def require_znode(self, path: str) -> None:
        """Exit when somebody deletes one of the leader's znodes: another scheduler may lead, or clients find none."""

        def look(_data: bytes | None, status: object) -> None:
            if status is None and self.state != "DEAD":
                self.leave(f"Lost leadership: the znode {path} was deleted")

        self.zk.DataWatch(path, look)

    def watch_session(self, state):
        """Somebody else may lead once the session is over, which ends unseen where no server answers."""
        if self.suspended:
            self.suspended.cancel()
        lost = f"Lost leadership: the ZooKeeper session is {state}"
        if state == KazooState.LOST and self.state != "DEAD":
            self.leave(lost)
        elif state == KazooState.SUSPENDED:
            self.suspended = threading.Timer(self.flags.zk_session_timeout, self.leave, [lost])
            self.suspended.daemon = True
            self.suspended.start()

    def run(self):
        options = self.flags
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        log.info("version %s, serving at %s", VERSION, self.url)
        self.state = "PREPARING_STORAGE"
        hosts = options.zk_endpoints + (options.zk_chroot_path or "")
        self.zk = zookeeper.connect(hosts, options.zk_digest_credentials, options.zk_session_timeout)
        self.zk.add_listener(self.watch_session)
        check_log(options.native_log_file_path, self.zk.exists(f"{options.native_log_zk_group_path}/framework"))
        self.state = "STORAGE_PREPARED"
        election = self.zk.Election(options.serverset_path, self.host)
        election.run(self.lead, election.lock)

    def lead(self, lock):
        options, elected = self.flags, time.monotonic()
        self.state = "LEADER_AWAITING_REGISTRATION"
        leads = json.dumps({"host": self.host}).encode()  # which keeps recovery-tool from it
        group = options.native_log_zk_group_path
        self.require_znode(f"{lock.path}/{lock.node}")
        self.require_znode(self.zk.create(f"{group}/leader_", leads, ephemeral=True, sequence=True, makepath=True))
        store.claim(self.zk, options.serverset_path, self.zk.default_acl)
        saved = store.Store(self.zk, group, f"{lock.path}/{lock.node}")
        log.info("elected leader; loaded %d tasks", len(saved.tasks))
        scheduler = Scheduler(options, saved, self.leave, self.host, f"{self.url}/scheduler", self.credentials)
        threading.Thread(target=scheduler.run_driver, args=[self.master_finder()], daemon=True).start()
        if not scheduler.registered.wait(options.max_registration_delay):
            self.leave("Framework has not been registered within the tolerated delay.")
        self.scheduler, self.state = scheduler, "ACTIVE"
        endpoint = {"host": self.host, "port": self.port}
        member = {"serviceEndpoint": endpoint, "additionalEndpoints": {options.serverset_endpoint_name: endpoint}}
        data = json.dumps({**member, "status": "ALIVE"}).encode()
        self.require_znode(self.zk.create(f"{options.serverset_path}/member_", data, ephemeral=True, sequence=True))
        while time.monotonic() - elected < options.max_leading_duration:
            scheduler.tick_and_wait()
        self.leave("-max_leading_duration reached; giving up leadership")

    def master_finder(self):
        """A function that says where the leading Mesos master is."""
        address = self.flags.mesos_master_address
        if not (in_zookeeper := re.fullmatch(r"zk://(?:(.+)@)?([^/]+)(/.*)", address)):
            return lambda: address
        credentials, hosts, path = in_zookeeper.groups()
        zk = zookeeper.connect(hosts, credentials, self.flags.zk_session_timeout, self.flags.max_registration_delay)

        def find():
            try:
                return "{ip}:{port}".format_map(zookeeper.first(zk, path, "json.info_")["address"])
            except (KazooException, KeyError, TypeError) as error:  # no ZooKeeper, no master, or not one of Mesos'
                log.warning("no Mesos master found at %s: %r", path, error)
                return None

        return find


def check_log(path, begun=False):
    if begun and not store.replica_voting(path):  # one that joins takes over the others' log, which is in ZooKeeper
        subprocess.run(["mesos-log", "initialize", f"--path={path}"], capture_output=True, check=False)
    if not store.replica_voting(path):
        raise flags.FlagError(
            f"The replicated log in {path} is not initialised or not readable. Before starting a new cluster for the first "
            f"time, run this once as the scheduler's user: mesos-log initialize --path={path}"
        )


def main():
    if {"-h", "-help", "--help"} & set(sys.argv):
        sys.exit(flags.usage())
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")
    logging.getLogger("kazoo").setLevel(logging.CRITICAL)
    try:
        options, notes = flags.parse(sys.argv[1:])
        Path(options.backup_dir).mkdir(parents=True, exist_ok=True)
        program = Program(options)
        program.told = flags.told(sys.argv[1:])
    except (flags.FlagError, mesos.MesosError, OSError, OverflowError) as error:
        sys.exit(f"aurora-scheduler: {error}")
    for note in notes:
        log.warning("%s", note)
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: program.leave("received a shutdown signal", 0))

    def crash(error):
        """In doubt, start again from what is in ZooKeeper."""
        if program.exit_code is not None:  # the scheduler is already stopping
            return
        log.error("cannot continue", exc_info=error.exc_value)
        hint = "; the znodes were created with different -zk_digest_credentials" * isinstance(
            error.exc_value, NoAuthError
        )
        program.leave(f"{error.exc_value!r}{hint}")

    threading.excepthook = crash
    (leading := threading.Thread(target=program.run)).start()
    while leading.is_alive():  # a signal that another thread takes ends no wait, and only this one acts on it
        leading.join(1)
