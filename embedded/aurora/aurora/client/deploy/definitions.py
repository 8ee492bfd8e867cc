# SPDX-License-Identifier: GPL-3.0-or-later
"""Add the executor data to tasks that were listed without it. It holds the packed files, so tasks that share it fetch it once."""

from typing import Any

from ...common.states import TERMINAL
from ..client import Api
from ..commands.command import Task, id_of, instance_of, is_service, members
from .runs import split_runs

Executor = dict[str, Any]


def fetch_by_id(api: Api, names: set[str]) -> dict[str, Executor]:
    if not names:  # which would mean all
        return {}
    found = api.call("getTasksStatus", query={"taskIds": sorted(names)}).get("tasks", [])
    return {id_of(task): task["assignedTask"]["task"].get("executorConfig", {}) for task in found}


def fetch_by_instance(api: Api, key: dict[str, str]) -> dict[int, Executor]:
    groups = api.fetch_groups(key)
    return {instance: group["config"].get("executorConfig", {}) for group in groups for instance in members(group)}


def choose_samples(history: list[Task]) -> dict[str, str]:
    """Return task -> the newest task that is known to have the same definition. Only services are updated within a run."""
    known, samples = {*map(id_of, history)}, dict[str, str]()
    for run in split_runs(history):
        launched = [instance_of(task) for task in run if not task.get("ancestorId")]
        if len(launched) > len({*launched}):  # two runs look like one if a clock was behind
            continue
        # A retry whose ancestor is pruned may belong to another run.
        if not any(is_service(task) or (task.get("ancestorId") or id_of(task)) not in known for task in run):
            samples |= dict.fromkeys(map(id_of, run), id_of(run[-1]))
    return samples


def add_data(api: Api, tasks: list[Task], history: list[Task]) -> list[Task]:
    """Return these tasks of one job with their executor data. A task that the scheduler has forgotten meanwhile is left out.

    history has all tasks of the job, or none.
    """
    found: dict[str, Executor] = {}
    if active := [task for task in tasks if task["status"] not in TERMINAL]:
        current = fetch_by_instance(api, active[0]["assignedTask"]["task"]["job"])
        found = {id_of(task): current[instance_of(task)] for task in active if instance_of(task) in current}
    missing = {*map(id_of, tasks)} - {*found}
    samples = {name: sample for name, sample in choose_samples(history).items() if name in missing}
    fetched = fetch_by_id(api, {*samples.values()})
    found |= {name: fetched[sample] for name, sample in samples.items() if sample in fetched}
    found |= fetch_by_id(api, missing - {*found})
    completed = []
    for task in tasks:
        if id_of(task) in found:
            config = {**task["assignedTask"]["task"], "executorConfig": found[id_of(task)]}
            completed.append({**task, "assignedTask": {**task["assignedTask"], "task": config}})
    return completed
