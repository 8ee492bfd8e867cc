# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a drain means for jobs with data: which jobs cannot move, and which tasks move away from files. Pure."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._agents.capacity import open_to_tasks

Fields = dict[str, Any]
JOB = "{role}/{environment}/{name}"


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


def list_allowed(config: Fields, agents: list[Fields]) -> set[str]:
    return {agent["hostname"] for agent in agents if meets_constraints(agent, config)}


def describe_pinned(name: str, leaving: Collection[str], tasks: list[Fields], agents: list[Fields]) -> list[str]:
    """Return the warning for the jobs that wait for an agent."""
    configs = [task["assignedTask"]["task"] for task in tasks if task["assignedTask"].get("slaveHost") == name]
    pinned = {JOB.format_map(config["job"]) for config in configs if is_pinned(config, agents, leaving)}
    listed = ", ".join(sorted(pinned))
    return [f"These jobs are pinned to {name}. They stop, and wait until it returns: {listed}."] if pinned else []


def judge_files(
    look: Fields, tasks: list[Fields], jobs: list[Fields], agents: list[Fields]
) -> tuple[list[str], list[str]]:
    """Return the warnings and the refusals for the files on one agent.

    look: its result of job_directories_info, which lacks `used` if the agent did not answer. jobs: all jobs, also those with a schedule.
    """
    name, moving = look["__agent"]["agent"], dict[str, list[str]]()
    configs = [job["taskConfig"] for job in jobs]
    for assigned in (task["assignedTask"] for task in tasks if task["assignedTask"].get("slaveHost") == name):
        config = assigned["task"]
        configs.append(config)
        # A job may be allowed on two agents that are both drained. Its task then moves to the first that returns.
        if list_allowed(config, agents) - {name}:
            instance = f"{JOB.format_map(config['job'])}/{assigned.get('instanceId', 0)}"
            moving.setdefault(config["job"]["role"], []).append(instance)
    host = next((agent.get("attributes", {}).get("host", name) for agent in agents if agent["hostname"] == name), name)
    warnings, refusals = [], []
    for path, role in look["__agent"]["directories"].items():
        if role not in moving or path not in look.get("used", [path]):
            continue
        files = "The files" if "used" in look else f"Cannot look at {name}. Any files"
        words = (
            f"{files} in {name}:{path} stay behind when these tasks move: {', '.join(sorted(moving[role]))}. "
            f'If a job uses the files, pin it with constraints={{"host": "{host}"}}.'
        )
        # The files probably belong to a job of the role that is pinned here.
        has_owner = any(config["job"]["role"] == role and list_allowed(config, agents) == {name} for config in configs)
        if path in list_guarded(look) and not has_owner:
            refusals.append(f"{words} Otherwise, set files_may_stay: true in aurora_cluster_job_roles.{role}.")
        else:
            warnings.append(words)
    return warnings, refusals


def list_guarded(look: Fields) -> list[str]:
    """Return the local directories of an agent that have files, unless the inventory lets these files stay behind."""
    agent = look["__agent"]
    return [path for path in look.get("local", []) if agent["directories"][path] not in agent["files_may_stay"]]


def describe_crons(name: str, leaving: Collection[str], crons: list[Fields], agents: list[Fields]) -> list[str]:
    """Return the warning for the cron jobs that need an agent. Between their runs, they have no tasks there."""
    pinned = []
    for job in crons:
        allowed = any(meets_constraints(agent, job["taskConfig"]) for agent in agents if agent["hostname"] == name)
        if allowed and is_pinned(job["taskConfig"], agents, leaving):
            pinned.append(JOB.format_map(job["key"]))
    listed = ", ".join(sorted(pinned))
    return [f"These cron jobs are pinned to {name}. Their runs wait until it returns: {listed}."] if pinned else []
