# SPDX-License-Identifier: GPL-3.0-or-later
"""Whose hosts files differ, and who learns of new machines under --limit."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import differing, list_untold
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_of_plays import hosts_left_out
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import table

GROUPS = {"aurora_cluster": ["zk1", "agent1", "agent2"]}
BLOCK = "# BEGIN aurora.cluster hosts: blue\n192.0.2.11\t{}\n# END aurora.cluster hosts: blue\n"


def machine(**hosts: object) -> dict:
    return {"_common_machine": {"hosts": hosts or None}}


def test_the_plan_has_a_line_for_hosts_files_that_differ():
    hostvars = {"zk1": machine(as_wanted=False), "agent1": machine(as_wanted=True), "agent2": machine()}
    found = differing(hostvars, GROUPS, GROUPS["aurora_cluster"])
    assert found == ["zk1"]
    assert table([], found)[1].split()[:3] == ["hosts", "zk1", "repair"]


def test_status_sees_missing_names_in_the_text():
    """It has not composed the entries, and other lines of the file say nothing about the block."""
    whole, lacking = BLOCK.format("zk1 Agent1 agent2"), BLOCK.format("zk1 agent1") + "192.0.2.13 agent2\n"
    texts = {"zk1": machine(content=lacking), "agent1": machine(content=whole), "agent2": machine(content="::1 a")}
    assert differing(texts, GROUPS, GROUPS["aurora_cluster"]) == ["zk1", "agent2"]
    for variable in ({"hosts_manage": "no"}, {"hosts_on_missing": "warn"}, {"hosts_state": "absent"}):
        assert differing({"zk1": {**texts["zk1"], **variable}}, GROUPS, ["zk1"]) == []


def test_a_new_machine_is_made_known_to_those_that_limit_leaves_out():
    new = {"agent2": machine(as_wanted=False), "zk1": {}, "agent1": {}}
    assert hosts_left_out(new, GROUPS) == {"agent2": ["zk1", "agent1"]}
    two = {**new, "agent1": machine(as_wanted=False)}
    assert hosts_left_out(two, GROUPS) == {"agent1": ["zk1"], "agent2": []}, "the firewalls let in each key"
    known = {**new, "agent2": machine(as_wanted=True)}
    assert hosts_left_out(known, GROUPS) == {}


def test_a_machine_whose_hosts_file_cannot_be_compared_may_be_new():
    plan = {"rows": [{"host": "agent2", "state": "new"}]}
    assert hosts_left_out({"zk1": {}, "agent1": {}, "agent2": machine()}, GROUPS) == {}
    told = {"zk1": {}, "agent1": {}, "agent2": {**machine(), "__aurora_cluster_plan": plan}}
    assert hosts_left_out(told, GROUPS) == {"agent2": ["zk1", "agent1"]}
    told["agent2"] |= machine(content="127.0.0.1 localhost")  # as with hosts_manage: false
    assert hosts_left_out(told, GROUPS) == {"agent2": ["zk1", "agent1"]}


def test_a_new_machine_whose_hosts_file_is_complete_is_still_made_known():
    rows = [{"host": "agent2", "state": "new"}]
    hostvars = {"zk1": {}, "agent1": {}, "agent2": {**machine(as_wanted=True), "__aurora_cluster_plan": {"rows": rows}}}
    assert hosts_left_out(hostvars, GROUPS) == {"agent2": ["zk1", "agent1"]}
    rows.append({"host": "agent2", "state": "same"})  # it only gets one more component
    assert hosts_left_out(hostvars, GROUPS) == {}


def test_each_machine_that_was_not_told_is_named_once_with_its_first_reason():
    results = [
        {"ansible_loop_var": "other", "other": "zk1", "unreachable": True, "msg": "No route\r\nto host"},
        {"ansible_loop_var": "other", "other": "agent1", "failed": False},
        {"ansible_loop_var": "item", "item": ["zk1", "192.0.2.1"], "unreachable": True, "msg": "again"},
        {"ansible_loop_var": "item", "item": "agent1", "failed": True, "msg": "Exit 1.", "stderr": "Job failed"},
    ]
    assert list_untold(results) == ["- zk1: No route to host", "- agent1: Exit 1. Job failed"]


def test_nobody_else_is_told_without_the_preflight_checks_or_without_limit():
    """As by aurora.cluster.hosts --limit agent2, which is to write one file."""
    assert hosts_left_out({host: {} for host in GROUPS["aurora_cluster"]}, GROUPS) == {}
    assert hosts_left_out({host: machine(as_wanted=False) for host in GROUPS["aurora_cluster"]}, GROUPS) == {}
