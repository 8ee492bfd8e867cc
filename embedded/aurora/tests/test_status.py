# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job status`, against a scheduler in memory that serves on loopback."""

import json
import sys

import pytest
from aurora.client.copies import MARK
from served import TASK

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

    (tmp_path / "clusters.json").write_text(json.dumps([{"name": "example", "scheduler_uri": server.url}]))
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
