# SPDX-License-Identifier: GPL-3.0-or-later
"""The role's own values for flags of the upstream scheduler, beside those of the user."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.scheduler_flags import SPANS
from test_security import ROLES, value
from yaml import safe_load

QUICK = {
    "reconciliation_schedule_spread": "1mins",
    "offer_filter_duration": "0secs",
    "preemption_delay": "15secs",
    "preemption_slot_search_interval": "5secs",
    "preemption_slot_search_initial_delay": "10secs",
    "max_schedule_penalty": "5secs",
    "max_schedule_attempts_per_sec": 480,
}


def combine_flags(options: dict[str, str], java: bool = True) -> dict[str, object]:
    others = {"__aurora_scheduler_typed_flags": {}, "__aurora_scheduler_executor": {"thermos_executor_flags": ""}}
    given = {"aurora_scheduler_options": options, "__aurora_scheduler_is_java": java, "_common_secured": False}
    flags = value("aurora_scheduler", "__aurora_scheduler_flags | combine", **others, **given)
    del flags["thermos_executor_flags"]
    return flags


@pytest.mark.parametrize(
    ("options", "also"),
    [
        ({}, {}),
        ({"preemption_delay": "3mins", "offer_filter_duration": "1secs", "max_schedule_penalty": "2mins"}, {}),
        ({"min_offer_hold_time": "5secs"}, {"offer_filter_duration": "5secs"}),
        ({"min_offer_hold_time": "5secs", "offer_filter_duration": "0secs"}, {}),
        ({"initial_schedule_penalty": "10secs"}, {"max_schedule_penalty": "1mins"}),  # or it would not start
        ({"initial_schedule_penalty": "2secs", "max_schedule_penalty": "3secs"}, {}),
    ],
)
def test_the_values_of_the_user_win(options, also):
    assert combine_flags(options) == {**QUICK, **also, **options}


def test_the_embedded_scheduler_gets_none():
    assert combine_flags({}, java=False) == {}


def test_every_supported_release_has_these_flags():
    listed = (ROLES.parent / "plugins/plugin_utils/_preflight/flags/aurora_scheduler.yml").read_text()
    assert {*combine_flags({})} <= {*safe_load(listed)["aurora_scheduler"]} - {*SPANS}
