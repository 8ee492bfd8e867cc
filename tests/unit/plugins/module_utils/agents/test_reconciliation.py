# SPDX-License-Identifier: GPL-3.0-or-later
"""After a restore Aurora is made to see at once which tasks are gone, and everybody waits until others run in their places."""

from __future__ import annotations

import itertools

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _leader as leader
from ansible_collections.aurora.cluster.plugins.module_utils._agents import maintenance, reconciliation
from ansible_collections.aurora.cluster.plugins.modules import aurora_reconciliation

SCHEDULERS = [{"host": "one", "ports": [8081]}, {"host": "two", "ports": [8081]}]


def task(number: str, status: str, instance: int = 0) -> dict:
    job = {"role": "www-data", "environment": "prod", "name": "web"}
    return {"status": status, "assignedTask": {"taskId": number, "instanceId": instance, "task": {"job": job}}}


@pytest.fixture
def cluster(monkeypatch):
    """Two schedulers, of which the second leads, and a master; both go on with each comparison. Returns the calls that were made."""
    calls: list[str] = []
    times = {
        "tasks": [[task("a", "RUNNING"), task("b", "RUNNING", 1)], [task("a", "RUNNING"), task("c", "PENDING", 1)]],
        "there": ["a", "a"],
    }

    def ask(host, _port, call, _arguments, _proxy_port):
        if host == "one":
            raise leader.Absent("one:8081 is not the leader")
        calls.append(call)
        if call == "getPendingReason":
            return {"reasons": [{"taskId": "c", "reason": "Insufficient: CPU"}]}
        if call == "triggerExplicitTaskReconciliation":
            times["tasks"].pop(0)
            return {}
        return {"tasks": times["tasks"][0]}

    class Mesos:
        def __init__(self, _masters):
            pass

        def state(self):
            tasks = [{"id": number, "state": "TASK_RUNNING"} for number in times["there"]]
            return {"frameworks": [{"tasks": tasks}]}

    monkeypatch.setattr(leader, "ask", ask)
    monkeypatch.setattr(maintenance, "Mesos", Mesos)
    clock = itertools.count()
    monkeypatch.setattr(aurora_reconciliation.time, "monotonic", lambda: float(next(clock)))
    monkeypatch.setattr(aurora_reconciliation.time, "sleep", lambda _seconds: None)
    return calls, times


def wait(timeout: float) -> dict:
    return aurora_reconciliation.wait(leader.Leader(SCHEDULERS, 0), [], timeout, set())


def test_what_is_lost_is_found_and_told_with_the_reason_that_it_waits_for(cluster):
    calls, _times = cluster
    done = wait(10)
    assert (done["tasks"], done["waiting"]) == (2, ["www-data/prod/web 1 (PENDING: Insufficient: CPU)"])
    assert calls.count("triggerExplicitTaskReconciliation") == 1


def test_it_ends_when_all_run(cluster):
    calls, times = cluster
    times["there"] = ["a", "b"]
    assert wait(10)["waiting"] == []
    assert calls == ["getTasksWithoutConfigs"]


def test_without_time_nothing_is_compared(cluster):
    calls, _times = cluster
    assert wait(0)["waiting"] == ["www-data/prod/web 1 (lost, but Aurora still reports it as running)"]
    assert "triggerExplicitTaskReconciliation" not in calls


def test_nobody_who_leads_is_an_error_when_the_time_is_up(cluster):
    with pytest.raises(leader.Absent, match=r"No leading Aurora scheduler found\. one:8081 is not the leader"):
        aurora_reconciliation.wait(leader.Leader(SCHEDULERS[:1], 0), [], 10, set())


def test_jobs_are_counted_whose_tasks_have_not_all_ended():
    """getRoleSummary counts the others too, so a restore of three jobs told of twelve."""
    keys = [("ann", "prod", "web"), ("ann", "prod", "report"), ("ann", "prod", "report"), ("bob", "test", "web")]
    configs = [{"key": dict(zip(("role", "environment", "name"), key, strict=False))} for key in keys]

    class Leader:
        def call(self, call: str) -> dict:
            return {"getJobs": {"configs": configs}}[call]

    assert reconciliation.jobs(Leader()) == {"ann": 2, "bob": 1}


def test_agents_that_are_lost_are_waited_for_until_the_master_gives_them_up(cluster):
    """On new machines after a restore: until then Mesos tells nothing of the tasks, and Aurora takes them for running."""
    calls, times = cluster
    times["tasks"] = [[task("a", "RUNNING"), task("b", "RUNNING", 1)]] * 40 + [[task("d", "RUNNING")]]
    times["there"] = ["d"]
    done = wait(30)
    assert (done["tasks"], done["waiting"]) == (1, [])
    assert 30 < done["waited"] <= 660
    assert calls.count("triggerExplicitTaskReconciliation") == 40


@pytest.mark.parametrize(("flag", "seconds"), [("10mins", 600), ("90secs", 90), ("1.5hrs", 5400), ("", 600)])
def test_when_the_master_gives_agents_up(flag, seconds):
    assert reconciliation.gives_up_after({"flags": {"agent_reregister_timeout": flag} if flag else {}}) == seconds
