# SPDX-License-Identifier: GPL-3.0-or-later
"""The jobs of jobs.aurora. The scheduler must keep each job that it has acknowledged."""

from __future__ import annotations

import time

from .life import HERE, Life

PREFIX, DIRECTORY = "example/www-data/prod/life_", "/srv/jobs"
ACKNOWLEDGED = "/root/acknowledged"


def submit_job(life: Life, verb: str, job: str) -> None:
    text = (HERE / "jobs.aurora").read_text().replace("@TOKEN@", job.rpartition("_")[2])
    life.shell(f"cat >life.aurora; aurora {verb} {PREFIX}{job} life.aurora", text)


def submit_kept_job(life: Life, verb: str, job: str) -> None:
    submit_job(life, verb, job)
    life.shell(f"echo {PREFIX}{job} >>{ACKNOWLEDGED}")


def submit_first_jobs(life: Life) -> None:
    life.shell(f"install --directory --owner www-data {DIRECTORY}")
    submit_kept_job(life, "job create", "web")


def schedule_new_job(life: Life) -> None:
    """So that an old copy of the scheduler's state lacks something."""
    submit_kept_job(life, "cron schedule", f"cron_{time.time_ns()}")


def find_lost_jobs(life: Life) -> str:
    return life.find_failure(f"aurora job list example >listed; ! grep --invert-match --file=listed {ACKNOWLEDGED}")
