# SPDX-License-Identifier: GPL-3.0-or-later
"""A drain takes its settings from the drained agents, wherever it runs."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.drain_settings import choose_settings

USUAL = {"timeout": 600, "wait": 300, "strict_sla": False, "overload": False}
HOSTVARS = {
    "master": {},
    "a": {"mesos_slave_drain_timeout": "30", "mesos_slave_drain_overload": "yes", "mesos_slave_hostname": "a.example"},
    "b": {"mesos_slave_drain_strict_sla": "yes"},
    "c": {"mesos_slave_drain_wait": "0"},
}


@pytest.mark.parametrize(
    ("agents", "own", "chosen"),
    [
        (["a.example"], {}, {"timeout": 30, "overload": True}),
        (["a.example", "b"], {}, {"strict_sla": True}),
        (["b"], {"timeout": 5}, {"timeout": 5, "strict_sla": True}),
        (["a.example"], {"timeout": 5}, {"timeout": 5, "overload": True}),
        (["c"], {}, {"wait": 0}),
        (["b", "c"], {}, {"strict_sla": True}),
        (["foreign"], {}, {}),
    ],
)
def test_the_agents_values_count_unless_the_play_sets_one(agents, own, chosen):
    assert choose_settings({**USUAL, **own}, "master", agents, ["a", "b", "c"], HOSTVARS) == {**USUAL, **chosen}
