# SPDX-License-Identifier: GPL-3.0-or-later
"""What a task is: its states and its shape, which is checked where one comes in so that nothing later has to."""

import math
import re

from ..common.states import ACTIVE, LAUNCHED, TERMINAL

SMALLEST = 0.001  # Mesos rounds amounts to three decimals and refuses 0
LARGEST = 2**53  # of whole numbers; a larger one is no date, and may be no float
MESSAGE = 1000  # characters that are kept of what somebody says
# What code raises that meets data of another shape than it expects.
MALFORMED = (ArithmeticError, AttributeError, LookupError, RecursionError, TypeError, ValueError)

KEY = {"role": str, "environment": str, "name": str}
CONFIG = {"job": KEY, "isService": bool, "constraints": [{"name": str, "constraint": dict}], "resources": [dict]}
CONFIG["executorConfig"] = {"name": str, "data": str}
VALUE, LIMIT = {"value": {"negated": bool, "values": [str]}}, {"limit": {"limit": int}}
TASK = {"status": str, "taskEvents": [{"timestamp": int, "status": str}], "failureCount": int, "flaps": int}
TASK["assignedTask"] = {"taskId": str, "instanceId": int, "assignedPorts": dict, "task": CONFIG}
OPTIONAL = {"ancestorId": str, "attributes": {str: [str]}, "losses": int, "penalty": float, "update": str}
OPTIONAL |= {"ends": int, "launchOf": int}


class Refused(Exception):
    """A request that cannot be carried out; the message says why. The result is what a client may go on with."""

    def __init__(self, message, result=None):
        super().__init__(message)
        self.result = result


class Updating(Refused):
    """One that has to wait until the job's update is over."""


def job_of(task):
    return task["assignedTask"]["task"]["job"]


def path_of(key):
    return "{role}/{environment}/{name}".format_map(key)


def matching(tasks, wanted):
    """Those of which each of these facts, by the names that queries have for them, is one of the wanted."""
    for task in tasks:
        job, assigned = job_of(task), task["assignedTask"]
        have = {**job, "jobName": job["name"], "instanceIds": assigned["instanceId"], "statuses": task["status"]}
        have |= {"jobKeys": path_of(job), "taskIds": assigned["taskId"], "slaveHosts": assigned.get("slaveHost")}
        if all(have[name] in values for name, values in wanted.items()):
            yield task


def check_shape(value, shape, at):
    """Raises Refused unless value is made as shape says: a type, [shape of items], {name: shape} or {str: shape}."""
    kind = shape if isinstance(shape, type) else type(shape)
    if not isinstance(value, kind) or (kind is int and (isinstance(value, bool) or abs(value) > LARGEST)):
        raise Refused(f"Malformed {at}: {value!r:.80} instead of {kind.__name__}")
    for item in value if isinstance(shape, list) else ():
        check_shape(item, shape[0], f"item of {at}")
    for name in (value if str in shape else shape) if isinstance(shape, dict) else ():
        check_shape(value.get(name), shape.get(str) or shape[name], f"{at}.{name}" if at else name)


def check_config(config):
    check_shape(config, CONFIG, "task")
    path = path_of(config["job"])  # longer ones make names of directories that agents cannot have
    if {*config["job"]} != {*KEY} or len(path) > 200 or not re.fullmatch(r"[\w.-]+(/[\w.-]+){2}", path, re.ASCII):
        raise Refused(
            f"Invalid job key {path!r:.250}: only letters, digits, '_', '.' and '-' are allowed, up to 200 characters in total"
        )
    check_shape(config.get("maxTaskFailures", 1), int, "maxTaskFailures")
    for item in config["constraints"]:
        check_shape(item["constraint"], LIMIT if "limit" in item["constraint"] else VALUE, f"constraint {item['name']}")
    amounts = {}
    for resource in config["resources"]:
        for name, value in resource.items():
            check_shape(value, str if name == "namedPort" else (int if isinstance(value, int) else float), name)
            amounts.setdefault(name, value)
    for name in ("numCpus", "ramMb", "diskMb"):
        if not SMALLEST <= (amount := amounts.get(name, 0)) < math.inf:
            raise Refused(f"{name} must be a finite number of at least {SMALLEST}, got {amount}")


def check_task(task, name):
    """One as it was stored under this name."""
    check_shape(task, TASK | {field: OPTIONAL[field] for field in OPTIONAL if task.get(field) is not None}, "")
    if task["status"] not in ACTIVE + TERMINAL or not task["taskEvents"] or task["assignedTask"]["taskId"] != name:
        raise Refused("the task record has an invalid status, event list or ID")
    if task["status"] in LAUNCHED:
        check_shape(task["assignedTask"].get("slaveId"), str, "slaveId")
    check_config(task["assignedTask"]["task"])
