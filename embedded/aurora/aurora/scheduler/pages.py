# SPDX-License-Identifier: GPL-3.0-or-later
"""What the scheduler's pages show, made of its state."""

import collections
import json
import re
import urllib.parse
from typing import Any

from ..common.hidden import MARKER, MESSAGE
from ..common.reasons import OUT_OF_MEMORY, summarize_reason
from ..common.states import ACTIVE, TERMINAL
from . import maintenance, offers, quota
from .configs import AS_AURORA
from .hiding import Hide
from .job_states import find_failure, has_quit, has_succeeded, judge_job, read_last_time
from .tasks import MALFORMED, job_of, path_of
from .updates import GOING

Fields = dict[str, Any]

ADVICE = re.compile(r" See `(aurora task logs [^`]*/(\d{1,9}))`$")
MOST_ENDED = 100  # tasks on the page of a job


def is_within(path: str, where: list[str]) -> bool:
    return path.split("/")[: len(where)] == where


def locate(where: list[str]) -> str:
    return urllib.parse.quote("/".join(["/scheduler", *where]), errors="surrogateescape")


def find(scheduler: Any, where: list[str], hide: Hide) -> tuple[str, Fields | None]:
    """Return the template for a path below /scheduler, and what it shows, or None if there is no such thing."""
    if len(where) > 3 and where[3:] != ["update"]:
        return "update.html", update(scheduler, where[:3], "/".join(where[3:]).removeprefix("update/"), hide)
    template, describe = ("jobs.html", jobs) if len(where) < 3 else ("job.html", job)
    shown = describe(scheduler, where[:3], hide)
    parts = ["jobs", "active", "ended", "updates_of", "crons", *(["quotas"] if len(where) == 1 else [])]
    return template, shown if not where or any(shown.get(part) for part in parts) else None


def updates(scheduler, where, hide):
    """Those of what is at [role, environment, name] or a part of it, the latest first. Only a job has its earlier ones."""
    query = dict(zip(("role", "environment", "name"), where, strict=False))
    return [describe_update(update) for update in hide(scheduler.updates.find(query, earlier=len(where) == 3))]


def describe_update(update: Fields) -> Fields:
    messages = [event["message"] for event in update["events"] if event.get("message")]
    back = any(event["status"] == "ROLLING_BACK" for event in update["events"])
    shown = {"path": path_of(update["job"]), "back": back, "going": update["status"] in GOING}
    shown["changed"] = len({*update["done"]} & {*update.get("reverted", ())} if back else update["done"])
    return {**update, **shown, "message": messages[-1] if messages else ""}


def list_crons(scheduler: Any, where: list[str]) -> list[Fields]:
    crons = scheduler.crons
    paths = sorted(path for path in crons.known if is_within(path, where))
    return [{**crons.known[path], "path": path, "next": crons.due[path], "zone": crons.zone} for path in paths]


def list_quotas(scheduler: Any, where: list[str]) -> dict[str, list[tuple[str, float, float, str]]]:
    """Return role -> (title, use, limit, unit) of each resource. An empty where means all roles."""
    found = {}
    known = scheduler.quotas.known
    for role, amounts in scheduler.quotas.count_uses(role for role in known if is_within(role, where[:1])).items():
        pairs = zip(quota.UNITS.items(), amounts, strict=True)
        found[role] = [(title, used, known[role][name], unit) for (name, (title, unit)), used in pairs]
    return found


def jobs(scheduler, where, hide):
    """The state of each job, those in trouble first, and counts for each role."""
    crons, updates_of = hide(list_crons(scheduler, where)), updates(scheduler, where, hide)
    latest = {update["path"]: [update] for update in updates_of}
    tasks = collections.defaultdict(list, {cron["path"]: [] for cron in crons})
    tasks.update({update["path"]: [] for update in updates_of if update["going"]})
    for task in scheduler.store.tasks.values():
        if is_within(path := path_of(job_of(task)), where):
            tasks[path].append(hide(task))
    states = {path: judge_job(found, latest.get(path, []), scheduler.reasons) for path, found in sorted(tasks.items())}
    roles = collections.defaultdict(collections.Counter)
    for path, state in states.items():
        roles[path.partition("/")[0]].update(jobs=1, trouble=state.is_trouble)
    return {
        "jobs": dict(sorted(states.items(), key=lambda job: job[1].rank)),
        "roles": roles,
        "updates_of": updates_of,
        "crons": crons,
        "quotas": list_quotas(scheduler, where),
        "mesos": scheduler.stream.page if scheduler.stream else "",
    }


def list_tasks(scheduler: Any, where: list[str]) -> list[Fields]:
    """Return the tasks of a job by instance, the latest first."""
    tasks = [task for task in scheduler.store.tasks.values() if is_within(path_of(job_of(task)), where)]
    return sorted(tasks, key=lambda task: (task["assignedTask"]["instanceId"], -task["taskEvents"][-1]["timestamp"]))


def select_latest(tasks: list[Fields]) -> list[Fields]:
    """Return the tasks that ended last, in their order."""
    latest = sorted(tasks, key=lambda task: task["taskEvents"][-1]["timestamp"])[-MOST_ENDED:]
    names = {task["assignedTask"]["taskId"] for task in latest}
    return [task for task in tasks if task["assignedTask"]["taskId"] in names]


def job(scheduler, where, hide):
    tasks, crons = hide(list_tasks(scheduler, where)), hide(list_crons(scheduler, where))
    updates_of = updates(scheduler, where, hide)
    active, ended = ([task for task in tasks if task["status"] in states] for states in (ACTIVE, TERMINAL))
    configs = {task["assignedTask"]["instanceId"]: task["assignedTask"]["task"] for task in reversed(active or ended)}
    if crons and not active:
        configs = dict.fromkeys(range(crons[0]["instanceCount"]), crons[0]["taskConfig"])
    groups = collections.defaultdict(list)
    for instance, config in sorted(configs.items()):
        groups[json.dumps(config)].append(instance)
    reasons = {scheduler.reasons.get(task["assignedTask"]["taskId"]) for task in active}
    return {
        "state": judge_job(tasks, updates_of, scheduler.reasons),
        "failure": find_failure(ended),
        "success": max(filter(has_succeeded, ended), key=read_last_time, default=None),
        "waiting": sorted(filter(None, reasons)),
        "resources": collections.Counter(map(describe_resources, configs.values())).most_common(),
        "configurations": [describe_config(json.loads(text), instances) for text, instances in groups.items()],
        "active": active,
        "ended": select_latest(ended),
        "ended_count": len(ended),
        "reasons": scheduler.reasons,
        "crons": crons,
        "updates_of": updates_of,
    }


def split_advice(message: str) -> tuple[str, str, int | None]:
    """Return an update's message without its advice, the command of that advice, and its instance."""
    found = ADVICE.search(message)
    return (message[: found.start()], found[1], int(found[2])) if found else (message, "", None)


def describe_event(task: Fields, event: Fields) -> str:
    """Return an event's message. Mesos' words on memory count the executor too, and have pages of counters."""
    message = event.get("message") or ""
    return summarize_reason({**task, "taskEvents": [event]}) if OUT_OF_MEMORY.match(message) else message


def update(scheduler: Any, where: list[str], update_id: str, hide: Hide) -> Fields | None:
    """Return what the page of an update shows, or None if the job does not have it."""
    if not (found := next((one for one in updates(scheduler, where, hide) if one["id"] == update_id), None)):
        return None
    configurations = [describe_config(config, instances, "Before: instances") for instances, config in found["before"]]
    if new := [instance for instance in found["instances"] if instance not in found["remove"]]:
        configurations.append(describe_config(found["config"], new, "After: instances"))
    tasks = [task for task in hide(list_tasks(scheduler, where)) if task.get("update") == update_id]
    crashed = [task for task in reversed(tasks) if task["status"] == "FAILED" or has_quit(task)]
    shown = {"tasks": tasks, "failed": {task["assignedTask"]["instanceId"]: task for task in crashed}}
    return {"update": found, "reasons": scheduler.reasons, "configurations": configurations, **shown}


def describe_resources(config: Fields) -> str:
    cpus, ram, disk = quota.measure_tasks(config)
    return f"{cpus:.10g} CPU, {ram:.10g} MB of memory, {disk:.10g} MB of disk"


def describe_config(config: Fields, instances: list[int], heading: str = "Instances") -> Fields:
    """Return what a person set: [name, text] of the processes' commands and of the resources, and all else as JSON."""
    shown = {name: value for name, value in config.items() if name != AS_AURORA}
    data, commands = config["executorConfig"]["data"], []
    try:
        shown["executorConfig"] = data = json.loads(data)
        commands = [[f"Process {process['name']}", process.pop("cmdline")] for process in data["task"]["processes"]]
    except MALFORMED:
        commands = [["Executor data", MESSAGE if config["executorConfig"]["data"] == MARKER else str(data)]]
    title = f"{heading} {', '.join(map(str, instances[:20]))}{' …' if instances[20:] else ''}"
    facts = [*commands, ["Resources", describe_resources(config)]]
    return {"title": title, "facts": facts, "json": json.dumps(shown, indent=1)}


def agents(scheduler):
    """(name, what is kept of it, its attributes as text, the number of its tasks, what they reserve, its size) of each host."""
    for name, host in sorted(scheduler.store.tables["hosts"].items()):
        attributes = "; ".join(f"{k}: {', '.join(values)}" for k, values in host["attributes"].items() if k != "host")
        tasks, used = maintenance.on(scheduler, name), dict.fromkeys(offers.SCALARS, 0.0)
        for task in tasks:
            scheduler.sizes.add_task(used, task)
        yield name, host, attributes, len(tasks), used, scheduler.sizes.find(name)


def maintenance_by_mode(scheduler):
    """What others' tools read at /maintenance: {mode: hosts}, and the tasks that are still on those being emptied."""
    modes = {mode: [] for mode in ("DRAINED", "SCHEDULED", "DRAINING")}
    for name, host in sorted(scheduler.store.tables["hosts"].items()):
        modes.get(host["mode"], []).append(name)
    left = {
        name: [task["assignedTask"]["taskId"] for task in maintenance.on(scheduler, name)] for name in modes["DRAINING"]
    }
    return {**modes, "DRAINING": left}


def pending(scheduler):
    """What they read at /pendingtasks: why each job waits."""
    groups = collections.defaultdict(list)
    for task in scheduler.tasks("PENDING"):
        task_id = task["assignedTask"]["taskId"]
        groups[path_of(job_of(task)), scheduler.reasons.get(task_id, "")].append(task_id)
    shown = [
        {"name": name, "taskIds": ids, "penaltyMs": 0, "reason": f"[{why}]"} for (name, why), ids in groups.items()
    ]
    return sorted(shown, key=lambda group: group["name"])
