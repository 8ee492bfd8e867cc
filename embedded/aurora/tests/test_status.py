# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job status`, against a scheduler in memory that serves on loopback."""

import json
import socket
import sys
import threading

import pytest
from aurora.client.commands import health
from aurora.common import reasons, web
from aurora.common.copies import MARK
from served import JOB, TASK

PROD = "example/www-data/prod"


@pytest.fixture
def status(aurora, server, tmp_path, monkeypatch, capsys):
    def run(*words):
        monkeypatch.setattr(sys, "argv", ["aurora", "job", "status", *words])
        try:
            aurora.commands.main()
        except SystemExit as end:
            return end.code, *capsys.readouterr()
        return 0, *capsys.readouterr()

    def name_observers(ports):
        observers = {host: f"http://127.0.0.1:{port}" for host, port in ports.items()}
        entry = {"name": "example", "scheduler_uri": server.url, "observers": observers}
        (tmp_path / "clusters.json").write_text(json.dumps([entry]))

    run.name_observers = name_observers
    name_observers({"h1": server.server.server_port})  # which has no /j
    monkeypatch.setenv("AURORA_CONFIG_ROOT", str(tmp_path))
    monkeypatch.setenv("HOME", str(tmp_path))
    return run


def run_to_end(server, name, state, **config):
    key = {**TASK["job"], "name": name}
    job = {"key": key, "taskConfig": {**TASK, "job": key, "isService": False, **config}, "instanceCount": 1}
    assert server.call("createJob", description=job)["responseCode"] == "OK"
    server.turn(1)
    (task,) = server.scheduler.tasks("RUNNING", job=key)
    if state == "KILLED":
        server.call("killTasks", job=key)
    with server.scheduler.changing():
        server.scheduler.update({"task_id": {"value": task["assignedTask"]["taskId"]}, "state": f"TASK_{state}"})
    return server.scheduler.store.tasks[task["assignedTask"]["taskId"]]


def read_rows(text):
    return [line.removeprefix(f"{PROD}/").split() for line in text.splitlines()[1:]]


def test_a_pattern_selects_ended_one_off_jobs_but_no_copies(status, server):
    run_to_end(server, "broken", "FAILED")
    run_to_end(server, "done", "FINISHED")
    run_to_end(server, "retired", "KILLED", isService=True)
    run_to_end(server, "hello.run-1", "FINISHED", metadata=[{"key": MARK, "value": "hello"}])
    for pattern in ("example/www-data", "example", "example/*/prod"):
        rows = [row[:2] for row in read_rows(status(pattern, "--brief")[1])]
        assert rows == [["broken/0", "FAILED"], ["done/0", "FINISHED"], ["hello/0", "RUNNING"]]
    assert "name: broken, instance: 0, status: FAILED" in status(f"{PROD}/br*")[1]
    assert {row[0] for row in read_rows(status(PROD, "--history")[1])} == {"broken/0", "done/0", "hello/0", "retired/0"}
    assert [job["job"] for job in json.loads(status(PROD, "--write-json")[1])] == [f"{PROD}/hello"]
    assert status(f"{PROD}/hello.run-1", "--brief")[0] == 0


def test_history_has_each_task_in_the_order_of_the_starts(status, server):
    names = []
    server.scheduler.flags.history_prune_threshold = float("inf")
    for state, start, seconds in (("FINISHED", 1_700_086_400, 90_061), ("FAILED", 1_700_000_000, 5)):
        task = run_to_end(server, "night", state)
        names.append(task["assignedTask"]["taskId"])
        for event, offset in zip(task["taskEvents"], (-600, 0, 1, seconds), strict=True):
            event["timestamp"] = (start + offset) * 1000
    code, out, err = status(f"{PROD}/night", "--history")
    assert (code, read_rows(out)) == (
        0,
        [
            ["night/0", "2023-11-14T22:13:20", "0:00:05", "FAILED", names[1]],
            ["night/0", "2023-11-15T22:13:20", "25:01:01", "FINISHED", names[0]],
        ],
    )
    assert "remembers ended tasks back to 2023-11-14T22:13:25 UTC" in err


def test_history_of_a_task_that_waits(status):
    _code, out, err = status(f"{PROD}/hello", "--history")
    assert (read_rows(out)[0][:4], "remembers no ended task" in err) == (["hello/0", "-", "-", "PENDING"], True)
    assert status(PROD, "--history", "--write-json") == (6, "", "--history and --write-json cannot be combined\n")


FAILING = {"state": "failing", "since": 1_700_000_000, "checked": 1_700_000_050, "result": "HTTP 503 'locked'"}


@pytest.fixture
def observer(status, server):
    """The job `web` runs on h0 to h2. One observer serves them all, and answers when `gate` lets it."""

    class Handler(web.Handler):
        def get_j(self, _parts):
            served.asked.append(name := self.path.rpartition("=")[2])
            served.gate()
            self.send_json({name: served.check})

    server.call("createJob", description=JOB)
    server.turn(1)
    for task in server.scheduler.tasks("RUNNING", job=JOB["key"]):
        task["assignedTask"]["slaveHost"] = f"h{task['assignedTask']['instanceId']}"
        task["taskEvents"][-1]["message"] = reasons.HEALTHY
    with web.Server(("127.0.0.1", 0), Handler) as served:
        served.asked, served.gate, served.check = [], lambda: None, FAILING
        threading.Thread(target=served.serve_forever, args=[0.01], daemon=True).start()
        status.name_observers(dict.fromkeys(("h0", "h1", "h2"), served.server_port))
        yield served
        served.shutdown()


def test_observers_are_asked_side_by_side(status, observer, monkeypatch):
    monkeypatch.setattr(health, "PATIENCE", 50)
    observer.gate = threading.Barrier(3, timeout=40).wait
    said = "failing since 2023-11-14T22:13:20: HTTP 503 'locked'"
    assert status(f"{PROD}/web")[1].count(f"health check: {said}\n") == 3
    assert status(f"{PROD}/web", "--brief")[1].count(f"Health check {said}.\n") == 3
    (job,) = json.loads(status(f"{PROD}/web", "--write-json", "--health")[1])
    assert [task["health"] for task in job["active"]] == [FAILING] * 3


def test_observers_are_not_asked_for_several_jobs_or_unasked_json_or_a_job_without_a_check(status, observer, server):
    assert status(PROD, "--brief")[1].count("Task was healthy at its start.") == 3
    assert '"health"' not in status(f"{PROD}/web", "--write-json")[1]
    assert status(PROD, "--write-json", "--health")[0] == 6
    for task in server.scheduler.tasks("RUNNING"):
        task["taskEvents"][-1]["message"] = reasons.UNCHECKED
    assert "health check:" not in status(f"{PROD}/web")[1]
    assert observer.asked == []


def test_silence_and_older_agents_mean_unknown(status, observer, server, monkeypatch):
    monkeypatch.setattr(health, "PATIENCE", 0.3)
    observer.check = None  # an older executor
    with socket.create_server(("127.0.0.1", 0)) as silent:
        ports = {"h0": observer.server_port, "h1": server.server.server_port, "h2": silent.getsockname()[1]}
        status.name_observers(ports)
        code, out, err = status(f"{PROD}/web", "--brief")
    assert (code, out.count("Health check unknown: "), "healthy" in out, err) == (0, 3, False, "")


def test_a_lookup_that_hangs_does_not_delay_the_command(status, observer, monkeypatch):
    monkeypatch.setattr(health, "PATIENCE", 0.1)
    over = threading.Event()
    monkeypatch.setattr(health, "ask_agent", lambda *_arguments: over.wait() and {})
    assert status(f"{PROD}/web")[1].count("unknown: The observer did not respond within 0.1 s") == 3
    over.set()
