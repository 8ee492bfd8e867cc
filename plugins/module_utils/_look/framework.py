# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read in the leading master's /state whether Aurora can start tasks. A scheduler may not notice that its framework was removed."""

from __future__ import annotations

import re
from collections.abc import Callable
from itertools import takewhile
from typing import Any, TypedDict

ACTIVE, STALE, INACTIVE, REMOVED, UNKNOWN = "active", "stale", "inactive", "removed", "unknown"
PROBLEMS = {
    STALE: "most tasks that the scheduler calls running do not exist at the leading master",
    INACTIVE: "the leading master does not list Aurora's framework as active, so no task can start",
    REMOVED: "the leading master has removed Aurora's framework and ended its tasks",
}
IN_A_ROW = 3  # failed launches, or crashes
LASTING = 120  # seconds for which tasks may wait or crash before that is a symptom
REMEMBERED = 1200  # seconds; enough for three crashes with Aurora's longest delay between them
OUTLIVED = 30  # seconds by which a task must outlive the crashed task before it
CRASHED = {"TASK_FAILED", "TASK_LOST", "TASK_ERROR"}
RECENT = 900  # seconds; by default, Aurora tries again within five minutes
# Aurora's executor reports the first of these before it runs anything of the job.
LAUNCHED = {"TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"}


class AwaitedAgent(TypedDict):
    name: str
    id: str
    lacking: int  # tasks, of all awaited agents together


def looks_like_aurora(framework: dict[str, Any]) -> bool:
    has_thermos = any(task.get("executor_id", "").startswith("thermos-") for task in framework["tasks"])
    return has_thermos or framework["name"].lower() == "aurora"


def _has_scheduler_port(framework: dict[str, Any], schedulers: list[dict[str, Any]]) -> bool:
    """The embedded scheduler adds a path to the address of its page, and the upstream scheduler does not."""
    ports = tuple(f":{port}" for member in schedulers for port in member["ports"])
    return str(framework.get("webui_url", "")).removesuffix("/scheduler").endswith(ports)


def find_framework(state: dict[str, Any], schedulers: list[dict[str, Any]]) -> dict[str, Any] | None:
    """Return the present framework of these schedulers. The master may also know their earlier ones, and another Aurora."""
    names = {member.get("hostname", member["host"]).lower() for member in schedulers}
    own: list[dict[str, Any]] = []
    alike: list[dict[str, Any]] = []
    for framework in state["frameworks"] + state.get("completed_frameworks", []):
        is_here = framework.get("hostname", "").lower() in names
        if looks_like_aurora(framework) or (is_here and _has_scheduler_port(framework, schedulers)):
            (own if is_here else alike).append(framework)

    def rank_framework(framework: dict[str, Any]) -> tuple[bool, float]:
        return framework["active"], max(framework.get("registered_time", 0), framework.get("reregistered_time", 0))

    return max(own or alike, key=rank_framework, default=None)


def judge_framework(state: dict[str, Any], schedulers: list[dict[str, Any]], count_active: Callable[[], float]) -> str:
    """count_active: asks the master for the number of all active frameworks, because its ACLs may hide Aurora's."""
    framework = find_framework(state, schedulers)
    if framework is None:
        others = [one for one in state["frameworks"] if one["active"] and not _has_scheduler_port(one, schedulers)]
        return UNKNOWN if count_active() > len(others) else INACTIVE
    if all(framework is not present for present in state["frameworks"]):
        return REMOVED
    return ACTIVE if framework["active"] else INACTIVE


def _count_known(framework: dict[str, Any]) -> int:
    return len(framework["tasks"]) + len(framework.get("unreachable_tasks", []))


def _count_shown(state: dict[str, Any]) -> int:
    return sum(task["state"] == "TASK_RUNNING" for one in state["frameworks"] for task in one["tasks"])


def is_stale(
    state: dict[str, Any], framework: dict[str, Any], claimed: int, count_running: Callable[[], float]
) -> bool:
    """Return whether the master lacks most of the tasks that the scheduler calls running. A few tasks can end between the two queries.

    count_running: asks the master for the number of all running tasks, because its ACLs may hide some.
    """
    # A new master does not know the tasks of agents that have not returned yet.
    if _count_known(framework) * 2 >= claimed or state.get("recovered_slaves"):
        return False
    return count_running() <= _count_shown(state)


def list_overdue_agents(
    state: dict[str, Any], framework: dict[str, Any], claimed: int, count_running: Callable[[], float], now: float
) -> list[AwaitedAgent]:
    """Return the agents for which a new master still waits, while it lacks tasks that the scheduler calls running.

    After an ordinary election, the agents return within seconds. An agent whose machine has registered with a new id never returns.
    """
    awaited, lacking = state.get("recovered_slaves", []), claimed - _count_known(framework)
    if not awaited or lacking <= 0:
        return []
    are_replaced = {agent["hostname"] for agent in awaited} <= {agent["hostname"] for agent in state["slaves"]}
    is_lasting = now - state.get("elected_time", now) >= LASTING
    if not (are_replaced or is_lasting) or count_running() > _count_shown(state):
        return []
    return [AwaitedAgent(name=agent["hostname"], id=agent["id"], lacking=lacking) for agent in awaited]


def describe_failed_launches(state: dict[str, Any], framework: dict[str, Any], now: float) -> list[str]:
    """Return a warning for each agent whose last launches all failed before the executor ran.

    This is no proof against the agent, because a job's container or download can fail in the same way.
    """
    launches: dict[str, list[tuple[float, bool, str]]] = {}  # agent's id -> time, whether it failed, and job
    for task in framework["tasks"] + framework.get("completed_tasks", []):
        states = {status["state"] for status in task.get("statuses", [])}
        if states & LAUNCHED or "TASK_FAILED" in states:
            launch = (task["statuses"][0]["timestamp"], not states & LAUNCHED, task["name"])
            launches.setdefault(task["slave_id"], []).append(launch)
    warnings = []
    for agent in state["slaves"]:
        last = sorted(launches.get(agent["id"], []))[-IN_A_ROW:]
        jobs = [job for _time, has_failed, job in last if has_failed]
        if len(jobs) == IN_A_ROW and now - last[-1][0] < RECENT:
            warnings.append(
                f"Warning: the last {IN_A_ROW} launches on {agent['hostname']} failed before the executor ran ({', '.join(sorted(set(jobs)))}). "
                "The agent or the job's container may be at fault: see journalctl -u mesos-agent on that machine."
            )
    return sorted(warnings)


def name_instance(task_id: str) -> str:
    """Return the part of a task's id that all tasks of its instance have in common."""
    return re.sub(r"-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$", "", task_id)


def find_crash_loops(framework: dict[str, Any], now: float) -> dict[str, str]:
    """Return instance -> job for each instance whose last tasks all crashed, unless its present task has outlived the last of them."""
    ended: dict[str, list[dict[str, Any]]] = {}
    for task in framework.get("completed_tasks", []):
        if task.get("statuses") and now - task["statuses"][-1]["timestamp"] < REMEMBERED:
            ended.setdefault(name_instance(task["id"]), []).append(task)
    ages = {}
    for task in framework["tasks"]:
        if task.get("statuses"):
            ages[name_instance(task["id"])] = now - task["statuses"][0]["timestamp"]
    loops = {}
    for instance, tasks in ended.items():
        tasks.sort(key=lambda task: task["statuses"][-1]["timestamp"], reverse=True)
        crashes = [task["statuses"] for task in takewhile(lambda task: task["state"] in CRASHED, tasks)]
        if len(crashes) < IN_A_ROW or now - crashes[-1][-1]["timestamp"] < LASTING:
            continue
        last_run = crashes[0][-1]["timestamp"] - crashes[0][0]["timestamp"]
        if ages.get(instance, 0) < last_run + OUTLIVED:
            loops[instance] = tasks[0]["name"]
    return loops
