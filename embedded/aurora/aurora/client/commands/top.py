# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora task top`: what each instance uses beside its limits, as the observers of the agents measure it."""

import concurrent.futures
import fnmatch
import sys
import time
from typing import Any

from ...common.states import KEY
from ..exit_codes import BAD_PARAMETER, FAILED, Exit, tell
from ..observers import CONNECTIONS, Observer
from .command import ACTIVE, LIVE, Command, Task, id_of, instance_of
from .terminal import print_table

Figures = dict[str, Any]
INTERVAL = 1  # seconds between the two measurements that a share of the processor needs
PATIENCE = 5  # seconds for an observer's answer
MB = 2**20
HEADER = ["INSTANCE", "HOST", "CPU", "CPU_SECONDS", "MEMORY_MB", "MEMORY", "DISK_MB", "DISK", "NOTE"]


class Agent:
    """The two measurements of one agent, or the error in their place."""

    def __init__(self, command: Command, host: str, role: list[str]) -> None:
        self.command, self.host, self.role = command, host, role
        self.observer: Observer | None = None
        self.error: Exit | None = None
        self.clocks: list[float] = []
        self.samples: list[dict[str, Figures]] = []
        self.due = 0.0

    def measure(self) -> None:
        if self.error:
            return
        time.sleep(max(self.due - time.monotonic(), 0))
        try:
            patience = self.command.options.timeout or PATIENCE
            self.observer = self.observer or Observer(
                self.command.cluster, self.host, self.command.api.leader(), patience
            )
            if not (answer := self.observer.ask("j", "usage", *self.role)):
                raise self.observer.fail(FAILED, "is too old for this command. Ask the operator to upgrade the agent")
            self.clocks.append(answer["clock"])
            self.samples.append({figures["task_id"]: figures for figures in answer["tasks"]})
            self.due = time.monotonic() + INTERVAL
        except Exit as error:
            self.error = error
        finally:
            if self.observer:
                self.observer.close()

    def find_figures(self, task: Task) -> Figures:
        """Return the last measurement of a task, with `cpu` in processors."""
        if self.error or id_of(task) not in self.samples[1]:
            return {}
        before, now = (sample.get(id_of(task), {}).get("cpu_seconds") for sample in self.samples)
        cpu = None if before is None or now is None else max(now - before, 0) / (self.clocks[1] - self.clocks[0])
        return {**self.samples[1][id_of(task)], "cpu": cpu}


def show(number: float | None, digits: int = 0, unit: int = 1) -> str:
    return "-" if number is None else f"{number / unit:.{digits}f}"


def show_bytes(used: int | None, limit: int | None) -> list[str]:
    share = f"{used / limit:.0%}" if used is not None and limit else "-"
    return [f"{show(used, unit=MB)}/{show(limit, unit=MB)}", share]


def make_row(name: str, task: Task, agent: Agent | None) -> list[str]:
    place = [f"{name}/{instance_of(task)}", task["assignedTask"].get("slaveHost") or "-"]
    note = "" if task["status"] == "RUNNING" else task["status"]
    if not agent or not (figures := agent.find_figures(task)):
        if agent and agent.error:
            note = "no figures from the agent"
        return [*place, *"------", note or "has ended, or is hidden from your login"]
    return [
        *place,
        f"{show(figures['cpu'], 2)}/{show(figures['cpu_limit'], 2)}",
        show(figures["cpu_seconds"]),
        *show_bytes(figures["memory_bytes"], figures["memory_limit_bytes"]),
        *show_bytes(figures["disk_bytes"], figures["disk_limit_bytes"]),
        note or ("" if figures["memory_limited"] else "memory is not limited"),
    ]


def list_tasks(command: Command) -> list[tuple[list[str], Task]]:
    """Return the active tasks that match the pattern, each with the parts of its job's key."""
    fields = zip(("role", "environment", "jobName"), command.parts, strict=False)
    query = {field: part for field, part in fields if part and not set("*?[") & {*part}}
    found = []
    for task in command.api.call("getTasksWithoutConfigs", query={**query, "statuses": ACTIVE}).get("tasks", []):
        key = [task["assignedTask"]["task"]["job"][part] for part in KEY]
        if all(map(fnmatch.fnmatchcase, key, command.parts)):
            found.append((key, task))
    return sorted(found, key=lambda one: (one[0], instance_of(one[1])))


def top(command: Command) -> None:
    if not (tasks := list_tasks(command)):
        raise Exit(BAD_PARAMETER, f"Found no active tasks matching {command.options.key}")
    roles = {key[0] for key, _task in tasks}
    hosts = {task["assignedTask"]["slaveHost"] for _key, task in tasks if task["status"] in (*LIVE, "STARTING")}
    agents = {host: Agent(command, host, [*roles] if len(roles) == 1 else []) for host in sorted(hosts)}
    with concurrent.futures.ThreadPoolExecutor(CONNECTIONS) as pool:  # so that silent agents' time-outs do not add up
        for _measurement in range(2):
            list(pool.map(Agent.measure, agents.values()))
    rows = [HEADER]
    for key, task in tasks:
        rows.append(
            make_row("/".join([command.cluster, *key]), task, agents.get(task["assignedTask"].get("slaveHost")))
        )
    print_table(rows)
    errors = [agent.error for agent in agents.values() if agent.error]
    for error in errors:
        tell(str(error))
    if errors:
        sys.exit(errors[0].code)
