# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan for a member whose data disk is absent, and for a member that only lacks the check."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import MARK, name_command
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.causes import OUTAGE, judge_losses
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.mounts import find_mount_faults
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import member_steps, states, table, unplanned
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.recovery_terms import Request
from members import GROUP, IDENTITY, member

UNCHECKED = {"change": "will wait for /data before each start"}


def wait_for_disk(component):
    mounts = {"absent": ["/data"], "refusal": f"/data is not mounted, and the data in /data/{component} needs it."}
    return member(component, unit_active=False, state=None, mounts=mounts)


def plan(component, members, operation="", restart=None, **request):
    looks, groups = {component: members}, {component: GROUP}
    rows = states.plan(looks, groups, operation, restart)
    member_steps.finish_plan(rows, looks, groups, Request(**request), operation, restart or ())
    return {row.host: row for row in rows}


@pytest.mark.parametrize("component", IDENTITY)
@pytest.mark.parametrize("operation", ["", "restore", "resize", "reconfigure", "secure", "rotate", "replace"])
def test_each_operation_is_refused(component, operation):
    members = {"a": member(component, "leader"), "b": member(component), "c": wait_for_disk(component)}
    row = plan(component, members, operation)["c"]
    assert (row.state, row.turn) == ("refused", "")
    assert row.reason.startswith("/data is not mounted.")


@pytest.mark.parametrize("reinit", [[], ["c"]])
def test_a_restart_names_the_mount_before_any_other_obstacle(reinit):
    members = dict.fromkeys(GROUP, wait_for_disk("zookeeper"))
    row = plan("zookeeper", members, restart={"zookeeper": "requested"}, reinit=reinit)["c"]
    assert row.state == "refused"
    assert row.reason.startswith("/data is not mounted.")


@pytest.mark.parametrize("component", IDENTITY)
def test_the_check_needs_no_restart_and_no_quorum(component):
    row = plan(component, {"a": member(component, "leader"), "b": member(component, mounts=UNCHECKED)})["b"]
    assert (row.state, row.reason) == ("repair", UNCHECKED["change"])
    assert row.turn == "write" if component == "mesos_slave" else not (row.steps.quorum_check or row.steps.restarts)


@pytest.mark.parametrize("component", IDENTITY)
def test_a_left_policy_needs_no_restart_and_no_quorum(component):
    row = plan(component, {"a": member(component, "leader"), "b": member(component, left_policy=True)})["b"]
    assert (row.state, row.reason) == ("repair", "will remove the policy-rc.d of an interrupted installation")
    assert row.turn == "write" if component == "mesos_slave" else not (row.steps.quorum_check or row.steps.restarts)


def test_a_restart_beside_the_check_still_needs_a_quorum():
    row = plan("zookeeper", {"a": member("zookeeper", mounts=UNCHECKED, unit_unread="has not loaded zoo.cfg")})["a"]
    assert row.steps.quorum_check


def test_update_machines_refuses_only_the_machine_without_its_disk():
    looks = {"a": member("mesos_slave"), "b": wait_for_disk("mesos_slave")}
    hostvars = {
        host: {"ansible_facts": {"aurora_cluster_mesos_slave": {**seen, MARK: name_command()}}}
        for host, seen in looks.items()
    }
    [refusal] = unplanned.list_dangers(hostvars, {"mesos_slave": ["a", "b"]}, ["a", "b"])
    assert refusal.startswith("mesos_slave on b: /data is not mounted.")
    assert not unplanned.list_dangers(hostvars, {"mesos_slave": ["a", "b"]}, ["a"])


def test_the_components_on_one_disk_share_a_refusal():
    looks = {name: {"a": wait_for_disk(name)} for name in IDENTITY}
    [refusal] = table.refusals(states.plan(looks, dict.fromkeys(IDENTITY, GROUP)))
    assert "/etc/aurora-cluster-mounts/COMPONENT and /var/lib/aurora-cluster-installed/mounts/COMPONENT" in refusal


def test_the_status_names_each_mount_once():
    looks = {name: {"a": wait_for_disk(name), "c": {}} for name in ("zookeeper", "mesos_slave")}
    looks["mesos_slave"]["b"] = member("mesos_slave", mounts={"refusal": "The record is empty."})
    assert [(fault.host, fault.text) for fault in find_mount_faults(looks)] == [
        ("a", "/data is not mounted, so zookeeper, mesos_slave cannot start"),
        ("b", "the record of the data disks is empty or unreadable, so mesos_slave cannot start"),
    ]


@pytest.mark.parametrize("is_mounted", [True, False])
def test_an_error_in_the_log_proves_no_loss_while_the_disk_is_absent(is_mounted):
    seen = member("mesos_master", unit_active=False) if is_mounted else wait_for_disk("mesos_master")
    hostvars = {"a": {OUTAGE: {"errors": {"mesos-master.service": {"unreadable": True}}}}}
    looks = {"zookeeper": {}, "mesos_master": {"a": seen}, "aurora_scheduler": {}}
    assert bool(judge_losses(hostvars, {"mesos_master": ["a"]}, looks)) == is_mounted
