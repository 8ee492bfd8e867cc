# SPDX-License-Identifier: GPL-3.0-or-later
"""A drain names the jobs that wait for an agent, and the tasks that leave files there."""

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._agents.job_data import (
    describe_crons,
    describe_drain,
    meets_constraints,
)

AGENTS = [
    {"hostname": host, "active": True, "attributes": {"host": host, "rack": rack}} for host, rack in ("ax", "bx", "cy")
]
LOOK = {"__agent": {"directories": {"/srv/shop": "shop", "/srv/blog": "blog"}}}


def make_task(constraints):
    listed = [
        {"name": name, "constraint": {"value": {"negated": text[0] == "!", "values": text.lstrip("!").split(",")}}}
        for name, text in constraints.items()
    ]
    config = {"job": {"role": "shop", "environment": "prod", "name": "db"}, "constraints": listed}
    return {"assignedTask": {"slaveHost": "a", "instanceId": 0, "task": config}}


@pytest.mark.parametrize(
    ("constraints", "leaving", "waits", "moves"),
    [
        ({}, "a", False, True),
        ({"host": "a"}, "a", True, False),
        ({"host": "!b", "rack": "x"}, "a", True, False),
        ({"rack": "x"}, "a", False, True),
        ({"rack": "x"}, "ab", True, True),
    ],
)
def test_a_job_waits_or_moves(constraints, leaving, waits, moves):
    look = {**LOOK, "used": ["/srv/shop", "/srv/blog"]}
    said = " ".join(describe_drain("a", [*leaving], [make_task(constraints)], AGENTS, look))
    assert ("returns: shop/prod/db." in said, "move: shop/prod/db/0." in said, "blog" in said) == (waits, moves, False)


def test_a_silent_agent_is_not_taken_for_empty():
    assert describe_drain("a", ["a"], [make_task({})], AGENTS, {**LOOK, "used": []}) == []
    assert "Any files in a:/srv/shop" in describe_drain("a", ["a"], [make_task({})], AGENTS, LOOK)[0]


@pytest.mark.parametrize(("constraints", "warnings"), [({"host": "a"}, 1), ({"host": "gone"}, 0), ({}, 0)])
def test_an_idle_cron_job_is_named_if_it_is_pinned(constraints, warnings):
    config = make_task(constraints)["assignedTask"]["task"]
    assert len(describe_crons("a", ["a"], [{"key": config["job"], "taskConfig": config}], AGENTS)) == warnings


@pytest.mark.parametrize(
    ("rack", "wanted", "matches"), [(2.0, "2", True), (2, "2.0", True), (2.5, "2", False), ("x,y", "x", False)]
)
def test_attributes_are_read_as_schedulers_read_them(rack, wanted, matches):
    config = make_task({"rack": wanted, "host": "a"})["assignedTask"]["task"]
    assert meets_constraints({"hostname": "a", "attributes": {"rack": rack}}, config) == matches
