# SPDX-License-Identifier: GPL-3.0-or-later
"""The ratios of scale.py that need no cluster: of the client, the embedded scheduler and the module hosts_file."""

from __future__ import annotations

import contextlib
import ipaddress
import itertools
import json
import os
import resource
import select
import socket
import socketserver
import statistics
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path

import client
from _computer import AURORA, install_programs
from test_scheduler import SERVICE  # client.py has added its directory

TIMES = 5
HOSTS_FILE = "ansible_collections.aurora.cluster.plugins.modules.hosts_file"
QUOTA = [{"numCpus": 100.0}, {"ramMb": 10000}, {"diskMb": 10000}]


def count_log_connections(base: Path) -> float:
    """Return the connections of `task logs` to the observer, divided by the instances."""
    connections = []

    class Relay(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            connections.append(self.client_address)
            with socket.create_connection(("127.0.0.2", int(port))) as far, contextlib.suppress(ConnectionError):
                other = {self.request: far, far: self.request}
                while data := (source := select.select([*other], [], [])[0][0]).recv(65536):
                    other[source].sendall(data)

    root = install_programs(AURORA, base / "root")
    with contextlib.ExitStack() as stack:
        home = client.prepare_job(stack, root, base / "home", 0)
        [cluster] = json.loads((home / "clusters.json").read_text())
        observer, _colon, port = cluster["observers"]["h1"].rpartition(":")
        relay = stack.enter_context(socketserver.ThreadingTCPServer(("127.0.0.2", 0), Relay))
        relay.socket.listen(client.INSTANCES)
        threading.Thread(target=relay.serve_forever, daemon=True).start()
        stack.callback(relay.shutdown)
        cluster["observers"]["h1"] = f"{observer}:{relay.server_address[1]}"
        (home / "clusters.json").write_text(json.dumps([cluster]))
        client.run_client(root, home, "task", "logs", "--tail", "1", client.KEY)
    return len(connections) / client.INSTANCES


def time_front_page(roles: int) -> float:
    """Return the processor seconds of the front page. Each role has a quota and 100 tasks."""
    client.api.Api.templates.loader.mapping["page.css"] = ""  # which only a package has
    opener, seconds = urllib.request.build_opener(urllib.request.ProxyHandler({})), []
    with client.serve_scheduler() as (scheduler, url):
        for role in (f"role{number}" for number in range(roles)):
            scheduler.create({**SERVICE, "tier": "preferred", "job": {**client.JOB, "role": role}}, 100)
            scheduler.quotas.set_quota(role, QUOTA)
        for _time in range(TIMES):
            began = time.process_time()
            with opener.open(f"{url}/scheduler") as answer:
                if role.encode() not in answer.read():
                    sys.exit(f"The front page does not show {role}")
            seconds.append(time.process_time() - began)
    return statistics.median(seconds)


def _time_unchanged(base: Path, module: str, options: dict[str, object]) -> Iterator[float]:
    """Let a module write a hosts file. Then yield the processor seconds of each further run, with its start."""
    directory = Path(tempfile.mkdtemp(dir=base))
    (directory / "hosts").write_text("127.0.0.1 localhost\n")
    arguments = {"ANSIBLE_MODULE_ARGS": {"path": str(directory / "hosts"), **options}}
    (directory / "options.json").write_text(json.dumps(arguments))
    command = [sys.executable, "-m", module, "options.json"]
    # Both modules start from compiled files.
    environment = {**os.environ, "PYTHONPATH": str(client.ROOT / "collections"), "PYTHONPYCACHEPREFIX": str(base)}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    for run in itertools.count():
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        if json.loads(subprocess.check_output(command, cwd=directory, env=environment))["changed"] != (run == 0):
            sys.exit(f"Only the first run of {module} should change the file")
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        if run:
            yield after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def compare_hosts_files(base: Path) -> tuple[float, float, float]:
    """Return ratios of hosts_file without a change: 20,000 ÷ 10,000 entries, and 10,000 ÷ blockinfile without and with `brief`."""
    first = ipaddress.ip_address("10.0.0.1")
    lines = [f"{first + number}\tmachine{number}.example.org machine{number}\n" for number in range(20000)]
    text = "".join(lines[:10000])
    cases = [
        _time_unchanged(base, HOSTS_FILE, {"block": "bench", "entries": "".join(lines)}),
        _time_unchanged(base, HOSTS_FILE, {"block": "bench", "entries": text}),
        _time_unchanged(base, HOSTS_FILE, {"block": "bench", "entries": text, "brief": True}),
        _time_unchanged(base, "ansible.modules.blockinfile", {"block": text}),
    ]
    rounds = [[next(case) for case in cases] for _time in range(TIMES)]
    double, whole, brief, theirs = map(statistics.median, zip(*rounds, strict=True))
    return double / whole, whole / theirs, brief / theirs
