# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a drain means for jobs with data: which jobs cannot move, and which tasks move away from files. Pure."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._agents.capacity import open_to_tasks

Fields = dict[str, Any]


def read_attribute(agent: Fields, name: str) -> set[str]:
    """Return the texts that match an attribute. No scheduler splits a text at commas, and 2 is also written as 2.0."""
    value = {"host": agent["hostname"], **agent.get("attributes", {})}.get(name)
    if isinstance(value, (int, float)):
        return {f"{value:.15g}", str(float(value))}
    return set() if value is None else {value}


def meets_constraints(agent: Fields, config: Fields) -> bool:
    for constraint in config.get("constraints") or []:
        if wanted := constraint["constraint"].get("value"):
            matches = not read_attribute(agent, constraint["name"]).isdisjoint(wanted["values"])
            if matches == bool(wanted.get("negated")):
                return False
    return True


def is_pinned(config: Fields, agents: list[Fields], leaving: Collection[str]) -> bool:
    """Return whether a job's constraints allow only agents that are drained."""
    if not any("value" in constraint["constraint"] for constraint in config.get("constraints") or []):
        return False
    allowed = {agent["hostname"] for agent in agents if meets_constraints(agent, config) and open_to_tasks(agent)}
    return allowed <= {*leaving}


def describe_drain(
    name: str, leaving: Collection[str], tasks: list[Fields], agents: list[Fields], look: Fields | None
) -> list[str]:
    """Return the warnings for one agent. look is its result of job_directories_info, which lacks `used` if the agent did not answer."""
    pinned, moving = set(), dict[str, list[str]]()
    for assigned in (task["assignedTask"] for task in tasks if task["assignedTask"].get("slaveHost") == name):
        config = assigned["task"]
        job = "{role}/{environment}/{name}".format_map(config["job"])
        if is_pinned(config, agents, leaving):
            pinned.add(job)
        # A job may be allowed on two agents that are both drained. Its task then moves to the first that returns.
        if any(meets_constraints(agent, config) for agent in agents if agent["hostname"] != name):
            moving.setdefault(config["job"]["role"], []).append(f"{job}/{assigned.get('instanceId', 0)}")
    found = []
    if pinned:
        found.append(
            f"These jobs are pinned to {name}. They stop, and wait until it returns: {', '.join(sorted(pinned))}."
        )
    if look is None:
        return found
    host = next((agent.get("attributes", {}).get("host", name) for agent in agents if agent["hostname"] == name), name)
    for path, role in look["__agent"]["directories"].items():
        if role in moving and path in look.get("used", [path]):
            files = "The files" if "used" in look else f"Cannot look at {name}. Any files"
            found.append(
                f"{files} in {name}:{path} stay behind when these tasks move: {', '.join(sorted(moving[role]))}. "
                f'If a job uses the files, pin it with constraints={{"host": "{host}"}}.'
            )
    return found


def describe_crons(name: str, leaving: Collection[str], crons: list[Fields], agents: list[Fields]) -> list[str]:
    """Return the warning for the cron jobs that need an agent. Between their runs, they have no tasks there."""
    pinned = []
    for job in crons:
        allowed = any(meets_constraints(agent, job["taskConfig"]) for agent in agents if agent["hostname"] == name)
        if allowed and is_pinned(job["taskConfig"], agents, leaving):
            pinned.append("{role}/{environment}/{name}".format_map(job["key"]))
    listed = ", ".join(sorted(pinned))
    return [f"These cron jobs are pinned to {name}. Their runs wait until it returns: {listed}."] if pinned else []
