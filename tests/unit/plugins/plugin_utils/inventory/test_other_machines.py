# SPDX-License-Identifier: GPL-3.0-or-later
"""What tasks and plays read from the variables of other machines, and from the plan."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import other_machines as others
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import hosts_of_plays, questions
from jinja2 import StrictUndefined

SCHEDULERS = {"aurora_cluster": ["a", "b", "c"], "aurora_scheduler": ["a", "b", "c"], "zookeeper": ["a"]}


def give(name, *values):
    return {host: {} if value is None else {name: value} for host, value in zip("abc", values, strict=False)}


def test_the_first_scheduler_with_a_value_counts():
    hostvars = give("aurora_scheduler_cluster_name", None, StrictUndefined(), "prod")
    assert others.find_scheduler_cluster_name(hostvars, SCHEDULERS) == "prod"
    assert others.find_scheduler_cluster_name(give("aurora_cluster_name", "blue", None, None), SCHEDULERS) == "blue"
    assert others.find_scheduler_cluster_name({}, {}, "given") == "given"
    assert others.find_scheduler_endpoints(hostvars, SCHEDULERS) == "a:2181"
    assert (
        others.find_scheduler_endpoints(give("aurora_scheduler_zk_endpoints", None, "zk:1", None), SCHEDULERS) == "zk:1"
    )


def test_images_are_known_only_of_the_cluster_s_own_agents():
    agents = {"mesos_slave": ["a"]}
    assert others.find_agents_images(give("mesos_slave_images", "mesos"), agents) == "mesos"
    assert others.find_agents_images(give("mesos_slave_options", {"containerizers": "docker"}), agents) == ""
    assert others.find_agents_images({}, {}) == ""


def test_results_of_machines_are_collected():
    looks = give("ansible_facts", {}, {"aurora_cluster_aurora_scheduler": {"state": True}}, None)
    assert others.list_looks(looks, SCHEDULERS, "aurora_scheduler") == [{"state": True}]
    locks = give("__aurora_cluster_lock", {"refusal": "held"}, {"refusal": "held"}, {"refusal": ""})
    assert others.list_lock_refusals(list(locks), locks) == ["held"]
    assert others.list_audit_remarks(["a"], give("__report", {"remarks": ["open"]})) == ["a: open"]
    tried = give("tried", None, {"status": 401}, {"status": 200})
    assert [others.find_answering(list(hosts), tried, "tried") for hosts in ("abc", "ab")] == ["c", ""]


def test_reset_names_the_machines_that_lose_their_data():
    hostvars = give("reset_data", "yes", None, None)
    assert others.list_wiped_hosts(["a", "b"], hostvars, "c", asked_here=False) == ["a"]
    assert others.list_wiped_hosts(["a", "b"], hostvars, "a", asked_here=True) == ["a"]
    assert others.list_wiped_hosts(["a", "b"], hostvars, "c", asked_here=True) == ["a", "b"]


def test_a_machine_that_did_not_answer_is_left_out_on_request():
    hostvars = give("_common_machine", {"unreachable": True}, {}, None)
    assert hosts_of_plays.list_hosts_to_inspect(hostvars, SCHEDULERS, ["zookeeper"]) == ["a"]
    assert hosts_of_plays.list_hosts_to_inspect(hostvars, SCHEDULERS, ["zookeeper"], only_reachable=True) == []


def test_one_scheduler_downloads_each_release():
    hostvars = give("aurora_scheduler_release", "", "0.25.0", "0.25.0")
    assert hosts_of_plays.list_hosts_with_release(hostvars, SCHEDULERS) == ["b"]
    assert hosts_of_plays.list_hosts_with_release({}, SCHEDULERS) == []


def test_plays_get_their_hosts_or_none():
    assert hosts_of_plays.list_chosen_machines(give("__aurora_cluster_machines", None, ["c"]), {}) == ["c"]
    assert hosts_of_plays.list_chosen_machines({}, {}) == []
    compared = give("_common_machine", *[{"hosts": {"as_wanted": True}}] * 3)
    assert hosts_of_plays.list_hosts_to_update(compared, SCHEDULERS, "present", []) == []
    assert hosts_of_plays.list_hosts_to_update(compared, SCHEDULERS, "present", ["c"]) == ["aurora_cluster"]
    assert hosts_of_plays.list_hosts_to_update(compared, SCHEDULERS, "absent", []) == ["aurora_cluster"]
    assert hosts_of_plays.list_telling_hosts({}, SCHEDULERS, "absent") == []
    assert hosts_of_plays.list_telling_hosts({}, {}, "present") == ["localhost"]


def test_rows_are_selected_by_whole_values():
    rows = [{"host": "a", "turn": "roll"}, {"host": "ab", "turn": "start"}, {"host": "ab", "turn": ""}]
    assert questions.select_rows(rows, host="ab", turn=["start", "roll"]) == [rows[1]]


def test_a_firewall_is_a_pending_change():
    assert not questions.has_pending_changes(give("__aurora_cluster_plan", {"rows": []}))
    assert questions.has_pending_changes(give("__aurora_cluster_plan", {"rows": [], "firewalls": [{"host": "a"}]}))


def test_audit_names_only_agents_whose_tasks_see_each_other():
    hostvars = {
        name: {"group_names": ["mesos_slave"], "__report": {"remarks": [], "separates_roles": name == "a"}}
        for name in "ab"
    }
    text = "Every task sees the command lines of the other tasks on its agent."
    said = [others.list_audit_remarks(hosts, hostvars) for hosts in (["a"], ["b"], ["a", "b"])]
    assert said == [[], [text], [f"b: {text}"]]
