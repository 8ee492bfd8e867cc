# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job`: a function for each command; texts and exit codes as upstream's."""

import collections
import functools
import json
import time
import webbrowser
from typing import Any

from ...common.states import KEY, TERMINAL
from ..clusters import clusters
from ..exit_codes import BAD_PARAMETER, FAILED, TIMEOUT, Exit, tell, wait
from .command import ACTIVE, Command, Task, group_by_instance, instance_of, last_event, moment, spans
from .terminal import make_safe

SETTLED = ("RUNNING", "KILLING", "RESTARTING", "PREEMPTING", "DRAINING", "PARTITIONED", *TERMINAL)
UNITS = {"numCpus": ("cpus", ""), "ramMb": ("ram", " MB"), "diskMb": ("disk", " MB"), "numGpus": ("gpus", "")}


def await_state(command: Command, instances: set[int] | None = None) -> None:
    """RUNNING means that no task is still on its way there, FINISHED that none is left."""
    state = command.options.wait_until
    passed = {"PENDING": (), "RUNNING": SETTLED, "FINISHED": TERMINAL}[state]

    def reached(tasks: list[Task]) -> bool:
        return all(task["status"] in passed for task in tasks if instances is None or instance_of(task) in instances)

    if passed:
        command.watch(f"{command.name} did not reach state {state}", reached, command.options.timeout)


def create(command: Command) -> None:
    loaded = command.read()
    if "cron_schedule" in loaded.data:
        raise Exit(FAILED, 'Cron jobs may only be scheduled with "aurora cron schedule" command')
    description = command.configuration(loaded)
    call = command.hooked("create_job", "createJob", loaded)
    command.api.accept(call(description=description), FAILED)
    page = command.api.page(*command.job.values())
    command.open(page)
    await_state(command)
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
    first, count = max(active) + 1, command.options.count
    key = {"jobKey": command.job, "instanceId": instance}
    call = command.hooked("add_instances", "addInstances", instance_id=instance, count=count)
    command.api.accept(call(key=key, count=count))
    tell(f"Added instances {spans(range(first, first + count))} to {command.name}")
    command.open(command.api.page(*command.job.values()))
    await_state(command, {*range(first, first + count)})


# --- asking ----------------------------------------------------------------------------------------------------------


def list_(command: Command) -> None:
    for cluster in sorted(clusters()) if command.cluster == "*" else [command.cluster]:
        for key in command.matching(command.api_of(cluster)):
            print("/".join([cluster, *map(key.get, KEY)]))  # type: ignore[list-item]


def open_(command: Command) -> None:
    print(page := command.api.page(*command.parts))
    webbrowser.open_new_tab(page)


def status(command: Command) -> None:
    if command.options.brief and command.options.write_json:
        raise Exit(BAD_PARAMETER, "--brief and --write-json cannot be combined")
    exact = len(command.parts) == 3 and not set("*?[") & {*command.options.key}
    keys = [dict(zip(KEY, command.parts, strict=True))] if exact else command.matching(command.api)
    jobs: list[dict[str, Any]] = []
    call = "getTasksStatus" if command.options.write_json else "getTasksWithoutConfigs"
    for key in keys:
        if tasks := command.tasks(key, call):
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
    if command.options.write_json:
        nothing = {"jobspec": command.options.key, "error": "No matching jobs found"}
        print(json.dumps(jobs or nothing, indent=2))
    elif not jobs:
        raise Exit(BAD_PARAMETER, f"Found no jobs matching {command.options.key}")
    elif command.options.brief:
        show_briefly(jobs)
    else:
        for title, found in ((title, job[title]) for job in jobs for title in ("active", "inactive")):
            print(f"{title.capitalize()} tasks ({len(found)}):")
            for task in found:
                show(task)


def complete(tasks: list[Task], known: dict[str, Task]) -> None:
    """Add what scripts have found in --write-json since 0.2."""
    for task in tasks:
        for name, value in known.get(task["assignedTask"]["taskId"], {}).items():
            task.setdefault(name, value)
        for event in task["taskEvents"]:
            event.setdefault("message", None)


def show_briefly(jobs: list[dict[str, Any]]) -> None:
    """Print a table with the current task of each instance. Only the last column can have blanks."""
    rows = [["INSTANCE", "STATUS", "SINCE", "HOST", "PORTS", "FAILURES", "REASON"]]
    for job in jobs:
        for instance, tasks in group_by_instance(job["active"] + job["inactive"]).items():
            task, assigned, event = tasks[-1], tasks[-1]["assignedTask"], last_event(tasks[-1])
            ports = ",".join(f"{name}={port}" for name, port in sorted((assigned.get("assignedPorts") or {}).items()))
            failures = sum(one["status"] == "FAILED" for one in tasks)
            reason = " ".join((task.get("pendingReason") or event.get("message") or "").split())
            where = [assigned.get("slaveHost") or "-", ports or "-"]
            since = moment(event.get("timestamp", 0))
            rows.append([f"{job['job']}/{instance}", task["status"], since, *where, str(failures), reason])
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        print(make_safe("  ".join(map(str.ljust, row, widths)).rstrip()))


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
        return json.loads(executor["data"])
    except (KeyError, ValueError):
        return executor


# --- ending and restarting -------------------------------------------------------------------------------------------


def kill(command: Command) -> None:
    if command.options.verb == "kill" and command.instances is None:
        text = "The instances list cannot be omitted in a kill command!; use killall to kill all instances"
        raise Exit(BAD_PARAMETER, f"{text}: {command.name}/0,2-5")
    instances = command.meant("kill", getattr(command.options, "strict", False))
    if not instances:
        tell(f"No tasks to kill: instances {spans(command.instances or [])} of {command.name} are not active")
        return
    size, late, message = (
        len(instances) if command.options.no_batching else command.options.batch_size,
        0,
        command.options.message,
    )
    for batch in (instances[i : i + size] for i in range(0, len(instances), size)):
        call = command.hooked("kill_job", "killTasks", instances=batch, message=message)
        command.api.accept(call(job=command.job, instances=batch, message=message))
        try:
            wait(f"Instances {batch} were not killed", functools.partial(gone, command, batch), command.options.timeout)
            print(f"Successfully killed instances {batch}", flush=True)
        except Exit as error:
            late += 1
            if error.code != TIMEOUT or late > (command.options.max_total_failures or 0):
                raise
            tell(str(error))
    if late:
        raise Exit(FAILED, "Errors occurred while killing instances")
    command.open(command.api.page(*command.job.values()))
    print(f"Job {command.options.verb} succeeded")


killall = kill


def gone(command: Command, batch: list[int]) -> bool:
    return not command.tasks(statuses=ACTIVE, instanceIds=batch)


def restart(command: Command) -> None:
    """One batch after another, each until it runs: as new tasks, or as the same where they were only waiting."""
    options, instances = command.options, command.meant("restart", strict=True)
    before = {task["assignedTask"]["taskId"] for task in command.tasks()}
    call = command.hooked("restart", "restartShards", shards=command.instances, restart_settings=options)
    for batch in (instances[i : i + options.batch_size] for i in range(0, len(instances), options.batch_size)):
        command.api.accept(call(job=command.job, shardIds=batch))
        seen: list[str] = []
        since = time.monotonic()

        def again(tasks: list[Task], batch: list[int] = batch) -> bool:
            """What is restarted is RUNNING no more once the call is answered."""
            nonlocal seen, since
            check_failures(command, [task for task in tasks if task["assignedTask"]["taskId"] not in before])
            running = [
                t["assignedTask"]["taskId"] for t in tasks if instance_of(t) in batch and t["status"] == "RUNNING"
            ]
            if running != seen:
                seen, since = running, time.monotonic()
            return len(running) == len(batch) and time.monotonic() - since >= options.watch_secs

        limit = options.timeout and options.timeout + options.watch_secs
        command.watch(
            f"Instances {batch} did not return to RUNNING", again, limit, options.healthcheck_interval_seconds
        )
    command.open(command.api.page(*command.job.values()))
    print(f"Job {command.name} restarted successfully")


def check_failures(command: Command, tasks: list[Task]) -> None:
    """End the restart where more instances have failed than the command line allows; without a limit it goes on."""
    each, total = command.options.max_per_instance_failures, command.options.max_total_failures
    if each is None and total is None:
        return
    failures = collections.Counter(instance_of(task) for task in tasks if task["status"] == "FAILED")
    failed = [instance for instance, count in failures.items() if count > (each or 0)]
    if len(failed) > (total or 0):
        raise Exit(FAILED, f"Restart failures threshold reached: instances {spans(failed)} failed. Aborting")
