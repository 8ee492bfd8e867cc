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
from . import configs, cron, maintenance, quota, store, update_calls
from .instance_ranges import describe_groups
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
    found = [*matching(scheduler.store.tasks.narrow(wanted), wanted)]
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
    described = {path: describe(found[-1], len(found)) for path, found in jobs.items()}
    return {"getJobsResult": {"configs": [*(described | find_templates(scheduler, ownerRole)).values()]}}


def find_templates(scheduler: Scheduler, role: str) -> dict[str, Fields]:
    """Return path -> JobConfiguration of each cron job of a role, or of all."""
    found = {path: job for path, job in sorted(scheduler.crons.known.items()) if role in ("", job["key"]["role"])}
    return {path: {**job, "taskConfig": configs.complete(job["taskConfig"])} for path, job in found.items()}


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
    if description.get("cronSchedule"):
        config = accept_template(scheduler, description)["taskConfig"]
    else:
        config = accept(description)
        scheduler.check(config, description.get("instanceCount"))
    # Clients also ask about jobs that they will not start, or only after they have removed others.
    scheduler.capacity.check_job(config, description["instanceCount"], with_others=False)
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


def create_job(scheduler: Scheduler, description: Fields) -> Answer:
    if description.get("cronSchedule"):
        raise Refused("A job with a cron schedule cannot be created: use `aurora cron schedule`")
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


# --- cron jobs -------------------------------------------------------------------------------------------------------


def accept_template(scheduler: Scheduler, description: Fields) -> Fields:
    """Return what is stored of a cron job's JobConfiguration."""
    config = accept(description)
    scheduler.check(config, description.get("instanceCount"))
    if not description.get("cronSchedule"):
        raise Refused(f"Job {path_of(config['job'])} has no cron schedule")
    template = {"cronCollisionPolicy": "KILL_EXISTING", **description, "taskConfig": config}
    cron.check(template, path_of(config["job"]))
    return template


def refuse_during_update(scheduler: Scheduler, description: Fields) -> None:
    """As upstream, an update is a reason before a wrong schedule or policy is."""
    config = accept(description)
    if "cronSchedule" in description and not config["isService"]:
        scheduler.check_creation(config, description.get("instanceCount"))


def schedule_cron_job(scheduler: Scheduler, description: Fields) -> Answer:
    refuse_during_update(scheduler, description)
    scheduler.crons.schedule(accept_template(scheduler, description))
    return None


def replace_cron_template(scheduler: Scheduler, config: Fields) -> Answer:
    refuse_during_update(scheduler, config)
    template = accept_template(scheduler, config)
    scheduler.crons.require_template(template["key"])
    scheduler.crons.schedule(template)
    return None


def deschedule_cron_job(scheduler: Scheduler, job: Fields) -> Answer:
    scheduler.updates.refuse_during(job)
    if path_of(job) not in scheduler.crons.known:
        return f"Job {path_of(job)} is not scheduled with cron"
    scheduler.crons.deschedule(path_of(job))
    return None


def start_cron_job(scheduler: Scheduler, job: Fields) -> Answer:
    scheduler.crons.require_template(job)
    return scheduler.crons.trigger(path_of(job))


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
    jobs, templates, summaries = jobs_of(scheduler, role), find_templates(scheduler, role), []
    for path in {**jobs, **templates}:
        tasks = jobs.get(path, [])
        stats = {name: sum(task["status"] in states for task in tasks) for name, states in groups.items()}
        if path in templates:
            summaries.append(
                {"job": templates[path], "stats": stats, "nextCronRunMs": int(scheduler.crons.due[path] * 1000)}
            )
        else:
            shown = [task for task in tasks if task["status"] in ACTIVE] or tasks
            summaries.append({"job": describe(shown[-1]["assignedTask"]["task"], len(shown)), "stats": stats})
    return {"jobSummaryResult": {"summaries": summaries}}


def get_role_summary(scheduler: Scheduler) -> Answer:
    jobs = collections.Counter(path.partition("/")[0] for path in jobs_of(scheduler, ""))
    crons = collections.Counter(path.partition("/")[0] for path in scheduler.crons.known)
    summaries = [{"role": role, "jobCount": jobs[role], "cronJobCount": crons[role]} for role in jobs + crons]
    return {"roleSummaryResult": {"summaries": summaries}}


def get_config_summary(scheduler: Scheduler, job: Fields) -> Answer:
    groups = describe_groups(configs.groups(scheduler.updates.configs(job), scheduler.updates.is_limited(job)))
    return {"configSummaryResult": {"summary": {"key": job, "groups": groups}}}


def get_quota(scheduler: Scheduler, ownerRole: str) -> Answer:
    """Return the quota and the use of a role. A missing quota is reported as 0."""
    amounts = {"quota": scheduler.quotas.known.get(ownerRole) or dict(zip(quota.UNITS, quota.NOTHING, strict=True))}
    for pool in quota.POOLS:
        amounts[f"{pool}Consumption"] = dict(zip(quota.UNITS, scheduler.quotas.count_use(ownerRole, pool), strict=True))
    result = {name: {"resources": [{kind: found[kind]} for kind in quota.UNITS]} for name, found in amounts.items()}
    return {"getQuotaResult": result}


# --- the cluster -----------------------------------------------------------------------------------------------------


def set_mode(mode: str, result: str) -> Call:
    return lambda scheduler, hosts: {result: {"statuses": maintenance.set_mode(scheduler, hosts, mode)}}


def maintenance_status(scheduler: Scheduler, hosts: Fields) -> Answer:
    return {"maintenanceStatusResult": {"statuses": maintenance.status(scheduler, hosts)}}


def set_quota(scheduler: Scheduler, ownerRole: str, quota: Fields) -> Answer:
    scheduler.quotas.set_quota(ownerRole, quota.get("resources") or [])
    return None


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


def force_task_state(scheduler: Scheduler, taskId: str, status: str) -> Answer:
    """A restore ends the tasks that have finished since its backup so."""
    task = scheduler.store.tasks.get(taskId)
    if status != "FINISHED" or not task or task["status"] not in LAUNCHED:
        raise Refused("The embedded scheduler can force only the state FINISHED, and only on a launched task")
    scheduler.transition(task, status, "The state was forced")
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
    "descheduleCronJob": deschedule_cron_job,
    "killTasks": kill_tasks,
    "replaceCronTemplate": replace_cron_template,
    "restartShards": restart_shards,
    "scheduleCronJob": schedule_cron_job,
    "startCronJob": start_cron_job,
    **update_calls.CHANGING,
}
ADMIN: dict[str, Call] = {
    "drainHosts": set_mode("DRAINING", "drainHostsResult"),
    "endMaintenance": set_mode("NONE", "endMaintenanceResult"),
    "forceTaskState": force_task_state,
    "listBackups": list_backups,
    "maintenanceStatus": maintenance_status,
    "performBackup": perform_backup,
    "pruneTasks": prune_tasks,
    "setQuota": set_quota,
    "startMaintenance": set_mode("SCHEDULED", "startMaintenanceResult"),
    "triggerExplicitTaskReconciliation": reconcile,
    "triggerImplicitTaskReconciliation": lambda scheduler: scheduler.reconcile(),
}
TABLE = READING | CHANGING | ADMIN
UNLOCKED = ("createJob",)  # takes the lock itself, and only for moments


def find_remark(scheduler: Scheduler, call: str, arguments: Fields) -> str | None:
    """Return what is said beside a result. Clients tell a missing quota from one of 0 by this remark."""
    if call == "getQuota" and arguments["ownerRole"] not in scheduler.quotas.known:
        return f"The role {arguments['ownerRole']} has no quota, so the embedded scheduler does not limit it."
    return configs.notes(brought(arguments)) if call in CHANGING else None


def brought(arguments: Fields) -> Fields:
    """Return the tasks' configuration that comes with a call, if one does."""
    about: Fields = arguments.get("description") or arguments.get("request") or arguments.get("config") or {}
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


def sign_call(call: str, arguments: Fields, login: str | None) -> Fields:
    """Return the arguments, with the login for the calls that record it. A client cannot name another login."""
    return {**arguments, "login": login} if call in update_calls.CHANGING else arguments


def response(code: str, message: str | None = None, **more: Any) -> Fields:
    """Return the envelope of every answer."""
    return {"responseCode": code, "details": [{"message": message}] if message else [], **more}


def answer(scheduler: Scheduler, call: str, arguments: Fields, login: str | None = None) -> Fields:
    """Return the response to one of Aurora's calls."""
    arguments = sign_call(call, arguments, login)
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
            remark = find_remark(scheduler, call, arguments)
    except Refused as error:
        code = "JOB_UPDATING_ERROR" if isinstance(error, Updating) else "INVALID_REQUEST"
        return response(code, str(error), result=error.result, **server)
    except MALFORMED as error:
        return response("INVALID_REQUEST", f"Malformed request: {error!r}", **server)
    except Exception as error:
        log.exception("%s", call)
        return response("ERROR", f"{call} failed: {error!r}", **server)
    result, said = (found, None) if isinstance(found, dict) else (None, found)
    return response("OK", said or remark, result=result, **server)
