# SPDX-License-Identifier: GPL-3.0-or-later
"""How soon a task runs once the agent has handed it over, what its executor takes of the memory, and what a line of output costs.

    python tests/bench/executor.py

Beside Apache Aurora's own executor where UPSTREAM_EXECUTOR names a command that runs it. It has to speak Mesos' v1 API, as this collection's does:
both get the same task from the same stand-in for an agent. Each figure is the median of five, and a busy computer spoils them.
"""

from __future__ import annotations

import contextlib
import os
import shlex
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parents[2]
AURORA = ROOT / "embedded/aurora"
sys.path[:0] = [str(AURORA), str(AURORA / "tests")]

from _computer import install_programs, install_release, read_processor_time
from _page import format_table, write_section
from agent import AgentServer, assign, launch
from aurora.executor.processes import below, tell
from aurora.protocol import wire

TIMES = 5
LIMIT = 60  # seconds in which a task has to run
RESOURCES = {"cpu": 0.1, "ram": 2**25, "disk": 2**25}
PROGRAM = "usr/share/aurora/bin/thermos_executor.pex"
BEFORE_TRIMMING = "83198651"  # 1.1.0
LINES, LINE_LENGTH = 10_000, 100
# It waits for each line to leave the pipe. Otherwise a slow executor would read many lines together, and look cheap.
WRITER = f"""
import fcntl, os, termios, time
while not os.path.exists("go"):
    time.sleep(0.05)
for number in range({LINES}):
    os.write(1, b"%0{LINE_LENGTH - 1}d\\n" % number)
    time.sleep(0.0001)
    while any(fcntl.ioctl(1, termios.FIONREAD, bytes(4))):
        time.sleep(0.0001)
"""
RESERVED = 128  # MB, the default of Aurora's -thermos_executor_ram
HEAD = (
    "Executor",
    "From its start to the task's first line",
    "From the agent's order",
    "Memory",
    f"÷ the {RESERVED} MB that Aurora reserves by default",
)
SECTION = """{table}

The executor comes from the Debian package, and a stand-in for an agent gives it a task.
The memory is the executor's proportional set size, without the task and without Mesos' helper process.
Each figure is the median of five. The role `aurora_scheduler` reserves 48 MB for this executor.

A single line of output takes {cost:.0f} µs of the executor's processor time. That is {ratio:.2f} times the cost in 1.1.0, measured in turns in the same run.
"""


class Figures(NamedTuple):
    started: float  # seconds from the executor's start to the first line
    launched: float  # seconds from the LAUNCH event to the first line
    memory: float  # MiB of all processes but the task's own, of what they share their part


class Running(NamedTuple):
    pid: int
    sandbox: Path
    output: Path
    started: float
    launched: float


@contextlib.contextmanager
def run_task(command: list[str], work: str = ":") -> Iterator[Running]:
    """Yield once the task has written its first line, which has the time of day."""
    task = {"processes": [{"name": "a", "cmdline": f"date +%s.%N; {work}; exec sleep 600"}], "resources": RESOURCES}
    with tempfile.TemporaryDirectory(prefix="aurora-bench-", ignore_cleanup_errors=True) as name:
        os.chmod(name, 0o755)  # noqa: S103 - tasks run as another user
        run = Path(name)
        agent = AgentServer(launch(wire.pack_structure("AssignedTask", assign({"task": task, "lifecycle": {}}))))
        with open(run / "log", "wb") as log:
            started = time.time()
            environment = {**agent.environment(run), "PATH": os.environ["PATH"]}
            executor = subprocess.Popen(command, env=environment, cwd=run, stdout=log, stderr=log)
        try:
            output, end = run / "sandbox/.logs/a/0/stdout", started + LIMIT
            while not (output.exists() and output.read_text().endswith("\n") and "TASK_RUNNING" in agent.states()):
                if time.time() > end or executor.poll() is not None:
                    sys.exit(
                        f"{shlex.join(command)} runs no task:\n{(run / 'log').read_text(errors='replace')[-2000:]}"
                    )
                time.sleep(0.05)
            yield Running(executor.pid, run / "sandbox", output, started, agent.launched)
        finally:
            tell(below([executor.pid]) | {executor.pid}, signal.SIGKILL)
            executor.wait()
            agent.close()


def measure(command: list[str]) -> Figures:
    with run_task(command) as task:
        first = float(task.output.read_text())
        time.sleep(2)  # what only the start needs is gone then
        memory = sum(map(proportional, below([task.pid]) | {task.pid}))
    return Figures(first - task.started, first - task.launched, memory)


def measure_line(command: list[str]) -> float:
    """Return the executor's processor seconds for one line."""
    with run_task(command, shlex.join(["/usr/bin/python3", "-c", WRITER])) as task:
        size = task.output.stat().st_size + LINES * LINE_LENGTH
        before, deadline = read_processor_time(task.pid), time.monotonic() + 5 * LIMIT
        (task.sandbox / "go").touch()
        while task.output.stat().st_size < size:
            if time.monotonic() > deadline:
                sys.exit(f"{shlex.join(command)} has not logged {LINES} lines")
            time.sleep(0.1)
        return (read_processor_time(task.pid) - before) / LINES


def proportional(pid: int) -> float:
    """Return a process's memory in MiB, where that is none of the task's own."""
    process = Path("/proc", str(pid))
    if (process / "comm").read_text() == "sleep\n":
        return 0
    (size,) = [
        line.split()[1] for line in (process / "smaps_rollup").read_text().splitlines() if line.startswith("Pss:")
    ]
    return int(size) / 1024


def median(command: list[str]) -> Figures:
    return Figures(*map(statistics.median, zip(*(measure(command) for _time in range(TIMES)), strict=True)))


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="aurora-bench-") as name:
        present = ["/usr/bin/python3", str(install_programs(AURORA, Path(name)) / PROGRAM)]
        former = ["/usr/bin/python3", str(install_release(BEFORE_TRIMMING, Path(name, "former")) / PROGRAM)]
        found = {"this executor": median(present)}
        costs = [(measure_line(present), measure_line(former)) for _time in range(TIMES)]
    cost = statistics.median(now for now, _before in costs) * 1e6
    ratio = statistics.median(now / before for now, before in costs)
    if upstream := os.environ.get("UPSTREAM_EXECUTOR"):
        found["Apache Aurora's"] = median(shlex.split(upstream))
    rows = [
        (name, f"{one.started:.2f} s", f"{one.launched:.2f} s", f"{one.memory:.1f} MiB", f"{one.memory / RESERVED:.2f}")
        for name, one in found.items()
    ]
    write_section("Executor", __file__, SECTION.format(table=format_table(HEAD, rows), cost=cost, ratio=ratio))
    if upstream:
        shares = (mine / other for mine, other in zip(*found.values(), strict=True))
        print("ours / theirs: {1:.2f} of the time, {0:.2f} from the start; {2:.2f} of the memory".format(*shares))


if __name__ == "__main__":
    main()
