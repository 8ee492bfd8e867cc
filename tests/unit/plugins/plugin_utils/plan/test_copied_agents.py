# SPDX-License-Identifier: GPL-3.0-or-later
"""A machine that was cloned from an agent's disk has the original's name in its settings. No run selects the original by that name."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.plugin_utils._filters import FilterModule
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import cluster_plan
from members import member

FILTERS = FilterModule().filters()


ADVICE = (
    "run `systemctl stop mesos-agent && rm -f '/srv/my agent/meta/slaves/latest'` on copy, and then aurora.cluster.site"
)


def look(deployed, wanted, runs=True, has_id=True):
    seen = member("mesos_slave", "follower" if runs else "down", unit_active=runs, state=has_id)
    seen["settings"] = deployed and {**seen["settings"], "hostname": deployed, "work_dir": "/srv/my agent"}
    seen["member"] = "S0" if has_id else ""
    item = {"setting": "hostname", "variable": "mesos_slave_hostname", "value": wanted, "operation": "reconfigure"}
    seen["wanted"].update(hostname=wanted, identity=[{**item, "stake": "", "change": "Run reconfigure."}])
    return {"mesos_slave_hostname": wanted, "ansible_facts": {"aurora_cluster_mesos_slave": seen}}


def make_cluster(active=(), **agents):
    groups = {"aurora_cluster": ["master", *agents], "mesos_master": ["master"], "mesos_slave": [*agents]}
    master = {"ansible_facts": {"aurora_cluster_mesos_master": {"answer": {"agents": [*active]}}}}
    return {host: {**known, "groups": groups} for host, known in {"master": master, **agents}.items()}, groups


def plan(hostvars, groups, operation):
    hosts = [host for host in groups["mesos_slave"] if "ansible_facts" in hostvars[host]]
    rows = cluster_plan(hostvars, groups, hosts, ["mesos_slave"], operation=operation)["rows"]
    return {row["host"]: row for row in rows}


@pytest.mark.parametrize(
    "others",
    [
        pytest.param({"first": look("first", "first")}, id="inspected"),
        pytest.param({"first": {}}, id="outside --limit"),
        pytest.param({"other": {"mesos_slave_hostname": "First"}}, id="with a name of its own"),
        pytest.param({"first": look("first", "renamed")}, id="being renamed"),
        pytest.param({"active": ["first"]}, id="only known to the master"),
    ],
)
def test_a_copy_is_refused_wherever_its_original_is(others):
    hostvars, groups = make_cluster(**others, copy=look("first", "copy", runs=False))
    for operation in ("", "reconfigure", "secure"):
        row = plan(hostvars, groups, operation)["copy"]
        assert (row["state"], row["turn"], ADVICE in row["reason"]) == ("refused", "", True), row
    with pytest.raises(AnsibleError, match="agent of copy: its settings have the name first"):
        FILTERS["agent_names"](["copy"], hostvars)


def test_the_original_can_still_be_drained():
    hostvars, groups = make_cluster(["first"], first=look("first", "first"), copy=look("first", "copy", runs=False))
    assert FILTERS["agent_names"](["first", "unlisted"], hostvars) == ["first", "unlisted"]
    assert plan(hostvars, groups, "")["first"]["state"] == "same"


def test_after_the_advice_the_copy_starts_without_a_drain():
    copy = look("first", "copy", runs=False, has_id=False)
    hostvars, groups = make_cluster(["first"], first=look("first", "first"), copy=copy)
    assert [plan(hostvars, groups, operation)["copy"]["turn"] for operation in ("", "reconfigure")] == ["start"] * 2
    with pytest.raises(AnsibleError):
        FILTERS["agent_names"](["copy"], hostvars)


@pytest.mark.parametrize(
    "cluster",
    [
        pytest.param({"active": ["old"], "a": look("old", "a")}, id="running"),
        pytest.param({"a": look("old", "a", runs=False)}, id="stopped"),
        pytest.param({"a": look("old", "a"), "b": look("b", "unused")}, id="beside another"),
    ],
)
def test_a_renamed_agent_is_no_copy(cluster):
    hostvars, groups = make_cluster(**cluster)
    assert plan(hostvars, groups, "reconfigure")["a"]["turn"] == "renew"
    assert FILTERS["agent_names"](["a"], hostvars) == ["old"]


@pytest.mark.parametrize(
    "taker",
    [
        pytest.param(look("b", "old"), id="two machines swap their names"),
        pytest.param(look(None, "old", False, False), id="a new machine gets the name"),
    ],
)
def test_two_agents_never_have_one_name_in_the_middle_of_a_run(taker):
    hostvars, groups = make_cluster(a=look("old", "b"), b=taker)
    rows = plan(hostvars, groups, "reconfigure")
    assert (rows["b"]["state"], "the agent on a still has the name old" in rows["b"]["reason"]) == ("refused", True)
    assert "clone" not in rows["a"]["reason"]
