# SPDX-License-Identifier: GPL-3.0-or-later
"""One call of `aurora`: what its commands have in common, such as the job that is meant, its tasks and its file."""

import argparse
import fnmatch
import functools
import re
import time
from collections.abc import Callable
from typing import Any

from ...common.cron import check_schedule
from ...common.reasons import find_last_event, summarize_reason
from ...common.states import KEY, TERMINAL
from ...protocol.structures import ENUMERATIONS
from ..client import Api
from ..clusters import clusters
from ..exit_codes import API_ERROR, BAD_CONFIG, BAD_PARAMETER, FAILED, TIMEOUT, Exit, tell
from .terminal import make_safe

Task = dict[str, Any]
ACTIVE = [state for state in ENUMERATIONS["ScheduleStatus"] if state not in (*TERMINAL, "INIT")]
LIVE = ["RUNNING", "KILLING", "RESTARTING", "PREEMPTING", "DRAINING", "PARTITIONED"]
LONGEST_PAUSE = 5  # seconds between two looks at what is waited for
BRIEF = 15  # seconds that a task may be PENDING only because Mesos has yet to offer what another task has freed


def spans(instances: Any) -> str:
    """[0-2], [5]"""
    known = {*instances}
    first, last = ([i for i in sorted(known) if i + step not in known] for step in (-1, 1))
    return ", ".join(f"[{a}-{b}]" if b > a else f"[{a}]" for a, b in zip(first, last, strict=True))


def members(group: dict[str, Any]) -> list[int]:
    """Return the instances of a ConfigGroup."""
    return [i for part in group["instances"] for i in range(part["first"], part["last"] + 1)]


def moment(milliseconds: int) -> str:
    return time.strftime("%FT%T", time.gmtime(milliseconds / 1000))


def open_page(page: str) -> None:
    import webbrowser  # here, because few commands need it

    webbrowser.open_new_tab(page)


def parse(text: str, instances: bool = True) -> tuple[str, dict[str, str], list[int] | None]:
    """(cluster, the job's key, instances or None) of CLUSTER/ROLE/ENV/NAME, or with /0,2-5 behind it."""
    span = r"\d{1,6}(?:-\d{1,6})?"
    part = r"([^/\s*?\[]+)"  # a pattern would match no task, and then look like a job that has ended
    found = re.fullmatch(
        rf"{part}/{part}/{part}/{part}(?:/({span}(?:,{span})*))?", re.sub(r"\s*([/,])\s*", r"\1", text.strip())
    )
    ranges = [[int(n) for n in part.split("-")] for part in found[5].split(",")] if found and found[5] else []
    if not found or (ranges and not instances) or any(ends[0] > ends[-1] for ends in ranges):
        raise Exit(BAD_PARAMETER, f"Invalid job key {text}: expected CLUSTER/ROLE/ENV/NAME{'[/0,2-5]' * instances}")
    numbers = [number for ends in ranges for number in range(ends[0], ends[-1] + 1)]
    return found[1], dict(zip(KEY, found.groups()[1:4], strict=True)), sorted({*numbers}) or None


def instance_of(task: Task) -> int:
    return task["assignedTask"]["instanceId"]


def created(task: Task) -> int:
    return min((event["timestamp"] for event in task.get("taskEvents", [])), default=0)


last_event = find_last_event


def id_of(task: Task) -> str:
    return task["assignedTask"]["taskId"]


def is_service(task: Task) -> bool:
    return bool(task["assignedTask"]["task"].get("isService"))


def has_been(task: Task, status: str) -> bool:
    return any(event["status"] == status for event in task.get("taskEvents", []))


def group_by_instance(tasks: list[Task], removed: bool = False) -> dict[int, list[Task]]:
    """Return instance -> its tasks, the current one last. A running service's instances without an active task were removed."""
    groups: dict[int, list[Task]] = {}
    for task in sorted(tasks, key=lambda task: (instance_of(task), task["status"] not in TERMINAL, created(task))):
        groups.setdefault(instance_of(task), []).append(task)
    active = {instance: found for instance, found in groups.items() if found[-1]["status"] not in TERMINAL}
    return active if any(is_service(found[-1]) for found in active.values()) and not removed else groups


class Command:
    """Options are those of the command line; name is the job's whole key."""

    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.file = getattr(options, "file", None) or getattr(options, "config", None)
        self.told: dict[str, str] = {}  # task -> what was last said of it
        self.first_seen: dict[str, float] = {}
        self.job: dict[str, str] = {}
        self.instances: list[int] | None = None
        if {"PATTERN", "ROLE"} & {*options.arguments}:
            options.key = options.key.strip()
            self.cluster, *self.parts = map(str.strip, options.key.split("/"))
            if len(self.parts) > 3:
                raise Exit(BAD_PARAMETER, f"Invalid job key {options.key}: expected CLUSTER[/ROLE[/ENV[/NAME]]]")
        elif "key" in vars(options):
            self.cluster, self.job, self.instances = parse(options.key, "INSTANCES" in options.arguments)
            self.name = "/".join([self.cluster, *self.job.values()])

    @functools.cached_property
    def api(self) -> Api:
        return self.api_of(self.cluster)

    def api_of(self, cluster: str) -> Api:
        return Api(cluster, bypass=getattr(self.options, "bypass_leader_redirect", False))

    def open(self, page: str) -> None:
        if getattr(self.options, "open_browser", False):
            open_page(page)

    # --- its file ----------------------------------------------------------------------------------------------------

    def config(self, call: str, *arguments: Any) -> Any:
        """What config.load or config.names makes of the file."""
        from ..job_files import config  # here, because pystachio takes as long to load as all the rest

        given = self.options.bind, getattr(self.options, "read_json", False)
        try:
            return getattr(config, call)(self.file, *arguments, *given)
        except config.ConfigError as error:
            raise Exit(BAD_CONFIG if call == "load" else FAILED, f"Error loading configuration: {error}") from None

    @functools.cached_property
    def loaded(self) -> Any:
        """The job of the file."""
        return self.config("load", self.name)

    def read(self) -> Any:
        """The job of the file, with the tier that the scheduler has for it."""
        from ..job_files import describe  # here and below, because most commands need no job schema

        job = self.loaded
        for note in describe.notes(job.data):
            tell(note)
        return job._replace(data=describe.with_tier(job.data, self.api.call("getTierConfigs")))

    def made(self, make: Callable[..., dict[str, Any]], *arguments: Any) -> dict[str, Any]:
        """What describe.configuration or describe.settings make of the job."""
        from ..job_files import describe

        try:
            return make(*arguments)
        except describe.JobError as error:
            raise Exit(BAD_CONFIG, f"Error loading configuration: {self.file}: {error}") from None

    def configuration(self, loaded: Any) -> dict[str, Any]:
        """The JobConfiguration of a job of a file, as this cluster takes it."""
        from ..job_files import describe

        return self.made(
            describe.configuration, loaded.data, loaded.ports, clusters().get(self.cluster, {}).get("images")
        )

    def describe_cron(self, loaded: Any) -> dict[str, Any]:
        """The JobConfiguration of a cron job. The upstream scheduler stores a schedule that never fires, and then refuses it."""
        description = self.configuration(loaded)
        if why := check_schedule(description["cronSchedule"]):
            raise Exit(BAD_CONFIG, f"Error loading configuration: {self.file}: {why}")
        return description

    def hooked(self, method: str, call: str, loaded: Any = None, **given: Any) -> Callable[..., dict[str, Any]]:
        """api.request for this call, between the hooks of the job's file. given are upstream's arguments for them."""
        loaded = loaded or (self.loaded if self.file else None)
        if not (loaded and loaded.hooks):
            return functools.partial(self.api.request, call)
        if self.options.skip_hooks not in ("", "none"):
            remedy = "Leave the option out, or set enable_hooks=False in the job"
            raise Exit(
                BAD_PARAMETER, f"Nothing has been changed: --skip-hooks cannot skip a job file's hooks. {remedy}"
            )
        from ..job_files import hooks  # here, because few jobs have hooks

        key = hooks.JobKey(self.cluster, *self.job.values())
        config = hooks.Config(loaded, key, lambda: self.configuration(loaded))
        known = {
            **({} if method in ("create_job", "start_job_update") else {"job_key": key}),
            **given,
            "config": config,
        }
        return lambda **arguments: hooks.call_with_hooks(
            config, method, lambda: self.api.request(call, **arguments), known
        )

    # --- its tasks ---------------------------------------------------------------------------------------------------

    def tasks(self, key: dict[str, str] | None = None, call: str = "getTasksWithoutConfigs", **more: Any) -> list[Task]:
        found = self.api.call(call, BAD_PARAMETER, query={"jobKeys": [key or self.job], **more}).get("tasks", [])
        return sorted(found, key=instance_of)

    def active(self) -> dict[int, Task]:
        """instance -> task."""
        return {instance_of(task): task for task in self.tasks(statuses=ACTIVE)}

    def meant(self, strict: bool = False) -> list[int]:
        """The active instances that the command is about. There may be none."""
        active = self.active()
        if strict and (strangers := {*(self.instances or ())} - {*active}):
            raise Exit(BAD_PARAMETER, f"Instances {sorted(strangers)} of {self.name} are not active")
        return sorted(active if self.instances is None else {*self.instances} & {*active})

    def matching(self, api: Api) -> list[dict[str, str]]:
        """The keys of the jobs that suit the shell patterns of the command line."""
        role = self.parts[0] if self.parts and not set("*?[") & {*self.parts[0]} else None
        arguments = {"ownerRole": role} if role else {}
        keys = [job["key"] for job in api.call("getJobs", FAILED, **arguments).get("configs", [])]
        fit = [key for key in keys if all(map(fnmatch.fnmatchcase, map(key.get, KEY), self.parts))]  # type: ignore[arg-type]
        return sorted(fit, key=lambda key: [key[part] for part in KEY])

    def crons(self, role: str | None) -> list[dict[str, Any]]:
        """The JobConfigurations of the cron jobs of a role, or of all roles."""
        jobs = self.api.call("getJobs", BAD_PARAMETER, **({"ownerRole": role} if role else {})).get("configs", [])
        return [job for job in jobs if job.get("cronSchedule")]

    def find_cron(self, key: dict[str, str] | None = None) -> dict[str, Any] | None:
        key = key or self.job
        return next((job for job in self.crons(key["role"]) if job["key"] == key), None)

    def require_job(self) -> None:
        """Refuse a key of which the scheduler has neither tasks, even ended ones, nor a schedule."""
        if not self.tasks(limit=1) and not self.find_cron():
            jobs = f"aurora job list {self.cluster}/{self.job['role']}"
            raise Exit(BAD_PARAMETER, f"Job {self.name} does not exist. To see the jobs of its role, run `{jobs}`")

    def reasons(self, key: dict[str, str] | None = None) -> dict[str, str]:
        """task -> why it is PENDING, as far as the scheduler knows."""
        try:
            found = self.api.call("getPendingReason", query={"jobKeys": [key or self.job]}).get("reasons", [])
        except Exit as error:
            if error.code != API_ERROR:
                raise
            return {}  # a scheduler that does not tell
        return {reason["taskId"]: reason["reason"] for reason in found if reason.get("reason")}

    # --- waiting -----------------------------------------------------------------------------------------------------

    def report(self, tasks: list[Task], last: bool = False) -> None:
        """Say what has changed since the last look: states, and why a task stays PENDING. last: no further look follows."""
        waiting = any(task["status"] == "PENDING" for task in tasks)
        reasons, news = self.reasons() if waiting else {}, dict[str, list[int]]()
        for task in tasks:
            name, status = task["assignedTask"]["taskId"], task["status"]
            age = time.monotonic() - self.first_seen.setdefault(name, time.monotonic())
            if status == "PENDING" and age < BRIEF and not last:
                continue
            reason = reasons.get(name) if status == "PENDING" else summarize_reason(task)
            text = f"{status}: {reason}" if reason else status
            if self.told.get(name) != text and (reason or status != "PENDING"):
                self.told[name] = text
                news.setdefault(text, []).append(instance_of(task))
        for text, instances in news.items():
            tell(make_safe(f"Instances {spans(instances)}: {text}"))

    def watch(
        self, what: str, done: Callable[[list[Task]], object], limit: float | None = None, pause: float | None = None
    ) -> None:
        """Return once done(tasks of the job) is true, and report meanwhile."""
        end, turn = time.monotonic() + (limit or float("inf")), pause or 0.5
        before = {task["assignedTask"]["taskId"]: task["status"] for task in self.tasks()}
        earlier = {name for name, status in before.items() if status in (*TERMINAL, "RUNNING")}
        while True:
            tasks = self.tasks()
            earlier -= {t["assignedTask"]["taskId"] for t in tasks if t["status"] not in (*TERMINAL, "RUNNING")}
            late = time.monotonic() > end
            self.report([task for task in tasks if task["assignedTask"]["taskId"] not in earlier], last=late)
            if done(tasks):
                return
            if late:
                raise Exit(TIMEOUT, f"{what} (timed out after {limit} s)")
            time.sleep(turn)
            turn = pause or min(LONGEST_PAUSE, turn * 1.2)
