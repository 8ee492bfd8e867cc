# SPDX-License-Identifier: GPL-3.0-or-later
"""The scenario's machines, its tasks, and figures of each operation, which are printed in the end."""

from __future__ import annotations

import contextlib
import json
import threading
import time
import urllib.error
import urllib.request
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

import pytest
from scenario import ROOT, Scenario
from team_week import VARIABLES
from web_clients import lose_no_request

CLUSTER = Scenario("mol-aurora", Path(__file__).parents[1] / "inventory.yml")
NAMES = ["one", "two", "three"]
JOB = "example/www-data/prod/six"
COUNT = 6
FIGURES: list[tuple[str, ...]] = [("OPERATION", "TOOK", "WITHOUT A LEADER", "TASKS LOST", "ALL RAN AFTER")]
REQUESTS: list[str] = []
WITH_POLICY = """
jobs = [Service(
    cluster='example', role='www-data', environment='prod', name='shop', instances=2, constraints={'host': 'limit:1'},
    sla_policy=CountSlaPolicy(count=1, duration_secs=%d),
    task=Task(processes=[Process(name='wait', cmdline='exec sleep 100000')], resources=Resources(cpu=0.1, ram=16*MB, disk=16*MB)))]
"""


def ask_leader_health(name: str, timeout: int) -> int | None:
    """Return 200 for the leader and 503 for a scheduler that follows it. This needs no login."""
    try:
        with urllib.request.urlopen(f"http://{CLUSTER.addresses[name]}:8081/leaderhealth", timeout=timeout) as answer:
            return answer.status
    except urllib.error.HTTPError as error:
        return error.code
    except OSError:
        return None


def leads(name: str) -> bool:
    return ask_leader_health(name, 2) == 200


def wait_for_all_schedulers() -> None:
    deadline = time.monotonic() + 600
    while (found := Counter(ask_leader_health(name, 60) for name in NAMES)) != {200: 1, 503: 2}:
        assert time.monotonic() < deadline, found
        time.sleep(1)


def leader() -> str:
    deadline = time.monotonic() + 300
    while not (leading := [name for name in NAMES if leads(name)]):
        assert time.monotonic() < deadline, "no scheduler leads"
        time.sleep(1)
    return leading[0]


def tasks(key: str = JOB) -> tuple[dict[str, dict], Counter]:
    """The tasks that run, by their ids, and the states of those that have ended."""
    said = CLUSTER.machine("one").run(f"aurora job status --write-json {key}")
    [job] = json.loads(said.stdout) if said.rc == 0 else [{"active": [], "inactive": []}]
    running = {
        one["assignedTask"]["taskId"]: one["assignedTask"] for one in job["active"] if one["status"] == "RUNNING"
    }
    return running, Counter(one["status"] for one in job["inactive"])


def all_running(key: str = JOB, count: int = COUNT) -> dict[str, dict]:
    """The job's tasks, awaited."""
    deadline = time.monotonic() + 600
    while len((now := tasks(key))[0]) < count:
        assert time.monotonic() < deadline, now
        time.sleep(1)
    return now[0]


class Watch(threading.Thread):
    """Notes the longest time in which no scheduler led."""

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self.over, self.longest = threading.Event(), 0.0

    def run(self) -> None:
        led = time.monotonic()
        while not self.over.wait(0.5):
            if any(map(leads, NAMES)):
                led = time.monotonic()
            self.longest = max(self.longest, time.monotonic() - led)


class Operation:
    """What an operation did to leadership and tasks, as a context."""

    def __init__(self, name: str) -> None:
        self.name, self.watch = name, Watch()

    def __enter__(self) -> Operation:
        self.before, ended = all_running(), tasks()[1]
        self.lost_before = ended["LOST"] + ended["FAILED"]
        self.watch.start()
        self.began = time.monotonic()
        return self

    def __exit__(self, kind: object, *_more: object) -> None:
        done = time.monotonic()
        try:
            if kind is None:
                self.after = all_running()
                ended = tasks()[1]
                self.lost = ended["LOST"] + ended["FAILED"] - self.lost_before
                self.waited = time.monotonic() - done
                figures = (
                    f"{done - self.began:.0f} s",
                    f"{self.watch.longest:.0f} s",
                    str(self.lost),
                    f"{self.waited:.0f} s",
                )
                FIGURES.append((self.name, *figures))
        finally:
            self.watch.over.set()
            self.watch.join()


@contextlib.contextmanager
def run_job(name: str, text: str, count: int) -> Iterator[dict[str, dict]]:
    """Create a job, wait until `count` of its tasks run, and kill it in the end."""
    one, key = CLUSTER.machine("one"), f"example/www-data/prod/{name}"
    one.check_output(f"printf %%s %s >{name}.aurora && aurora job create {key} {name}.aurora", text)
    try:
        yield all_running(key, count)
    finally:
        one.check_output(f"aurora job killall --no-batching {key}")


@contextlib.contextmanager
def load_route(operation: str) -> Iterator[None]:
    """Run hello_web behind the balancer. No request and no task of it may be lost."""
    with run_job("hello_web", (ROOT / "playbooks/files/hello_web.aurora").read_text(), 2) as before:
        with lose_no_request(CLUSTER.addresses["one"]) as answers:
            yield
        assert all_running("example/www-data/prod/hello_web", 2).keys() == before.keys()
    REQUESTS.append(f"{operation}: all {answers.total()} requests were answered")


def play(playbook: str, **variables: object) -> str:
    """Run a playbook of the collection, which has to succeed. Returns all that it said, on one line."""
    confirmed = {"aurora_cluster_confirm": "example", **variables}
    run = CLUSTER.play(f"playbooks/{playbook}.yml", variables=confirmed, timeout=3600)
    assert run.status == 0, run.said
    return run.words


@pytest.fixture(scope="module")
def secured(tmp_path_factory) -> dict[str, object]:
    return {
        **VARIABLES,
        "aurora_cluster_security": "tls",
        "aurora_cluster_secrets_directory": str(tmp_path_factory.getbasetemp() / "secrets"),
    }


@pytest.fixture
def security(secured) -> dict[str, str]:
    """The variables that the cluster runs with, so that the last tests also pass if the earlier ones are not selected."""
    return secured if Path(secured["aurora_cluster_secrets_directory"]).exists() else {}


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    widths = [max(map(len, column)) for column in zip(*FIGURES, strict=True)]
    for row in FIGURES:
        terminalreporter.write_line("  ".join(word.ljust(width) for word, width in zip(row, widths, strict=True)))
    for line in REQUESTS:
        terminalreporter.write_line(line)
