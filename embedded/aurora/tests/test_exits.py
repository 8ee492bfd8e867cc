# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks whose executor could not start, or ended before it told of them."""

import subprocess

import pytest
from aurora.scheduler import exits
from conftest import get, started, until
from served import JOB, ask

REASON = "REASON_EXECUTOR_TERMINATED"


def explained(ended=None, status="ASSIGNED", reason=REASON):
    task = {"status": status, "assignedTask": {"slaveHost": "agent1"}}
    return exits.explain(task, {"message": "Executor terminated", "reason": reason}, ended)


@pytest.mark.parametrize(
    ("ended", "said"),
    [
        (
            127 << 8,
            "Executor terminated with exit code 127 before it could run the task. A required program, such as python3, is missing",
        ),
        (
            1 << 8,
            "exit code 1 before it could run the task. See the stderr file next to the task's sandbox on agent1 for details.",
        ),
        (9, "Executor terminated by signal 9 before"),
        (None, "Executor terminated before it could run the task. See the stderr file"),
    ],
)
def test_how_an_executor_ended_is_told(ended, said):
    assert said in explained(ended)


def test_other_messages_stay_as_they_are():
    assert explained(status="RUNNING") == explained(reason="REASON_OTHER") == "Executor terminated"
    assert exits.explain(None, {"state": "TASK_LOST"}, None) is None


def test_agent_that_cannot_run_programs_is_told(installed):
    """The agent copies the executor into its work_dir, and starts it there."""
    with started(installed) as cluster:
        place = cluster.base / "agent"
        place.mkdir()
        subprocess.run(["mount", "-t", "tmpfs", "-o", "noexec", "tmpfs", place], check=True)
        try:
            cluster.start_agent()
            url = cluster.start_scheduler("leader", "127.0.0.16")
            until("it leads", lambda: get(f"{url}/leaderhealth")[0] == 200)
            assert ask(url, "createJob", description=JOB)["responseCode"] == "OK"
            query = {"jobKeys": [JOB["key"]], "statuses": ["FAILED"]}

            def failed():
                return ask(url, "getTasksWithoutConfigs", query=query)["result"]["scheduleStatusResult"]["tasks"]

            message = until("a task fails", failed)[0]["taskEvents"][-1]["message"]
            assert (
                message == f"Executor terminated with exit code 126 before it could run the task. {exits.REASONS[126]}"
            )
        finally:
            cluster.close()
            subprocess.run(["umount", "--lazy", place], check=True)
