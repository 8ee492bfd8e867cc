# SPDX-License-Identifier: GPL-3.0-or-later
"""A drain outlives the leader that it speaks to."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible import constants
from ansible_collections.aurora.cluster.plugins.action import agent_maintenance

NOBODY = {"failed": True, "msg": "No Aurora scheduler accepted drainHosts", "absent": True}
GOES_ON = {"left": {"a": ["web"]}, "changed": True}
HELD = {**GOES_ON, "held": ["web on a"]}


@pytest.fixture
def drain(monkeypatch: pytest.MonkeyPatch, tmp_path):
    """Run the action, whose module answers so, one after another; the last answer for good."""
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path))
    now = iter(range(0, 100000, 10))
    monkeypatch.setattr(agent_maintenance.time, "monotonic", lambda: next(now))
    monkeypatch.setattr(agent_maintenance.time, "sleep", lambda _seconds: None)
    monkeypatch.setattr(agent_maintenance.Action, "run", lambda _self, _tmp, _vars: {})

    def run(*answers: dict, **options: object) -> dict:
        left = list(answers)
        action = object.__new__(agent_maintenance.ActionModule)
        args = {"state": "drained", "agents": ["a"], "masters": [], **options}
        action._task = SimpleNamespace(args=args, check_mode=False)

        def execute(module_args: dict, **_more: object) -> dict:
            if module_args["state"] == "checked":
                return {"open": ["a"], "tasks": [], "failing": [], "connected": []}
            if left[0] is HELD and not module_args["overdue"]:  # a policy that is never met
                return dict(HELD)
            return dict(left.pop(0) if len(left) > 1 else left[0])

        action._execute_module = execute
        return action.run()

    return run


def test_another_leader_is_awaited(drain):
    done = drain(GOES_ON, NOBODY, NOBODY, {"left": {}, "changed": False})
    assert (done.get("failed"), done["changed"]) == (None, True)


def test_not_for_ever(drain):
    done = drain(GOES_ON, NOBODY)
    assert (done["failed"], done["msg"]) == (True, NOBODY["msg"])
    assert agent_maintenance.TAKING_OVER <= done["waited"] < 2 * agent_maintenance.TAKING_OVER


def test_a_refusal_ends_it_at_once(drain):
    done = drain({"failed": True, "msg": "no room", "absent": False}, GOES_ON)
    assert (done["failed"], done["msg"]) == (True, "no room")


def test_a_short_time_limit_does_not_fail_an_unknown_agent(drain):
    done = drain({"left": {}, "unknown": ["a"], "changed": False}, timeout=5)
    assert (done.get("failed"), done["unknown"]) == (None, ["a"])


def test_tasks_get_the_time_limit_again_after_their_policy_was_overridden(drain):
    done = drain(HELD, *[GOES_ON] * 20, {"left": {}})
    assert (done.get("failed"), done["overridden"]) == (None, ["web on a"])
    assert done["waited"] > 900


@pytest.mark.parametrize(("answer", "limit"), [(GOES_ON, 600), (HELD, 1200)])
def test_a_drain_that_never_ends_times_out(drain, answer, limit):
    done = drain(answer)
    assert done["msg"].startswith("Timed out")
    assert limit < done["waited"] < limit + 100
