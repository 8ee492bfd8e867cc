# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora cron`: jobs that the scheduler starts by the clock."""

from ..exit_codes import BAD_PARAMETER, FAILED, Exit, tell
from .command import Command


def schedule(command: Command) -> None:
    loaded = command.read()
    if "cron_schedule" not in loaded.data:
        raise Exit(FAILED, 'Non-cron jobs may only be created with "aurora job create" command')
    description = command.configuration(loaded)
    command.api.call("scheduleCronJob", description=description)
    print(f"Cron job scheduled, status can be viewed at {command.api.page(*command.job.values())}")


def deschedule(command: Command) -> None:
    command.api.call("descheduleCronJob", job=command.job)
    print("Cron descheduling succeeded.")


def start(command: Command) -> None:
    command.api.accept(command.hooked("start_cronjob", "startCronJob")(job=command.job))
    page = command.api.page(*command.job.values())
    tell(f"Started {command.name}, status can be viewed at {page}")
    command.open(page)


def show(command: Command) -> None:
    for job in command.crons(command.job["role"]):
        if job["key"] == command.job:
            print(f"{command.name}\t {job['cronSchedule']}")
            return
    raise Exit(BAD_PARAMETER, f"No cron entry found for job {command.name}")
