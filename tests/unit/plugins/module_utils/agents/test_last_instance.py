# SPDX-License-Identifier: GPL-3.0-or-later
"""How a drain waits for routes, warns and stops."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._agents import last_instance
from ansible_collections.aurora.cluster.plugins.module_utils._agents.routes import Outlook

STARTING, READY = Outlook(True, ["instance 1 (STARTING)"], True), Outlook(False, [], False)
BROKEN, ALONE = STARTING._replace(wait=False), Outlook(True, [], False)


@pytest.mark.parametrize(
    ("looks", "given", "said"),
    [
        ([STARTING, last_instance._leader.Absent(), STARTING, READY], {}, ""),
        ([STARTING, BROKEN], {}, "failed: Last. These instances do not answer"),
        ([BROKEN], {"overload": True}, "Last. Its requests fail"),
        ([ALONE], {}, "Last. Its requests fail"),
        ([STARTING], {"timeout": 0}, "Last. Its requests fail"),
        ([ValueError("No balancer answers")], {}, "Cannot tell"),
    ],
)
def test_drain_waits_while_there_is_hope(monkeypatch, looks, given, said):
    left, told = list(looks), []

    def look_ahead(_params, _waited):
        if isinstance(found := left.pop(0), Exception):
            raise found
        return [("Last.", found)]

    monkeypatch.setattr(last_instance, "look_ahead", look_ahead)
    monkeypatch.setattr(last_instance, "PAUSE", 0)
    module = SimpleNamespace(params={"timeout": 600, "overload": False, **given}, check_mode=False, warn=told.append)
    module.fail_json = lambda msg: told.append(f"failed: {msg}")
    last_instance.prepare_drain(module)
    assert left == []
    assert told[0].startswith(said) if said else told == []
