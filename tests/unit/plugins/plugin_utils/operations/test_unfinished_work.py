# SPDX-License-Identifier: GPL-3.0-or-later
"""Which one-off and cron tasks of a backup its restore starts."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.unfinished_work import Knowledge, decide

JOB = "data/prod/parts"
RECORD = {"digest": "d", "started": 100, "newest": 100, "instances": 4, "end": "finished"}


def make_tasks(*statuses, **more):
    task = {"job": JOB, "created": 100, "updating": False, **more}
    return [{**task, "id": f"t{number}", "instance": number, "status": one} for number, one in enumerate(statuses)]


TASKS = make_tasks("RUNNING", "RUNNING", "PENDING", "PENDING")


@pytest.mark.parametrize("start", [None, True, False])
def test_finished_tasks_never_start_and_need_no_answer(start):
    decision = decide(TASKS, Knowledge(finished={"t0", "t2", "t3"}, running={"t0", "t1"}), start, "")
    assert (decision.finished, decision.doubtful, decision.refusals) == (["t0", "t2", "t3"], [], [])
    assert decision.notes == [f"These tasks have finished since the backup, and do not start: {JOB} 0, 2, 3."]
    assert decision.watched == ["t0", "t1", "t2", "t3"]  # t1 may finish before the agents stop


def test_other_tasks_are_named_until_the_variable_decides():
    known = Knowledge(finished={"t0"}, running={"t1"})
    [refusal] = decide(TASKS, known, None, "").refusals
    assert f"that no agent runs: {JOB} 2, 3. " in refusal
    assert "-e restore_start_unfinished=true to start them" in refusal
    for start in (True, False):
        decision = decide(TASKS, known, start, "")
        assert (decision.refusals, decision.doubtful) == ([], ["t2", "t3"])


def test_a_task_that_began_after_the_backup_is_said_to_start_over():
    decision = decide(TASKS, Knowledge(running={"t0", "t1", "t2", "t3"}), None, "")
    assert (decision.refusals, decision.notes) == (
        [],
        [f"These tasks began after the backup, and start over: {JOB} 2, 3."],
    )


@pytest.mark.parametrize(("updating", "obstacle"), [(True, ""), (False, "the inventory does not have the agents x")])
def test_what_cannot_be_held_back_stops_the_run_also_if_it_has_finished(updating, obstacle):
    tasks, known = make_tasks("RUNNING", "RUNNING", updating=updating), Knowledge(finished={"t0"}, running={"t1"})
    for start in (None, False):
        [refusal] = decide(tasks, known, start, obstacle).refusals
        assert f"{JOB} 0. Going on will start them" in refusal
    decision = decide(tasks, known, True, obstacle)
    assert (decision.refusals, decision.watched, decision.finished) == ([], [], [])


@pytest.mark.parametrize(
    ("change", "count"),
    [({}, 4), ({"newest": 200}, 4), ({"newest": 99}, 0), ({"end": "failed"}, 0), ({"instances": 2}, 2)],
)
def test_a_record_outlasts_the_memory_of_the_scheduler(change, count):
    assert len(decide(TASKS, Knowledge(records={JOB: RECORD | change}), True, "").finished) == count


@pytest.mark.parametrize(
    ("started", "finished", "end"),
    [(100, [0, 1, 2, 3], "finished"), (100, [0, 1, 3], "pending"), (200, [0, 1, 2, 3], "pending")],
)
def test_only_the_whole_recorded_run_closes_its_record(started, finished, end):
    known = Knowledge(records={JOB: RECORD | {"end": "pending"}})
    known.close_records(
        {JOB: {"started": started, "newest": 100, "finished": finished}, "a/b/c": {"started": 1, "finished": [0]}}
    )
    assert known.records == {JOB: RECORD | {"end": end}}
