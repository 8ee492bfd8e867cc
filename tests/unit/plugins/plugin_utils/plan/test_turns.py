# SPDX-License-Identifier: GPL-3.0-or-later
"""Who restarts by itself, together or not at all in a cluster that is not healthy."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look.quorum import costs_no_quorum
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import states
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rollout import list_batches
from members import GROUP, fresh, member, reason, rows

CHANGED = {"unit_differs": {"/etc/x": "content"}}
EXPIRED = {"unit_expired": ["/x.pem"], "unit_differs": {"/x.pem": "content"}}


def answer(mode, healthy=False, **more):
    return {"mode": mode, "healthy": healthy, "message": "", **more}


FROZEN = answer("silent", timed_out=True)


def order(component, **looks):
    rolling = [row for row in states.plan({component: looks}, {component: GROUP}) if row.turn == "roll"]
    hostvars = {host: {"ansible_facts": {f"aurora_cluster_{component}": looks[host]}} for host in looks}
    return [host for [host] in list_batches(rolling, hostvars)]


@pytest.mark.parametrize(
    ("said", "turn"),
    [
        (answer("leader", votes=True), "roll"),
        (answer("none", votes=True, replicas=3), "roll"),
        (FROZEN, "roll"),
        (answer("none", votes=True, replicas=1), "start"),
        (answer("follower", votes=False, replicas=3), "start"),
    ],
)
@pytest.mark.parametrize("restart", [{}, {"mesos_master": "requested"}])
def test_a_member_that_is_silent_or_votes_restarts_alone(said, turn, restart):
    looks = {"mesos_master": {host: member("mesos_master", answer=said, **CHANGED) for host in GROUP}}
    assert {row.turn for row in states.plan(looks, {"mesos_master": GROUP}, restart=restart)} == {turn}


def test_masters_that_only_wait_for_zookeeper_restart_alone():
    looks = {
        "zookeeper": {host: member("zookeeper", unit_active=False) for host in GROUP},
        "mesos_master": {host: member("mesos_master", "none", **CHANGED) for host in GROUP},
    }
    assert [row.turn for row in states.plan(looks, dict.fromkeys(looks, GROUP))] == ["start"] * 3 + ["roll"] * 3


def test_a_daemon_that_hangs_restarts_before_the_healthy_ones():
    hanging = member("zookeeper", answer=FROZEN, unit_hangs="does not answer")
    healthy = {"a": member("zookeeper", "leader", **CHANGED), "b": member("zookeeper", **CHANGED)}
    assert order("zookeeper", **healthy, c=hanging) == ["c", "b", "a"]


TORN = {"history": {"votes": True, "damaged": "/data/version-2/log.*", "lacks_writes": True}}


def test_servers_whose_logs_lack_writes_restart_alone_and_the_leader_last():
    torn = {"a": member("zookeeper", "leader", **TORN), "c": member("zookeeper", unit_enabled=False, **TORN)}
    assert order("zookeeper", **torn, b=member("zookeeper")) == ["c", "a"]


@pytest.mark.parametrize(
    ("inspected", "group", "operation"),
    [(["a", "b"], GROUP, ""), (["a"], ["a"], ""), (GROUP, GROUP, "reconfigure")],
    ids=["limited", "alone", "operation"],
)
def test_a_log_that_lacks_writes_causes_no_other_restart(inspected, group, operation):
    looks = {"zookeeper": {host: member("zookeeper", **TORN) for host in inspected}}
    planned = states.plan(looks, {"zookeeper": group}, operation)
    assert {row.state for row in planned if row.host in inspected} == {"same"}


def test_the_last_master_of_a_first_run_waits_for_no_quorum():
    waiting = member("mesos_master", answer=answer("follower", votes=False))
    assert rows("mesos_master", a=waiting, b=waiting, c=fresh("mesos_master"))["c"] == ("new", "start")


@pytest.mark.parametrize("component", states.ENSEMBLES)
@pytest.mark.parametrize("third", [EXPIRED, {}])
def test_an_ensemble_whose_majority_has_expired_restarts_together(component, third):
    looks = {"a": member(component, **EXPIRED), "b": member(component, **EXPIRED), "c": member(component, **third)}
    assert set(rows(component, **looks).values()) == {("restart", "still")}
    assert "all members stop" in reason(component, **looks)


def test_one_expired_member_restarts_alone_and_first():
    valid = member("zookeeper", **CHANGED)
    assert order("zookeeper", a=valid, b=valid, c=member("zookeeper", "leader", **EXPIRED)) == ["c", "a", "b"]


def test_embedded_schedulers_need_no_common_restart():
    looks = dict.fromkeys(GROUP, member("aurora_scheduler", kind="embedded", **EXPIRED))
    assert set(rows("aurora_scheduler", **looks).values()) == {("restart", "roll")}


def test_no_member_restarts_without_a_way_back_into_its_ensemble():
    assert "without --limit" in reason("zookeeper", a=member("zookeeper", **EXPIRED))
    assert "has no newer one" in reason("zookeeper", a=member("zookeeper", unit_expired=["/x.pem"], **CHANGED))
    looks = {"zookeeper": dict.fromkeys(GROUP, member("zookeeper", **EXPIRED))}
    planned = states.plan(looks, {"zookeeper": GROUP}, restart={"zookeeper": "requested"})
    assert {row.state for row in planned} == {"refused"}


def test_a_single_server_does_not_restart_behind_an_expired_certificate():
    """Only its front has one, and the clients could not come back."""
    seen = member("zookeeper", "standalone")
    seen["daemons"]["zookeeper-tls.service"] = {**seen["daemons"]["zookeeper.service"], "expired": ["/x.pem"]}
    [row] = states.plan({"zookeeper": {"a": seen}}, {"zookeeper": ["a"]}, restart={"zookeeper": "requested"})
    assert row.state == "refused"
    assert "the certificate of a has expired" in row.reason


@pytest.mark.parametrize(
    ("daemon", "own", "others", "may"),
    [
        ("zookeeper", FROZEN, [FROZEN, answer("none")], True),
        ("zookeeper", FROZEN, [answer("down"), answer("leader", True)], False),
        ("zookeeper", answer("follower", True), [FROZEN, FROZEN], False),
        ("mesos_master", FROZEN, [FROZEN, answer("leader", True, replicas=1)], True),
        ("mesos_master", FROZEN, [answer("down"), answer("leader", True, replicas=2)], False),
        ("mesos_master", answer("leader"), [answer("down"), answer("follower", True, replicas=2)], True),
        ("mesos_master", answer("silent"), [answer("down"), answer("none")], False),
        ("mesos_master", FROZEN, [answer("down"), answer("silent")], False),
    ],
)
def test_without_a_healthy_majority_only_a_member_restarts_that_no_quorum_needs(daemon, own, others, may):
    assert costs_no_quorum(daemon, own, others, 2) == may
