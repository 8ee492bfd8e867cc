# SPDX-License-Identifier: GPL-3.0-or-later
"""Which members change together, in which sequence the others follow, and which hosts a play gets."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import planned_hosts, rows
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import PLAN
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rollout import find_phase, list_batches
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import Row
from members import member


def show(component, modes):
    return {
        host: {"ansible_facts": {f"aurora_cluster_{component}": member(component, mode)}}
        for host, mode in modes.items()
    }


def test_each_change_has_a_phase():
    """Otherwise the plan would announce a change, and the run would succeed without it. Only resize.yml removes members."""
    kinds = [value for name, value in vars(rows).items() if name.startswith("TURN_")]
    assert [kind for kind in kinds if not find_phase(Row("zookeeper", "a", turn=kind))] == [rows.TURN_LEAVE]


@pytest.mark.parametrize(
    ("needs", "sequence"), [([], ["new", "a", "b", "leader"]), (["b", "leader"], ["a", "b", "leader", "new"])]
)
def test_the_leader_comes_after_its_followers_and_newcomers_last_only_where_they_are_not_counted(needs, sequence):
    kinds = {"new": "join", "a": "roll", "leader": "roll", "b": "roll", "down": "start", "same": ""}
    planned = [Row("zookeeper", host, "restart", turn=kind, needs=needs) for host, kind in kinds.items()]
    hostvars = show("zookeeper", {host: "leader" if host == "leader" else "follower" for host in kinds})
    assert list_batches(planned, hostvars) == [[host] for host in sequence]


@pytest.mark.parametrize(("state", "batches"), [("new", []), ("start", [["a"], ["b"]]), ("restart", [["a"], ["b"]])])
def test_deployed_balancers_change_one_at_a_time_even_if_they_are_not_healthy(state, batches):
    planned = [Row("cluster_balancer", host, state, turn="start") for host in "ab"]
    assert list_batches(planned, {"a": {}, "b": {}}) == batches


@pytest.mark.parametrize(("serial", "sizes"), [([1, "25%"], [1, 2, 2, 2, 1]), ("5", [5, 3]), ("1%", [1] * 8)])
def test_agents_roll_in_the_same_batches_in_a_playbook_and_in_a_user_s_play(serial, sizes):
    kinds = {"down": "start", **dict.fromkeys("abcdefgh", "roll"), "route": "write", "same": "", "other": "renew"}
    planned = [Row("mesos_slave", host, turn=kind) for host, kind in kinds.items()]
    batches = list_batches(planned[:-1], show("mesos_slave", dict.fromkeys(kinds, "agent")), serial)
    assert [len(batch) for batch in batches] == sizes

    groups, plan = {"mesos_slave": list(kinds)}, {"rows": [row.as_fact() for row in planned]}
    hostvars = {host: {PLAN: plan, "mesos_slave_serial": serial} for host in kinds}
    assert planned_hosts.list_members(hostvars, groups, "mesos_slave") == ["down", *"abcdefgh"]
    assert planned_hosts.size_agent_batches(hostvars, groups) == [1, *sizes]
    assert planned_hosts.list_written_agents(hostvars, groups) == ["route"]
    assert planned_hosts.list_renewed_agents(hostvars, groups) == ["other"]


def test_without_a_plan_no_host_is_selected():
    assert planned_hosts.list_members({"a": {}}, {}, "zookeeper") == []
    assert planned_hosts.size_agent_batches({}, {}) == [1]
