# SPDX-License-Identifier: GPL-3.0-or-later
"""The job that `aurora job run` makes of another job's task: the same surroundings, and one command in place of its processes."""

import graphlib
import itertools
import json
import re
import secrets
import shlex
from typing import Any

from ..common.archive_command import COMMAND
from ..common.copies import MARK, PROCESS
from ..common.packed_command import PACKED
from .exit_codes import BAD_PARAMETER, Exit
from .hidden import refuse_hidden
from .user import describe_owner

Plain = dict[str, Any]
UNPACK = re.compile(rf"{COMMAND} .*|{PACKED.pattern}", re.DOTALL)
PORT = re.compile(r"\{\{thermos\.ports\[([^{}]+)\]\}\}")
# An executor before 3.0.0 starts a process again if a signal has ended it. The command must not run twice.
ONCE = f"[ ! -e .{PROCESS} ] && : >.{PROCESS} || exit 1; "


def make_process(words: list[str]) -> Plain:
    # The quotes after each brace keep the executor from replacing {{mesos.instance}} and its like.
    cmdline = f"{ONCE}exec " + shlex.join(words).replace("{", "{''")
    logger = {"destination": "file", "mode": "standard"}  # the client reads these files, whatever the agent's default
    return {"name": PROCESS, "cmdline": cmdline, "max_failures": 1, "min_duration": 1, "logger": logger}


def find_predecessors(task: Plain) -> dict[str, set[str]]:
    """Return process -> all processes that it waits for, also by way of others."""
    before: dict[str, set[str]] = {process["name"]: set() for process in task["processes"]}
    for constraint in task.get("constraints") or ():
        for earlier, later in itertools.pairwise(constraint["order"]):
            before[later].add(earlier)
    for name in graphlib.TopologicalSorter(before).static_order():
        before[name] = before[name].union(*(before[earlier] for earlier in before[name]))
    return before


def copy_task(task: Plain, is_service: bool, words: list[str], wanted: list[str]) -> Plain:
    """The command waits for the processes that are meant to end. The others run beside it, and end with it."""
    before = find_predecessors(task)
    if unknown := [name for name in wanted if name not in before]:
        raise Exit(BAD_PARAMETER, f"--with: the job has no process {unknown[0]}; its processes: {', '.join(before)}")
    awaited = set().union(*before.values())
    processes, orders, has_helpers = [], [], False
    for process in task["processes"]:
        name, unpacks = process["name"], UNPACK.fullmatch(process["cmdline"])
        if not unpacks and name not in wanted:
            continue
        processes.append(process := {**process})
        if process.get("final"):
            continue
        if unpacks or name in awaited or not (is_service or process.get("daemon") or process.get("ephemeral")):
            orders.append([name, PROCESS])
        else:
            process["ephemeral"] = has_helpers = True
    kept = [process["name"] for process in processes]
    orders += [[earlier, later] for later in kept for earlier in kept if earlier in before[later]]
    return {
        **task,
        "processes": [*processes, make_process(words)],
        "constraints": [{"order": order} for order in orders],
        "max_failures": 1,
        "max_concurrency": 0 if has_helpers else task.get("max_concurrency", 0),
    }


def describe_copy(config: Plain, words: list[str], wanted: list[str]) -> Plain:
    """Return the JobConfiguration of a copy of a task. wanted are the names of the processes to keep."""
    refuse_hidden(config)
    executor = config.get("executorConfig") or {}
    try:
        job = json.loads(executor["data"])
        task = copy_task(job["task"], bool(config.get("isService")), words, wanted)
    except (LookupError, TypeError, ValueError, AttributeError):
        raise Exit(BAD_PARAMETER, "The job cannot be copied, because it has no valid task for Thermos") from None
    key = {**config["job"], "name": f"{config['job']['name']}.run-{secrets.token_hex(3)}"}
    job = {name: value for name, value in job.items() if name not in ("announce", "cron_schedule", "sla_policy")}
    job |= {"name": key["name"], "task": task, "service": False, "max_task_failures": 1, "lifecycle": {}}
    job["health_check_config"] = {"port": ""}  # a kept process may use the port `health`
    ports = {port for process in task["processes"] for port in PORT.findall(process["cmdline"])}
    resources = [resource for resource in config["resources"] if "namedPort" not in resource]
    owner = describe_owner()
    copy = {name: value for name, value in config.items() if name != "slaPolicy"}
    copy |= {
        "job": key,
        "owner": owner,
        "isService": False,
        "maxTaskFailures": 1,
        "metadata": [{"key": MARK, "value": config["job"]["name"]}],
        "resources": resources + [{"namedPort": port} for port in sorted(ports)],
        "executorConfig": {**executor, "data": json.dumps(job)},
    }
    return {"key": key, "owner": owner, "instanceCount": 1, "taskConfig": copy}
