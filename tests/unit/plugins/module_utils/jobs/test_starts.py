# SPDX-License-Identifier: GPL-3.0-or-later
"""One rule says whether a job has started."""

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._jobs.starts import judge_start


def make_history(*lives, **config):
    """Each life is (seconds of RUNNING, last status). The last task is called 'now'."""
    tasks = []
    for number, (seconds, status) in enumerate(lives):
        events = [{"status": "RUNNING", "timestamp": number * 10**7}]
        events.append({"status": status, "timestamp": number * 10**7 + seconds * 1000})
        assigned = {"taskId": "now" if number == len(lives) - 1 else str(number), "instanceId": 0, "task": config}
        tasks.append({"assignedTask": assigned, "status": status, "taskEvents": events})
    return tasks[::-1]


@pytest.mark.parametrize(
    ("before", "needed"),
    [([], 5), ([(1, "KILLED")], 5), ([(1, "FINISHED")], 10), ([(20, "FAILED")], 25), ([(600, "FAILED")] * 9, 10)],
)
def test_a_task_must_prove_itself(before, needed):
    tasks, since = make_history(*before, (0, "RUNNING"), isService=True), {}
    assert [bool(judge_start(tasks, since, now).waiting) for now in (0, needed - 1, needed)] == [True, True, False]
    assert not any(judge_start(tasks, since, needed))


@pytest.mark.parametrize(
    ("config", "must_finish", "loops"),
    [
        ({"isService": True}, True, True),
        ({"maxTaskFailures": -1}, False, True),
        ({"maxTaskFailures": -1}, True, False),
        ({"maxTaskFailures": 9}, False, False),
    ],
)
def test_three_crashes_are_a_loop_only_if_nothing_else_ends_them(config, must_finish, loops):
    tasks = make_history(*[(1, "FAILED")] * 3, (0, "THROTTLED"), **config)
    assert bool(judge_start(tasks, {}, 0, must_finish).looping) is loops
    assert not judge_start(tasks[:-1], {}, 0, must_finish).looping
