# SPDX-License-Identifier: GPL-3.0-or-later
"""What others read about a task on the agent: the observer its checkpoint, people the executor's output."""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import sys
import threading
import time
from typing import TYPE_CHECKING, Any

from ..common.copies import PROCESS

if TYPE_CHECKING:
    from .job import Assignment
    from .sandbox import Sandbox

WAITING, RUNNING, SUCCESS, FAILED, KILLED = "WAITING", "RUNNING", "SUCCESS", "FAILED", "KILLED"


def say(*words: object) -> None:
    with contextlib.suppress(OSError):  # a full disk must not end the thread that reports it
        print(time.strftime("%F %T"), *words, file=sys.stderr, flush=True)


def plain(value: Any) -> Any:
    """Return a part of a job as JSON says it, without what is not set."""
    if hasattr(value, "_asdict"):
        return {name: plain(item) for name, item in value._asdict().items() if item is not None}
    return [plain(item) for item in value] if isinstance(value, list) else value


class Checkpoint:
    """The task, and all runs of its processes, in a file that is replaced at each change."""

    def __init__(self, given: Assignment, sandbox: Sandbox) -> None:
        self.path = sandbox.run / "checkpoints/task.json"
        # Never closed, so that the lock goes with this program: the observer sees whether it was killed.
        alive = os.open(self.path.with_name("alive"), os.O_CREAT | os.O_WRONLY, 0o600)
        fcntl.flock(alive, fcntl.LOCK_EX)
        self.task = {
            "taskId": given.task_id,
            "job": f"{given.role}/{given.environment}/{given.name}",
            "instance": given.instance,
            "host": given.host,
            "scheduler": given.scheduler,
            "user": sandbox.user.pw_name,
            "state": RUNNING,
            "started": time.time(),
            "ports": given.ports,
            "task": {name: value for name, value in plain(given.job.task).items() if name != "processes"},
        }
        processes: list[dict[str, Any]] = plain(given.job.task.processes)
        self.lock = threading.Lock()
        self.processes: dict[str, dict[str, Any]] = {
            p["name"]: {**p, "state": WAITING, "code": None, "runs": []} for p in processes
        }
        self.has_unwritten_loss = False
        self.write()

    def write(self, **changed: Any) -> None:
        """Write the file anew, with these facts about the task."""
        with self.lock:
            self.task |= changed
            partial = self.path.with_name("task.partial")
            partial.write_text(json.dumps({**self.task, "processes": [*self.processes.values()]}))
            partial.replace(self.path)
            self.has_unwritten_loss = False

    def record(self, **changed: Any) -> None:
        """An error makes the task LOST, and the scheduler runs it again. The command of `job run` must not run twice."""
        try:
            self.write(**changed)
        except OSError as error:
            if PROCESS not in self.processes:
                raise
            say(f"cannot write {self.path}: {error}")

    def note_loss(self, name: str, stream: str) -> None:
        """The disk is probably full now, so this waits for the next write."""
        with self.lock:
            streams = self.processes[name].setdefault("lost_streams", [])
            if stream not in streams:
                streams.append(stream)
                self.has_unwritten_loss = True

    def begin(self, name: str, pid: int) -> None:
        process = self.processes[name]
        process["runs"].append({"state": RUNNING, "code": None, "pid": pid, "started": time.time(), "ended": None})
        process.update(state=RUNNING, code=None)
        self.record()

    def end(self, name: str, code: int) -> None:
        """A negative code is the signal that ended it."""
        state = KILLED if code < 0 else FAILED if code else SUCCESS
        self.processes[name]["runs"][-1].update(state=state, code=code, ended=time.time())
        self.processes[name].update(state=state, code=code)
        self.record()

    def fail(self, name: str) -> None:
        """The last run has failed, whatever its exit code."""
        self.processes[name]["state"] = self.processes[name]["runs"][-1]["state"] = FAILED
        self.record()

    def finish(self, state: str) -> None:
        self.record(state=state, ended=time.time())
