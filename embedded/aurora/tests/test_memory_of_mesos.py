# SPDX-License-Identifier: GPL-3.0-or-later
"""With cgroup version 1, a real agent limits a task's memory, and Mesos' helper process shares that limit."""

from __future__ import annotations

import os
import signal
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from aurora.common.reasons import summarize_reason
from aurora.executor import limits
from conftest import Cluster, get, started, until

MEMORY, FREEZER = Path("/sys/fs/cgroup/memory"), Path("/sys/fs/cgroup/freezer")
ROOT = f"aurora-embedded-{os.getpid()}"
pytestmark = [
    pytest.mark.beyond_core,
    pytest.mark.skipif(not os.access(MEMORY / "tasks", os.W_OK), reason="needs root and cgroup version 1"),
]
JOB = """
main = Process(name="main", cmdline={cmdline!r})
task = Task(processes=[main], resources=Resources(cpu=0.1, ram=16 * MB, disk=16 * MB))
jobs = [Job(cluster="example", role="www-data", environment="prod", name={name!r}, task=task)]
"""


def remove_groups() -> bool:
    for hierarchy in (MEMORY, FREEZER):
        for directory, _groups, _files in os.walk(hierarchy / ROOT, topdown=False):
            os.rmdir(directory)
    return True


@pytest.fixture(scope="module")
def limited(installed: Path) -> Iterator[Cluster]:
    try:
        with started(installed) as found:
            found.start_agent(launcher="linux", more=["--isolation=cgroups/mem", f"--cgroups_root={ROOT}"])
            url = found.start_scheduler("scheduler", "127.0.0.18")
            until("the scheduler leads", lambda: get(f"{url}/leaderhealth")[0] == 200, 200)
            yield found
    finally:
        until("the agent's cgroups are empty", remove_groups)


def start_job(cluster: Cluster, name: str, cmdline: str, state: str) -> Path:
    """Return the directory of the task's run, once the task has this state."""
    (cluster.base / "job.aurora").write_text(JOB.format(name=name, cmdline=cmdline))
    key = f"example/www-data/prod/{name}"
    code, out, err = cluster.aurora("job", "create", f"--wait-until={state}", key, "job.aurora")
    assert code == 0, out + err
    (latest,) = cluster.base.glob(f"agent/slaves/*-S0/frameworks/*/executors/*-{name}-0-*/runs/latest")
    return latest.resolve()


def list_programs(group: Path) -> set[str]:
    return {Path(f"/proc/{pid}/comm").read_text().strip() for pid in (group / "cgroup.procs").read_text().split()}


def test_the_kernel_kills_the_task_and_spares_the_helper(limited: Cluster) -> None:
    """The agent waits meanwhile. Otherwise it would kill all processes, and nobody could see the kernel's choice."""
    greedy = "until [ -e go ]; do sleep 0.1; done; head -c 900M /dev/zero | tail | sleep 86400"
    run = start_job(limited, "greedy", greedy, "RUNNING")
    group, agent = MEMORY / ROOT / run.name, limited.processes["agent"]
    agent.send_signal(signal.SIGSTOP)
    try:
        (run / "sandbox/go").touch()
        until("the kernel kills", lambda: limits.counted(group / "memory.oom_control", "oom_kill"))
        until("the greedy program has ended", lambda: "tail" not in list_programs(group))
        assert "mesos-container" in until("the programs are listed", lambda: list_programs(group))
    finally:
        agent.send_signal(signal.SIGCONT)
    (task,) = until("the task ends", lambda: limited.tasks("example/www-data/prod/greedy", "inactive"))
    assert task["status"] == "FAILED"
    assert summarize_reason(task) == "Out of memory: the task needed more than the job's limit of 16 MB"


def test_the_status_names_the_memory_although_the_agent_is_slow(limited: Cluster) -> None:
    """The signal fails the job. If the executor reported that immediately, Mesos' reason would come too late."""
    greedy = "until [ -e go ]; do sleep 0.1; done; exec tail /dev/zero"
    run = start_job(limited, "killed", greedy, "RUNNING")
    agent = limited.processes["agent"]
    agent.send_signal(signal.SIGSTOP)
    try:
        (run / "sandbox/go").touch()
        until("the executor sees the signal", lambda: '"code": -9' in (run / "checkpoints/task.json").read_text())
        time.sleep(0.5)
        assert "TASK_FAILED" not in (run / "stderr").read_text()
    finally:
        agent.send_signal(signal.SIGCONT)
    (task,) = until("the task ends", lambda: limited.tasks("example/www-data/prod/killed", "inactive"))
    assert summarize_reason(task) == "Out of memory: the task needed more than the job's limit of 16 MB"


def test_a_task_within_its_limit_finishes(limited: Cluster) -> None:
    run = start_job(limited, "modest", "head -c 4M /dev/zero | tail | wc -c", "FINISHED")
    assert (run / "sandbox/.logs/main/0/stdout").read_text() == f"{4 << 20}\n"
