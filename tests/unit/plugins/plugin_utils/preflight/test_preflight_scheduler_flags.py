# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight checks the scheduler's flags against the release that a machine gets."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

OFFERS = {"offer_set_module": "io.github.aurora.scheduler.offers.HttpOfferSetModule"}
TIMEOUT, OLD_TIMEOUT = {**OFFERS, "http_offer_set_timeout": "1secs"}, {**OFFERS, "http_offer_set_timeout_ms": 100}


def archive(name: str) -> dict:
    return {"install_method": "archive", "archive_url": f"/srv/0.22.0/{name}"}


@pytest.mark.parametrize(
    ("source", "options", "problem"),
    [
        ({}, {"max_update_action_batch_size": 5}, ""),
        ({"release": "0.22.0"}, {**OFFERS, "http_offer_set_endpoint": "x"}, "needs release 0.24 or later"),
        ({}, {"webhook_config": "/etc/hook.json"}, "needs the upstream scheduler"),
        ({}, {"zk_in_proc": False}, ""),
        ({"release": "0.25.0"}, {"webhook_config": "/etc/hook.json"}, ""),
        ({"package_source": {"deb": "/srv/own.deb"}}, {"webhook_config": "/etc/hook.json"}, ""),
        (archive("mine.tar"), {"webhook_config": "/etc/hook.json"}, ""),
        ({"release": "0.25.0"}, {**OLD_TIMEOUT, "http_offer_set_endpoint": "x"}, ""),
        ({"release": "0.25.0"}, {"max_update_action_batch_size": 5}, "does not exist in release 0.25"),
        ({"release": "0.25.0"}, TIMEOUT, "needs release 0.26 or later"),
        ({"release": "0.25.0", "extra_flags": ["http_offer_set_timeout"]}, TIMEOUT, ""),
        ({"release": "0.27.0"}, TIMEOUT, ""),
        ({"release": "0.27.0"}, OLD_TIMEOUT, "use http_offer_set_timeout"),
        ({"release": "0.27.0"}, {**OFFERS, "http_offer_set_timeout": 100}, "expected a number with a unit"),
        ({"release": "0.27.0"}, {"http_offer_set_endpiont": "x"}, "did you mean http_offer_set_endpoint"),
        ({"release": "0.27.0"}, {"probabilistic_priority_assigner_exponent": 1.0}, "add 'task_assigner_modules: "),
        ({"package_version": "0.26.*"}, OLD_TIMEOUT, "does not exist in release 0.26"),
        (archive("aurora-scheduler-0.25.0.tar"), TIMEOUT, "needs release 0.26 or later"),
        (archive("aurora-scheduler-0.25.1-SNAPSHOT.tar"), TIMEOUT, ""),
        (archive("mine.tar"), {**TIMEOUT, **OLD_TIMEOUT}, ""),
        ({"install_method": "none"}, TIMEOUT, ""),
        *(({}, {"cron_timezone": zone}, "") for zone in ("Europe/Berlin", "US/Eastern", "UTC", "GMT-3:30")),
        *(({}, {"cron_timezone": zone}, "would run cron jobs by GMT") for zone in ("PST", "UTC+2", "europe/berlin")),
        ({"release": "0.25.0"}, {"cron_timezone": "PST"}, ""),
        ({"release": "0.25.0"}, {"cron_timezone": "America/New York"}, "did you mean America/New_York"),
    ],
)
def test_flags_follow_the_release(source, options, problem):
    problems = Problems(["a"])
    given = {f"aurora_scheduler_{name}": value for name, value in {**source, "options": options}.items()}
    variables.check_flags({"a": given}, {"aurora_scheduler": ["a"]}, roles.load_roles(), problems)
    assert [problem in line for line in problems.lines()] == ([True] if problem else []), problems.lines()
