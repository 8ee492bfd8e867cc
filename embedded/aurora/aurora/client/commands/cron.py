# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora cron`: jobs that the scheduler starts by the clock."""

from ...protocol.replies import words
from ..exit_codes import BAD_PARAMETER, FAILED, Exit, tell
from . import stored
from .command import Command

BACKFILL = (
    "For one run with other values, define the job without cron_schedule under another name, and run `aurora job create --bind`. "
    "To change all runs, use `aurora cron schedule`"
)


def schedule(command: Command) -> None:
    from .awaited import check_awaited  # here, because most commands need no job schema

    loaded = command.read()
    if "cron_schedule" not in loaded.data:
        raise Exit(FAILED, 'Non-cron jobs may only be created with "aurora job create" command')
    description = command.describe_cron(loaded)
    check_awaited(command, loaded.data)
    command.api.call("scheduleCronJob", description=description)
    print(f"Cron job scheduled, status can be viewed at {command.api.page(*command.job.values())}")


def deschedule(command: Command) -> None:
    response = command.api.accept(command.api.request("descheduleCronJob", job=command.job))
    if "is not scheduled" not in words(response):  # the words of both schedulers, which accept has printed
        print("Cron descheduling succeeded.")


def start(command: Command) -> None:
    dropped = f"No run of {command.name} was started, because the run before is still active"
    if scheduled := command.find_cron() or {}:
        stored.check_file(command, [scheduled["taskConfig"]], BACKFILL, scheduled["instanceCount"])
    # The upstream scheduler drops a run without a word.
    if scheduled.get("cronCollisionPolicy") == "CANCEL_NEW" and command.active():
        raise Exit(FAILED, f"{dropped} and the policy is CANCEL_NEW. Wait for its end, or run `aurora job killall`")
    response = command.hooked("start_cronjob", "startCronJob")(job=command.job)
    if "was dropped" in words(response):
        raise Exit(FAILED, dropped)
    command.api.accept(response)
    page = command.api.page(*command.job.values())
    tell(f"Started {command.name}, status can be viewed at {page}")
    command.open(page)


def show(command: Command) -> None:
    if not (job := command.find_cron()):
        raise Exit(BAD_PARAMETER, f"No cron entry found for job {command.name}")
    print(f"{command.name}\t {job['cronSchedule']}")
