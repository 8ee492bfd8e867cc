# SPDX-License-Identifier: GPL-3.0-or-later
"""What the client from the Debian package costs: its start beside that of 1.0.0, and its commands for a job with many ended tasks.

    python tests/bench/client.py [TIMES OF EACH COMMAND]

It needs a clone with the history, from which it builds 1.0.0. The embedded scheduler runs in this process, and keeps its tasks in memory.
"""

from __future__ import annotations

import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace

ROOT = Path(__file__).parents[2]
sys.path[:0] = [str(ROOT / "embedded/aurora"), str(ROOT / "embedded/aurora/tests"), str(ROOT / "tools")]

from _computer import AURORA, install_programs, install_release
from _page import format_table, write_section
from aurora.common import web
from aurora.scheduler import api, flags
from aurora.scheduler.scheduler import Scheduler
from conftest import words
from history import LOGIN, WITH_TLS, run_observer, write_secrets
from taking_over.releases import FIRST_RELEASES
from test_scheduler import Memory, end_penalty, report

KEY = "example/www-data/prod/hello"
JOB = {"role": "www-data", "environment": "prod", "name": "hello"}
INSTANCES, SIZES = 100, (200, 1000, 10000)
JOB_FILE = f"""
task = SequentialTask(processes=[Process(name='a', cmdline='true')], resources=Resources(cpu=0.1, ram=8*MB, disk=8*MB))
jobs = [Service(cluster='example', role='www-data', environment='prod', name='hello', task=task, instances={INSTANCES})]
"""
# Each command, and whether it prints every task.
COMMANDS = {
    "task logs --tail 1": False,
    "task logs --tail 1 --previous": False,
    "job status --brief": False,
    "job status": True,
}
SECTION = """`aurora job inspect` takes {now:.2f} s of processor time. Divided by that of release 1.0.0, this is {ratio:.2f}.
Both clients come from their Debian packages.

The table is for a service with {instances} instances, which restarts have given more and more ended tasks.
It counts the client and the embedded scheduler. The observer has `tls`.

{table}

`job status` prints every ended task, so its figures are those for one printed task.
Aurora's API cannot select the latest ended task.
So `task logs` and `job status --brief` fetch all ended tasks of a job that is no running service, such as a cron job.
Nor can it count an instance's failures, so `job status --brief` fetches a service's failed tasks.
After an update, `--previous` does the same for its instances. By default, a scheduler keeps 100 ended tasks of a job, and any further ones for an hour.
"""


def run_client(root: Path, home: Path, *arguments: str) -> float:
    """Return the processor seconds of a command, in the client and in this process."""
    environment = {"PATH": os.environ["PATH"], "HOME": str(home), "AURORA_CONFIG_ROOT": str(home)}
    before = time.process_time()
    with tempfile.TemporaryFile("w+") as said:
        client = subprocess.Popen([root / "usr/bin/aurora", *arguments], env=environment, stdout=said, stderr=said)
        _pid, status, used = os.wait4(client.pid, 0)
        client.returncode = os.waitstatus_to_exitcode(status)
        if client.returncode:
            said.seek(0)
            sys.exit(f"aurora {' '.join(arguments)} failed:\n{said.read()[-2000:]}")
    return used.ru_utime + used.ru_stime + time.process_time() - before


@contextlib.contextmanager
def serve_scheduler() -> Iterator[tuple[Scheduler, str]]:
    options = flags.parse(words())[0]
    scheduler = Scheduler(options, Memory(), None, "h", "http://h/scheduler")
    program = SimpleNamespace(state="ACTIVE", scheduler=scheduler, flags=options, realm=None)
    server = web.Server(("127.0.0.1", 0), type("Handler", (api.Api,), {"program": program}))
    program.url = f"http://127.0.0.1:{server.server_port}"
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield scheduler, program.url
    finally:
        server.shutdown()


def restart_job(scheduler: Scheduler, ended: int) -> list[str]:
    """Restart the job until it has so many ended tasks. Return the ids of the last two tasks of each instance."""
    names: list[str] = []
    while True:
        end_penalty(scheduler)
        for task in scheduler.tasks("PENDING"):
            placed = {**task["assignedTask"], "slaveId": "a", "slaveHost": "h1"}
            scheduler.set_status({**task, "assignedTask": placed}, "RUNNING")
        names += [task["assignedTask"]["taskId"] for task in scheduler.tasks("RUNNING")]
        if len(scheduler.store.tasks) >= INSTANCES + ended:
            return names[-2 * INSTANCES :]
        scheduler.stop_tasks(JOB, None, "RESTARTING")
        report(scheduler, "TASK_KILLED", "RESTARTING")


def prepare_job(stack: contextlib.ExitStack, root: Path, home: Path, ended: int) -> Path:
    """Start a scheduler and an observer for a job with so many ended tasks, and return the directory with the client's settings."""
    home.mkdir()
    scheduler, url = stack.enter_context(serve_scheduler())
    cluster = {"name": "example", "scheduler_uri": url}
    (home / "clusters.json").write_text(json.dumps([cluster]))
    (home / "hello.aurora").write_text(JOB_FILE)
    run_client(root, home, "job", "create", KEY, str(home / "hello.aurora"))
    names = restart_job(scheduler, ended)
    observer = stack.enter_context(run_observer(root / "usr/sbin/thermos_observer", home, names, write_secrets(home)))
    observers = {"h1": f"{WITH_TLS}:{observer.port}"}
    (home / "clusters.json").write_text(json.dumps([cluster | {"observers": observers, "ca_file": "both.pem"}]))
    (home / ".netrc").touch(0o600)
    (home / ".netrc").write_text("machine 127.0.0.2 login {principal} password {secret}\n".format_map(LOGIN))
    return home


def measure_row(root: Path, homes: list[Path], command: str, times: int) -> list[str]:
    rounds = [[run_client(root, home, *command.split(), KEY) for home in homes] for _time in range(times)]
    costs = [statistics.median(column) for column in zip(*rounds, strict=True)]
    if COMMANDS[command]:
        costs = [cost / (INSTANCES + size) for cost, size in zip(costs, SIZES, strict=True)]
    return [f"`{command}`", f"{costs[0] * 1000:.1f} ms", *(f"{cost / costs[0]:.2f}" for cost in costs[1:])]


def main(times: str = "5") -> None:
    with tempfile.TemporaryDirectory(prefix="aurora-bench-") as name, contextlib.ExitStack() as stack:
        base = Path(name)
        roots = install_programs(AURORA, base / "root"), install_release(FIRST_RELEASES["1.0.0"], base / "release")
        homes = [prepare_job(stack, roots[0], base / str(size), size) for size in SIZES]
        inspect = ("job", "inspect", KEY, str(homes[0] / "hello.aurora"))
        pairs = [[run_client(root, homes[0], *inspect) for root in roots] for _time in range(int(times))]
        rows = [measure_row(roots[0], homes, command, int(times)) for command in COMMANDS]
    now, former = map(statistics.median, zip(*pairs, strict=True))
    head = ["Command", f"Processor time with {SIZES[0]} ended tasks", *(f"{size:,} ÷ {SIZES[0]}" for size in SIZES[1:])]
    text = SECTION.format(now=now, ratio=now / former, instances=INSTANCES, table=format_table(head, rows))
    write_section("Client", __file__, text)


if __name__ == "__main__":
    main(*sys.argv[1:])
