# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of tasks, with an index, so that a query need not go through the ended tasks of all jobs."""

from collections.abc import Iterable, Mapping
from typing import Any

from ..common.states import TERMINAL
from .tasks import job_of, path_of

Task = dict[str, Any]


class TaskTable(dict[str, Task]):
    """Task id -> task. A task is replaced as a whole, never changed in place."""

    def __init__(self, tasks: Mapping[str, Task] | None = None) -> None:
        super().__init__()
        self.by_job: dict[str, dict[str, Task]] = {}
        self.active_by_job: dict[str, dict[str, Task]] = {}
        self.failed_by_job: dict[str, dict[str, Task]] = {}  # for `job status --brief`, which counts them
        self.add(tasks or {})

    def __setitem__(self, name: str, task: Task) -> None:
        path = path_of(job_of(task))
        super().__setitem__(name, task)
        self.by_job.setdefault(path, {})[name] = task
        if task["status"] in TERMINAL:
            discard_task(self.active_by_job, path, name)
        else:
            self.active_by_job.setdefault(path, {})[name] = task
        if task["status"] == "FAILED":
            self.failed_by_job.setdefault(path, {})[name] = task
        else:
            discard_task(self.failed_by_job, path, name)

    def __delitem__(self, name: str) -> None:
        path = path_of(job_of(super().pop(name)))
        for index in (self.by_job, self.active_by_job, self.failed_by_job):
            discard_task(index, path, name)

    def add(self, tasks: Mapping[str, Task]) -> None:
        for name, task in tasks.items():
            self[name] = task

    def refuse_change(self, *_arguments: Any, **_more: Any) -> Any:
        raise NotImplementedError("this method of dict would bypass the index")

    clear = pop = popitem = setdefault = update = __ior__ = refuse_change

    def narrow(self, wanted: Mapping[str, set[Any]]) -> Iterable[Task]:
        """Return the tasks among which a query's matches are."""
        if "taskIds" in wanted:
            return [self[name] for name in wanted["taskIds"] if name in self]
        if wanted.get("statuses") == {"FAILED"}:
            index = self.failed_by_job
        elif "statuses" in wanted and wanted["statuses"].isdisjoint(TERMINAL):
            index = self.active_by_job
        elif "jobKeys" in wanted:
            index = self.by_job
        else:
            return self.values()
        return [task for path in wanted.get("jobKeys", index) for task in index.get(path, {}).values()]


def discard_task(index: dict[str, dict[str, Task]], path: str, name: str) -> None:
    if index.get(path, {}).pop(name, None) and not index[path]:
        del index[path]
