# SPDX-License-Identifier: GPL-3.0-or-later
"""What a member is, such as its data directory or its number, is never changed in passing."""

from __future__ import annotations

import copy
from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import states
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.additive import only_grows
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.identity import changed_identity
from members import GROUP, IDENTITY, SETTINGS, member, reason, rows


@pytest.mark.parametrize(
    ("component", "setting", "deployed", "variable"),
    [
        ("zookeeper", "dataDir", "/old", "zookeeper_data_dir"),
        ("zookeeper", "members", "1=a 2=b 3=c 4=d 5=e", "the group zookeeper"),
        ("mesos_master", "quorum", "3", "mesos_master_quorum"),
        ("mesos_master", "zk", "zk://a:2181/other", "mesos_master_zk"),
        ("mesos_slave", "resources", "cpus:1;mem:512", "mesos_slave_resources"),
        ("aurora_scheduler", "native_log_file_path", "/old", "aurora_scheduler_log_file_path"),
    ],
)
def test_identity_is_never_changed_in_passing(component, setting, deployed, variable):
    changed = member(component, settings={**SETTINGS[component], setting: deployed})
    assert rows(component, a=changed, b=member(component), c=member(component))["a"] == ("refused", "")
    assert f"{variable} would change" in reason(component, a=changed, b=member(component), c=member(component))
    without_state = {**changed, "state": False}
    assert rows(component, a=without_state, b=member(component), c=member(component))["a"][0] == "same"
    unknown = {**changed, "state": None}
    assert rows(component, a=unknown, b=member(component), c=member(component))["a"][0] == "refused"


ROLE = yaml.safe_load((Path(__file__).parents[5] / "roles/mesos_slave/vars/main.yml").read_text())
FILE = "file:///etc/domain.json"


@pytest.mark.parametrize(
    ("setting", "deployed", "wanted", "changes", "refused"),
    [
        ("default_role", "", "prod", {}, True),
        ("default_role", "", "*", {}, False),
        ("advertise_port", "", "5052", {"default": 5051}, True),
        ("advertise_port", "", "5051", {"default": 5051}, False),
        ("domain", '{"a": 1}', '{"a": 2}', {}, True),
        ("domain", '{"a": 1}', '{"a":1}', {}, False),
        ("domain", "", '{"a": 1}', {"while_unset": False}, True),
        ("domain", "", '{"a": 1}', {"while_unset": True}, False),
        ("domain", FILE, FILE, {}, False),
        ("domain", FILE, FILE, {"differs": {FILE[7:]: "content"}}, True),
    ],
)
def test_an_agent_keeps_what_mesos_knows_it_by(setting, deployed, wanted, changes, refused):
    (item,) = (item for item in ROLE["__mesos_slave_identity"] if item["setting"] == setting)
    assert setting in ROLE["__mesos_slave_about"]["settings"]["names"]
    identity = {"programs": [], "identity": [{**item, "value": wanted, **changes}]}
    seen = member("mesos_slave", settings={setting: deployed}, wanted=identity, unit_differs=changes.get("differs", {}))
    assert (rows("mesos_slave", a=seen)["a"][0] == "refused") == refused
    [row] = states.plan({"mesos_slave": {"a": seen}}, {"mesos_slave": ["a"]}, "reconfigure")
    assert row.turn == ("renew" if refused else "roll" if changes.get("differs") else "")


def test_a_cluster_gets_another_name_only_while_no_scheduler_runs():
    role = yaml.safe_load((Path(__file__).parents[5] / "roles/aurora_scheduler/vars/main.yml").read_text())
    [item] = [item for item in role["__aurora_scheduler_identity"] if item["setting"] == "cluster_name"]
    assert "cluster_name" in role["__aurora_scheduler_about"]["settings"]["names"]
    wanted = {"programs": [], "identity": [{**item, "value": "new"}]}

    def state(name: str, **changes) -> str:
        seen = member("aurora_scheduler", settings={"cluster_name": name}, wanted=wanted, **changes)
        return rows("aurora_scheduler", **dict.fromkeys(GROUP, seen))["a"][0]

    assert [state("new"), state("old"), state("old", unit_active=False)] == ["same", "refused", "start"]


def test_an_operation_changes_the_identity_that_names_it_and_no_other():
    identity = copy.deepcopy(IDENTITY["mesos_slave"])
    identity[0]["operation"] = "reconfigure"
    wanted = {"programs": [], "identity": identity}
    changed = member("mesos_slave", settings={"resources": "cpus:1"}, unit_differs={"/x": "content"}, wanted=wanted)

    def state(operation: str) -> str:
        [row] = states.plan({"mesos_slave": {"a": changed}}, {"mesos_slave": ["a"]}, operation)
        return row.state

    assert [state(operation) for operation in ("", "resize", "reconfigure")] == ["refused", "refused", "restart"]


def test_a_member_s_number_stays():
    assert rows("zookeeper", a=member("zookeeper", member="7"))["a"] == ("refused", "")
    assert rows("zookeeper", a=member("zookeeper", member=""))["a"] == ("same", "")  # lost, and written anew


def test_what_members_find_each_other_by_changes_only_while_none_runs():
    other = {"settings": {**SETTINGS["zookeeper"], "ports": "1=3999:3888"}, "unit_differs": {"/zoo.cfg": "content"}}
    running = {host: member("zookeeper", **other) for host in GROUP}
    assert {state for state, _turn in rows("zookeeper", **running).values()} == {"refused"}
    stopped = {host: member("zookeeper", unit_active=False, **other) for host in GROUP}
    assert set(rows("zookeeper", **stopped).values()) == {("restart", "start")}
    together = states.plan({"zookeeper": running}, {"zookeeper": GROUP}, "rotate")
    assert {(row.state, row.turn) for row in together} == {("restart", "still")}


def test_another_order_of_names_is_no_other_identity():
    same = member("zookeeper", settings={**SETTINGS["zookeeper"], "members": "3=c 1=a 2=b"})
    assert rows("zookeeper", a=same)["a"] == ("same", "")
    moved = member("mesos_master", settings={"quorum": "2", "zk": "zk://b:2182/mesos"}, unit_differs={"/x": "content"})
    assert rows("mesos_master", a=moved)["a"] == ("restart", "roll")


@pytest.mark.parametrize(
    ("component", "setting", "deployed"),
    [
        ("zookeeper", "dataDir", "/data/"),
        ("aurora_scheduler", "native_log_file_path", "/db/"),
        ("mesos_slave", "resources", "cpus:2.0;mem:512"),
        ("mesos_slave", "resources", "mem:512;cpus:2"),
        ("mesos_slave", "resources", "mem: 512; cpus: 2;"),
    ],
)
def test_another_way_to_write_a_value_is_no_other_identity(component, setting, deployed):
    same = member(component, settings={**SETTINGS[component], setting: deployed})
    assert rows(component, a=same)["a"] == ("same", "")


@pytest.mark.parametrize(
    ("deployed", "wanted", "grows"),
    [
        ("cpus:1;mem:512", "cpus:2;mem:512", True),
        ("cpus:2;mem:512", "cpus:1;mem:512", False),
        ("rack:a", "disk:ssd;rack:a", True),
        ("rack:a", "rack:b", False),
        ("rack:a", "", False),
        ("", "", True),
        ("", "cpus:1", False),
        ("ports:[31000-32000]", "ports:[31000-32000];cpus:1", True),
        ("ports:[31000-32000]", "ports:[30000-31500, 31501-33000]", True),
        ("ports:[31000-32000]", "ports:[31001-33000]", False),
        ("ports:[31000 - 32000]", "ports:[31001-33000]", False),
        ("ports:[31000-32000]", "ports:[31000 - 33000]", True),
        ("disks:{a,b}", "disks:{c, b, a}", True),
        ("disks:{a,b}", "disks:{a}", False),
    ],
)
def test_additive_agents_may_only_grow(deployed, wanted, grows):
    assert only_grows(deployed, wanted) is grows


@pytest.mark.parametrize(
    ("deployed", "wanted", "may"),
    [("row:1", "row:2", False), ("row:1", "row:1.0;rack:a", True), ("", "rack:a", True), ("rack:a", "", False)],
)
def test_a_number_that_is_an_attribute_must_stay(deployed, wanted, may):
    """Mesos would refuse the agent, over and over."""
    assert only_grows(deployed, wanted, "attributes") is may


def test_an_agent_gets_its_name_as_an_attribute_and_keeps_its_tasks():
    item = {**IDENTITY["mesos_slave"][0], "setting": "attributes", "what": "the agent's attributes", "additive": True}

    def planned(deployed: str, wanted: str) -> tuple[tuple[str, str], str]:
        changed = {"/etc/x": "content"} if deployed != wanted else {}
        identity = {"programs": [], "identity": [{**item, "value": wanted}]}
        seen = member("mesos_slave", settings={"attributes": deployed}, wanted=identity, unit_differs=changed)
        return rows("mesos_slave", a=seen)["a"], reason("mesos_slave", a=seen)

    state, why = planned("rack:1", "host:a;rack:1")
    assert state == ("restart", "roll")
    assert why.endswith("the agent's attributes will be extended (host) while the agent's tasks keep running")
    assert planned("host:a", "host:a") == (("same", ""), "")
    assert planned("host:mine", "host:a")[0] == ("refused", "")


@pytest.mark.parametrize(("operation", "refusals", "allowed"), [("", 1, 0), ("restore", 1, 0), ("replace", 0, 1)])
def test_only_one_operation_replaces_a_kind_of_scheduler(operation, refusals, allowed):
    """The item is the role's own, so that its operation has the name that the playbook gives."""
    roles = Path(__file__).parents[5] / "roles"
    items = yaml.safe_load((roles / "aurora_scheduler/vars/main.yml").read_text())["__aurora_scheduler_identity"]
    [item] = [item for item in items if item["setting"] == "kind"]
    item |= {"value": "java", "program": "/usr/sbin/aurora-scheduler"}
    wanted = {"identity": [item], "programs": [{"name": "aurora-scheduler", "version": "0.25.0"}]}
    packages = {"aurora-scheduler": "0.22.0+embedded10"}
    seen = {"settings": {}, "state": True, "kind": "embedded", "program": item["program"], "packages": packages}
    found = changed_identity({**seen, "wanted": wanted}, True, operation)
    assert tuple(map(len, found)) == (refusals, allowed), found
