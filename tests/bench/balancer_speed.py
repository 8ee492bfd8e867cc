# SPDX-License-Identifier: GPL-3.0-or-later
"""What the load balancer costs: requests per second beside a hand-written HAProxy, the delay of a new instance, and the start of the watcher.

    python tests/bench/balancer_speed.py [SECONDS OF EACH RUN OF wrk]

A busy computer spoils the figures.
"""

from __future__ import annotations

import contextlib
import re
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parents[2]
sys.path[:0] = [str(ROOT / "tests/support"), str(ROOT / "collections")]

from _computer import read_processor_time, write_certificate
from _page import format_table, write_section
from balancer import HAPROXY, Balancer, free_port, request, until

DEFAULTS = "defaults\n mode http\n timeout connect 2s\n timeout client 60s\n timeout server 60s\n"
STATIC = "global\n nbthread 1\n" + DEFAULTS + "frontend static\n bind 127.0.0.1:{}\n http-request return status 200\n"
# The same retries, headers and log as the role's configuration. It has no routes, no guards and no watcher.
BY_HAND = """
listen web
 bind 127.0.0.1:{port}
 bind 127.0.0.1:{https_port} ssl crt {certificate} alpn h2,http/1.1
 log stdout local0
 log-format '%ci:%cp [%tr] %ft %b/%s %TR/%Tw/%Tc/%Tr/%Ta %ST %B %CC %CS %tsc %ac/%fc/%bc/%sc/%rc %sq/%bq "%HM %HPO %HV"'
 retries 3
 option redispatch 1
 retry-on conn-failure empty-response
 http-request disable-l7-retry unless {{ method GET HEAD OPTIONS }}
 http-request del-header X-Forwarded-For
 option forwardfor
 http-request set-header X-Real-IP %[src]
 http-request set-header X-Forwarded-Proto %[ssl_fc,iif(https,http)]
 {connections}
 server one 127.0.0.1:{backend} check
"""
HEAD = ("Route", "Client", "Requests a second", "÷ hand-written", "Processor time of a request ÷ hand-written")
SECTION = """{table}

The watcher has added the instance to the running HAProxy, and no reload has followed. The instance returns a fixed response.
The hand-written HAProxy has the same retries, headers and access log, and treats connections in the same way. It has one fixed server, and no routes or guards.
`wrk` sends requests over 32 connections, to the two balancers in turn. Each figure is the median of {rounds} such pairs.

{others}
"""
ROUNDS = 9
ROUTES = {
    "default.example.org": "www/prod/shop",
    "keepalive.example.org": {"job": "www/prod/kept", "keepalive": True},
    "new.example.org": "www/prod/new",
}
# Route -> its title, and the line of the hand-written configuration.
CASES = {"default": ("default", "option http-server-close"), "keepalive": ("`keepalive: true`", "")}


class Load(NamedTuple):
    rate: float  # requests a second
    processor: float  # HAProxy's seconds for a request


def start_haproxy(balancer: Balancer, name: str, config: str, port: int) -> None:
    (balancer.base / f"{name}.cfg").write_text(config)
    balancer.spawn(name, HAPROXY, "-db", "-f", balancer.base / f"{name}.cfg")
    until(f"{name} answers", lambda: request(port)[0] == 200)


def measure_load(url: str, route: str, pid: int, seconds: str) -> Load:
    command = ["wrk", "-t1", "-c32", f"-d{seconds}s", "--timeout=30s", "-H", f"Host: {route}.example.org", url]
    before = read_processor_time(pid)
    output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    used = read_processor_time(pid) - before
    requests = int(re.findall(r"(\d+) requests in", output)[0])
    if not requests or "Non-2xx" in output or "Socket errors" in output:
        sys.exit(f"Requests failed, or the computer is too busy:\n{output}")
    return Load(float(re.findall(r"Requests/sec:\s*(\S+)", output)[0]), used / requests)


def compare_loads(ours: tuple[str, int], theirs: tuple[str, int], route: str, seconds: str) -> list[str]:
    """Return the figures of a row. ours and theirs: the URL and the process of each HAProxy."""
    pairs = [[measure_load(url, route, pid, seconds) for url, pid in (ours, theirs)] for _round in range(ROUNDS)]
    return [
        f"{statistics.median(own.rate for own, _other in pairs):,.0f}",
        f"{statistics.median(own.rate / other.rate for own, other in pairs):.2f}",
        f"{statistics.median(own.processor / other.processor for own, other in pairs):.2f}",
    ]


def compare_route(balancer: Balancer, backend: int, route: str, seconds: str) -> list[list[str]]:
    (title, connections), port, https_port = CASES[route], free_port(), free_port()
    values = {"port": port, "https_port": https_port, "backend": backend, "connections": connections}
    config = DEFAULTS + BY_HAND.format(certificate=balancer.base / "settings/_.pem", **values)
    start_haproxy(balancer, "by-hand", config, port)
    until("the instance gets requests", lambda: request(balancer.port, Host=f"{route}.example.org")[0] == 200)
    master = balancer.processes["haproxy"].pid
    [worker] = map(int, Path(f"/proc/{master}/task/{master}/children").read_text().split())
    rows = []
    for scheme, own, other in (("https", balancer.https_port, https_port), ("http", balancer.port, port)):
        ours, theirs = (f"{scheme}://127.0.0.1:{number}/" for number in (own, other))
        figures = compare_loads((ours, worker), (theirs, balancer.processes["by-hand"].pid), route, seconds)
        rows.append([title, scheme.upper(), *figures])
    balancer.end("by-hand")
    return rows


def measure_delay(balancer: Balancer, pause: float) -> float:
    """Return the seconds from when an announced instance answers until it gets a request."""
    port = free_port()
    node = balancer.announce("www/prod/new", port)
    until("the instance is known", lambda: f"127.0.0.1:{port}" in balancer.servers())
    time.sleep(pause)
    start_haproxy(balancer, "new", STATIC.format(port), port)
    start = time.monotonic()
    until("the instance gets requests", lambda: request(balancer.port, Host="new.example.org")[0] == 200)
    delay = time.monotonic() - start
    balancer.zk.delete(node)
    until("the instance is gone", lambda: f"127.0.0.1:{port}" not in balancer.servers())
    balancer.end("new")
    return delay


def measure_start(balancer: Balancer) -> str:
    """HAProxy starts without instances, so the watcher has to add all of them. Each has its own loopback address, and refuses connections."""
    balancer.end("watcher")
    balancer.configure({f"shop{number}.example.org": f"www/prod/shop{number}" for number in range(200)})
    balancer.reload()
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        for number in range(2000):
            job, instance = divmod(number, 10)
            balancer.announce(f"www/prod/shop{job}", closed.getsockname()[1], f"127.0.{job + 1}.{instance + 1}")
        start = time.monotonic()
        balancer.start_watcher()
        until("the watcher is ready", balancer.is_ready)
        seconds, process = time.monotonic() - start, Path(f"/proc/{balancer.processes['watcher'].pid}")
        memory = int(re.findall(r"VmHWM:\s*(\d+)", (process / "status").read_text())[0]) / 1024
        instances = len(balancer.servers())
    return (
        f"With 200 routes and {instances:,} instances, the watcher starts in {seconds:.1f} s and takes {memory:.0f} MB."
    )


def main(seconds: str = "2") -> None:
    with tempfile.TemporaryDirectory() as directory, contextlib.closing(Balancer(Path(directory))) as balancer:
        backend = free_port()
        start_haproxy(balancer, "static", STATIC.format(backend), backend)
        balancer.start_zookeeper()
        write_certificate(balancer.base / "settings/_.pem")
        certificates = [{"name": "*", "path": balancer.base / "settings/_.pem"}]
        balancer.configure(ROUTES, certificates=certificates, redirect=False)
        balancer.start_haproxy()
        balancer.start_watcher()
        until("the watcher is ready", balancer.is_ready)
        nodes = [balancer.announce(job, backend) for job in ("www/prod/shop", "www/prod/kept")]
        rows = [row for route in CASES for row in compare_route(balancer, backend, route, seconds)]
        for node in nodes:
            balancer.zk.delete(node)
        delay = max(measure_delay(balancer, 1 + run / 10) for run in range(5))
        others = f"A new instance gets its first request {delay:.2f} s after it answers, in the worst of five cases.\n{measure_start(balancer)}"
    write_section(
        "Load balancer", __file__, SECTION.format(table=format_table(HEAD, rows), rounds=ROUNDS, others=others)
    )


if __name__ == "__main__":
    main(*sys.argv[1:])
