# SPDX-License-Identifier: GPL-3.0-or-later
"""What a restore holds back, by its source and by what the machines have answered."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.action import cluster_restore

TASK = {"id": "t", "job": "a/b/c", "instance": 0, "status": "RUNNING", "created": 5, "updating": False}
OLD = {"made": "noon", "files": {}, "jobs": [], "components": {"aurora_scheduler": {"kind": "java"}}}
NEW = {**OLD, "unfinished_tasks": [TASK]}
RECORDS = {"a/b/d": {"started": 1, "instances": 1, "end": "finished"}}
WORK = {"watched": ["t"], "finished_ids": ["t"], "replaced_ids": [], "doubtful": [], "unwanted": [], "records": RECORDS}
GROUPS = {name: ["one"] for name in ("zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler")}


@pytest.fixture(autouse=True)
def _fitting_backup(monkeypatch):
    monkeypatch.setattr(cluster_restore.backup, "backup_problems", lambda *_given: [])
    monkeypatch.setattr(cluster_restore.backup, "backup_components", lambda chosen, *_given: chosen)


def check(manifest, answers=None, start=None, agents=("one",), chosen=("zookeeper", "aurora_scheduler"), earlier=None):
    machine = {"__got_running": {}, "__got_results": {}, "__got_records": {"records": RECORDS}, **(answers or {})}
    if earlier:
        machine["_common_machine"] = {"deployed_with": {"unfinished": {"restore": {"work": earlier}}}}
    action = cluster_restore.ActionModule.__new__(cluster_restore.ActionModule)
    action.groups, action.hostvars, action.cluster = GROUPS, {"one": machine}, "example"
    variables = {
        "__aurora_cluster_source": {"manifest": manifest, "path": "/backup", "survivor": "" if manifest else "one"},
        "__aurora_cluster_plan": {"recovery": {"lost": [], "only_finishes": False, "sources": {}}},
        "__aurora_cluster_chosen": list(chosen),
        "__state": {"tasks": [], "agents": [{"name": name} for name in agents]},
        "ansible_play_hosts": ["one"],
    }
    return action.check(variables, False, start)


@pytest.mark.parametrize("witness", ["__got_running", "__got_results"])
def test_an_agent_or_a_scheduler_proves_the_end(witness):
    result = check(NEW, {witness: {"finished_ids": ["t"]}})
    assert (result["refusals"], result["work"]) == ([], WORK)


@pytest.mark.parametrize("manifest", [NEW, {}], ids=["backup", "survivor"])
def test_a_resumed_run_knows_what_the_first_run_knew(manifest):
    result = check(manifest, {"__got_records": {}}, earlier=WORK)
    assert (result["refusals"], result["work"]) == ([], WORK)


def test_the_answer_is_among_the_options_that_resume_the_run():
    assert check(NEW, start=False)["options"]["restore_start_unfinished"] == "false"


def test_a_resumed_run_that_starts_the_unfinished_tasks_still_holds_back_the_finished():
    assert check({}, start=True, earlier={**WORK, "unwanted": ["u"]})["work"] == WORK


@pytest.mark.parametrize("manifest", [NEW, {}], ids=["backup", "survivor"])
def test_a_resumed_run_obeys_a_changed_answer(manifest):
    first = check(NEW, start=True)["work"]
    assert (first["unwanted"], check(manifest, start=False, earlier=first)["work"]["unwanted"]) == ([], ["t"])


@pytest.mark.parametrize("start", [None, False])
def test_a_task_whose_successor_runs_is_never_left_out(start):
    first = check(NEW, {"__got_results": {"replaced_ids": ["t"]}}, start=start)
    for result in (first, check(NEW, start=start, earlier=first["work"])):
        assert (result["refusals"], result["work"]["unwanted"]) == ([], [])
        assert result["notes"] == ["These tasks began after the backup, and start over: a/b/c 0."]


@pytest.mark.parametrize(("manifest", "start", "must_hold"), [({}, True, False), ({}, None, True), (NEW, True, True)])
def test_only_a_resumed_run_may_go_on_after_a_failed_hold(manifest, start, must_hold):
    assert check(manifest, start=start, earlier=WORK)["must_hold"] is must_hold


def test_a_survivor_holds_nothing_back():
    result = check({})
    assert (result["refusals"], result["notes"], any(result["work"].values())) == ([], [], False)


def test_an_older_backup_is_restored_and_the_run_says_what_it_cannot_know():
    result = check(OLD, {"__got_records": {"msg": "refused"}})
    assert (result["refusals"], any(result["work"].values())) == ([], False)
    assert [note.partition(",")[0] for note in result["notes"]] == [
        "The backup does not list its unfinished one-off and cron tasks",
        "ZooKeeper does not answer",
    ]


def test_only_what_is_replaced_needs_care():
    result = check(NEW, chosen=["mesos_master"])
    assert (result["refusals"], any(result["work"].values())) == ([], False)


def test_an_agent_outside_the_inventory_would_start_a_finished_task():
    [refusal] = check(NEW, {"__got_results": {"finished_ids": ["t"]}}, agents=["one", "theirs"])["refusals"]
    assert "does not have the agents theirs: a/b/c 0. Going on will start them" in refusal
