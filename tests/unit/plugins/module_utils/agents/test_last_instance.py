# SPDX-License-Identifier: GPL-3.0-or-later
"""How a drain waits for routes, warns and stops."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._agents import last_instance
from ansible_collections.aurora.cluster.plugins.module_utils._agents.routes import Outlook

STARTING, READY = Outlook(True, ["instance 1 (STARTING)"], True, ("a",)), Outlook(False, [], False)
BROKEN, ALONE = STARTING._replace(wait=False), Outlook(True, [], False, ("a",))
LAST = "Draining a takes the last healthy instance of the route shop."


@pytest.mark.parametrize(
    ("looks", "given", "said"),
    [
        ([STARTING, last_instance._leader.Absent(), STARTING, READY], {}, ""),
        ([STARTING, BROKEN], {}, f"failed: {LAST} These instances do not answer"),
        ([BROKEN], {"overload": True}, f"{LAST} Its requests fail"),
        ([ALONE], {}, f"{LAST} Its requests fail"),
        ([STARTING], {"timeout": 0}, f"{LAST} Its requests fail"),
        ([ValueError("No balancer answers")], {}, "Cannot tell"),
        ([ValueError("No balancer answers"), READY], {"at_risk": True}, ""),
        ([ValueError("No balancer answers")], {"at_risk": True, "overload": True}, "Cannot tell"),
    ],
)
def test_drain_waits_while_there_is_hope(monkeypatch, looks, given, said):
    left, told = list(looks), []

    def look_ahead(_params, _waited):
        if isinstance(found := left.pop(0), Exception):
            raise found
        return [("shop", found)]

    monkeypatch.setattr(last_instance, "look_ahead", look_ahead)
    monkeypatch.setattr(last_instance, "PAUSE", 0)
    module = SimpleNamespace(
        params={"timeout": 600, "overload": False, "at_risk": False, **given}, check_mode=False, warn=told.append
    )
    module.fail_json = lambda msg: told.append(f"failed: {msg}")
    last_instance.prepare_drain(module)
    assert left == []
    assert told[0].startswith(said) if said else told == []
