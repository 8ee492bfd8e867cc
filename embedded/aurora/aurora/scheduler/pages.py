# SPDX-License-Identifier: GPL-3.0-or-later
"""What the scheduler's pages show, made of its state."""

import collections
import json

from ..common.states import ACTIVE, TERMINAL
from . import maintenance
from .configs import AS_AURORA
from .tasks import MALFORMED, job_of, path_of

COLUMNS = {"Pending": ("PENDING",), "Throttled": ("THROTTLED",), "Starting": ("ASSIGNED", "STARTING")}
COLUMNS |= {"Running": ("RUNNING",), "Stopping": ("KILLING", "RESTARTING", "DRAINING")}
COLUMNS |= {"Failed": ("FAILED", "LOST"), "Ended": ("FINISHED", "KILLED")}  # of the lists of roles and jobs


def updates(scheduler, where):
    """Those of what is at [role, environment, name] or a part of it, the latest first."""
    found = scheduler.updates.find(dict(zip(("role", "environment", "name"), where, strict=False)))
    return [{**update, "path": path_of(update["job"])} for update in found]


def jobs(scheduler, where):
    """Counts by state of each job, and of each role."""
    counts = {group: collections.defaultdict(collections.Counter) for group in ("jobs", "roles")}
    for task in scheduler.store.tasks.values():
        path = path_of(job_of(task))
        if path.split("/")[: len(where)] == where:
            counts["jobs"][path][task["status"]] += 1
    for path, count in counts["jobs"].items():
        counts["roles"][path.partition("/")[0]].update(count, Jobs=1)
    for group in counts.values():
        for count in group.values():
            count.update({title: sum(count[state] for state in states) for title, states in COLUMNS.items()})
    return {"columns": [*COLUMNS], "updates_of": updates(scheduler, where), **counts}


def job(scheduler, where):
    tasks = [task for task in scheduler.store.tasks.values() if path_of(job_of(task)).split("/") == where]
    tasks.sort(key=lambda task: (task["assignedTask"]["instanceId"], -task["taskEvents"][-1]["timestamp"]))
    active, ended = ([task for task in tasks if task["status"] in states] for states in (ACTIVE, TERMINAL))
    groups = collections.defaultdict(list)
    for assigned in (task["assignedTask"] for task in active or ended):
        groups[json.dumps(facts(assigned["task"]))].append(assigned["instanceId"])
    configurations = [(sorted({*instances}), json.loads(text)) for text, instances in groups.items()]
    shown = {"active": active, "ended": ended, "configurations": configurations, "reasons": scheduler.reasons}
    return {**shown, "updates_of": updates(scheduler, where)}


def facts(config):
    """[name, text] of what a person set: the commands of the processes, and all else."""
    shown = {name: value for name, value in config.items() if name != AS_AURORA}
    data, commands = config["executorConfig"]["data"], []
    try:
        shown["executorConfig"] = data = json.loads(data)
        commands = [[f"Process {process['name']}", process.pop("cmdline")] for process in data["task"]["processes"]]
    except MALFORMED:
        commands = [["Executor data", str(data)]]
    return [*commands, ["Other settings", json.dumps(shown, indent=1)]]


def agents(scheduler):
    """(name, what is kept of it, its attributes as text, the number of its tasks) of each host."""
    for name, host in sorted(scheduler.store.tables["hosts"].items()):
        attributes = "; ".join(f"{k}: {', '.join(values)}" for k, values in host["attributes"].items() if k != "host")
        yield name, host, attributes, len(maintenance.on(scheduler, name))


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
