# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the one-off and cron tasks that a backup has unfinished, and keep a restored scheduler from starting them."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterator
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._jobs import updates
from ansible_collections.aurora.cluster.plugins.module_utils._jobs.saved import WANTED, path_of
from ansible_collections.aurora.cluster.plugins.module_utils._leader import Declined, Leader

Task = dict[str, Any]
# From any other state, upstream either refuses FINISHED, or replaces the task.
FINISHABLE = ("ASSIGNED", "STARTING", "RUNNING", "PARTITIONED")


def _fetch_tasks(leader: Leader) -> dict[str, Task]:
    """Return id -> each task that is no service, the oldest first."""
    tasks = []
    for task in leader.call("getTasksWithoutConfigs", query={}).get("tasks", []):
        assigned = task["assignedTask"]
        if assigned["task"].get("isService"):
            continue
        times = [event["timestamp"] for event in task.get("taskEvents", [])] or [0]
        tasks.append(
            {
                "id": assigned["taskId"],
                "job": path_of(assigned["task"]["job"]),
                "instance": assigned.get("instanceId", 0),
                "status": task["status"],
                "created": min(times),
                "changed": max(times),
                "ancestor": task.get("ancestorId") or "",
            }
        )
    return {task["id"]: task for task in sorted(tasks, key=lambda task: task["created"])}


def _trace(task_id: str, tasks: dict[str, Task]) -> Iterator[str]:
    """Yield a task's id, and the ids of the tasks that it has replaced."""
    while task_id:
        yield task_id
        task_id = tasks.get(task_id, {}).get("ancestor", "")


def list_unfinished(leader: Leader, since: int) -> list[Task]:
    """Return the tasks that were unfinished at some moment since a time in milliseconds, as a manifest lists them."""
    query = {"updateStatuses": [*updates.FORWARD, *updates.BACK]}
    summaries = leader.call("getJobUpdateSummaries", jobUpdateQuery=query).get("updateSummaries", [])
    updating = {path_of(summary["key"]["job"]) for summary in summaries}
    found = []
    for task in _fetch_tasks(leader).values():
        if task["status"] in WANTED or task["changed"] >= since:
            fields = {name: task[name] for name in ("id", "job", "instance", "status", "created")}
            found.append({**fields, "updating": task["job"] in updating})
    return found


def find_results(leader: Leader, ids: Collection[str]) -> dict[str, Any]:
    """Return which of the tasks have finished, also in a successor, which go on in one, and the last runs of their jobs."""
    tasks, finished, replaced = _fetch_tasks(leader), set[str](), set[str]()
    jobs = {tasks[task_id]["job"] for task_id in ids if task_id in tasks}
    runs: dict[str, dict[str, Any]] = {job: {"started": 0, "finished": []} for job in jobs}
    for task in tasks.values():
        if task["status"] == "FINISHED":
            finished.update(_trace(task["id"], tasks))
        if task["status"] in FINISHABLE:
            replaced.update(_trace(task["ancestor"], tasks))
        if run := runs.get(task["job"]):
            run["newest"] = task["created"]
            run["started"] = run["started"] if task["ancestor"] else task["created"]
    for (job, instance), task in {(task["job"], task["instance"]): task for task in tasks.values()}.items():
        if job in runs and task["status"] == "FINISHED":
            runs[job]["finished"].append(instance)
    return {"finished_ids": sorted(finished & {*ids}), "replaced_ids": sorted(replaced & {*ids}), "runs": runs}


def _select_active(leader: Leader, ids: set[str]) -> list[Task]:
    """Return those of the tasks that would run. A task that was lost meanwhile has a successor, which counts too."""
    tasks = _fetch_tasks(leader)
    return [task for task in tasks.values() if task["status"] in WANTED and ids.intersection(_trace(task["id"], tasks))]


def hold_back(leader: Leader, finished: set[str], unwanted: set[str]) -> int:
    """End the tasks while no agent can take them, and return their number. Raises Declined if one is left."""
    active = _select_active(leader, finished | unwanted)
    for task in active:
        if task["id"] in finished and task["status"] in FINISHABLE:
            with contextlib.suppress(Declined):  # an embedded scheduler before 3.0.0; the task is killed then
                leader.call("forceTaskState", taskId=task["id"], status="FINISHED")
    instances: dict[str, list[int]] = {}
    for task in _select_active(leader, finished | unwanted):
        instances.setdefault(task["job"], []).append(task["instance"])
    for job, numbers in instances.items():
        key = dict(zip(("role", "environment", "name"), job.split("/"), strict=True))
        leader.call("killTasks", job=key, instances=numbers, message="Held back by the restore of a backup")
    if left := _select_active(leader, finished | unwanted):
        raise Declined(f"These tasks are still active: {', '.join(task['id'] for task in left)}")
    return len(active)
