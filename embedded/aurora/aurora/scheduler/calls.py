# SPDX-License-Identifier: GPL-3.0-or-later
"""Aurora's own calls, as POST /api takes them: a function for each, by the name and the arguments of the interface.

It returns the result, which is a union, or a sentence where there was nothing to do, or None. Raises Refused.
"""

from __future__ import annotations

import collections
import contextlib
import inspect
import logging
from typing import TYPE_CHECKING, Any

from ..common.states import ACTIVE, KEY, LAUNCHED, TERMINAL, WAITING
from ..protocol.structures import CALLS
from . import configs, maintenance, store, update_calls
from .tasks import MALFORMED, Refused, Updating, job_of, matching, path_of
from .update_calls import Answer, Call, Fields

if TYPE_CHECKING:
    from .scheduler import Scheduler

log = logging.getLogger("calls")


# --- tasks and jobs, for everybody -----------------------------------------------------------------------------------


def find(scheduler: Scheduler, query: Fields) -> list[Fields]:
    """Return the tasks that a TaskQuery means, by job and instance. An empty member restricts nothing."""
    given = {name: value for name, value in query.items() if value}
    first, most = max(0, given.pop("offset", 0)), given.pop("limit", 0)
    if "jobKeys" in given:
        given["jobKeys"] = [path_of(key) for key in given["jobKeys"]]
    wanted = {name: {value} if isinstance(value, str) else {*value} for name, value in given.items()}
    found = [*matching(scheduler.store.tasks.values(), wanted)]
    found.sort(key=lambda t: (path_of(job_of(t)), t["assignedTask"]["instanceId"], t["taskEvents"][0]["timestamp"]))
    return found[first : first + most if most > 0 else None]


def show(tasks: list[Fields], texts: bool) -> Answer:
    """Return tasks with their configurations, which many of them share, and with the executor's texts or without."""
    shown: dict[int, Fields] = {}
    for config in (task["assignedTask"]["task"] for task in tasks):
        if id(config) not in shown:
            shown[id(config)] = configs.complete(config)
            if not texts:
                shown[id(config)]["executorConfig"] = {"name": config["executorConfig"]["name"]}
    made = []
    for task in tasks:
        assigned = {**task["assignedTask"], "task": shown[id(task["assignedTask"]["task"])]}
        made.append({**task, "assignedTask": assigned, "timesPartitioned": 0})
    return {"scheduleStatusResult": {"tasks": made}}


def get_jobs(scheduler: Scheduler, ownerRole: str = "") -> Answer:
    jobs: dict[str, list[Fields]] = {}
    for task in find(scheduler, {"role": ownerRole, "statuses": ACTIVE}):
        jobs.setdefault(path_of(job_of(task)), []).append(task["assignedTask"]["task"])
    return {"getJobsResult": {"configs": [describe(found[-1], len(found)) for found in jobs.values()]}}


def describe(config: Fields, instances: int) -> Fields:
    """Return a JobConfiguration."""
    made = {"key": config["job"], "owner": config.get("owner"), "taskConfig": configs.complete(config)}
    return {**made, "instanceCount": instances}


def get_pending_reason(scheduler: Scheduler, query: Fields) -> Answer:
    if query.get("statuses"):
        raise Refused("This query applies only to PENDING tasks and does not accept a status filter")
    waiting = [t["assignedTask"]["taskId"] for t in find(scheduler, {**query, "statuses": ["PENDING"]})]
    reasons = [{"taskId": name, "reason": scheduler.reasons.get(name, "")} for name in waiting]
    return {"getPendingReasonResult": {"reasons": reasons}}


def get_tier_configs(_scheduler: Scheduler) -> Answer:
    tiers = [{"name": n, "settings": {k: str(v).lower() for k, v in s.items()}} for n, s in configs.TIERS.items()]
    return {"getTierConfigResult": {"defaultTierName": configs.DEFAULT_TIER, "tiers": tiers}}


def populate(scheduler: Scheduler, description: Fields) -> Answer:
    refuse_cron(description)
    config = accept(description)
    scheduler.check(config, description.get("instanceCount"))
    return {"populateJobResult": {"taskConfig": configs.complete(config)}}


# --- changes of jobs -------------------------------------------------------------------------------------------------


def accept(description: Fields) -> Fields:
    """Return the configuration of a JobConfiguration's tasks."""
    if not description.get("taskConfig"):
        raise Refused("The job has no taskConfig")
    config = configs.accept(description["taskConfig"])
    if "key" not in description or description["key"] != config.get("job"):
        raise Refused(
            f"The job key {description.get('key')!r:.250} does not match the key in taskConfig {config.get('job')!r:.250}"
        )
    return {"owner": description["owner"], **config} if "owner" in description else config


def refuse_cron(description: Fields) -> None:
    if description.get("cronSchedule"):
        raise Refused("Not supported by the embedded scheduler: cron jobs")


def create_job(scheduler: Scheduler, description: Fields) -> Answer:
    refuse_cron(description)
    scheduler.create(accept(description), description.get("instanceCount"))
    return None


def kill_tasks(scheduler: Scheduler, job: Fields, instances: list[int] | None = None, message: str = "") -> Answer:
    scheduler.updates.refuse_during(job)
    if not find(scheduler, {"jobKeys": [job], "instanceIds": instances, "statuses": ACTIVE}):
        return "No tasks to kill."
    scheduler.stop_tasks(job, instances or None, "KILLING", message)
    return None


def restart_shards(scheduler: Scheduler, job: Fields, shardIds: list[int]) -> Answer:
    scheduler.updates.refuse_during(job)
    active = {task["assignedTask"]["instanceId"] for task in find(scheduler, {"jobKeys": [job], "statuses": ACTIVE})}
    if not shardIds or {*shardIds} - active:
        raise Refused(f"Not all requested instances are active: {sorted({*shardIds} - active)!s:.200}")
    scheduler.stop_tasks(job, shardIds, "RESTARTING")
    return None


def add_instances(scheduler: Scheduler, key: Fields, count: int) -> Answer:
    scheduler.updates.add(key["jobKey"], key["instanceId"], count)
    return None


# --- summaries -------------------------------------------------------------------------------------------------------


def jobs_of(scheduler: Scheduler, role: str) -> dict[str, list[Fields]]:
    """Return path -> tasks of each job of a role, or of all."""
    found: dict[str, list[Fields]] = {}
    for task in find(scheduler, {"role": role}):
        found.setdefault(path_of(job_of(task)), []).append(task)
    return found


def get_job_summary(scheduler: Scheduler, role: str = "") -> Answer:
    groups = {"pendingTaskCount": WAITING, "activeTaskCount": LAUNCHED}
    groups |= {"finishedTaskCount": ("FINISHED", "KILLED"), "failedTaskCount": ("FAILED", "LOST")}
    summaries = []
    for tasks in jobs_of(scheduler, role).values():
        shown = [task for task in tasks if task["status"] in ACTIVE] or tasks
        stats = {name: sum(task["status"] in states for task in tasks) for name, states in groups.items()}
        summaries.append({"job": describe(shown[-1]["assignedTask"]["task"], len(shown)), "stats": stats})
    return {"jobSummaryResult": {"summaries": summaries}}


def get_role_summary(scheduler: Scheduler) -> Answer:
    counts = collections.Counter(path.partition("/")[0] for path in jobs_of(scheduler, ""))
    summaries = [{"role": role, "jobCount": count, "cronJobCount": 0} for role, count in counts.items()]
    return {"roleSummaryResult": {"summaries": summaries}}


def get_config_summary(scheduler: Scheduler, job: Fields) -> Answer:
    groups = update_calls.shown(configs.groups(scheduler.updates.configs(job)))
    return {"configSummaryResult": {"summary": {"key": job, "groups": groups}}}


def get_quota(scheduler: Scheduler, ownerRole: str) -> Answer:
    """Return what the role's tasks take. There are no quotas, which others' clients are told as 0."""
    sums: dict[str, collections.Counter] = collections.defaultdict(collections.Counter)
    for task in find(scheduler, {"role": ownerRole, "statuses": ACTIVE}):
        config = configs.complete(task["assignedTask"]["task"])
        kind = "prod" if config["production"] else "nonProd"
        kind += "Dedicated" if any(item["name"] == "dedicated" for item in config["constraints"]) else "Shared"
        for resource in config["resources"]:
            sums[f"{kind}Consumption"].update({name: n for name, n in resource.items() if name != "namedPort"})
    names = ["quota", *(f"{kind}{pool}Consumption" for kind in ("prod", "nonProd") for pool in ("Shared", "Dedicated"))]
    amounts = {name: {"numCpus": 0.0, "ramMb": 0, "diskMb": 0} | sums[name] for name in names}
    result = {name: {"resources": [{kind: value} for kind, value in found.items()]} for name, found in amounts.items()}
    return {"getQuotaResult": result}


# --- the cluster -----------------------------------------------------------------------------------------------------


def set_mode(mode: str, result: str) -> Call:
    return lambda scheduler, hosts: {result: {"statuses": maintenance.set_mode(scheduler, hosts, mode)}}


def maintenance_status(scheduler: Scheduler, hosts: Fields) -> Answer:
    return {"maintenanceStatusResult": {"statuses": maintenance.status(scheduler, hosts)}}


def list_backups(scheduler: Scheduler) -> Answer:
    return {"listBackupsResult": {"backups": store.backups(scheduler.flags.backup_dir)}}


def perform_backup(scheduler: Scheduler) -> Answer:
    scheduler.backup()
    return None


def prune_tasks(scheduler: Scheduler, query: Fields) -> Answer:
    if {*(query.get("statuses") or ())} - {*TERMINAL}:
        raise Refused(f"Only tasks in a terminal state can be pruned: {', '.join(TERMINAL)}")
    for task in find(scheduler, {**query, "statuses": query.get("statuses") or TERMINAL}):
        scheduler.forget(task)
    return None


def reconcile(scheduler: Scheduler, settings: Fields | None = None) -> Answer:
    """Ask for each task, all at once: there is no batchSize here."""
    scheduler.reconcile(scheduler.tasks(*LAUNCHED))
    return None


# Who may make which: everybody; who is permitted to for this job; who is permitted to for all.
READING: dict[str, Call] = {
    "getConfigSummary": get_config_summary,
    "getJobSummary": get_job_summary,
    "getJobs": get_jobs,
    "getPendingReason": get_pending_reason,
    "getQuota": get_quota,
    "getRoleSummary": get_role_summary,
    "getTasksStatus": lambda scheduler, query: show(find(scheduler, query), texts=True),
    "getTasksWithoutConfigs": lambda scheduler, query: show(find(scheduler, query), texts=False),
    "getTierConfigs": get_tier_configs,
    "populateJobConfig": populate,
    **update_calls.READING,
}
CHANGING: dict[str, Call] = {
    "addInstances": add_instances,
    "createJob": create_job,
    "killTasks": kill_tasks,
    "restartShards": restart_shards,
    **update_calls.CHANGING,
}
ADMIN: dict[str, Call] = {
    "drainHosts": set_mode("DRAINING", "drainHostsResult"),
    "endMaintenance": set_mode("NONE", "endMaintenanceResult"),
    "listBackups": list_backups,
    "maintenanceStatus": maintenance_status,
    "performBackup": perform_backup,
    "pruneTasks": prune_tasks,
    "startMaintenance": set_mode("SCHEDULED", "startMaintenanceResult"),
    "triggerExplicitTaskReconciliation": reconcile,
    "triggerImplicitTaskReconciliation": lambda scheduler: scheduler.reconcile(),
}
TABLE = READING | CHANGING | ADMIN
UNLOCKED = ("createJob",)  # takes the lock itself, and only for moments
BESIDE = {
    "getQuota": "The embedded scheduler does not support quotas"
}  # what is said with an answer that is empty for a reason


def brought(arguments: Fields) -> Fields:
    """Return the tasks' configuration that comes with a call, if one does."""
    about: Fields = arguments.get("description") or arguments.get("request") or {}
    return about.get("taskConfig") or {}


def permission(call: str, arguments: Fields) -> list[str]:
    """Return the words of the permission that a call needs, none where everybody may make it."""
    if call in ADMIN:
        return ["thrift.AuroraAdmin", call]
    if call not in CHANGING:
        return []
    key: Fields = arguments.get("key") or {}
    job = arguments.get("job") or key.get("job") or key.get("jobKey") or brought(arguments).get("job") or {}
    return ["thrift.AuroraSchedulerManager", call, *(job[part] for part in KEY if part in job)]


def response(code: str, message: str | None = None, **more: Any) -> Fields:
    """Return the envelope of every answer."""
    return {"responseCode": code, "details": [{"message": message}] if message else [], **more}


def answer(scheduler: Scheduler, call: str, arguments: Fields) -> Fields:
    """Return the response to one of Aurora's calls."""
    server: Fields = {"serverInfo": {"clusterName": scheduler.flags.cluster_name, "statsUrlPrefix": ""}}
    try:
        if call not in TABLE:
            raise Refused(f"{call} is not supported by the embedded scheduler")
        try:
            inspect.signature(TABLE[call]).bind(scheduler, **arguments)
        except TypeError as error:
            return response("ERROR", f"{call}({CALLS[call]}): {error}", **server)
        with contextlib.nullcontext() if call in UNLOCKED else scheduler.changing():
            found = TABLE[call](scheduler, **arguments)
    except Refused as error:
        code = "JOB_UPDATING_ERROR" if isinstance(error, Updating) else "INVALID_REQUEST"
        return response(code, str(error), result=error.result, **server)
    except MALFORMED as error:
        return response("INVALID_REQUEST", f"Malformed request: {error!r}", **server)
    except Exception as error:
        log.exception("%s", call)
        return response("ERROR", f"{call} failed: {error!r}", **server)
    result, said = (found, None) if isinstance(found, dict) else (None, found)
    unused = configs.notes(brought(arguments)) if call in CHANGING else None
    return response("OK", said or unused or BESIDE.get(call), result=result, **server)
