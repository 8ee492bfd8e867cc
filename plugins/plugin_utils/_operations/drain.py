# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The drain of one batch of agents: check it, let one-off and cron tasks finish, move the tasks, and report on them."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from typing import Any

from ansible.utils.display import Display
from ansible_collections.aurora.cluster.plugins.module_utils._agents.moved_tasks import WORKING, describe_ages
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.drain_record import Task, open_record
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.output import show_progress

Answer = dict[str, Any]  # what a module returned
PAUSE = 5  # seconds between two checks of the unfinished tasks


class Drain:
    """Arguments:
    options: those of the module agent_maintenance, with their defaults.
    reach_state: takes a state of that module, agents, and further options.
    check_routes: runs the module route_info for agents, with further options.
    """

    def __init__(
        self, options: Mapping[str, Any], reach_state: Callable[..., Answer], check_routes: Callable[..., Answer]
    ) -> None:
        self.options, self.reach_state, self.check_routes = options, reach_state, check_routes
        self.agents: list[str] = list(options["agents"])
        self.in_turn: bool = options["in_turn"]
        self.answers: list[Answer] = []
        self.closed: list[str] = []  # by this drain, and not drained yet
        self.tasks: list[Task] = []

    def run(self) -> Answer:
        checked = self.reach_state("checked", self.agents)
        if checked.get("failed"):
            return checked
        self.tasks = checked["tasks"]
        if self.let_tasks_finish(checked) and self.move_tasks(checked["failing"]) and not self.options["rolling"]:
            warn_of_problems(self.find_problems(self.tasks))
        result = dict(self.answers[-1])
        result["changed"] = any(answer.get("changed") for answer in self.answers)
        result["waited"] = sum(answer.get("waited", 0) for answer in self.answers)
        for key in ("unknown", "overridden", "warnings"):
            if entries := [entry for answer in self.answers for entry in answer.get(key, [])]:
                result[key] = entries
        if result.get("failed") and self.closed:
            result["msg"] = f"{result['msg'].rstrip('.')}. {self.reopen_agents()}"
        return result

    def recall_services(self) -> Answer:
        """Add the batches that an unfinished run has noted to this run's record, with those of their agents that will return."""
        answer = self.reach_state("recalled", [])
        awaited: set[str] = set()
        with open_record() as record:
            for batch in answer.pop("batches", []):
                returning = [agent for agent in batch["agents"] if agent in self.agents]
                record.add_batch(returning, batch["tasks"])
                awaited.update(returning)
        return {**answer, "awaited": sorted(awaited)}

    def succeeds(self, answer: Answer) -> bool:
        self.answers.append(answer)
        return not answer.get("failed")

    def let_tasks_finish(self, checked: Answer) -> bool:
        """Close the agents if the drain takes time, and wait for their one-off and cron tasks. Return whether the drain can go on."""
        with open_record() as record:
            moved = {*record.ids}

        def list_awaited() -> list[Task]:
            working = [task for task in self.tasks if task["status"] in WORKING and not task["service"]]
            return [task for task in working if task["agent"] in checked["connected"] and task["ancestor"] not in moved]

        limit, began, shown = self.options["wait"], time.monotonic(), 0
        if not (self.in_turn or (limit and list_awaited())):
            return True
        self.closed = list(checked["open"])  # an agent that somebody else has closed is never reopened
        while self.succeeds(self.reach_state("closed", self.agents)):
            self.tasks, waited = self.answers[-1]["tasks"], time.monotonic() - began
            awaited = list_awaited()
            if not awaited or waited >= limit:
                return not shown or self.check_routes_again()
            if len(awaited) != shown:
                show_progress(
                    f"{waited:4.0f} s of {limit} s (mesos_slave_drain_wait): "
                    f"waiting for these one-off and cron tasks to finish: {describe_ages(awaited)}"
                )
            shown = len(awaited)
            time.sleep(PAUSE)
        return False

    def check_routes_again(self) -> bool:
        """A route may have lost instances during the wait."""
        if self.in_turn or not self.options["routes"]:
            return True
        answer = self.check_routes(self.agents)
        self.in_turn = bool(answer.get("in_turn"))
        return self.succeeds(answer)

    def move_tasks(self, failing: list[str]) -> bool:
        """Drain the agents together, or in turn so that a route with all its instances in the batch stays available."""
        if unfinished := [task for task in self.tasks if not task["service"]]:
            Display().warning(
                f"The drain stops these one-off and cron tasks, and they start over: {describe_ages(unfinished)}."
            )
        failing = list_excused(failing)
        self.tasks = mark_failing(self.tasks, failing)
        with open_record() as record:
            record.add_batch(self.agents, self.tasks)
            record.excused += failing
            # With those of recalled batches. Each task only once, or the note would double with every failed run.
            by_id = {task["id"]: task for batch in record.batches for task in batch["tasks"] if is_required(task)}
        services = list(by_id.values())
        if (
            services
            and self.options["rolling"]
            and not self.succeeds(self.reach_state("noted", self.agents, moved=services))
        ):
            return False
        for turn in [[agent] for agent in self.agents] if self.in_turn else [self.agents]:
            if self.in_turn:
                show_progress(f"{turn[0]} is drained next, when the instances that have moved answer")
                if not self.succeeds(self.check_routes(turn, at_risk=True)):
                    return False
            drained = self.reach_state("drained", turn)
            if drained["changed"]:
                self.closed = [agent for agent in self.closed if agent not in turn]
            if not self.succeeds(drained):
                return False
        return True

    def reopen_agents(self) -> str:
        """Reopen the agents whose drain has not begun. Return sentences about the state of the batch."""
        names = ", ".join(agent for agent in self.agents if agent in self.closed)
        answer = self.reach_state("open", self.closed)
        if answer.get("failed"):
            return f"Cannot reopen {names} ({answer['msg']}). Run the same command again, or aurora.cluster.undrain."
        words = f"Not drained, and open to tasks again: {names}."
        if others := [agent for agent in self.agents if agent not in self.closed]:
            words += f" Still closed: {', '.join(others)}. aurora.cluster.undrain reopens an agent."
        return words

    def find_problems(self, tasks: list[Task]) -> dict[str, str]:
        """Wait for moved tasks. Return instance -> its state, for the instances that do not run."""
        answer = self.reach_state("settled", [], moved=tasks) if tasks else {"problems": {}}
        if answer.get("failed"):
            return {task["name"]: f"unknown: {answer['msg']}" for task in tasks}
        return dict(answer["problems"])

    def wait_for_services(self) -> Answer:
        """After the agents' return, fail if a service does not run that ran before this run drained them."""
        with open_record() as record:
            tasks = record.take_returned(self.agents)
        for task in tasks:
            task["required"] = is_required(task)
        required, timeout = {task["name"] for task in tasks if task["required"]}, self.options["timeout"]
        if required:
            show_progress(f"Waiting up to {timeout} s until the moved services run")
        problems = self.find_problems(tasks)
        if self.options["overload"] or required.isdisjoint(problems):
            warn_of_problems(problems)
            with open_record() as record:
                record.excused += problems
                record.recovered += {name_job(name) for name in required} - {*map(name_job, problems)}
            return {"changed": False}
        drained = ", ".join(sorted({task["agent"] for task in tasks if task["name"] in required & {*problems}}))
        message = (
            f"Services that ran before the drain of {drained} have not recovered within {timeout} s (mesos_slave_drain_timeout). "
            f"{describe_problems(problems)} Find the reason with `aurora job status`, or continue with -e mesos_slave_drain_overload=true."
        )
        return {"failed": True, "msg": message}


def list_excused(failing: list[str]) -> list[str]:
    """A crash after an earlier move of this run is no excuse."""
    with open_record() as record:
        return [name for name in failing if name_job(name) not in record.recovered]


def mark_failing(tasks: list[Task], failing: list[str]) -> list[Task]:
    return [{**task, "failing": task["name"] in failing, "required": False} for task in tasks]


def is_required(task: Task) -> bool:
    """Return whether a moved task belongs to a service that ran well before its drain."""
    return bool(task["service"] and task["status"] == "RUNNING" and not task.get("failing"))


def name_job(instance: str) -> str:
    return instance.rpartition("/")[0]


def describe_problems(problems: Mapping[str, str]) -> str:
    listed = ", ".join(f"{name} ({state})" for name, state in sorted(problems.items()))
    return f"These moved instances do not run: {listed}."


def warn_of_problems(problems: Mapping[str, str]) -> None:
    if problems:
        Display().warning(describe_problems(problems))
