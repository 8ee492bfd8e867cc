# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job`: a function for each command; texts and exit codes as upstream's."""

import functools
import json
from typing import Any

from ...common.states import KEY
from ..clusters import clusters
from ..exit_codes import BAD_PARAMETER, FAILED, TIMEOUT, Exit, tell, wait
from ..job_files.packed_text import show_files
from . import stored
from .command import ACTIVE, Command, Task, is_service, open_page, spans
from .launches import Launch

KILL_LIMIT = 254  # seconds for a batch, as in upstream's client


def warn_about_sla(tasks: list[Task], doing: str) -> None:
    """A policy that counts instances was written for the job's present size."""
    policies = {kind for task in tasks for kind in task["assignedTask"]["task"].get("slaPolicy") or {}}
    if policies & {"countSlaPolicy", "percentageSlaPolicy"}:
        tell(f"WARNING: {doing} instances does not change the job's SLA policy. Check that the policy still fits")


def create(command: Command) -> None:
    from . import records  # here, because most commands need no job schema
    from .awaited import check_awaited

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
    with records.renewing(launch):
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
    stored.check_instances(command, [instance])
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
    open_page(page)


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
