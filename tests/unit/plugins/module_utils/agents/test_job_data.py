# SPDX-License-Identifier: GPL-3.0-or-later
"""A drain names the jobs that wait for an agent, and the tasks that leave files there."""

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._agents.job_data import (
    describe_crons,
    describe_pinned,
    judge_files,
    meets_constraints,
)

AGENTS = [
    {"hostname": host, "active": True, "attributes": {"host": host, "rack": rack}} for host, rack in ("ax", "bx", "cy")
]
LOOK = {"__agent": {"agent": "a", "directories": {"/srv/shop": "shop", "/srv/blog": "blog"}, "files_may_stay": []}}
LOCAL = {**LOOK, "used": ["/srv/shop", "/srv/blog"], "local": ["/srv/shop", "/srv/blog"]}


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
    tasks = [make_task(constraints)]
    said = " ".join(describe_pinned("a", [*leaving], tasks, AGENTS) + judge_files(look, tasks, [], AGENTS)[0])
    assert ("returns: shop/prod/db." in said, "move: shop/prod/db/0." in said, "blog" in said) == (waits, moves, False)


def test_a_silent_agent_is_not_taken_for_empty():
    assert judge_files({**LOOK, "used": []}, [make_task({})], [], AGENTS) == ([], [])
    [warning], refusals = judge_files(LOOK, [make_task({})], [], AGENTS)
    assert ("Any files in a:/srv/shop" in warning, refusals) == (True, [])


def test_local_files_stop_the_drain_with_both_remedies():
    warnings, [refusal] = judge_files(LOCAL, [make_task({})], [], AGENTS)
    assert warnings == []
    assert refusal == (
        "The files in a:/srv/shop stay behind when these tasks move: shop/prod/db/0. If a job uses the files, pin it with "
        'constraints={"host": "a"}. Otherwise, set files_may_stay: true in aurora_cluster_job_roles.shop.'
    )


@pytest.mark.parametrize(
    ("role", "constraints", "stops"),
    [
        ("shop", {"host": "a"}, False),
        ("shop", {"host": "b"}, True),
        ("shop", {"host": "gone"}, True),
        ("shop", {"rack": "x"}, True),
        ("blog", {"host": "a"}, True),
    ],
)
def test_only_a_job_of_the_role_that_is_pinned_here_explains_the_files(role, constraints, stops):
    config = make_task(constraints)["assignedTask"]["task"]
    config["job"]["role"] = role
    warnings, refusals = judge_files(LOCAL, [make_task({})], [{"taskConfig": config}], AGENTS)
    assert (len(warnings), len(refusals)) == (not stops, stops)


def test_files_that_may_stay_only_warn():
    look = {**LOCAL, "__agent": {**LOOK["__agent"], "files_may_stay": ["shop"]}}
    assert [*map(len, judge_files(look, [make_task({})], [], AGENTS))] == [1, 0]


def test_the_only_agent_keeps_its_tasks():
    assert judge_files(LOCAL, [make_task({})], [], AGENTS[:1]) == ([], [])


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
