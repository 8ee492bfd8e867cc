# SPDX-License-Identifier: GPL-3.0-or-later
"""The fixture that runs one task as the executor does, but without an agent."""

import json
import multiprocessing
import os
import threading
import time
from types import SimpleNamespace

import pytest
from ansible_server import open_pidfd
from aurora.executor import job, reports, stopping, task
from aurora.executor.settings import Settings
from aurora.protocol import wire

KILL = task.Stop(reports.KILLED, "Instructed to kill task.")
BUT = "The ordinary processes had succeeded, but"

# The executor runs in this Python here. Debian's has the function, and conda-forge's lacks it.
if not hasattr(os, "pidfd_open"):
    os.pidfd_open = open_pidfd


@pytest.fixture
def run_task(open_path):
    """Run processes as another user, which only root can, and in a program of its own, which ends all its descendants."""

    def execute(answer, given, settings, kill, grace, group):
        said, stopping.GRACE = [], grace
        try:
            made = task.Task(given, str(open_path), settings, lambda *words: said.append(words), group)
            if kill:  # when this file is there
                threading.Thread(
                    target=lambda: (wait_for(made.sandbox.path / kill), made.stop(KILL)), daemon=True
                ).start()
            end = made.run()
        except job.JobError as error:
            end = task.Stop("REFUSED", str(error))
        answer.put((end.state, end.message, said))

    def run(
        *processes,
        kill=None,
        order=(),
        ports=None,
        settings=None,
        grace=5,
        lifecycle=None,
        former=False,
        group=None,
        checks=None,
        **more,
    ):
        constraints = [{"order": list(order)}] if order else []
        said = {"task": {"processes": processes, "constraints": constraints, **more}, "lifecycle": lifecycle or {}}
        said |= {"health_check_config": checks} if checks else {}
        assigned = {"taskId": "t", "slaveHost": "h", "instanceId": 3, "assignedPorts": ports or {"http": 31000}}
        config = {
            "executorConfig": {"data": json.dumps(said)},
            "job": {"role": "www-data", "environment": "e", "name": "n"},
        }
        assigned["task"] = config
        data = json.dumps(assigned).encode() if former else wire.pack_structure("AssignedTask", assigned)
        given = job.read(data, "h")
        fork = multiprocessing.get_context("fork")
        answer = fork.SimpleQueue()
        executor = fork.Process(target=execute, args=[answer, given, settings or Settings(), kill, grace, group])
        executor.start()
        executor.join(55)
        assert executor.exitcode == 0
        state, message, updates = answer.get()
        shown = {}
        if state != "REFUSED":
            shown = json.loads((open_path / "checkpoints/task.json").read_text())
            assert shown["state"] == state
            shown = {process["name"]: process for process in shown["processes"]}
        return SimpleNamespace(
            state=state, message=message, updates=updates, processes=shown, sandbox=open_path / "sandbox"
        )

    return run


def wait_for(path, limit=50):
    end = time.monotonic() + limit
    while not path.exists() and time.monotonic() < end:
        time.sleep(0.02)


def log(done, process, run=0, name="stdout"):
    return (done.sandbox / ".logs" / process / str(run) / name).read_text()
