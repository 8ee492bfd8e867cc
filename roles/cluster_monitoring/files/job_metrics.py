# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The exporter's metrics about single jobs: waiting tasks and cron runs from the leading scheduler, and the tasks' use from an observer."""

from __future__ import annotations

import functools
import json
import os
import threading
import time
import urllib.error
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor, wait
from typing import Any
from urllib.parse import urlsplit

import fetch  # the role puts these two beside this file
from aurora_api import replies, wire

SCHEDULER, OBSERVER = PATHS = ("/api", "/j/usage")  # of a target
TIMEOUTS = {SCHEDULER: 60, OBSERVER: 8}  # seconds; Prometheus waits for ten
PATIENCE = 3  # seconds that a scrape waits for a scheduler
REST = 4  # after a reading, a scheduler is left alone for this many times as long
CRON_PERIOD = 60  # seconds between two readings of the cron jobs and their runs, which are the largest answers
# With these words, the upstream and the embedded scheduler kill a run that is still active when the next run begins.
COLLISIONS = ("Killed by cronScheduler", "Killed by the next run of the cron job")
LONGEST_RUN = 86400  # seconds; it applies if the next run kills nothing
# The observer's names, and Prometheus'.
USE = {
    "cpu_seconds": "aurora_task_cpu_seconds_total",
    "cpu_limit": "aurora_task_cpu_limit",
    "memory_bytes": "aurora_task_memory_bytes",
    "memory_limit_bytes": "aurora_task_memory_limit_bytes",
    "disk_bytes": "aurora_task_disk_bytes",
    "disk_limit_bytes": "aurora_task_disk_limit_bytes",
}

Sample = tuple[str, dict[str, str], float]  # name, labels, value
Fields = dict[str, Any]


class AbsentError(Exception):
    """The daemon is down, or a scheduler does not lead. The daemon's own target reports that."""


def request(url: str, post: bytes | None = None) -> tuple[int, bytes]:
    parts = urlsplit(url)
    login = {**fetch.credentials(), "plain_ports": [parts.port] if parts.scheme == "http" else []}
    if login.get("authority") and os.environ.get("TARGETS_HAVE_TLS") == "no":
        raise AbsentError  # `secure` has written the new login, and writes the targets with TLS at its end
    try:
        status, body = fetch.fetch(
            parts.hostname or "", parts.port or 80, parts.path, TIMEOUTS[parts.path], post, login
        )
    except urllib.error.URLError as error:  # the request was not even sent
        if parts.path == SCHEDULER and parts.scheme == "https":
            raise  # no other target reports the proxy
        raise AbsentError from error
    if status == 404:  # from an observer of 1.5.0, or from Apache's
        raise AbsentError
    return status, body


def call(url: str, name: str, **arguments: object) -> Fields:
    """Return the result of one of Aurora's calls."""

    def send(method: str) -> Any:
        post = wire.pack(wire.Message(method, wire.CALL, 0, arguments), wire.JSON)
        return replies.read_reply("the scheduler", *request(url, post))

    try:
        return dict(replies.content(replies.get_response(send, name)))
    except replies.Absent as error:
        raise AbsentError from error
    except replies.Declined as error:
        raise ValueError(f"{name} failed: {error}") from None


def name_job(key: Fields) -> str:
    return "{role}/{environment}/{name}".format_map(key)


def label_job(job: str) -> dict[str, str]:
    return {"role": job.partition("/")[0], "aurora_job": job}


def has_hung(task: Fields, cron: Fields) -> bool:
    events = task["taskEvents"]
    if task["status"] == "KILLED":
        return any(event.get("message") in COLLISIONS for event in events)
    is_old = task["status"] in ("STARTING", "RUNNING") and time.time() - events[-1]["timestamp"] / 1000 > LONGEST_RUN
    return is_old and cron.get("cronCollisionPolicy") == "CANCEL_NEW"


def judge_runs(tasks: list[Fields], crons: dict[str, Fields]) -> dict[str, bool]:
    """Return cron job -> whether its last run has failed or hung. A job without such a run, or a finished one, is left out."""
    failed: dict[str, dict[int, bool]] = {}
    for task in sorted(tasks, key=lambda task: task["taskEvents"][-1]["timestamp"]):
        assigned, status = task["assignedTask"], task["status"]
        job, instance = name_job(assigned["task"]["job"]), assigned.get("instanceId", 0)
        is_retried = task.get("failureCount", 0) < assigned["task"].get("maxTaskFailures", 0)
        has_failed = (status == "FAILED" and not is_retried) or has_hung(task, crons[job])
        if instance < crons[job]["instanceCount"] and (has_failed or status == "FINISHED"):
            failed.setdefault(job, {})[instance] = has_failed
    return {job: any(instances.values()) for job, instances in failed.items()}


@functools.lru_cache(maxsize=8)
def read_crons(url: str, _period: int) -> list[Sample]:
    jobs = call(url, "getJobs").get("configs", [])  # upstream would take an empty role for a name
    crons = {name_job(job["key"]): job for job in jobs if job.get("cronSchedule")}
    samples: list[Sample] = [("aurora_cron_jobs", {}, len(crons))]
    if not crons:  # a query without keys would match all jobs
        return samples
    statuses = ["FINISHED", "FAILED", "KILLED", "STARTING", "RUNNING"]
    query = {"jobKeys": [job["key"] for job in crons.values()], "statuses": statuses}
    runs = judge_runs(call(url, "getTasksWithoutConfigs", query=query).get("tasks", []), crons)
    samples += [("aurora_cron_scheduled", label_job(job), 1) for job in crons]
    return samples + [("aurora_cron_last_run_failed", label_job(job), failed) for job, failed in runs.items()]


def read_jobs(url: str) -> Iterator[Sample]:
    """Only jobs with waiting tasks get samples, so a healthy cluster costs the scheduler almost nothing."""
    tasks = call(url, "getTasksWithoutConfigs", query={"statuses": ["PENDING", "THROTTLED"]}).get("tasks", [])
    counts = Counter((task["status"], name_job(task["assignedTask"]["task"]["job"])) for task in tasks)
    for (status, job), count in counts.items():
        yield f"aurora_job_tasks_{status.lower()}", label_job(job), count
    yield from read_crons(url, int(time.time() // CRON_PERIOD))


def read_use(url: str) -> Iterator[Sample]:
    status, body = request(url)
    if status != 200:
        raise ValueError(f"the observer returned HTTP {status}")
    # The newest task of an instance is listed first, while the task before it may still be stopping.
    tasks = {(task["job"], task["instance"]): task for task in reversed(json.loads(body)["tasks"])}
    for (job, instance), task in tasks.items():
        for figure, name in USE.items():
            if job and task.get(figure) is not None:
                yield name, {**label_job(job), "shard": str(instance)}, task[figure]


class SchedulerReader:
    """Reads one scheduler in the background, because the list of thousands of tasks may take longer than a scrape."""

    def __init__(self, url: str) -> None:
        self.url, self.lock, self.pool = url, threading.Lock(), ThreadPoolExecutor(1)
        self.due = 0.0
        self.latest: Future[list[Sample]] = self.pool.submit(list)
        self.previous = self.latest

    def read(self) -> list[Sample]:
        start = time.monotonic()
        samples = list(read_jobs(self.url))
        self.due = time.monotonic() + min(REST * (time.monotonic() - start), CRON_PERIOD)
        return samples

    def get_samples(self) -> list[Sample]:
        """Return the new reading if it is quick, or else the one before. Raises that reading's error."""
        with self.lock:
            if self.latest.done() and time.monotonic() >= self.due:
                self.previous, self.latest = self.latest, self.pool.submit(self.read)
            previous, latest = self.previous, self.latest
        wait([latest], PATIENCE)
        return (latest if latest.done() else previous).result()


find_reader = functools.cache(SchedulerReader)


def read_samples(url: str) -> list[Sample]:
    try:
        return find_reader(url).get_samples() if urlsplit(url).path == SCHEDULER else list(read_use(url))
    except AbsentError:
        return []
