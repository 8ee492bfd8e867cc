# SPDX-License-Identifier: GPL-3.0-or-later
"""What the sandboxes of ended tasks cost the observer: processor time for a request, divided by that with 10 sandboxes.

    python tests/bench/history.py

The observer comes from the Debian package. One runs for each number of sandboxes, and the requests take turns.
"""

from __future__ import annotations

import base64
import contextlib
import json
import os
import socket
import ssl
import subprocess
import sys
import tempfile
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from _computer import AURORA, install_programs, read_processor_time, write_certificate
from _page import format_table, write_section

SIZES = (10, 1000, 10000)
TIMES, WITH_LOG = 50, 200
PLAIN, WITH_TLS = "http://127.0.0.1", "https://127.0.0.2"
LOG = "/logdata/t0/a/0/stdout?offset=0"
LOGIN = {"principal": "bench", "secret": os.urandom(8).hex()}


class Row(NamedTuple):
    title: str
    address: str
    path: str
    expected: str  # in the answer
    changes: bool = False  # whether the directory of the sandboxes changes before each request


ROWS = [
    Row("a log, with `tls`", WITH_TLS, LOG, "hello"),
    Row("a log, without `tls`", PLAIN, LOG, "hello"),
    Row("a list of 10 tasks", PLAIN, "/main/all/0/10", "SUCCESS"),
    Row("`/vars.json`, which does the same work as an idle observer", PLAIN, "/vars.json", '"tasks_known": {size}'),
    Row("the same, just after a sandbox was added or removed", PLAIN, "/vars.json", '"tasks_known": {size}', True),
]


class Observer(NamedTuple):
    size: int
    pid: int
    port: int
    executors: Path


def write_secrets(base: Path) -> dict[str, str]:
    """Return the environment that an observer has with `tls`."""
    write_certificate(base / "both.pem")
    (base / "logins.json").write_text(json.dumps({"credentials": [LOGIN]}))
    files = {"OBSERVER_LOGINS": f"{base}/logins.json", "OBSERVER_CERTIFICATE": f"{base}/both.pem"}
    return {**files, "OBSERVER_LOGIN_IP": "127.0.0.2"}


def write_sandboxes(executors: Path, names: list[str]) -> None:
    """Write a sandbox for each task id. The first ones have a log."""
    runs = [{"state": "SUCCESS", "code": 0, "pid": 1, "started": 1, "ended": 2}]
    task = {"job": "www-data/prod/hello", "user": "www-data", "state": "SUCCESS", "ports": {}}
    process = {"name": "a", "cmdline": "true", "state": "SUCCESS", "runs": runs}
    for number, name in enumerate(names):
        checkpoints = executors / f"thermos-{name}/runs/r/checkpoints"
        checkpoints.mkdir(parents=True)
        (checkpoints / "alive").touch()
        own = {"taskId": name, "started": number + 1, "processes": [process]}
        (checkpoints / "task.json").write_text(json.dumps({**task, **own}))
    for name in names[:WITH_LOG]:
        logs = executors / f"thermos-{name}/runs/r/sandbox/.logs/a/0"
        logs.mkdir(parents=True)
        (logs / "stdout").write_text("hello\n")
    os.utime(executors, (1, 1))


@contextlib.contextmanager
def run_observer(program: Path, root: Path, names: list[str], environment: dict[str, str]) -> Iterator[Observer]:
    executors = root / "slaves/s/frameworks/f/executors"
    write_sandboxes(executors, names)
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    command = [str(program), f"--mesos-root={root}", "--ip=127.0.0.1", f"--port={port}"]
    with subprocess.Popen(command, env=environment, stderr=subprocess.PIPE, text=True) as process:
        try:
            if not any("also listening" in line for line in process.stderr or ()):
                sys.exit(f"{program} did not start")
            yield Observer(len(names), process.pid, port, executors)
        finally:
            process.terminate()


def measure(opener: urllib.request.OpenerDirector, observer: Observer, row: Row) -> float:
    """Return the processor seconds of one request."""
    os.utime(observer.executors, None if row.changes else (1, 1))
    before = read_processor_time(observer.pid)
    with opener.open(f"{row.address}:{observer.port}{row.path}", timeout=300) as answer:
        text = answer.read().decode()
    if row.expected.format(size=observer.size) not in text:
        sys.exit(f"{row.path} gave a wrong answer: {text[:200]}")
    return read_processor_time(observer.pid) - before


def measure_row(opener: urllib.request.OpenerDirector, observers: list[Observer], row: Row) -> list[str]:
    rounds = [[measure(opener, observer, row) for observer in observers] for _time in range(TIMES + 1)]
    least, *others = map(sum, zip(*rounds[1:], strict=True))  # the first round loads templates
    return [row.title, f"{least / TIMES * 1000:.1f} ms", *(f"{other / least:.2f}" for other in others)]


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="aurora-bench-") as name, contextlib.ExitStack() as stack:
        base = Path(name)
        program, environment = install_programs(AURORA, base) / "usr/sbin/thermos_observer", write_secrets(base)
        trust = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=base / "both.pem"))
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), trust)
        login = base64.b64encode("{principal}:{secret}".format_map(LOGIN).encode()).decode()
        opener.addheaders = [("Authorization", f"Basic {login}")]
        names = [f"t{number}" for number in range(max(SIZES))]
        observers = [
            stack.enter_context(run_observer(program, base / str(size), names[:size], environment)) for size in SIZES
        ]
        for observer in observers:
            measure(opener, observer, ROWS[-1])  # waits until the observer has read each sandbox once
        start = [f"{read_processor_time(observer.pid):.1f} s with {observer.size:,}" for observer in observers]
        rows = [measure_row(opener, observers, row) for row in ROWS]
    head = ["Request", f"Processor time with {SIZES[0]} sandboxes", *(f"{size:,} ÷ {SIZES[0]}" for size in SIZES[1:])]
    text = f"The observer reads each sandbox once after its start. The start takes this processor time: {', '.join(start)}."
    write_section("Ended tasks on an agent", __file__, f"{format_table(head, rows)}\n\n{text}")


if __name__ == "__main__":
    main()
