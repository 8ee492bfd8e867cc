# SPDX-License-Identifier: GPL-3.0-or-later
"""How much the scheduler keeps in ZooKeeper, whose heap has to hold all of it.

Room is checked once, when a job comes or grows. Whatever an accepted job writes later takes the room of the history.
"""

from __future__ import annotations

import collections
import json
import logging
import os
import re
import time
from collections.abc import Iterable
from typing import Any

from ..common.copies import is_copy
from ..common.states import ACTIVE
from .configs import Config, same
from .flags import FlagError
from .store import RATE, weigh
from .tasks import Refused, job_of, path_of
from .updates import GOING

Task = dict[str, Any]

log = logging.getLogger("capacity")
MB = 1000 * 1000
VARIABLE, DEFAULT_MB = "AURORA_JOBS_LIMIT_MB", 32  # for ZooKeeper's heap of 256 MB
WITH_HISTORY = 1.5  # times the limit of the jobs
LEAST_HISTORY = 0.25  # likewise; jobs above the limit must not cost the others the records that `job revert` needs
EVENTS = 1000  # bytes that a task usually has besides its configuration
COPY_KEPT = 60  # seconds; the client of `job run` must see the end of its copy


def read_limit() -> int:
    """Return the bytes that all jobs may take together."""
    text = os.environ.get(VARIABLE) or str(DEFAULT_MB)
    if not re.fullmatch(r"[1-9][0-9]{0,5}", text):
        raise FlagError(f"{VARIABLE}={text}: must be a whole number of megabytes, such as {DEFAULT_MB}")
    return int(text) * MB


def measure_task(config: Config) -> int:
    return weigh(len(json.dumps(config)) + EVENTS)


def is_result(task: Task) -> bool:
    """Return whether somebody may still ask how an ended task has ended."""
    config = task["assignedTask"]["task"]
    if is_copy(config):
        return time.time() - task["taskEvents"][-1]["timestamp"] / 1000 < COPY_KEPT
    return not config["isService"]


class Capacity:
    def __init__(self, scheduler: Any) -> None:
        self.scheduler, self.store, self.limit = scheduler, scheduler.store, read_limit()
        self.unprunable = 0  # what the last pruning had to leave, if that was too much
        self.used = 0  # by all jobs, at the last sample
        self.store.rate = RATE * max(1, self.limit / (DEFAULT_MB * MB))  # ZooKeeper's heap grows with the limit

    def list_kept(self, path: str) -> list[Task]:
        """Return the tasks that are no history: the active ones, and each instance's last one if that is a result."""
        tasks, template = self.store.tasks.by_job.get(path, {}).values(), self.store.tables["crons"].get(path)
        in_order = sorted(tasks, key=lambda task: (task["status"] in ACTIVE, task["taskEvents"][0]["timestamp"]))
        last = {task["assignedTask"]["instanceId"]: task for task in in_order}
        kept = [task for task in tasks if task["status"] in ACTIVE]
        for instance, task in last.items():
            is_surplus = template and instance >= template["instanceCount"]
            if task["status"] not in ACTIVE and is_result(task) and not is_surplus:
                kept.append(task)
        return kept

    def list_configs(self, path: str) -> list[tuple[Config, list[int]]]:
        """Return the configurations that the job's instances have, or may get without a further check."""
        shared: dict[int, tuple[Config, list[int]]] = {}
        for assigned in (task["assignedTask"] for task in self.list_kept(path)):
            shared.setdefault(id(assigned["task"]), (assigned["task"], []))[1].append(assigned["instanceId"])
        found = [*shared.values()]
        for template in filter(None, (self.store.tables["crons"].get(path), self.scheduler.crons.waiting.get(path))):
            found.append((template["taskConfig"], [*range(template["instanceCount"])]))
        if (update := self.store.tables["updates"].get(path)) and update["status"] in GOING:
            found.append((update["config"], [*{*update["instances"]} - {*update["remove"]}]))
            found += [(config, instances) for instances, config in update["before"]]
        if creating := self.scheduler.quotas.reserved.get(path):
            found.append((creating[0], [*range(creating[1])]))
        return found

    def measure_instances(self, path: str) -> dict[int, int]:
        sizes: dict[int, int] = {}
        for config, instances in self.list_configs(path):
            size = measure_task(config)
            sizes |= {instance: max(size, sizes.get(instance, 0)) for instance in instances}
        return sizes

    def measure_job(self, path: str, sizes: dict[int, int], is_live: bool = True) -> int:
        """A live job needs two more configurations: for an update's record, or for a template and its waiting run."""
        update = self.store.sizes.get(self.store.path("updates", path), 0)
        return sum(sizes.values()) + max(update, 2 * max(sizes.values(), default=0) if is_live else 0)

    def measure_others(self, path: str) -> int:
        live = {*self.store.tasks.active_by_job, *self.store.tables["crons"], *self.scheduler.creating}
        paths = {*live, *self.store.tasks.by_job, *self.store.tables["updates"]} - {path}
        return sum(self.measure_job(other, self.measure_instances(other), other in live) for other in paths)

    def sample(self) -> None:
        """Measure the jobs for /vars, which is asked too often for that."""
        self.used = self.measure_others("")

    def is_return(self, config: Config, instances: Iterable[int]) -> bool:
        """Return whether all these instances have this configuration, or had it in a task or before an update."""
        path = path_of(config["job"])
        known = self.list_configs(path)
        for task in self.store.tasks.by_job.get(path, {}).values():  # as after `job killall`
            known.append((task["assignedTask"]["task"], [task["assignedTask"]["instanceId"]]))
        if path in self.store.tasks.active_by_job:
            for update in self.scheduler.updates.find(config["job"], earlier=True):
                known += [(former, numbers) for numbers, former in update["before"]]
        return {*instances} <= {number for other, numbers in known if same(config, other) for number in numbers}

    def check_growth(
        self, config: Config, instances: Iterable[int], removed: Iterable[int] = (), with_others: bool = True
    ) -> None:
        """Raises Refused if the job grows, and the jobs then exceed the limit; with_others: they count too."""
        path, size = path_of(config["job"]), measure_task(config)
        old, changed = self.measure_instances(path), dict.fromkeys(instances, size)
        needed = self.measure_job(path, {i: old[i] for i in {*old} - {*removed}} | changed)
        if needed <= self.measure_job(path, old):
            return
        others = self.measure_others(path) if with_others else 0
        if needed + others <= self.limit or self.is_return(config, changed):
            return
        said = f"{path} would take {needed / MB:.1f} MB in ZooKeeper, with {size / 1000:.0f} KB for each instance"
        advice = "Use fewer instances or packed files"
        if needed <= self.limit:
            said += f", and the other jobs take {others / MB:.1f} MB"
            advice += ", remove other jobs, or forget ended ones with `aurora-admin prune_tasks`"
        raise Refused(
            f"{said}. The embedded scheduler stores at most {self.limit // MB} MB of jobs. {advice}. "
            f"With a larger heap of ZooKeeper, the operator can raise {VARIABLE} in aurora_scheduler_environment"
        )

    def check_job(self, config: Config, count: int, with_others: bool = True) -> None:
        """Check the growth of a job that gets this configuration, and keeps no further instances."""
        self.check_growth(config, range(count), self.measure_instances(path_of(config["job"])), with_others)

    def list_history(self) -> list[tuple[str, str]]:
        """Return the table and name of each entry of the history. The oldest of the largest job's history comes first."""
        entries = [(path_of(u["job"]), "history", u["id"]) for u in self.scheduler.updates.find({}, earlier=True)]
        entries = [entry for entry in entries if entry[2] in self.store.tables["history"]]
        kept = {task["assignedTask"]["taskId"] for path in self.store.tasks.by_job for task in self.list_kept(path)}
        for name, task in sorted(self.store.tasks.items(), key=lambda item: -item[1]["taskEvents"][-1]["timestamp"]):
            if name not in kept:  # all copies share one history, because each is a job of its own
                entries.append(("" if is_copy(task["assignedTask"]["task"]) else path_of(job_of(task)), "tasks", name))
        taken, depth = collections.Counter[str](), {}
        for path, table, name in entries:  # from what a job misses most
            taken[path] += self.store.sizes[self.store.path(table, name)]
            depth[table, name] = taken[path]
        return sorted(depth, key=lambda entry: -depth[entry])

    def prune(self) -> None:
        """Forget history if the store is too large. Forget a little more, so that the next writes need no search."""
        most, step = self.limit * WITH_HISTORY, self.limit // 20
        before, self.unprunable = self.store.size, min(self.unprunable, self.store.size)
        if before <= max(most, self.unprunable + step):
            return
        history = self.list_history()
        jobs = before - sum(self.store.sizes[self.store.path(table, name)] for table, name in history)
        for table, name in history:
            if self.store.size <= max(most - step, jobs + self.limit * LEAST_HISTORY):
                break
            if table == "tasks":
                self.scheduler.forget(self.store.tasks[name])
            else:
                self.store.delete(name, table)
        self.unprunable = self.store.size if self.store.size > most - step else 0
        log.info("forgot %.1f MB of history; %.1f MB are stored", (before - self.store.size) / MB, self.store.size / MB)
