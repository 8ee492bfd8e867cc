# SPDX-License-Identifier: GPL-3.0-or-later
"""What a scheduler reports of one-off tasks, and the calls that hold them back."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._jobs import unfinished_tasks
from ansible_collections.aurora.cluster.plugins.module_utils._leader import Declined

KEY = {"role": "data", "environment": "prod", "name": "parts"}


def make_task(name, instance, status, ancestor=None, at=100, **config):
    assigned = {"taskId": name, "instanceId": instance, "task": {"job": KEY, **config}}
    return {"assignedTask": assigned, "status": status, "ancestorId": ancestor, "taskEvents": [{"timestamp": at}]}


class Leader:
    def __init__(self, *tasks, forces=True, updates=()):
        self.tasks = {task["assignedTask"]["taskId"]: task for task in tasks}
        self.forces, self.updates = forces, [{"key": {"job": key}} for key in updates]

    def call(self, call, **given):
        if call == "forceTaskState":
            if not self.forces:
                raise Declined("not supported")
            self.tasks[given["taskId"]]["status"] = given["status"]
        for task in self.tasks.values() if call == "killTasks" else ():
            if task["assignedTask"]["instanceId"] in given["instances"] and task["status"] != "LOST":
                task["status"] = "KILLING"
        return {"tasks": list(self.tasks.values()), "updateSummaries": self.updates}


def test_a_backup_lists_what_was_unfinished_while_it_was_taken():
    tasks = [
        make_task("old", 0, "FINISHED", at=1),
        make_task("brief", 1, "FINISHED"),
        make_task("waits", 2, "PENDING", at=1),
    ]
    tasks += [make_task("web", 3, "RUNNING", isService=True), make_task("ends", 4, "KILLING", at=1)]
    listed = unfinished_tasks.list_unfinished(Leader(*tasks, updates=[KEY]), since=50)
    assert [task["id"] for task in listed] == ["waits", "brief"]
    assert listed[0] == {
        "id": "waits",
        "job": "data/prod/parts",
        "instance": 2,
        "status": "PENDING",
        "created": 1,
        "updating": True,
    }


def test_a_successor_finishes_a_task_and_a_failure_does_not():
    leader = Leader(make_task("a", 0, "LOST"), make_task("a2", 0, "FINISHED", "a", 150), make_task("b", 1, "FAILED"))
    runs = {"data/prod/parts": {"started": 100, "newest": 150, "finished": [0]}}
    results = unfinished_tasks.find_results(leader, ["a", "b", "pruned"])
    assert results == {"finished_ids": ["a"], "replaced_ids": [], "runs": runs}


def test_a_task_goes_on_in_a_successor_that_an_agent_has():
    moved = [make_task("a", 0, "KILLED"), make_task("a2", 0, "LOST", "a"), make_task("a3", 0, "RUNNING", "a2")]
    leader = Leader(*moved, make_task("b", 1, "LOST"), make_task("b2", 1, "PENDING", "b"), make_task("c", 2, "RUNNING"))
    assert unfinished_tasks.find_results(leader, ["a", "b", "c"])["replaced_ids"] == ["a"]


@pytest.mark.parametrize(("forces", "result"), [(True, "FINISHED"), (False, "KILLING")])
def test_only_the_named_tasks_and_their_successors_end(forces, result):
    states = {
        "done": "RUNNING",
        "queued": "PENDING",
        "drained": "DRAINING",
        "lost": "LOST",
        "no": "RUNNING",
        "new": "PENDING",
    }
    tasks = [make_task(name, number, status) for number, (name, status) in enumerate(states.items())]
    leader = Leader(*tasks, make_task("successor", 3, "PENDING", "lost"), forces=forces)
    finished = {"done", "queued", "drained", "lost"}
    assert unfinished_tasks.hold_back(leader, finished, {"no"}) == 5
    ended = dict.fromkeys(("queued", "drained", "no", "successor"), "KILLING")
    assert {name: task["status"] for name, task in leader.tasks.items()} == states | ended | {"done": result}
    assert unfinished_tasks.hold_back(leader, finished, {"no"}) == 0
