# SPDX-License-Identifier: GPL-3.0-or-later
"""What the master's /state says about Aurora's framework and its launches."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import executor, framework

SCHEDULERS = [{"host": "One", "ports": [8081]}, {"host": "two", "hostname": "two.example.org", "ports": [8081]}]
NOT_LAUNCHED, CRASHED, KILLED = ["FAILED"], ["STARTING", "FAILED"], ["KILLED"]


def make(active, name="Aurora", host="one", port=8081, time=1, path=""):
    url = f"http://{host}:{port}{path}"
    return {"active": active, "name": name, "hostname": host, "webui_url": url, "tasks": [], "registered_time": time}


CASES = {
    "active": ([make(True)], [], "active"),
    "renamed": ([make(True, "mine", "two.example.org")], [], "active"),
    "under another host name": ([make(True, host="one.local")], [], "active"),
    "disconnected": ([make(False)], [], "inactive"),
    "not yet at a new master": ([], [], "inactive"),
    "only another one is at a new master": ([make(True, "marathon", port=8080)], [], "inactive"),
    "renamed under another host name": ([make(True, "mine", "one.local")], [], "unknown"),
    "embedded, renamed and removed": ([], [make(False, "mine", path="/scheduler")], "removed"),
    "removed": ([], [make(False)], "removed"),
    "removed beside others": ([make(True, "marathon", port=8080), make(True, host="x")], [make(False)], "removed"),
    "removed beside an earlier one": ([make(False)], [make(False, time=2)], "removed"),
    "an earlier one was removed": ([make(False, time=2)], [make(False)], "inactive"),
    "a stray one was removed": ([make(True)], [make(False, time=2)], "active"),
}


@pytest.mark.parametrize(("present", "completed", "verdict"), CASES.values(), ids=CASES)
def test_the_master_decides_whether_the_framework_is_active(present, completed, verdict):
    state = {"frameworks": present, "completed_frameworks": completed}
    assert framework.judge_framework(state, SCHEDULERS, lambda: sum(one["active"] for one in present)) == verdict


def test_a_framework_that_the_master_counts_but_hides_is_unknown():
    state = {"frameworks": [make(True, "marathon", port=8080)]}
    assert framework.judge_framework(state, SCHEDULERS, lambda: 2) == "unknown"


@pytest.mark.parametrize(
    ("launches", "now", "is_named"),
    [
        ([CRASHED, *[NOT_LAUNCHED] * 3, KILLED, []], 60, True),
        ([NOT_LAUNCHED] * 2, 60, False),
        ([NOT_LAUNCHED] * 3, 3600, False),
        ([*[NOT_LAUNCHED] * 3, ["STARTING"]], 60, False),
        ([CRASHED] * 9, 60, False),
    ],
    ids=["failing", "too few", "long ago", "mended", "a broken job"],
)
def test_an_agent_is_named_only_if_its_executors_do_not_start(launches, now, is_named):
    tasks = []
    for time, states in enumerate(launches):
        statuses = [{"state": f"TASK_{state}", "timestamp": time} for state in states]
        tasks.insert(0, {"slave_id": "1", "name": "www/prod/shop", "statuses": statuses})
    state = {"slaves": [{"id": "1", "hostname": "one"}, {"id": "2", "hostname": "two"}]}
    warnings = framework.describe_failed_launches(state, {"tasks": [], "completed_tasks": tasks}, now)
    assert [" on one " in warning for warning in warnings] == [True] * is_named


def test_only_an_executor_with_a_path_can_be_missing(tmp_path):
    (tmp_path / "link").symlink_to("gone")
    paths = (str(tmp_path / "link"), __file__, "hdfs:///executor.pex", "")
    assert [bool(executor.find_missing_executor(path)) for path in paths] == [True, False, False, False]


@pytest.mark.parametrize(
    ("claimed", "unreachable", "awaited", "running", "is_stale"),
    [(4, 0, 0, 1, True), (2, 0, 0, 1, False), (4, 3, 0, 1, False), (4, 0, 1, 1, False), (4, 0, 0, 4, False)],
    ids=["ended unnoticed", "one has just ended", "on a silent agent", "a new master", "hidden by ACLs"],
)
def test_the_tasks_that_the_scheduler_calls_running_must_exist(claimed, unreachable, awaited, running, is_stale):
    aurora = {"tasks": [{"state": "TASK_RUNNING"}], "unreachable_tasks": [{}] * unreachable}
    state = {"frameworks": [aurora], "recovered_slaves": [{}] * awaited}
    assert framework.is_stale(state, aurora, claimed, lambda: running) == is_stale


@pytest.mark.parametrize(
    ("awaited", "waited", "claimed", "running", "named"),
    [
        pytest.param("a", 5, 3, 1, "a", id="the machine has registered anew"),
        pytest.param("b", 121, 3, 1, "b", id="the agent stays away"),
        pytest.param("b", 119, 3, 1, "", id="an ordinary election"),
        pytest.param("ab", 5, 3, 1, "", id="the tasks may be on the agent that returns"),
        pytest.param("a", 500, 1, 1, "", id="the agent had no task"),
        pytest.param("a", 500, 3, 3, "", id="hidden by ACLs"),
        pytest.param("", 500, 3, 1, "", id="no agent is awaited"),
    ],
)
def test_an_awaited_agent_counts_only_if_it_is_overdue_and_tasks_are_lacking(awaited, waited, claimed, running, named):
    aurora = {"tasks": [{"state": "TASK_RUNNING"}]}
    recovered = [{"hostname": name, "id": "S0"} for name in awaited]
    state = {"frameworks": [aurora], "slaves": [{"hostname": "a"}], "recovered_slaves": recovered, "elected_time": 1000}
    found = framework.list_overdue_agents(state, aurora, claimed, lambda: running, 1000 + waited)
    assert found == [{"name": name, "id": "S0", "lacking": 2} for name in named]
