# SPDX-License-Identifier: GPL-3.0-or-later
"""The setting `after` in the commands for one job. They start no other job, but do not pass a job that has not succeeded."""

from typing import Any

from ...common.states import KEY, TERMINAL
from ..exit_codes import FAILED, Exit, tell
from ..job_files import same
from .command import Command, Task, created, group_by_instance, instance_of, is_service, moment

ONE_LAUNCH = 1000  # milliseconds in which a scheduler creates the tasks of a job


def list_last_run(tasks: list[Task]) -> list[Task]:
    """Return the last task of each instance. An earlier run may have had more instances."""
    launched = max((created(task) for task in tasks if not task.get("ancestorId")), default=0)
    last = [history[-1] for history in group_by_instance(tasks).values()]
    return [task for task in last if created(task) >= launched - ONE_LAUNCH]


def has_present_settings(command: Command, name: str, task: Task) -> bool | None:
    """Return None if the job cannot be read from the command's file."""
    from ..job_files import describe, job_text  # here, because most commands need no job schema

    if name not in command.config("names"):
        return None
    try:
        job = describe.with_tier(command.config("load", name).data, command.api.call("getTierConfigs"))
    except Exit:  # it may need other bindings
        return None
    return same.means(task["assignedTask"]["task"]["executorConfig"]["data"], job_text.text_of(job))


def check_awaited(command: Command, job: dict[str, Any]) -> None:
    from ..job_files import describe

    for path in describe.list_after(job):
        name, key = f"{command.cluster}/{path}", dict(zip(KEY, path.split("/"), strict=True))
        tasks = list_last_run(command.tasks(key, "getTasksStatus"))
        if any(map(is_service, tasks)):
            continue
        for task in tasks:
            if task["status"] != "FINISHED":
                advice = "Run it with `aurora job create --wait-until FINISHED`, or take it out of `after`"
                if job["service"] and task["status"] in TERMINAL:  # an old migration may refuse the newer data
                    advice += f". To undo the last update without it, run `aurora job revert {command.name}`"
                raise Exit(
                    FAILED,
                    f"Nothing has been changed: {name} must finish first, but its instance {instance_of(task)} is "
                    f"{task['status']}. {advice}",
                )
        # The scheduler forgets ended tasks, so their absence proves nothing.
        present = has_present_settings(command, name, tasks[0]) if tasks else False
        if present is None:
            since = f"{name} is in `after`, and has not run since {moment(created(tasks[0]))}"
            tell(f"WARNING: {since}. Its version cannot be checked, because it cannot be read from {command.file}")
        elif not present:
            tell(
                f"WARNING: {name} is in `after`, but has not run with its present settings, as far as the scheduler remembers"
            )
