# SPDX-License-Identifier: GPL-3.0-or-later
"""Cron jobs: templates, which are Aurora's JobConfiguration, and their runs.

A new leader starts the runs that were waiting, or that became due just before. It does not make up for older runs.
"""

import datetime
import logging
import os
import re
import time
import zoneinfo
from pathlib import Path
from typing import Any

from ..common.cron import check_schedule, find_next_run, parse_schedule
from ..common.states import ACTIVE
from .tasks import KEY, Refused, check_config, check_shape, path_of

Fields = dict[str, Any]

log = logging.getLogger("cron")
POLICIES = ("KILL_EXISTING", "CANCEL_NEW")
TEMPLATE = {"key": KEY, "taskConfig": dict, "instanceCount": int, "cronSchedule": str, "cronCollisionPolicy": str}
LATEST_START = 60  # seconds for which a new leader still starts a run that was due
RESTORE_RECORD = "/etc/aurora-cluster/unfinished-restore"  # exists while the playbook restore runs


def check(template: Fields, path: str) -> None:
    """Raises Refused unless this is a template that can be stored under this name, and planned."""
    check_shape(template, TEMPLATE, "cron job")
    check_config(template["taskConfig"])
    if path != path_of(template["key"]) or template["key"] != template["taskConfig"]["job"]:
        raise Refused("the cron job's record has an invalid job key")
    if template["taskConfig"]["isService"]:
        raise Refused("A service task may not be run on a cron schedule")
    if (policy := template["cronCollisionPolicy"]) not in POLICIES:
        raise Refused(f"The cron collision policy {policy} is not supported: use {' or '.join(POLICIES)}")
    if why := check_schedule(template["cronSchedule"]):
        raise Refused(why)


def check_runs(runs: Fields, path: str) -> None:
    """Raises Refused unless this is the time of a job's next run, with the template of a run that waits, if there is one."""
    check_shape(runs, {"due": int}, "runs of a cron job")
    if runs.get("waiting"):
        check(runs["waiting"], path)


def resolve_old_name(name: str) -> str:
    """Debian 13 has no files for old names such as US/Eastern, but tzdata.zi has their present names."""
    for directory in map(Path, zoneinfo.TZPATH):
        if (directory / "tzdata.zi").exists() and not (directory / name).exists():
            link = re.search(rf"(?m)^L (\S+) {re.escape(name)}$", (directory / "tzdata.zi").read_text(encoding="utf-8"))
            return link[1] if link else name
    return name


def find_zone(name: str) -> datetime.tzinfo:
    """Return the time zone of -cron_timezone. As upstream, an unknown name means GMT."""
    if offset := re.fullmatch(r"GMT(?:([+-])([01]?\d|2[0-3])(?::?([0-5]\d))?)?", name, re.ASCII):  # Java's form
        ahead = datetime.timedelta(hours=int(offset[2] or 0), minutes=int(offset[3] or 0))
        return datetime.timezone(-ahead if offset[1] == "-" else ahead, name)
    try:
        return zoneinfo.ZoneInfo(resolve_old_name(name))
    except (KeyError, OSError, ValueError):
        log.error("cron jobs run by GMT, because -cron_timezone=%s is not a time zone such as Europe/Berlin", name)
        return find_zone("GMT")


def find_restore_time() -> float:
    """Return when an unfinished restore replaced the state, or 0. It writes its record again while all schedulers are stopped."""
    try:
        return min(os.path.getmtime(RESTORE_RECORD), time.time())
    except OSError:
        return 0


class Crons:
    def __init__(self, scheduler: Any) -> None:
        self.scheduler, self.store = scheduler, scheduler.store
        self.known: dict[str, Fields] = scheduler.store.tables["crons"]
        self.zone = find_zone(scheduler.flags.cron_timezone)
        self.due: dict[str, float] = {}  # path -> the time of its next run
        self.waiting: dict[str, Fields] = {}  # path -> the template of a run that waits for the end of the run before
        self.last_tick = time.time()
        restored = find_restore_time()
        for path in self.known:
            self.resume_runs(path, restored)
            if restored:  # for a leader after the restore
                self.save_runs(path)

    def resume_runs(self, path: str, restored: float = 0) -> None:
        """Continue from the stored plan, which another leader or another clock has made.

        A run that was waiting, or due before the time `restored`, may have run since the backup.
        """
        stored = self.store.tables["runs"].get(path, {})
        if stored.get("waiting") and not restored:
            self.waiting[path] = stored["waiting"]
        schedule, now = parse_schedule(self.known[path]["cronSchedule"]), time.time()
        upcoming = find_next_run(schedule, now, self.zone)
        if stored and stored["due"] <= upcoming:  # a run may have been missed
            earliest = max(now - LATEST_START, restored)
            self.due[path] = max(stored["due"], find_next_run(schedule, earliest, self.zone))
        elif stored and stored["due"] == find_next_run(schedule, upcoming, self.zone):  # the upcoming run has started
            self.due[path] = stored["due"]
        else:
            self.plan_run(path)

    def save_runs(self, path: str) -> None:
        runs = {"due": int(self.due[path]), "waiting": self.waiting.get(path)}
        if runs != self.store.tables["runs"].get(path):
            self.store.put(path, runs, "runs")

    def plan_run(self, path: str) -> None:
        self.due[path] = find_next_run(parse_schedule(self.known[path]["cronSchedule"]), time.time(), self.zone)
        self.save_runs(path)

    def require_template(self, key: Fields) -> None:
        if path_of(key) not in self.known:
            raise Refused(f"Job {path_of(key)} is not scheduled with cron")

    def refuse_template(self, key: Fields) -> None:
        if path_of(key) in self.known:
            raise Refused(
                f"Job {path_of(key)} is a cron job: change it with `aurora cron schedule`, or remove it with `aurora cron deschedule`"
            )

    def schedule(self, template: Fields) -> None:
        """Create or replace a template that was checked. No task is touched."""
        key, path = template["key"], path_of(template["key"])
        old = self.known.get(path)
        self.scheduler.updates.refuse_during(key)
        if not old and self.scheduler.tasks(*ACTIVE, job=key):
            raise Refused(f"Job already exists: {path} has active tasks, and is not a cron job")
        self.scheduler.quotas.check_template(template, old)
        self.scheduler.capacity.check_job(template["taskConfig"], template["instanceCount"])
        self.store.put(path, template, "crons")
        if not old or old["cronSchedule"] != template["cronSchedule"]:
            self.plan_run(path)

    def deschedule(self, path: str) -> None:
        self.store.delete(path, "crons")
        self.store.delete(path, "runs")
        del self.due[path]
        self.waiting.pop(path, None)

    def trigger(self, path: str) -> str | None:
        """Begin a run, as the template's policy allows. Return why it is dropped, if it is."""
        template = self.known[path]
        active = self.scheduler.tasks(*ACTIVE, job=template["key"])
        if path in self.waiting or (active and template["cronCollisionPolicy"] == "CANCEL_NEW"):
            log.info("dropping a run of %s, because the run before is still active", path)
            return f"The run of {path} was dropped, because the run before is still active."
        for task in active:
            self.scheduler.attempt(task, self.scheduler.stop_task, "KILLING", "Killed by the next run of the cron job")
        self.waiting[path] = template
        self.start_run(path)
        self.save_runs(path)
        return None

    def start_run(self, path: str) -> None:
        """Create the tasks of the run that waits, if the run before has ended."""
        if not self.scheduler.tasks(*ACTIVE, job=self.waiting[path]["key"]):
            template = self.waiting.pop(path)
            self.save_runs(path)
            for task in self.scheduler.make_launch(template["taskConfig"], template["instanceCount"]):
                self.store.put(task["assignedTask"]["taskId"], task)
            log.info("%s: %d tasks are PENDING", path, template["instanceCount"])
            self.scheduler.revive = True

    def tick(self) -> None:
        before, self.last_tick = self.last_tick, time.time()
        if set_back := before - self.last_tick > LATEST_START:
            log.warning("planning the cron jobs again, because the clock went back by %d s", before - self.last_tick)
        for path in self.known:
            try:
                if set_back:
                    self.resume_runs(path)
                if path in self.waiting:
                    self.start_run(path)
                if self.due[path] <= time.time():
                    self.plan_run(path)
                    self.trigger(path)
            except Exception:
                log.exception("a run of %s could not start", path)
