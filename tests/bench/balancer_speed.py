# SPDX-License-Identifier: GPL-3.0-or-later
"""What the load balancer costs: requests per second beside a minimal HAProxy, the delay of a new instance, and the start of the watcher.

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

ROOT = Path(__file__).parents[2]
sys.path[:0] = [str(ROOT / "tests/support"), str(ROOT / "collections")]

from balancer import HAPROXY, Balancer, free_port, request, until
from bench._page import format_table, write_section

DEFAULTS = "defaults\n mode http\n timeout connect 2s\n timeout client 60s\n timeout server 60s\n"
STATIC = "global\n nbthread 1\n" + DEFAULTS + "frontend static\n bind 127.0.0.1:{}\n http-request return status 200\n"
MINIMAL = DEFAULTS + "listen web\n bind 127.0.0.1:{}\n server one 127.0.0.1:{}\n"
# Whether the balancer writes its access log to a file, and further lines of the minimal configuration.
CASES = {
    "both with access log": (True, " log stdout local0\n option httplog\n"),
    "both without access log": (False, ""),
    "only ours with access log": (True, ""),
}
SECTION = """{table}

Each rate is the median of five runs of `wrk` against a static backend. The runs alternate with those of a minimal HAProxy configuration.
Most of the difference is the copy that HAProxy keeps of each request, so that it can repeat the request.
"""
# The minimal configuration reuses its connections too.
ROUTES = {"shop.example.org": {"job": "www/prod/shop", "keepalive": True}, "new.example.org": "www/prod/new"}


def start_haproxy(balancer: Balancer, name: str, config: str, port: int) -> None:
    (balancer.base / f"{name}.cfg").write_text(config)
    balancer.spawn(name, HAPROXY, "-db", "-f", balancer.base / f"{name}.cfg")
    until(f"{name} answers", lambda: request(port)[0] == 200)


def measure_rate(port: int, seconds: str) -> float:
    command = ["wrk", "-t1", "-c32", f"-d{seconds}s", "-H", "Host: shop.example.org", f"http://127.0.0.1:{port}/"]
    output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    if "Non-2xx" in output or "Socket errors" in output:
        sys.exit(f"Requests failed:\n{output}")
    return float(re.findall(r"Requests/sec:\s*(\S+)", output)[0])


def compare_rates(balancer: Balancer, backend: int, seconds: str, case: str) -> tuple[str, str, str]:
    port, (access_log, lines) = free_port(), CASES[case]
    start_haproxy(balancer, "minimal", MINIMAL.format(port, backend) + lines, port)
    balancer.configure(ROUTES, access_log=access_log)
    balancer.reload()
    runs = [(measure_rate(balancer.port, seconds), measure_rate(port, seconds)) for _run in range(5)]
    ours, minimal = (statistics.median(rates) for rates in zip(*runs, strict=True))
    balancer.end("minimal")
    return f"Requests per second, {case}", f"{ours:,.0f}, against {minimal:,.0f}: {ours / minimal:.2f}", "0.95"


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


def measure_start(balancer: Balancer) -> tuple[str, str, str]:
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
        title = f"Start of the watcher, with 200 routes and {len(balancer.servers()):,} instances"
        return title, f"{seconds:.1f} s, {memory:.0f} MB", "5 s, 100 MB"


def main(seconds: str = "5") -> None:
    with tempfile.TemporaryDirectory() as directory, contextlib.closing(Balancer(Path(directory))) as balancer:
        backend = free_port()
        start_haproxy(balancer, "static", STATIC.format(backend), backend)
        balancer.start_zookeeper()
        balancer.announce("www/prod/shop", backend)
        balancer.configure(ROUTES)
        balancer.start_haproxy()
        balancer.start_watcher()
        rows = [compare_rates(balancer, backend, seconds, case) for case in CASES]
        delay = max(measure_delay(balancer, 1 + run / 10) for run in range(5))
        rows += [("First request to a new instance, worst of five", f"{delay:.2f} s", "1 s"), measure_start(balancer)]
    write_section("Load balancer", __file__, SECTION.format(table=format_table(("What", "Figure", "Goal"), rows)))


if __name__ == "__main__":
    main(*sys.argv[1:])
