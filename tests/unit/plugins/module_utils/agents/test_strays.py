# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore ends the tasks that Aurora has forgotten, and no tasks of other frameworks."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._agents import strays

WANTED = [{"assignedTask": {"taskId": "known"}}]


def framework(*tasks, name="Aurora", hostname="one", active=False, executor="thermos-"):
    tasks = [{"id": task, "executor_id": executor + task} for task in tasks]
    return {"id": tasks[0]["id"], "name": name, "hostname": hostname, "active": active, "tasks": tasks}


@pytest.mark.parametrize(("connected", "removed"), [(True, ["former"]), (False, [])])
def test_only_the_own_schedulers_tasks_are_ended(monkeypatch, connected, removed):
    ours = [framework("known", "late", active=connected), framework("former")]
    theirs = [framework("spark", name="Spark", executor=""), framework("neighbour", hostname="elsewhere")]
    state, leader, fetch = {"frameworks": ours + theirs}, Mock(), Mock()
    monkeypatch.setattr(strays, "fetch_json", fetch)
    found = strays.list_strays(state, ["one"], WANTED)
    assert found == ["former", "late"]
    strays.end_strays(leader, Mock(), state, ["one"], found)
    leader.call.assert_called_once_with("triggerImplicitTaskReconciliation")
    assert [call.kwargs["post"]["teardown"]["framework_id"]["value"] for call in fetch.call_args_list] == removed
