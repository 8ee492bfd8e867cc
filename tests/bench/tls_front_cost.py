# SPDX-License-Identifier: GPL-3.0-or-later
"""What TLS in front of ZooKeeper costs in an outage: tls_front_cost.py [RUNS [CLIENTS]]. With arguments, it writes no page."""

from __future__ import annotations

import contextlib
import json
import os
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path

from _page import ROOT, format_table, write_section

sys.path.insert(0, str(ROOT / "tests/support"))

from zookeeper_tls import Machine

HOSTS = [f"127.0.151.{number}" for number in (1, 2, 3)]
SERVERS, TLS_PORT, MASTER_PORT = [f"{host}:12181" for host in HOSTS], 12191, 15050
RUNS, CLIENTS, GROUPS, GOAL = 5, 300, 3, 1.2
PYTHON = "/usr/bin/python3"  # the machines' own, with Debian's Kazoo
MASTER_SESSION = 10  # seconds
KEY = "rsa:2048"  # as the collection makes them for machines
SETTINGS = "tickTime=2000\ninitLimit=10\nsyncLimit=5\nmaxClientCnxns=0\nadmin.enableServer=false\nclientPort=12181\n"
# With the executor's settings. Each client prints the time of each connection.
ANNOUNCE = """
import logging, os, resource, sys, time
from kazoo.client import KazooClient
from kazoo_handler import Handler
logging.disable()
resource.setrlimit(resource.RLIMIT_NOFILE, resource.getrlimit(resource.RLIMIT_NOFILE)[1:] * 2)
for _number in range(int(sys.argv[2])):
    client = KazooClient(sys.argv[1], timeout=15, handler=Handler(sys.argv[1], True), auth_data=[("digest", "executors:bench")],
                         connection_retry={"max_tries": -1, "max_delay": 5})
    client.add_listener(lambda state: os.write(1, f"{state} {time.monotonic()}\\n".encode()) and None)
    client.start(120)
    client.create("/member_", ephemeral=True, sequence=True)
time.sleep(3600)
"""
CASES = ("the leading master's process is killed", "the leading master is lost with its unit", "{} clients return")
SECTION = """
{table}

Each figure is the median of {runs} runs. Three servers with the role's timing and three masters run on loopback.
The first two rows end when another master has recovered the registry. The clients return after ZooKeeper's leader is killed.
The master then lost the lead, or a client its session, in {plain} runs without TLS, and in {tls} with it.
"""


def wait(condition: Callable[[], object], pause: float = 0.02) -> float:
    """Return when the condition held."""
    end = time.monotonic() + 120
    while time.monotonic() < end:
        with contextlib.suppress(OSError):
            if condition():
                return time.monotonic()
        time.sleep(pause)
    sys.exit(f"Waited in vain at line {condition.__code__.co_firstlineno}")


def ask_server(host: str) -> str:
    with socket.create_connection((host, 12181), 5) as connection:
        connection.sendall(b"srvr")
        return connection.makefile().read()


def read_metrics(host: str) -> dict[str, float]:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"http://{host}:{MASTER_PORT}/metrics/snapshot", timeout=5) as answer:
        return dict(json.load(answer))


def leads(host: str) -> bool:
    metrics = read_metrics(host)
    return bool(metrics.get("master/elected")) and "registrar/state_store_ms" in metrics


class Cluster:
    def __init__(self, stack: contextlib.ExitStack, mesos: Path, has_tls: bool) -> None:
        self.stack, self.mesos, self.has_tls, self.has_losses = stack, mesos, has_tls, False
        self.base = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="aurora-bench-")))
        self.machine = Machine(self.base, ",".join(f"IP:{host}" for host in HOSTS), PYTHON, KEY)
        self.servers = {host: self.start_server(host) for host in HOSTS}
        wait(lambda: all("Mode: " in ask_server(host) for host in HOSTS), 0.2)
        if has_tls:
            self.machine.switch(SERVERS, TLS_PORT)
            for server in SERVERS:
                stack.enter_context(self.machine.front(server, TLS_PORT))
        self.masters = {host: self.start_master(host) for host in HOSTS}

    def start(self, name: str, command: list[str], **environment: str) -> subprocess.Popen[bytes]:
        with (self.base / f"{name}.log").open("ab") as log:
            process = subprocess.Popen(command, stdout=log, stderr=log, cwd=self.base, env=os.environ | environment)
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)
        return process

    def start_server(self, host: str) -> subprocess.Popen[bytes]:
        (data := self.base / host).mkdir()
        (data / "myid").write_text(host[-1])
        members = "".join(f"server.{other[-1]}={other}:12888:13888\n" for other in HOSTS)
        (data / "zoo.cfg").write_text(f"{SETTINGS}{members}dataDir={data}\nclientPortAddress={host}\n")
        java = ["java", "-Xms128m", "-Xmx256m", "-cp", "/usr/share/java/zookeeper.jar"]
        return self.start(host, [*java, "org.apache.zookeeper.server.quorum.QuorumPeerMain", f"{data}/zoo.cfg"])

    def describe_master(self, host: str) -> dict[str, str]:
        flags = {"IP": host, "HOSTNAME": host, "PORT": str(MASTER_PORT), "QUORUM": "2", "WORK_DIR": f"{host}/mesos"}
        flags["ZK"] = f"zk://mesos:bench@{','.join(SERVERS)}/mesos"
        tunnel = {"RUNTIME_DIRECTORY": str(self.base / host), "ZOOKEEPER_TUNNEL": ",".join(SERVERS)}
        return {f"MESOS_{name}": value for name, value in flags.items()} | tunnel

    def start_master(self, host: str) -> subprocess.Popen[bytes]:
        tunnel = self.machine.command("zookeeper_tunnel.py") if self.has_tls else []
        return self.start(f"master-{host}", [*tunnel, str(self.mesos)], **self.describe_master(host))

    def find_leader(self) -> str:
        """Wait until all masters vote."""
        wait(lambda: all(read_metrics(host).get("registrar/log/recovered") for host in HOSTS), 0.2)
        wait(lambda: any(map(leads, HOSTS)), 0.2)
        time.sleep(1)
        return next(filter(leads, HOSTS))

    def time_failover(self, withdraws: bool) -> float:
        leader = self.find_leader()
        began = time.monotonic()
        self.masters[leader].kill()
        self.masters[leader].wait()
        if withdraws:  # as the unit does
            self.start("withdraw", self.machine.command("withdraw.py", "ended", "none"), **self.describe_master(leader))
        ended = wait(lambda: any(leads(host) for host in HOSTS if host != leader))
        self.masters[leader] = self.start_master(leader)
        return ended - began

    def time_return(self, clients: int) -> float:
        def list_connections() -> list[float]:
            lines = (self.base / "clients.log").read_text().splitlines()
            return sorted(float(line.split()[1]) for line in lines if line.startswith("CONNECTED"))

        master = self.find_leader()
        for _group in range(GROUPS):
            self.start("clients", [PYTHON, "-c", ANNOUNCE, ",".join(SERVERS), str(clients // GROUPS)])
        wait(lambda: len(list_connections()) >= clients, 0.5)
        time.sleep(3)
        leader = next(host for host in HOSTS if "Mode: leader" in ask_server(host))
        began = time.monotonic()
        self.servers[leader].kill()
        wait(lambda: sum(moment > began for moment in list_connections()) >= clients, 0.5)
        time.sleep(max(0, began + MASTER_SESSION + 2 - time.monotonic()))
        self.has_losses = self.masters[master].poll() is not None or "LOST" in (self.base / "clients.log").read_text()
        return list_connections()[-1] - began


def main(runs: int = RUNS, clients: int = CLIENTS) -> None:
    found: dict[bool, list[tuple[float, ...]]] = {False: [], True: []}
    losses = {False: 0, True: 0}
    with tempfile.TemporaryDirectory(prefix="aurora-bench-") as root:
        package = max((ROOT / ".cache/packages").glob("mesos_*.deb"), key=os.path.getmtime)
        subprocess.run(["dpkg-deb", "-x", package, root], check=True)
        for has_tls in [False, True] * runs:
            with contextlib.ExitStack() as stack:
                cluster = Cluster(stack, Path(root, "usr/sbin/mesos-master"), has_tls)
                times = cluster.time_failover(True), cluster.time_failover(False), cluster.time_return(clients)
            print("with TLS:" if has_tls else "without: ", *(f"{seconds:.2f}" for seconds in times), flush=True)
            found[has_tls].append(times)
            losses[has_tls] += cluster.has_losses
    rows = []
    for number, case in enumerate(CASES):
        plain, tls = (statistics.median(times[number] for times in found[has_tls]) for has_tls in (False, True))
        verdict = "met" if tls / plain <= GOAL else "**missed**"
        rows.append((case.format(clients), f"{plain:.2f} s", f"{tls:.2f} s", f"{tls / plain:.2f}", verdict))
    head = ("Outage", "Without TLS", "With TLS", "Ratio", f"Goal: ≤ {GOAL}")
    text = SECTION.format(table=format_table(head, rows), runs=runs, plain=losses[False], tls=losses[True])
    if sys.argv[1:]:
        print(text)
    else:
        write_section("TLS in front of ZooKeeper", __file__, text)


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
