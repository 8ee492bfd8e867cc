# SPDX-License-Identifier: GPL-3.0-or-later
"""What the client from the Debian package costs: its start, a job with many ended tasks, a large log, and the module aurora_job.

    python tests/bench/client.py [TIMES OF EACH COMMAND]

It needs a clone with the history, from which it builds 1.0.0 and 2.0.0. The embedded scheduler runs in this process, and keeps its tasks in memory.
"""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import ssl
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
from aurora.common.mesos import basic
from aurora.scheduler import api, flags
from aurora.scheduler.scheduler import Scheduler
from conftest import words
from history import LOGIN, WITH_TLS, run_observer, write_secrets
from taking_over.releases import find_commit
from test_scheduler import Memory, end_penalty, report

KEY = "example/www-data/prod/hello"
JOB = {"role": "www-data", "environment": "prod", "name": "hello"}
INSTANCES, SIZES = 100, (200, 1000, 10000)
JOB_FILE = """
task = SequentialTask(processes=[Process(name='a', cmdline='true')], resources=Resources(cpu=0.1, ram=8*MB, disk=8*MB))
jobs = [Service(cluster='example', role='www-data', environment='prod', name='hello', task=task, instances={instances})]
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
It counts the client and the embedded scheduler. Both daemons have TLS.

{table}

`job status` prints every ended task, so its figures are those for one printed task.
Aurora's API cannot select the latest ended task.
So `task logs` and `job status --brief` fetch all ended tasks of a job that is no running service, such as a cron job.
Nor can it count an instance's failures, so `job status --brief` fetches a service's failed tasks.
After an update, `--previous` does the same for its instances. By default, a scheduler keeps 100 ended tasks of a job, and any further ones for an hour.

{ratios}

These are medians of elapsed time, measured in turns, with TLS and a service of one instance. The log has lines of 100 bytes.
The plain download is a Python program that copies the observer's `/wholelog`, and does not ask the scheduler.
The modules run in one playbook with a local connection, so neither time includes `ssh`.
"""
LOG_LINES = 500_000
DOWNLOAD = """
import shutil, ssl, sys, urllib.request
request = urllib.request.Request(sys.argv[1], headers={"Authorization": sys.argv[2]})
shutil.copyfileobj(urllib.request.urlopen(request, context=ssl.create_default_context(cafile="both.pem")), sys.stdout.buffer)
"""


def make_environment(home: Path) -> dict[str, str]:
    return {"PATH": os.environ["PATH"], "HOME": str(home), "AURORA_CONFIG_ROOT": str(home)}


def run_client(root: Path, home: Path, *arguments: str) -> float:
    """Return the processor seconds of a command, in the client and in this process."""
    environment, before = make_environment(home), time.process_time()
    with tempfile.TemporaryFile("w+") as said:
        client = subprocess.Popen([root / "usr/bin/aurora", *arguments], env=environment, stdout=said, stderr=said)
        _pid, status, used = os.wait4(client.pid, 0)
        client.returncode = os.waitstatus_to_exitcode(status)
        if client.returncode:
            said.seek(0)
            sys.exit(f"aurora {' '.join(arguments)} failed:\n{said.read()[-2000:]}")
    return used.ru_utime + used.ru_stime + time.process_time() - before


@contextlib.contextmanager
def serve_scheduler(certificate: Path | None = None) -> Iterator[tuple[Scheduler, str]]:
    options = flags.parse(words())[0]
    scheduler = Scheduler(options, Memory(), None, "h", "http://h/scheduler")
    program = SimpleNamespace(state="ACTIVE", scheduler=scheduler, flags=options, realm=None)
    settings = {"program": program, "disable_nagle_algorithm": True}  # as the scheduler's proxy has it
    server = web.Server(("127.0.0.2", 0), type("Handler", (api.Api,), settings))
    program.url = f"{'https' if certificate else 'http'}://127.0.0.2:{server.server_port}"
    if certificate:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(certificate)
        server.socket = context.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield scheduler, program.url
    finally:
        server.shutdown()


def restart_job(scheduler: Scheduler, instances: int, ended: int) -> list[str]:
    """Restart the job until it has so many ended tasks. Return the ids of the last two tasks of each instance."""
    names: list[str] = []
    while True:
        end_penalty(scheduler)
        for task in scheduler.tasks("PENDING"):
            placed = {**task["assignedTask"], "slaveId": "a", "slaveHost": "h1"}
            scheduler.set_status({**task, "assignedTask": placed}, "RUNNING")
        names += [task["assignedTask"]["taskId"] for task in scheduler.tasks("RUNNING")]
        if len(scheduler.store.tasks) >= instances + ended:
            return names[-2 * instances :]
        scheduler.stop_tasks(JOB, None, "RESTARTING")
        report(scheduler, "TASK_KILLED", "RESTARTING")


def prepare_job(stack: contextlib.ExitStack, root: Path, home: Path, ended: int, instances: int = INSTANCES) -> Path:
    """Start a scheduler and an observer for a job with so many ended tasks, and return the directory with the client's settings."""
    home.mkdir()
    secrets = write_secrets(home)
    scheduler, url = stack.enter_context(serve_scheduler(home / "both.pem"))
    cluster = {"name": "example", "scheduler_uris": [url], "ca_file": "both.pem"}
    (home / "clusters.json").write_text(json.dumps([cluster]))
    (home / "hello.aurora").write_text(JOB_FILE.format(instances=instances))
    run_client(root, home, "job", "create", KEY, str(home / "hello.aurora"))
    names = restart_job(scheduler, instances, ended)
    observer = stack.enter_context(run_observer(root / "usr/sbin/thermos_observer", home, names, secrets))
    observers = {"h1": f"{WITH_TLS}:{observer.port}"}
    (home / "clusters.json").write_text(json.dumps([cluster | {"observers": observers}]))
    (home / ".netrc").touch(0o600)
    (home / ".netrc").write_text("machine 127.0.0.2 login {principal} password {secret}\n".format_map(LOGIN))
    return home


def measure_row(root: Path, homes: list[Path], command: str, times: int) -> list[str]:
    rounds = [[run_client(root, home, *command.split(), KEY) for home in homes] for _time in range(times)]
    costs = [statistics.median(column) for column in zip(*rounds, strict=True)]
    if COMMANDS[command]:
        costs = [cost / (INSTANCES + size) for cost, size in zip(costs, SIZES, strict=True)]
    return [f"`{command}`", f"{costs[0] * 1000:.1f} ms", *(f"{cost / costs[0]:.2f}" for cost in costs[1:])]


def time_output(home: Path, size: int, *command: str | Path) -> float:
    """Return the elapsed seconds of a command that must print so many bytes."""
    with tempfile.TemporaryFile() as out:
        before = time.monotonic()
        subprocess.run(command, cwd=home, env=make_environment(home), stdout=out, check=True)
        if out.tell() != size:
            sys.exit(f"{command[0]} printed {out.tell()} of {size} bytes")
        return time.monotonic() - before


def write_log(home: Path) -> Path:
    (log,) = home.glob("slaves/**/stdout")
    log.write_text("".join(f"{number:07} GET /shop/cart {'x' * 76}\n" for number in range(LOG_LINES)))
    return log


def time_logs(sites: list[tuple[Path, Path]], times: int) -> list[float]:
    """Return the seconds of `task logs` with each (programs, home), and of a plain download from the last one."""
    rounds = []
    logs = [write_log(home) for _root, home in sites]
    size, last = logs[-1].stat().st_size, sites[-1][1]
    task = next(part for part in logs[-1].parts if part.startswith("thermos-")).removeprefix("thermos-")
    observer = json.loads((last / "clusters.json").read_text())[0]["observers"]["h1"]
    download = ["/usr/bin/python3", "-c", DOWNLOAD, f"{observer}/wholelog/{task}/a/0/stdout", basic(*LOGIN.values())]
    for _time in range(times):
        seconds = [time_output(home, size, root / "usr/bin/aurora", "task", "logs", KEY) for root, home in sites]
        rounds.append([*seconds, time_output(last, size, *download)])
    return [statistics.median(column) for column in zip(*rounds, strict=True)]


def time_modules(root: Path, home: Path, times: int) -> list[float]:
    """Return the seconds of aurora_job for an unchanged job, and of ping."""
    job = {"key": KEY, "file": str(home / "hello.aurora"), "client": str(root / "usr/bin/aurora"), "state": "updated"}
    pair = [{"aurora.cluster.aurora_job": job}, {"ansible.builtin.ping": {}}]
    play = {"hosts": "localhost", "gather_facts": False, "environment": make_environment(home)}
    play |= {"vars": {"ansible_python_interpreter": "/usr/bin/python3"}, "tasks": pair * (times + 1)}
    (home / "play.json").write_text(json.dumps([play]))
    command = ["ansible-playbook", "--inventory=localhost,", "--connection=local", str(home / "play.json")]
    environment = os.environ | {"ANSIBLE_STDOUT_CALLBACK": "default", "PYTHONUNBUFFERED": "1"}
    with subprocess.Popen(command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, text=True) as playbook:
        lines = [(time.monotonic(), line) for line in playbook.stdout or ()]
    ends = [moment for moment, line in lines if line.startswith("ok:")]
    if len(ends) != 2 * (times + 1):
        sys.exit("".join(line for _moment, line in lines))
    seconds = [end - start for start, end in itertools.pairwise(ends[1:])]  # the first pair packs the modules
    return [statistics.median(seconds[first::2]) for first in (0, 1)]


def compare(title: str, seconds: float, other: str, others: float, goal: float | None = None) -> list[str]:
    verdict = [f"≤ {goal}", "met" if seconds / others <= goal else "**missed**"] if goal else ["", ""]
    return [title, f"{seconds:.2f}", other, f"{others:.2f}", f"{seconds / others:.2f}", *verdict]


def measure_ratios(stack: contextlib.ExitStack, root: Path, base: Path, times: int) -> str:
    roots = install_release(find_commit("2.0.0"), base / "2.0.0"), root
    sites = [(one, prepare_job(stack, one, base / f"one{number}", 0, 1)) for number, one in enumerate(roots)]
    former, logs, download = time_logs(sites, times)
    module, ping = time_modules(*sites[-1], 2 * times)
    rows = [
        compare("`task logs` of 50 MB", logs, "client and observer of 2.0.0", former, 0.25),
        compare("`task logs` of 50 MB", logs, "a plain download", download),
        compare("`aurora_job`, unchanged", module, "`ping`", ping, 2.5),
    ]
    return format_table(["Command", "Seconds", "Compared with", "Seconds", "Ratio", "Goal", "Result"], rows)


def main(times: str = "5") -> None:
    with tempfile.TemporaryDirectory(prefix="aurora-bench-") as name, contextlib.ExitStack() as stack:
        base = Path(name)
        roots = install_programs(AURORA, base / "root"), install_release(find_commit("1.0.0"), base / "release")
        ratios = measure_ratios(stack, roots[0], base, int(times))
        homes = [prepare_job(stack, roots[0], base / str(size), size) for size in SIZES]
        inspect = ("job", "inspect", KEY, str(homes[0] / "hello.aurora"))
        pairs = [[run_client(root, homes[0], *inspect) for root in roots] for _time in range(int(times))]
        rows = [measure_row(roots[0], homes, command, int(times)) for command in COMMANDS]
    now, former = map(statistics.median, zip(*pairs, strict=True))
    head = ["Command", f"Processor time with {SIZES[0]} ended tasks", *(f"{size:,} ÷ {SIZES[0]}" for size in SIZES[1:])]
    table = format_table(head, rows)
    text = SECTION.format(now=now, ratio=now / former, instances=INSTANCES, table=table, ratios=ratios)
    write_section("Client", __file__, text)


if __name__ == "__main__":
    main(*sys.argv[1:])
