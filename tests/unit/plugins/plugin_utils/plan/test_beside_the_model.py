# SPDX-License-Identifier: GPL-3.0-or-later
"""The safety rules with what the model of an ensemble lacks: --limit without a dead machine, and expired certificates."""

from __future__ import annotations

import copy

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import member_steps, states
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.recovery_terms import Request
from ensembles.facts import observe
from ensembles.truth import ZOOKEEPER, make_world

GROUPS = {ZOOKEEPER: ["a", "b", "c"]}


def plan_last_server(kinds, limit="abc", expired=False):
    seen = observe(make_world(ZOOKEEPER, *kinds.split(), changed=True))[0]
    looks = {ZOOKEEPER: {host: copy.deepcopy(seen[host]) for host in limit}}
    for look in looks[ZOOKEEPER].values():
        for daemon in look["daemons"].values():
            daemon.update(differs={"/certificate": "content"}, expired=["/certificate"] if expired else [])
    rows = states.plan(looks, GROUPS)
    member_steps.finish_plan(rows, looks, GROUPS, Request())
    return rows[-1]


@pytest.mark.parametrize(
    ("kind", "limit", "asked"),
    [("other-history", "c", ["a", "b"]), ("stopped", "bc", []), ("runs", "c", []), ("gap", "c", [])],
)
def test_a_server_is_compared_with_an_unseen_majority_before_its_start(kind, limit, asked):
    assert plan_last_server(f"runs runs {kind}", limit).steps.compares_with == asked


@pytest.mark.parametrize(
    ("others", "loses"),
    [("runs-unlogged runs-unlogged", True), ("behind runs-unlogged", True), ("runs stopped", False)],
)
def test_the_advice_to_stop_a_server_names_a_possible_loss(others, loses):
    reason = plan_last_server(f"{others} runs-unlogged", expired=True).reason
    assert "systemctl stop zookeeper" in reason
    assert ("accept the loss" in reason) == loses
