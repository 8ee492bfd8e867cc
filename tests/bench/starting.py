# SPDX-License-Identifier: GPL-3.0-or-later
"""How soon tasks start: in an update with the embedded scheduler, and with the role's flags for the upstream scheduler.

    AURORA=aurora-scheduler-0.25.0.tar python tests/bench/starting.py

The upstream scheduler is measured only if AURORA names an archive of it. About four minutes.
"""

import json
import os
import statistics
import sys
import tempfile
from pathlib import Path
from typing import Any

import jinja2
import yaml

ROOT = Path(__file__).parents[2]
AURORA = ROOT / "embedded/aurora"
sys.path[:0] = [str(AURORA), str(AURORA / "tests")]

from _computer import install_programs
from _page import format_table, write_section
from conftest import Cluster, get, started, until
from served import ask
from test_security import certificates
from upstream import start_upstream

Task = dict[str, Any]

TIMES = 3
INSTANCES, WATCH = 10, 1
ROLE = "www-data"
JOBS = f"""
def make(name, cpu, **more):
    resources = Resources(cpu=cpu, ram=16 * MB, disk=8 * MB)
    task = SimpleTask("main", "exec sleep 9999 # {{{{version}}}}")(resources=resources)
    return Job(cluster="example", role="{ROLE}", environment="prod", name=name, task=task, **more)

one_by_one = UpdateConfig(batch_size=1, watch_secs={WATCH})
jobs = [
    make("ten", 0.05, service=True, instances={INSTANCES}, update_config=one_by_one),
    make("batch", 0.9, instances=20),
    make("shop", 0.9, service=True, tier="preferred"),
]
"""
HEAD = ("What", "Time", "Goal", "Result")
METHOD = f"""
- ZooKeeper, a master, an agent and the scheduler run on loopback. The times are from the scheduler's records, and each is the median of {TIMES} runs.
- The update has TLS and `watch_secs={WATCH}`. Its **floor** is the sum of those seconds and of the times
  in which the agent and the executors stop and start the tasks.
- The upstream scheduler has the role's flags. Its times are those in which a task is PENDING. It is measured only if `AURORA` names its archive.
"""


def run_client(cluster: Cluster, *words: str, job: str, version: int = 0) -> None:
    (cluster.base / "jobs.aurora").write_text(JOBS)
    code, out, err = cluster.aurora(*words, f"example/{ROLE}/prod/{job}", "jobs.aurora", f"--bind=version={version}")
    if code:
        sys.exit(out + err)


def list_tasks(url: str, job: str, *statuses: str) -> list[Task]:
    query = {"role": ROLE, "environment": "prod", "jobName": job, "statuses": [*statuses]}
    return ask(url, "getTasksWithoutConfigs", query=query)["result"]["scheduleStatusResult"]["tasks"]


def wait_for_tasks(url: str, job: str, count: int) -> list[Task]:
    until(f"{count} tasks of {job} run", lambda: len(list_tasks(url, job, "RUNNING")) >= count, 600)
    return list_tasks(url, job, "RUNNING")


def kill_job(cluster: Cluster, job: str) -> None:
    code, out, err = cluster.aurora("job", "killall", "--no-batching", f"example/{ROLE}/prod/{job}")
    if code:
        sys.exit(out + err)


def measure_span(task: Task, first: str, last: str) -> float:
    times = {event["status"]: event["timestamp"] for event in task["taskEvents"]}
    return (times[last] - times[first]) / 1000


def time_updates(root: Path) -> list[tuple[float, float]]:
    """Return the seconds of each update, and of its floor."""
    figures = []
    with started(root, master=False) as cluster:
        cluster.environment |= certificates(cluster.base)
        cluster.start_master()
        cluster.start_agent()
        url = cluster.start_scheduler("scheduler", "127.0.0.11")
        until("it leads", lambda: get(f"{url}/leaderhealth")[0] == 200)
        run_client(cluster, "job", "create", job="ten")
        for version in range(1, TIMES + 1):
            old = {task["assignedTask"]["taskId"] for task in wait_for_tasks(url, "ten", INSTANCES)}
            run_client(cluster, "update", "start", "--wait", job="ten", version=version)
            floor = float(INSTANCES * WATCH)
            for task in list_tasks(url, "ten", "RUNNING", "KILLED"):
                if task["status"] == "RUNNING":
                    floor += measure_span(task, "ASSIGNED", "RUNNING")
                elif task["assignedTask"]["taskId"] in old:
                    floor += measure_span(task, "KILLING", "KILLED")
            found = ask(url, "getJobUpdateSummaries", jobUpdateQuery={"role": ROLE})["result"]
            state = found["getJobUpdateSummariesResult"]["updateSummaries"][0]["state"]
            figures.append(((state["lastModifiedTimestampMs"] - state["createdTimestampMs"]) / 1000, floor))
    return figures


def read_role_flags() -> list[str]:
    flags = yaml.safe_load((ROOT / "roles/aurora_scheduler/vars/main.yml").read_text())["__aurora_scheduler_java_flags"]
    return [f"-{name}={jinja2.Template(str(text)).render(aurora_scheduler_options={})}" for name, text in flags.items()]


def time_start(cluster: Cluster, url: str) -> float:
    """Return the seconds that the last instance has waited."""
    run_client(cluster, "job", "create", job="ten")
    tasks = wait_for_tasks(url, "ten", INSTANCES)
    kill_job(cluster, "ten")
    return max(measure_span(task, "PENDING", "ASSIGNED") for task in tasks)


def fill_agent(cluster: Cluster, url: str) -> None:
    quota = {"resources": [{"numCpus": 4.0}, {"ramMb": 1024}, {"diskMb": 1024}]}
    ask(url, "setQuota", ownerRole=ROLE, quota=quota)
    run_client(cluster, "job", "create", job="batch")


def time_preemption(cluster: Cluster, url: str) -> float:
    wait_for_tasks(url, "batch", 4)
    run_client(cluster, "job", "create", job="shop")
    [task] = wait_for_tasks(url, "shop", 1)
    if len(list_tasks(url, "batch", "RUNNING")) == 4:
        sys.exit("The production instance needed no preemption")
    kill_job(cluster, "shop")
    return measure_span(task, "PENDING", "ASSIGNED")


def time_upstream(root: Path, flags: list[str]) -> tuple[list[float], list[float]]:
    with started(root) as cluster:
        cluster.start_agent()
        url = start_upstream(cluster, *flags, "-thermos_executor_cpu=0.1", JAVA_HOME="/usr/lib/jvm/default-java")
        until("it holds an offer", lambda: json.loads(get(f"{url}/offers")[1]))
        starts = [time_start(cluster, url) for _time in range(TIMES)]
        fill_agent(cluster, url)
        return starts, [time_preemption(cluster, url) for _time in range(TIMES)]


def judge(figure: float, goal: float) -> str:
    return "met" if figure <= goal else "**missed**"


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="aurora-bench-") as name:
        os.chmod(name, 0o755)  # noqa: S103 - tasks run as another user
        root = install_programs(AURORA, Path(name))
        seconds, floor = sorted(time_updates(root))[TIMES // 2]
        figure = f"{seconds:.1f} s; ÷ its floor of {floor:.1f} s: {seconds / floor:.2f}"
        rows = [("Embedded: an update of ten instances, one at a time", figure, "≤ 1.3", judge(seconds / floor, 1.3))]
        if os.path.isfile(os.environ.get("AURORA", "")):
            start, room = map(statistics.median, time_upstream(root, read_role_flags()))
            for what, seconds, goal in (
                ("Upstream: the last of ten instances on one agent", start, 10),
                ("Upstream: a production instance gets room that batch tasks hold", room, 30),
            ):
                rows.append((what, f"{seconds:.1f} s", f"≤ {goal} s", judge(seconds, goal)))
    write_section("Starting tasks", __file__, f"{format_table(HEAD, rows)}\n{METHOD}")


if __name__ == "__main__":
    main()
