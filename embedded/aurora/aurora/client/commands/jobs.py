# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job`: a function for each command; texts and exit codes as upstream's."""

import functools
import json
import webbrowser
from typing import Any

from ...common.reasons import summarize_reason
from ...common.states import KEY, TERMINAL
from ..clusters import clusters
from ..exit_codes import BAD_PARAMETER, FAILED, TIMEOUT, Exit, tell, wait
from ..job_files.packed_text import show_files
from ..watch_time import find_least_watch
from .awaited import check_awaited
from .command import ACTIVE, Command, Task, group_by_instance, id_of, instance_of, is_service, last_event, moment, spans
from .launches import Launch
from .terminal import print_table

UNITS = {"numCpus": ("cpus", ""), "ramMb": ("ram", " MB"), "diskMb": ("disk", " MB"), "numGpus": ("gpus", "")}
KILL_LIMIT = 254  # seconds for a batch, as in upstream's client


def warn_about_sla(tasks: list[Task], doing: str) -> None:
    """A policy that counts instances was written for the job's present size."""
    policies = {kind for task in tasks for kind in task["assignedTask"]["task"].get("slaPolicy") or {}}
    if policies & {"countSlaPolicy", "percentageSlaPolicy"}:
        tell(f"WARNING: {doing} instances does not change the job's SLA policy. Check that the policy still fits")


def create(command: Command) -> None:
    loaded = command.read()
    if "cron_schedule" in loaded.data:
        raise Exit(FAILED, 'Cron jobs may only be scheduled with "aurora cron schedule" command')
    description = command.configuration(loaded)
    check_awaited(command, loaded.data)
    call = command.hooked("create_job", "createJob", loaded)
    launch = Launch(command, range(description["instanceCount"]))
    command.api.accept(call(description=description), FAILED)
    page = command.api.page(*command.job.values())
    command.open(page)
    launch.watch(description["taskConfig"]["isService"])
    if not command.tasks(limit=1):
        raise Exit(
            FAILED, f"Error occurred while creating job {command.name}: the scheduler reports no tasks for the job"
        )
    print(f"Job create succeeded: job url={page}")


def add(command: Command) -> None:
    [instance, *more], active = command.instances or [-1], command.active()
    if more or instance not in active:
        raise Exit(
            BAD_PARAMETER, f"{command.options.key} is not an active instance (expected CLUSTER/ROLE/ENV/NAME/INSTANCE)"
        )
    warn_about_sla([*active.values()], "Adding")
    first, count = max(active) + 1, command.options.count
    key = {"jobKey": command.job, "instanceId": instance}
    call = command.hooked("add_instances", "addInstances", instance_id=instance, count=count)
    launch = Launch(command, range(first, first + count))
    command.api.accept(call(key=key, count=count))
    tell(f"Added instances {spans(range(first, first + count))} to {command.name}")
    command.open(command.api.page(*command.job.values()))
    launch.watch(is_service(active[instance]))


# --- asking ----------------------------------------------------------------------------------------------------------


def list_(command: Command) -> None:
    for cluster in sorted(clusters()) if command.cluster == "*" else [command.cluster]:
        for key in command.matching(command.api_of(cluster)):
            print("/".join([cluster, *map(key.get, KEY)]))  # type: ignore[list-item]


def open_(command: Command) -> None:
    print(page := command.api.page(*command.parts))
    webbrowser.open_new_tab(page)


def fetch_shown(command: Command, key: dict[str, str]) -> list[Task]:
    """Return the tasks that `job status` needs. Of a running service's ended tasks, --brief needs only the failures."""
    if command.options.brief:
        active = command.tasks(key, statuses=ACTIVE)
        if any(map(is_service, active)):
            failed = command.tasks(key, statuses=["FAILED"], instanceIds=[*{*map(instance_of, active)}])
            names = {*map(id_of, active)}  # one may have failed between the two requests
            return active + [task for task in failed if id_of(task) not in names]
    return command.tasks(key, "getTasksStatus" if command.options.write_json else "getTasksWithoutConfigs")


def status(command: Command) -> None:
    if command.options.brief and command.options.write_json:
        raise Exit(BAD_PARAMETER, "--brief and --write-json cannot be combined")
    exact = len(command.parts) == 3 and not set("*?[") & {*command.options.key}
    keys = [dict(zip(KEY, command.parts, strict=True))] if exact else command.matching(command.api)
    jobs: list[dict[str, Any]] = []
    idle = []
    for key in keys:
        if tasks := fetch_shown(command, key):
            reasons = command.reasons(key) if any(task["status"] == "PENDING" for task in tasks) else {}
            for task in tasks:
                task["taskEvents"] = sorted(task["taskEvents"], key=lambda event: event["timestamp"])
                if reason := reasons.get(task["assignedTask"]["taskId"]):
                    task["pendingReason"] = reason
            if command.options.write_json:
                complete(tasks, command.api.known("/".join(key.values())))
            groups: dict[str, Any] = {"active": [task for task in tasks if task["status"] not in TERMINAL]}
            groups["inactive"] = [task for task in tasks if task["status"] in TERMINAL]
            jobs.append({"job": "/".join([command.cluster, *key.values()]), **groups})
        else:
            idle.append(key)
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


def show_briefly(jobs: list[dict[str, Any]]) -> None:
    """Print a table with the current task of each instance. Only the last column can have blanks."""
    rows = [["INSTANCE", "STATUS", "SINCE", "HOST", "PORTS", "FAILURES", "REASON"]]
    for job in jobs:
        for instance, tasks in group_by_instance(job["active"] + job["inactive"]).items():
            task, assigned, event = tasks[-1], tasks[-1]["assignedTask"], last_event(tasks[-1])
            ports = ",".join(f"{name}={port}" for name, port in sorted((assigned.get("assignedPorts") or {}).items()))
            failures = sum(one["status"] == "FAILED" for one in tasks)
            reason = " ".join((task.get("pendingReason") or summarize_reason(task)).split())
            where = [assigned.get("slaveHost") or "-", ports or "-"]
            since = moment(event.get("timestamp", 0))
            rows.append([f"{job['job']}/{instance}", task["status"], since, *where, str(failures), reason])
    print_table(rows)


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
    if config.get("metadata"):
        print("\t  metadata:")
        for item in config["metadata"]:
            print(f"\t\t  (key: '{item['key']}', value: '{item['value']}')")


def inspect(command: Command) -> None:
    loaded = command.config("load", command.name)
    if command.options.write_json:  # what --read-json reads
        print(json.dumps(loaded.data))
        return
    made = command.configuration(loaded)
    task = made["taskConfig"]
    if not command.options.raw:
        task = {**task, "executorConfig": json_of(task)}
    print(f"Job {command.name}, {made['instanceCount']} instances")
    print(json.dumps(task, indent=2, sort_keys=True))


def json_of(config: dict[str, Any]) -> Any:
    """What the executor gets, which another client may have written in its own way."""
    executor = config.get("executorConfig", {})
    try:
        return show_files(json.loads(executor["data"]))
    except (KeyError, ValueError):
        return executor


# --- ending ----------------------------------------------------------------------------------------------------------


def kill(command: Command) -> None:
    if command.options.verb == "kill" and command.instances is None:
        text = "The instances list cannot be omitted in a kill command!; use killall to kill all instances"
        raise Exit(BAD_PARAMETER, f"{text}: {command.name}/0,2-5")
    instances = command.meant(getattr(command.options, "strict", False))
    if not instances:
        if command.instances:
            tell(f"No tasks to kill: instances {spans(command.instances)} of {command.name} are not active")
        else:
            tell(f"No tasks to kill found for job {command.name}")
        return
    if command.options.verb == "kill":
        warn_about_sla([*command.active().values()], "Killing")
    limit = command.options.timeout or KILL_LIMIT
    size, late, message = (
        len(instances) if command.options.no_batching else command.options.batch_size,
        0,
        command.options.message,
    )
    for batch in (instances[i : i + size] for i in range(0, len(instances), size)):
        call = command.hooked("kill_job", "killTasks", instances=batch, message=message)
        command.api.accept(call(job=command.job, instances=batch, message=message))
        try:
            wait(f"Instances {batch} were not killed", functools.partial(gone, command, batch), limit)
            print(f"Successfully killed instances {batch}", flush=True)
        except Exit as error:
            late += 1
            if error.code != TIMEOUT or late > command.options.max_total_failures:
                raise
            tell(str(error))
    if late:
        raise Exit(FAILED, "Errors occurred while killing instances")
    command.open(command.api.page(*command.job.values()))
    print(f"Job {command.options.verb} succeeded")


killall = kill


def gone(command: Command, batch: list[int]) -> bool:
    return not command.tasks(statuses=ACTIVE, instanceIds=batch)
