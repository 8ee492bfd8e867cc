# SPDX-License-Identifier: GPL-3.0-or-later
"""The setting `after` in the commands for one job. They start no other job, but do not pass a job that has not succeeded."""

from typing import Any

from ...common.hidden import has_marker
from ...common.states import KEY, TERMINAL
from ..deploy import definitions, runs
from ..exit_codes import FAILED, Exit, tell
from ..job_files import describe, same
from . import records
from .command import Command, Task, created, instance_of, is_service, moment, spans

RUN_IT = "Run it with `aurora job create --wait-until FINISHED`"
Job = dict[str, Any]


def load_job(command: Command, name: str) -> Job | None:
    """Return None if the job cannot be read from the command's file."""
    try:
        return command.config("load", name).data if name in command.config("names") else None
    except Exit:  # it may need other bindings
        return None


def refuse_unfinished(command: Command, job: Job, name: str, tasks: list[Task]) -> None:
    for task in tasks:
        if task["status"] != "FINISHED":
            advice = f"{RUN_IT}, or take it out of `after`"
            if job["service"] and task["status"] in TERMINAL:  # an old migration may refuse the newer data
                advice += f". To undo the last update without it, run `aurora job revert {command.name}`"
            state = f"its instance {instance_of(task)} is {task['status']}"
            raise Exit(FAILED, f"Nothing has been changed: {name} must finish first, but {state}. {advice}")


def refuse_missing(name: str, tasks: list[Task], awaited: Job | None) -> None:
    """A task that is killed while it waits leaves no trace. Without the job's file, only gaps are visible."""
    known = {*map(instance_of, tasks)}
    if missing := {*range(awaited["instances"] if awaited else max(known, default=1))} - known:
        raise Exit(
            FAILED,
            f"Nothing has been changed: {name} must finish first, but the scheduler has no result of its instances "
            f"{spans(missing)}. {RUN_IT}. The scheduler forgets tasks after two days, and a large batch after an hour. "
            "If you know that these instances have finished, add --allow-missing-results, "
            "or allow_missing_results: true in aurora_job",
        )


def warn_about_version(command: Command, name: str, tasks: list[Task], awaited: Job | None) -> None:
    """The scheduler forgets ended tasks, so their absence proves nothing."""
    if has_marker(tasks):
        tell(f"WARNING: {name} is in `after`, but its version cannot be checked, because it is hidden from your login")
        return
    if tasks and not awaited:
        since = f"{name} is in `after`, and has not run since {moment(created(tasks[0]))}"
        unknown = "Its version cannot be checked, nor its number of instances"
        tell(f"WARNING: {since}. {unknown}, because it cannot be read from {command.file}")
        return
    if tasks and awaited:
        text = describe.executor_text(describe.with_tier(awaited, command.api.call("getTierConfigs")))
        if same.means(tasks[0]["assignedTask"]["task"]["executorConfig"]["data"], text):
            return
    tell(f"WARNING: {name} is in `after`, but has not run with its present settings, as far as the scheduler remembers")


def check_awaited(command: Command, job: Job) -> None:
    for path in describe.list_after(job):
        name, key = f"{command.cluster}/{path}", dict(zip(KEY, path.split("/"), strict=True))
        known = command.tasks(key)
        if any(map(is_service, tasks := runs.list_last_run(known))):
            continue
        awaited = load_job(command, name)
        is_cron = "cron_schedule" in (awaited or ()) or bool(command.find_cron(key))
        if is_cron and "cron_schedule" in job:
            raise Exit(
                FAILED,
                f"Nothing has been changed: `after` names the cron job {name}, but nothing would order the runs of two "
                "cron jobs. Make both steps processes of one SequentialTask, or take it out of `after`",
            )
        if awaited and runs.proves_success(records.read_record(command.cluster, path), awaited, known):
            continue
        refuse_unfinished(command, job, name, tasks)
        # A service or a cron job is deployed again long after the scheduler has forgotten its migration.
        is_next_step = not (job["service"] or "cron_schedule" in job or (awaited and awaited["service"]))
        if (tasks or is_next_step) and not (is_cron or command.options.allow_missing_results):
            refuse_missing(name, tasks, awaited)
        warn_about_version(command, name, definitions.add_data(command.api, tasks[:1], []), awaited)
