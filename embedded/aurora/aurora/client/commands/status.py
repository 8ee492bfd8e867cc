# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job status`: the tasks of jobs in full, as a table of instances, as a history, or as JSON."""

import fnmatch
import json
import time
from typing import Any

from ...common.copies import is_copy
from ...common.reasons import HEALTHY, summarize_reason
from ...common.states import KEY, TERMINAL
from ..exit_codes import BAD_PARAMETER, FAILED, Exit, tell
from ..watch_time import find_least_watch
from .command import (
    ACTIVE,
    Command,
    Task,
    created,
    group_by_instance,
    id_of,
    instance_of,
    is_service,
    last_event,
    members,
    moment,
)
from .health import add_health, describe_health
from .jobs import json_of
from .terminal import print_table

UNITS = {"numCpus": ("cpus", ""), "ramMb": ("ram", " MB"), "diskMb": ("disk", " MB"), "numGpus": ("gpus", "")}
PRUNING = "By default, it keeps an ended task for 2 days, but only for 1 hour if the job has 100 newer ones."


def select_jobs(command: Command) -> list[dict[str, str]]:
    """Return the jobs that match the pattern. Of the ended ones, JSON gets none, and only --history gets services."""
    if command.options.write_json:
        return command.matching(command.api)
    role = {"role": command.parts[0]} if command.parts and not set("*?[") & {*command.parts[0]} else {}
    keys = []
    for summary in command.api.call("getJobSummary", FAILED, **role).get("summaries", []):
        job, counts, config = summary["job"], summary["stats"], summary["job"]["taskConfig"]
        has_ended = not (counts.get("activeTaskCount") or counts.get("pendingTaskCount") or job.get("cronSchedule"))
        if has_ended and (is_copy(config) or (config.get("isService") and not command.options.history)):
            continue
        if all(map(fnmatch.fnmatchcase, (job["key"][part] for part in KEY), command.parts)):
            keys.append(job["key"])
    return sorted(keys, key=lambda key: [key[part] for part in KEY])


def fetch_shown(command: Command, key: dict[str, str]) -> list[Task]:
    """Return the tasks that `job status` needs. Of a running service's ended tasks, --brief needs only the failures."""
    if command.options.brief:
        active = command.tasks(key, statuses=ACTIVE)
        if any(map(is_service, active)):
            failed = command.tasks(key, statuses=["FAILED"], instanceIds=[*{*map(instance_of, active)}])
            names = {*map(id_of, active)}  # one may have failed between the two requests
            return active + [task for task in failed if id_of(task) not in names]
    with_data = command.options.write_json and not command.options.without_executor_data
    return command.tasks(key, "getTasksStatus" if with_data else "getTasksWithoutConfigs")


def check_options(command: Command, exact: bool) -> None:
    forms = [
        f"--{name.replace('_', '-')}" for name in ("brief", "history", "write_json") if vars(command.options)[name]
    ]
    if len(forms) > 1:
        raise Exit(BAD_PARAMETER, f"{' and '.join(forms)} cannot be combined")
    if command.options.without_executor_data and not command.options.write_json:
        raise Exit(BAD_PARAMETER, "--without-executor-data needs --write-json")
    if command.options.health and (command.options.history or not exact):
        raise Exit(BAD_PARAMETER, "--health needs the whole key of one job, and cannot be combined with --history")


def status(command: Command) -> None:
    exact = len(command.parts) == 3 and not set("*?[") & {*command.options.key}
    check_options(command, exact)
    keys = [dict(zip(KEY, command.parts, strict=True))] if exact else select_jobs(command)
    jobs: list[dict[str, Any]] = []
    idle = []
    for key in keys:
        if tasks := fetch_shown(command, key):
            reasons = command.reasons(key) if any(task["status"] == "PENDING" for task in tasks) else {}
            for task in tasks:
                task["taskEvents"] = sorted(task["taskEvents"], key=lambda event: event["timestamp"])
                if reason := reasons.get(task["assignedTask"]["taskId"]):
                    task["pendingReason"] = reason
            if command.options.without_executor_data:
                add_watches(command, key, tasks)
            elif command.options.write_json:
                complete(tasks, command.api.known("/".join(key.values())))
            groups: dict[str, Any] = {"active": [task for task in tasks if task["status"] not in TERMINAL]}
            groups["inactive"] = [task for task in tasks if task["status"] in TERMINAL]
            jobs.append({"job": "/".join([command.cluster, *key.values()]), **groups})
        else:
            idle.append(key)
    if len(jobs) == 1 and (command.options.health or not (command.options.write_json or command.options.history)):
        add_health(command, jobs[0]["active"] + jobs[0]["inactive"])
    if command.options.write_json:
        nothing = {"jobspec": command.options.key, "error": "No matching jobs found"}
        print(json.dumps(jobs or nothing, indent=2))
        return
    crons = [job for job in command.crons(idle[0]["role"] if exact else None) if job["key"] in idle] if idle else []
    for job in crons:
        name = "/".join([command.cluster, *(job["key"][part] for part in KEY)])
        tell(f"{name} is a cron job with the schedule {job['cronSchedule']}, and has no tasks at present")
    if not jobs and not crons:
        raise Exit(BAD_PARAMETER, f"Found no jobs matching {command.options.key}")
    if command.options.brief:
        show_briefly(jobs)
    elif command.options.history:
        show_history(jobs)
    else:
        for title, found in ((title, job[title]) for job in jobs for title in ("active", "inactive")):
            print(f"{title.capitalize()} tasks ({len(found)}):")
            for task in found:
                show(task)


def complete(tasks: list[Task], known: dict[str, Task]) -> None:
    """Add what scripts have found in --write-json since 0.2, and what aurora_job needs to time a restart."""
    for task in tasks:
        for name, value in known.get(task["assignedTask"]["taskId"], {}).items():
            task.setdefault(name, value)
        for event in task["taskEvents"]:
            event.setdefault("message", None)
        if task["status"] not in TERMINAL and (least := find_least_watch(json_of(task["assignedTask"]["task"]))):
            task["leastWatchSecs"] = least


def add_watches(command: Command, key: dict[str, str], tasks: list[Task]) -> None:
    """Add leastWatchSecs as complete() does, from one copy of each definition."""
    active = {instance_of(task): task for task in tasks if task["status"] not in TERMINAL}
    for group in command.api.fetch_groups(key) if active else ():
        if least := find_least_watch(json_of(group["config"])):
            for instance in active.keys() & members(group):
                active[instance]["leastWatchSecs"] = least


def explain_briefly(task: Task) -> str:
    """The scheduler's word on health dates from the task's start."""
    reason = task.get("pendingReason") or summarize_reason(task)
    if not (health := describe_health(task)):
        return reason.replace(HEALTHY, "Task was healthy at its start.")
    if task["health"]["state"] == "passing":
        return reason
    return f"Health check {health.rstrip('.')}. {reason.removeprefix(HEALTHY)}"


def show_briefly(jobs: list[dict[str, Any]]) -> None:
    """Print a table with the current task of each instance. Only the last column can have blanks."""
    rows = [["INSTANCE", "STATUS", "SINCE", "HOST", "PORTS", "FAILURES", "REASON"]]
    for job in jobs:
        for instance, tasks in group_by_instance(job["active"] + job["inactive"]).items():
            task, assigned, event = tasks[-1], tasks[-1]["assignedTask"], last_event(tasks[-1])
            ports = ",".join(f"{name}={port}" for name, port in sorted((assigned.get("assignedPorts") or {}).items()))
            failures = sum(one["status"] == "FAILED" for one in tasks)
            reason = " ".join(explain_briefly(task).split())
            where = [assigned.get("slaveHost") or "-", ports or "-"]
            since = moment(event.get("timestamp", 0))
            rows.append([f"{job['job']}/{instance}", task["status"], since, *where, str(failures), reason])
    print_table(rows)


def find_start(task: Task) -> int | None:
    """Return when the task got an agent. Its wait for one is no part of its duration."""
    return next((event["timestamp"] for event in task["taskEvents"] if event["status"] == "ASSIGNED"), None)


def show_history(jobs: list[dict[str, Any]]) -> None:
    """Print a table with each task, the oldest first."""
    tasks = [(job["job"], task) for job in jobs for task in job["active"] + job["inactive"]]
    rows = [["INSTANCE", "STARTED", "DURATION", "RESULT", "TASK"]]
    for name, task in sorted(tasks, key=lambda one: find_start(one[1]) or created(one[1])):
        times = ["-", "-"]
        if start := find_start(task):
            end = last_event(task)["timestamp"] if task["status"] in TERMINAL else time.time() * 1000
            minutes, seconds = divmod(max(round((end - start) / 1000), 0), 60)
            times = [moment(start), f"{minutes // 60}:{minutes % 60:02}:{seconds:02}"]
        rows.append([f"{name}/{instance_of(task)}", *times, task["status"], id_of(task)])
    print_table(rows)
    ends = [last_event(task)["timestamp"] for job in jobs for task in job["inactive"]]
    reach = f"ended tasks back to {moment(min(ends))} UTC" if ends else "no ended task"
    tell(f"For this selection, the scheduler remembers {reach}. {PRUNING}")


def show(task: Task) -> None:
    assigned, config = task["assignedTask"], task["assignedTask"]["task"]
    key = "role: {role}, env: {environment}, name: {name}".format_map(config["job"])
    where = f"status: {task['status']} on {assigned.get('slaveHost')}"
    print(f"\tTask {key}, instance: {assigned['instanceId']}, {where}")
    if reason := task.get("pendingReason"):
        print(f"\t  reason: {reason}")
    amounts = {name: value for resource in config["resources"] for name, value in resource.items()}
    shown = [f"{UNITS[name][0]}: {amounts[name]}{UNITS[name][1]}" for name in UNITS if name in amounts]
    print(f"\t  {', '.join(shown)}")
    if assigned.get("assignedPorts"):
        print(f"\t  assigned ports: {assigned['assignedPorts']}")
    print(f"\t  failure count: {task['failureCount']} (max {config.get('maxTaskFailures', 1)})")
    print(f"\t  task id: {assigned['taskId']}\n\t  events:")
    for event in task["taskEvents"]:
        print(f"\t   {moment(event['timestamp'])} {event['status']}: {event.get('message') or ''}")
    if health := describe_health(task):
        print(f"\t  health check: {health}")
    if config.get("metadata"):
        print("\t  metadata:")
        for item in config["metadata"]:
            print(f"\t\t  (key: '{item['key']}', value: '{item['value']}')")
