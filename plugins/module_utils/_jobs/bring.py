# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create jobs in a cluster that are not there yet, and say which of their tasks do not run.

Each step looks at what there is, so a run that was cut off goes on when it is started again.
"""

from __future__ import annotations

import time

from ansible_collections.aurora.cluster.plugins.module_utils._agents import capacity
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api.replies import content, words
from ansible_collections.aurora.cluster.plugins.module_utils._jobs.saved import WANTED, Job, Saved, path_of
from ansible_collections.aurora.cluster.plugins.module_utils._leader import Absent, Declined, Leader

ENDED_BY_ITSELF = ("FINISHED", "FAILED")
FAILURES = ("FAILED", "LOST")
SETTLED = ("RUNNING", "FINISHED", "KILLING", "KILLED")
AMOUNTS = {"numCpus": "cpus", "ramMb": "mem", "diskMb": "disk", "numGpus": "gpus"}
PAUSE = 2


def known(leader: Leader) -> set[str]:
    """Return the jobs that the cluster has: those that run, cron jobs, and others whose tasks have done their work."""
    tasks = leader.call("getTasksWithoutConfigs", query={}).get("tasks", [])
    jobs = leader.call("getJobs").get("configs", [])
    found = {path_of(job["key"]) for job in jobs if job.get("cronSchedule")}
    for task in tasks:
        config = task["assignedTask"]["task"]
        if task["status"] in WANTED or (task["status"] in ENDED_BY_ITSELF and not config.get("isService")):
            found.add(path_of(config["job"]))
    return found


def give_tiers(leader: Leader, jobs: list[Job]) -> None:
    """Give production jobs without a tier the one that means the same here. Before 0.16 a task says nothing else, and today's schedulers pass over that."""
    configs = [job.description["taskConfig"] for job in jobs]
    configs = [config for config in configs if config.get("production") and not config.get("tier")]
    if not configs:
        return
    tiers = {tier["name"]: tier["settings"] for tier in leader.call("getTierConfigs").get("tiers", [])}
    steady = sorted(
        name for name, settings in tiers.items() if settings.get("preemptible") == settings.get("revocable") == "false"
    )
    for config in configs:
        config.update({"tier": steady[0]} if steady else {})


def refused(leader: Leader, jobs: list[Job]) -> dict[str, str]:
    """Return job -> why the scheduler does not take it. Nothing is created."""
    found = {}
    for job in jobs:
        try:
            leader.call("populateJobConfig", description=job.description)
        except Declined as error:
            found[job.path] = str(error)
    return found


def without_quota(leader: Leader, saved: Saved) -> dict[str, list[dict]]:
    """Return role -> quota of the roles that have none here."""
    found = {}
    for role, resources in {**saved.needed, **saved.quotas}.items():
        answer = leader.answer("getQuota", ownerRole=role)
        said = words(answer)  # only by the embedded scheduler, and only for a role without a limit
        if said and role in saved.needed:
            continue
        if said or (_is_zero(content(answer)["quota"]["resources"]) and not _is_zero(resources)):
            found[role] = resources
    return found


def _is_zero(resources: list[dict]) -> bool:
    return not any(amount for resource in resources for amount in resource.values())


def _wants(job: Job) -> tuple[dict[str, float], str]:
    """Return how much one task needs, and the dedicated agents that it is for."""
    config = job.description["taskConfig"]
    amounts = dict.fromkeys(capacity.AMOUNTS, 0.0)
    for resource in config.get("resources", []):
        for name, value in resource.items():
            if name == "namedPort":
                amounts["ports"] += 1
            elif name in AMOUNTS:
                amounts[AMOUNTS[name]] = value
    constraints = {item["name"]: item["constraint"] for item in config.get("constraints", [])}
    purposes = constraints.get("dedicated", {}).get("value", {}).get("values", [])
    return amounts, "".join(purposes[:1])


def without_room(state: dict, jobs: list[Job]) -> dict[str, int]:
    """Return job -> how many of its tasks no agent has room for, when the largest are placed first. state: the leading master's."""
    rooms = [
        (capacity.dedicated(agent), capacity.free(agent)) for agent in state["slaves"] if capacity.open_to_tasks(agent)
    ]
    tasks = [(*_wants(job), job.path) for job in jobs if not job.cron for _instance in job.instances]
    waiting: dict[str, int] = {}
    for wanted, purpose, path in sorted(tasks, key=lambda task: [-task[0][name] for name in capacity.AMOUNTS]):
        fits = (
            room
            for has, room in rooms
            if has == purpose and all(room[name] + 1e-6 >= wanted[name] for name in capacity.AMOUNTS)
        )
        room = next(fits, None)
        if room is None:
            waiting[path] = waiting.get(path, 0) + 1
        else:
            room.update({name: room[name] - wanted[name] for name in capacity.AMOUNTS})
    return waiting


def create(leader: Leader, jobs: list[Job], quotas: dict[str, list[dict]]) -> dict[str, str]:
    """Create them, quotas first, against which jobs are counted. Return what -> why the scheduler has refused it."""
    found = {}
    for role, resources in quotas.items():
        try:
            leader.call("setQuota", ownerRole=role, quota={"resources": resources})
        except Declined as error:
            found[f"quota for {role}"] = str(error)
    for job in jobs:
        try:
            leader.call("scheduleCronJob" if job.cron else "createJob", description=job.description)
            if job.gaps:
                leader.call("killTasks", job=job.description["key"], instances=job.gaps, message="not in the backup")
        except Declined as error:
            found[job.path] = str(error)
    return found


def _newest(tasks: list[dict]) -> list[dict]:
    """Return the last task of each instance."""
    found: dict[tuple, dict] = {}
    for task in sorted(tasks, key=lambda task: task["taskEvents"][0]["timestamp"]):
        assigned = task["assignedTask"]
        found[(path_of(assigned["task"]["job"]), assigned["instanceId"])] = task
    return [*found.values()]


def unsettled(leader: Leader, jobs: list[Job]) -> dict[str, str]:
    """Return task -> what it is instead of running."""
    keys = [job.description["key"] for job in jobs if not job.cron]
    if not keys:
        return {}
    tasks = leader.call("getTasksWithoutConfigs", query={"jobKeys": keys}).get("tasks", [])
    late = [task for task in _newest(tasks) if task["status"] not in SETTLED]
    if not late:
        return {}
    rows = leader.call("getPendingReason", query={"jobKeys": keys}).get("reasons", [])
    reasons = {row["taskId"]: row.get("reason", "") for row in rows}
    ends = {task["assignedTask"]["taskId"]: task for task in tasks if task["status"] in FAILURES}
    found = {}
    for task in late:
        assigned, event = task["assignedTask"], task["taskEvents"][-1]
        said = reasons.get(assigned["taskId"]) or event.get("message") or ""
        name = f"{path_of(assigned['task']['job'])}/{assigned['instanceId']}"
        found[name] = f"{task['status']}{said and ': '}{said}"
        if before := ends.get(task.get("ancestorId")):
            why = before["taskEvents"][-1].get("message") or ""
            found[name] += f". The previous task ended in state {before['status']}{why and ': '}{why}"
    return found


def wait(leader: Leader, jobs: list[Job], timeout: float) -> dict[str, str]:
    """Return what is still unsettled when the time is over, or nothing as soon as all run."""
    end = time.monotonic() + timeout
    while True:
        try:
            found = unsettled(leader, jobs)
        except (Absent, OSError) as error:  # another one is about to take over
            found = {"the schedulers": str(error)}
        if not found or time.monotonic() > end:
            return found
        time.sleep(PAUSE)
