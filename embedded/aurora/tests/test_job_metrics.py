# SPDX-License-Identifier: GPL-3.0-or-later
"""What the exporter of the role cluster_monitoring reads from the scheduler about single jobs."""

import importlib
import json
import sys
import time
from pathlib import Path

import pytest
from aurora import protocol
from test_calls import guarded  # noqa: F401 - a fixture
from test_quotas import make_cron, ok
from test_scheduler import end_penalty, report

ROOT = Path(__file__).parents[3]
NIGHT = make_cron()["key"]


@pytest.fixture
def metrics(monkeypatch, tmp_path):
    monkeypatch.setitem(sys.modules, "aurora_api", protocol)
    monkeypatch.syspath_prepend(ROOT / "plugins/module_utils/_look")
    monkeypatch.syspath_prepend(ROOT / "roles/cluster_monitoring/files")
    module = importlib.import_module("job_metrics")
    monkeypatch.setattr(module.fetch, "CREDENTIALS", tmp_path / "none")
    monkeypatch.setattr(module, "PATIENCE", 120)
    monkeypatch.setattr(module, "REST", 0)
    return module


@pytest.fixture
def read(server, metrics):
    """Return a function that gives the values of one metric by job."""

    def read_metric(wanted):
        metrics.read_crons.cache_clear()
        samples = [sample for sample in metrics.read_samples(f"{server.url}/api") if sample[0] == wanted]
        assert all(labels["role"] == "www-data" for _name, labels, _value in samples)
        return {labels["aurora_job"].rpartition("/")[2]: value for _name, labels, value in samples}

    return read_metric


def end_run(server, *states):
    """Start a run, and end its instances in these states."""
    time.sleep(0.002)  # events have milliseconds
    ok(server.call("startCronJob", job=NIGHT))
    server.turn()
    for task, state in zip(server.scheduler.tasks("RUNNING", job=NIGHT), states, strict=True):
        server.scheduler.update({"task_id": {"value": task["assignedTask"]["taskId"]}, "state": f"TASK_{state}"})


def test_waiting_and_crashing_tasks_are_counted_by_job(server, read):
    [(job, count)] = read("aurora_job_tasks_pending").items()
    assert (count, read("aurora_job_tasks_throttled")) == (1, {})
    server.turn()
    assert read("aurora_job_tasks_pending") == {}
    report(server.scheduler, "TASK_FAILED", "RUNNING")
    assert read("aurora_job_tasks_throttled") == {job: 1}
    assert read("aurora_cron_last_run_failed") == {}


def test_a_scheduler_that_does_not_lead_gives_no_samples(server, read):
    server.program.state = "STORAGE_PREPARED"
    assert read("aurora_job_tasks_pending") == {}


def test_the_exporter_logs_in_where_reading_needs_it(read, metrics, monkeypatch, request):
    monkeypatch.setenv("AURORA_READING", "closed")
    request.getfixturevalue("guarded")
    with pytest.raises(OSError, match="credentials"):
        read("aurora_job_tasks_pending")
    metrics.fetch.CREDENTIALS.write_text(json.dumps({"logins": [["sally", "apple"]]}))
    assert [*read("aurora_job_tasks_pending").values()] == [1]


def test_a_busy_scheduler_delays_no_scrape(server, read, metrics, monkeypatch):
    before = read("aurora_job_tasks_pending")
    server.turn()
    with server.scheduler.lock, monkeypatch.context() as hurry:
        hurry.setattr(metrics, "PATIENCE", 0.01)
        assert read("aurora_job_tasks_pending") == before != {}
    assert read("aurora_job_tasks_pending") == {}


def test_a_run_has_failed_until_each_instance_has_succeeded(server, read):
    ok(server.call("scheduleCronJob", description=make_cron(instances=2)))
    assert (read("aurora_cron_scheduled"), read("aurora_cron_last_run_failed")) == ({NIGHT["name"]: 1}, {})
    runs = [("FINISHED", "FAILED"), ("FAILED", "FINISHED"), ("FINISHED", "FINISHED"), ("FINISHED", "FAILED")]
    for states in runs:
        end_run(server, *states)
        assert read("aurora_cron_last_run_failed") == {NIGHT["name"]: "FAILED" in states}
    ok(server.call("startCronJob", job=NIGHT))
    server.turn()
    assert read("aurora_cron_last_run_failed") == {NIGHT["name"]: True}  # while the next run is active
    ok(server.call("scheduleCronJob", description=make_cron(instances=1)))
    assert read("aurora_cron_last_run_failed") == {NIGHT["name"]: False}
    ok(server.call("descheduleCronJob", job=NIGHT))
    assert read("aurora_cron_last_run_failed") == read("aurora_cron_scheduled") == {}


def test_a_failure_that_aurora_retries_is_no_failed_run(server, read):
    job = make_cron()
    ok(server.call("scheduleCronJob", description={**job, "taskConfig": {**job["taskConfig"], "maxTaskFailures": 2}}))
    end_run(server, "FAILED")
    assert read("aurora_cron_last_run_failed") == {}
    end_penalty(server.scheduler)
    server.turn()
    report(server.scheduler, "TASK_FAILED", "RUNNING")
    assert read("aurora_cron_last_run_failed") == {NIGHT["name"]: True}


@pytest.mark.parametrize(("call", "expected"), [("startCronJob", {NIGHT["name"]: True}), ("killTasks", {})])
def test_a_run_has_failed_if_the_next_run_kills_it_but_not_if_a_user_does(server, read, call, expected):
    ok(server.call("scheduleCronJob", description=make_cron()))
    ok(server.call("startCronJob", job=NIGHT))
    server.turn()
    ok(server.call(call, job=NIGHT))
    report(server.scheduler, "TASK_KILLED", "KILLING")
    server.turn()
    assert read("aurora_cron_last_run_failed") == expected


@pytest.mark.parametrize(("policy", "expected"), [("CANCEL_NEW", {NIGHT["name"]: True}), ("KILL_EXISTING", {})])
def test_a_run_that_nothing_kills_has_failed_after_a_day(server, read, metrics, monkeypatch, policy, expected):
    ok(server.call("scheduleCronJob", description={**make_cron(), "cronCollisionPolicy": policy}))
    ok(server.call("startCronJob", job=NIGHT))
    server.turn()
    assert read("aurora_cron_last_run_failed") == {}
    monkeypatch.setattr(metrics, "LONGEST_RUN", -1)
    assert read("aurora_cron_last_run_failed") == expected
