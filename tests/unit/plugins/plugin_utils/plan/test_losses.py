# SPDX-License-Identifier: GPL-3.0-or-later
"""Who holds an ensemble's data, and what a run may do when members have lost it."""

from __future__ import annotations

import pytest
from ansible.template import Templar, trust_as_template
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import losses, recovery, restoring, states, table
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.member_steps import finish_plan
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import cluster_plan
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.unplanned import list_dangers
from members import GROUP, fresh, member

ZOOKEEPER, MASTER, SCHEDULER = "zookeeper", "mesos_master", "aurora_scheduler"
EPOCH = 2**32
each_ensemble = pytest.mark.parametrize("component", [ZOOKEEPER, MASTER, SCHEDULER])


def stored(component, mode, **history):
    seen = member(component, mode, history=history, unit_active=mode != "down")
    seen["settings"]["native_log_quorum_size"] = "2"
    return seen


def holder(component, mode="follower", position=50, **history):
    return stored(component, mode, votes=True, written=True, position=position, **history)


def emptied(component):
    return stored(component, "none", votes=False)


def damaged(component):
    return stored(component, "down", votes=False, damaged="/data/file")


def new(component):
    return fresh(component, history={"votes": False})


def server(mode, first, last):
    return holder(ZOOKEEPER, mode, last[0], epoch=last[0] // EPOCH, first=first, last=last)


def judge(component, *members):
    return losses.judge_ensemble(component, dict(zip(GROUP, members, strict=False)), GROUP)


def plan(ensembles, operation="", restart=False, **request):
    """Return the turns, the orders, and the text of all refusals."""
    looks = {component: dict(zip(GROUP, members, strict=False)) for component, members in ensembles.items()}
    groups = dict.fromkeys(looks, GROUP)
    rows = states.plan(looks, groups, operation, dict.fromkeys(looks, "requested") if restart else None)
    orders = recovery.plan_recovery(rows, looks, groups, operation, recovery.Request(**request))
    refusals = orders.refusals + [row.reason for row in rows if row.state == "refused"]
    return [row.turn for row in rows], orders, " ".join(refusals)


def reinit(component, *members, named=("a",)):
    return plan({component: members}, restart=True, reinit=list(named))


@each_ensemble
@pytest.mark.parametrize("lose", [emptied, damaged, new])
def test_two_lost_members_are_a_lost_majority_and_one_is_not(component, lose):
    one = judge(component, holder(component), holder(component, position=51), lose(component))
    assert (one.lost, one.majority_lost, one.newest) == (["c"], False, "b")
    two = judge(component, holder(component, "none"), lose(component), lose(component))
    assert (two.lost, two.majority_lost, two.newest) == (["b", "c"], True, "a")


@pytest.mark.parametrize("unknown", [{}, stored(MASTER, "down", votes=None)])
def test_a_member_that_cannot_be_read_is_not_lost(unknown):
    assert judge(MASTER, holder(MASTER), unknown, unknown).lost == []


@pytest.mark.parametrize("component", [ZOOKEEPER, MASTER])
def test_an_interrupted_first_run_has_lost_nothing(component):
    assert judge(component, stored(component, "none", votes=True), new(component), new(component)).lost == []


def test_the_newcomers_of_a_resize_have_lost_nothing():
    alone = holder(MASTER, "leader")
    alone["settings"]["quorum"] = "1"
    assert judge(MASTER, alone, new(MASTER), new(MASTER)).lost == []


@pytest.mark.parametrize(
    "anew",
    [
        stored(ZOOKEEPER, "follower", votes=True, epoch=1),
        server("follower", [EPOCH + 1, 900], [EPOCH + 70, 950]),
    ],
)
def test_emptied_servers_that_have_elected_a_leader_do_not_hold_the_data(anew):
    survivor = server("none", [EPOCH + 1, 100], [3 * EPOCH + 5, 800])
    loss = judge(ZOOKEEPER, survivor, anew, anew)
    assert (loss.emptied, loss.newest) == (["b", "c"], "a")
    assert "restore_from=a" in reinit(ZOOKEEPER, survivor, anew, anew)[2]


@pytest.mark.parametrize("mode", ["follower", "down"])
def test_a_survivor_is_kept_when_the_second_history_has_overtaken_it(mode):
    anew = server(mode, [EPOCH + 1, 900], [9 * EPOCH + 1, 950])
    servers = [server("none", [EPOCH + 1, 100], [3 * EPOCH + 5, 800]), anew, anew]
    assert [*judge(ZOOKEEPER, *servers).doubted] == ["a"]
    assert "has another history" in plan({ZOOKEEPER: servers}, restart=True)[2]
    assert plan({ZOOKEEPER: servers}, "restore", survivor="a")[1].sources == {ZOOKEEPER: "a"}


def test_a_server_that_was_down_for_long_is_only_behind():
    current = server("follower", [7 * EPOCH + 1, 900], [9 * EPOCH + 1, 950])
    assert judge(ZOOKEEPER, server("down", [EPOCH + 1, 100], [3 * EPOCH, 800]), current, current).lost == []


def test_only_the_servers_of_a_new_ensemble_may_vote_without_data():
    empty, wiped = new(ZOOKEEPER), member(ZOOKEEPER, "none", state=False)
    assert losses.is_new_ensemble([empty, empty, empty], GROUP)
    assert not losses.is_new_ensemble([holder(ZOOKEEPER), empty, empty], GROUP)
    assert not losses.is_new_ensemble([wiped, wiped], GROUP)  # --limit hides the survivor
    assert not losses.is_new_ensemble([empty, empty], GROUP)


@each_ensemble
@pytest.mark.parametrize("lose", [emptied, damaged, new])
@pytest.mark.parametrize("restart", [False, True])
def test_site_and_restart_leave_a_survivor_alone(component, lose, restart):
    members = [lose(component), holder(component, "none"), lose(component)]
    assert "-e restore_from=b" in plan({component: members}, restart=restart)[2]


def test_a_majority_does_not_start_from_snapshots_without_its_logs():
    unmounted = holder(ZOOKEEPER, "down", damaged="/disk/version-2", lacks_logs=True)
    assert "missing from /disk/version-2. Mount the disk" in plan({ZOOKEEPER: [unmounted] * 3})[2]
    assert "restore_from=c" in plan({ZOOKEEPER: [unmounted, unmounted, holder(ZOOKEEPER, "none")]})[2]
    assert plan({ZOOKEEPER: [unmounted, holder(ZOOKEEPER), holder(ZOOKEEPER, "leader")]})[2] == ""


@each_ensemble
def test_only_the_named_member_gives_up_its_state(component):
    members = [damaged(component), holder(component), holder(component, "leader")]
    turns, orders, refused = reinit(component, *members)
    assert (turns, orders.set_aside, orders.reconfigured, refused) == (["join", "", ""], {component: ["a"]}, [], "")
    assert plan({component: members})[1].set_aside == {}


@pytest.mark.parametrize(
    ("members", "named", "words"),
    [
        ([damaged(MASTER), holder(MASTER), holder(MASTER, "down")], "a", "but found only b"),
        ([damaged(MASTER), holder(MASTER), holder(MASTER)], "b", "but found only c"),
        ([damaged(MASTER)], "a", "Include b, c in --limit"),
        ([holder(MASTER)] * 3, "ab", "Name fewer machines"),
        ([holder(MASTER)] * 3, "x", "not in the group mesos_master"),
        ([holder(MASTER, "down", 90), holder(MASTER), holder(MASTER)], "a", "its log is longer"),
    ],
)
def test_a_member_keeps_its_state_without_a_quorum_that_holds_the_data(members, named, words):
    _turns, orders, refused = reinit(MASTER, *members, named=named)
    assert words in refused
    assert orders.set_aside == {}


def test_a_lone_member_keeps_its_state():
    looks, groups = {MASTER: {"a": damaged(MASTER)}}, {MASTER: ["a"]}
    rows = states.plan(looks, groups, "", {MASTER: "requested"})
    assert recovery.plan_recovery(rows, looks, groups, "", recovery.Request(reinit=["a"])).set_aside == {}
    assert "a is the only member" in rows[0].reason


def test_each_lost_ensemble_gets_its_own_survivor_and_the_others_keep_their_state():
    ensembles = {
        ZOOKEEPER: [holder(ZOOKEEPER, "none"), emptied(ZOOKEEPER), new(ZOOKEEPER)],
        MASTER: [damaged(MASTER), holder(MASTER, "none"), new(MASTER)],
        SCHEDULER: [holder(SCHEDULER, "none"), holder(SCHEDULER, "none"), new(SCHEDULER)],
    }
    _turns, orders, refused = plan(ensembles, "restore", survivor="a")
    assert (orders.sources, refused) == ({ZOOKEEPER: "a", MASTER: "b"}, "")
    assert not any(orders.set_aside.values())


@pytest.mark.parametrize(
    ("members", "gone", "words"),
    [
        ([emptied(MASTER), holder(MASTER, "none"), emptied(MASTER)], [], "Use -e restore_from=b"),
        ([stored(MASTER, "none", votes=True), damaged(MASTER), damaged(MASTER)], [], "Restore a backup"),
        ([holder(MASTER), holder(MASTER), damaged(MASTER)], [], "No ensemble has lost its majority"),
        ([holder(MASTER, "none"), emptied(MASTER)], [], "--limit leaves out c"),
        ([holder(MASTER, "none")], ["b", "c"], "too few members are left"),
        ([holder(MASTER)] * 3, ["b", "c"], "restore_gone names b, c"),
    ],
)
def test_a_restore_from_the_wrong_machine_is_refused(members, gone, words):
    assert words in plan({MASTER: members}, "restore", survivor="a", gone=gone)[2]


def test_a_machine_that_is_confirmed_as_gone_counts_as_lost():
    members = [holder(MASTER, "none"), emptied(MASTER)]
    _turns, orders, refused = plan({MASTER: members}, "restore", survivor="a", gone=["c"])
    assert (orders.sources, refused) == ({MASTER: "a"}, "")


def test_an_interrupted_restore_continues_without_a_second_copy():
    turns, orders, refused = plan({MASTER: [holder(MASTER, "down")] * 3}, "restore", survivor="a")
    assert (turns, orders.sources, refused) == (["still"] * 3, {}, "")


@pytest.mark.parametrize(("last", "turn"), [("follower", ""), ("down", "start")])
def test_a_restore_that_was_interrupted_after_the_start_finishes_without_a_stop(last, turn):
    members = [holder(MASTER, "leader"), holder(MASTER), holder(MASTER, last)]
    turns, orders, refused = plan({MASTER: members}, "restore", survivor="a")
    assert (turns, orders.only_finishes, orders.sources, refused) == (["", "", turn], True, {}, "")


def test_a_damaged_member_does_not_stop_the_renewal_of_expired_certificates():
    members = [damaged(MASTER), holder(MASTER, "silent"), holder(MASTER, "silent")]
    assert plan({MASTER: members})[1].unstarted == {}
    for seen in members:
        seen["daemons"]["mesos-master.service"].update(expired=["/x.pem"], differs={"/x.pem": "content"})
    turns, orders, refused = plan({MASTER: members})
    assert (turns, orders.unstarted, refused) == (["still"] * 3, {MASTER: ["a"]}, "")


def test_a_backup_replaces_the_registry_of_masters_that_have_started_empty():
    looks = dict(zip(GROUP, [holder(MASTER, "none"), emptied(MASTER), emptied(MASTER)], strict=False))
    assert restoring.needs_backup(MASTER, looks, GROUP)


@pytest.mark.parametrize(("kind", "turn"), [("java", "start"), ("embedded", "")])
def test_an_emptied_zookeeper_starts_without_data_only_if_it_held_no_jobs(kind, turn):
    schedulers = [{**holder(SCHEDULER, "none"), "kind": kind}] * 3
    turns, _orders, refused = plan({ZOOKEEPER: [emptied(ZOOKEEPER)] * 3, SCHEDULER: schedulers})
    assert (turns[:3], "restore a backup" in refused) == ([turn] * 3, not turn)


@pytest.mark.parametrize(("confirmed", "turn"), [(True, "start"), (False, "")])
def test_an_emptied_zookeeper_needs_a_confirmation_if_no_scheduler_was_inspected(confirmed, turn):
    turns, _orders, refused = plan({ZOOKEEPER: [emptied(ZOOKEEPER)] * 3, SCHEDULER: []}, confirmed=confirmed)
    assert (turns, "aurora_cluster_confirm" in refused) == ([turn] * 3, not confirmed)


@pytest.mark.parametrize(("chosen", "sources"), [([MASTER], {ZOOKEEPER: "a"}), ([ZOOKEEPER, MASTER], {})])
def test_a_survivor_keeps_its_jobs_when_another_ensemble_needs_the_backup(chosen, sources):
    servers = [holder(ZOOKEEPER, "none"), emptied(ZOOKEEPER), emptied(ZOOKEEPER)]
    _turns, orders, refused = plan({ZOOKEEPER: servers, MASTER: [damaged(MASTER)] * 3}, "restore", components=chosen)
    assert (orders.sources, refused) == (sources, "")


GAP = {"damaged": "/data/log.*", "has_gap": True}


@pytest.mark.parametrize("mode", ["follower", "down"])
def test_a_server_whose_logs_have_a_gap_is_not_restarted_but_joins_again(mode):
    servers = [holder(ZOOKEEPER, mode, **GAP), holder(ZOOKEEPER, "leader"), holder(ZOOKEEPER)]
    assert "because /data/log.* has a gap" in plan({ZOOKEEPER: servers}, restart=True)[2]
    _turns, orders, refusals = reinit(ZOOKEEPER, *servers)
    assert (orders.set_aside, refusals) == ({ZOOKEEPER: ["a"]}, "")


def test_a_stopped_server_with_a_gap_does_not_keep_the_others_from_starting():
    gap, whole = holder(ZOOKEEPER, "down", **GAP), holder(ZOOKEEPER, "down")
    turns, orders, refusals = plan({ZOOKEEPER: [gap, whole, whole]})
    assert (turns, orders.unstarted, refusals) == (["start"] * 3, {ZOOKEEPER: ["a"]}, "")
    assert "To accept the loss" in plan({ZOOKEEPER: [gap, gap, gap]})[2]


def test_the_plan_names_a_damaged_file_that_the_run_leaves():
    looks = {
        ZOOKEEPER: dict(
            zip(GROUP, [holder(ZOOKEEPER, **GAP), holder(ZOOKEEPER, "leader"), holder(ZOOKEEPER)], strict=False)
        )
    }
    rows = states.plan(looks, {ZOOKEEPER: GROUP})
    recovery.plan_recovery(rows, looks, {ZOOKEEPER: GROUP}, "", recovery.Request())
    lines = [" ".join(line.split()) for line in table.table(rows)]
    assert lines[1].startswith("zookeeper a same /data/log.* is damaged or missing.")
    assert lines[2] == "zookeeper b, c same"


def test_a_member_with_nested_directories_keeps_its_state():
    nested = {**damaged(ZOOKEEPER), "directories": ["/data", "/data/logs"]}
    assert "/data/logs is inside /data" in reinit(ZOOKEEPER, nested, holder(ZOOKEEPER), holder(ZOOKEEPER, "leader"))[2]


def test_an_election_between_two_looks_is_no_second_history():
    earlier, later = (server("follower", [EPOCH + 1, 1], [epoch * EPOCH + 1, epoch]) for epoch in (2, 3))
    assert judge(ZOOKEEPER, earlier, earlier, later).lost == []


def test_times_alone_leave_both_choices_to_the_operator():
    newer = server("follower", [EPOCH + 3, 900], [EPOCH + 70, 950])
    servers = [server("down", [EPOCH + 5, 100], [EPOCH + 9, 800]), newer, newer]
    loss = judge(ZOOKEEPER, *servers)
    assert (loss.lost, [*loss.doubted], plan({ZOOKEEPER: servers})[1].unstarted) == ([], ["a"], {ZOOKEEPER: ["a"]})
    assert reinit(ZOOKEEPER, *servers)[1].set_aside == {ZOOKEEPER: ["a"]}
    _turns, orders, refused = plan({ZOOKEEPER: servers}, "restore", survivor="a")
    assert (orders.sources, refused) == ({ZOOKEEPER: "a"}, "")
    assert "a (zxid 0x100000009) would replace that of b (zxid 0x100000046, serving)" in orders.costs[0]


def test_no_quorum_starts_beside_a_possible_survivor_that_runs():
    newer = server("down", [EPOCH + 3, 900], [EPOCH + 70, 950])
    assert (
        "a runs, and may have"
        in plan({ZOOKEEPER: [server("none", [EPOCH + 5, 100], [EPOCH + 9, 800]), newer, newer]})[2]
    )


@pytest.mark.parametrize(
    ("first", "second", "named", "source"),
    [((7, 1), (7, 0), "a", "b"), ((7, 1), (6, 0), "", "a"), ((7, 1), (6, 0), "b", "b"), ((7, 0), (6, 0), "b", "a")],
)
def test_the_source_is_the_newest_survivor_with_the_fewest_holes(first, second, named, source):
    looks = {
        host: holder(SCHEDULER, "none", at, holes=holes)
        for host, (at, holes) in zip("ab", (first, second), strict=False)
    }
    assert restoring.choose_source(losses.judge_ensemble(SCHEDULER, looks, GROUP), looks, named) == source


def test_a_lone_server_with_data_only_in_memory_is_restarted_only_by_hand():
    looks, groups = {ZOOKEEPER: {"a": holder(ZOOKEEPER, "standalone", damaged="/data/log.*")}}, {ZOOKEEPER: ["a"]}
    [row] = rows = states.plan(looks, groups, "", {ZOOKEEPER: "requested"})
    recovery.plan_recovery(rows, looks, groups, "", recovery.Request())
    assert (row.state, "No backup" in row.reason) == ("refused", True)
    assert row.reason.endswith("To accept the loss, run systemctl restart zookeeper on a.")


def test_the_plan_gets_plain_data_from_ansible(monkeypatch):
    given = []
    monkeypatch.setattr(states, "plan", lambda looks, *_more: given.append(looks[MASTER]["a"]["daemons"]) or [])
    variables = {"hosts": {"a": {"ansible_facts": {f"aurora_cluster_{MASTER}": holder(MASTER)}}}, "plan": cluster_plan}
    call = "{{ plan(hosts, {'mesos_master': ['a']}, ['a'], ['mesos_master']).to_do }}"
    Templar(variables=variables).template(trust_as_template(call))
    assert list(map(type, given)) == [dict]


@pytest.mark.parametrize(("servers", "refused"), [(["a"], True), (GROUP, False)])
def test_zookeeper_is_not_interrupted_under_a_master_with_the_last_copy(servers, refused):
    looks = {
        ZOOKEEPER: {host: holder(ZOOKEEPER) for host in servers},
        MASTER: {"m": holder(MASTER, "leader", damaged="/data/CURRENT")},
    }
    groups = {component: list(members) for component, members in looks.items()}
    rows = states.plan(looks, groups, "", {ZOOKEEPER: "requested"})
    recovery.plan_recovery(rows, looks, groups, "", recovery.Request())
    assert ("could end mesos_master on m" in " ".join(table.refusals(rows))) == refused
    hostvars = {
        host: {"ansible_facts": {f"aurora_cluster_{name}": looks[name][host]}} for name in looks for host in looks[name]
    }
    assert bool(list_dangers(hostvars, groups, ["a"])) == refused


def test_a_damaged_server_does_not_vouch_for_the_history_of_another():
    looks = {ZOOKEEPER: {"a": server("down", [EPOCH + 1, 1], [EPOCH + 2, 2]), "b": damaged(ZOOKEEPER)}}
    rows = states.plan(looks, {ZOOKEEPER: GROUP})
    finish_plan(rows, looks, {ZOOKEEPER: GROUP}, recovery.Request())
    assert rows[0].steps.compares_with == ["c"]
