# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Query all members of a cluster in parallel from one of its machines, and report why the cluster is unhealthy."""

from __future__ import annotations

import http.client
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.module_utils._look import framework
from ansible_collections.aurora.cluster.plugins.module_utils._look.ask import LEADING, ask_member
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import fetch_json

AT_ONCE = 32
AMOUNTS = ("cpus", "mem", "disk")
REQUEST_ERRORS = (OSError, ValueError, KeyError, http.client.HTTPException)


def leading(answers: dict[str, dict]) -> list[str]:
    return [host for host, answer in answers.items() if answer["mode"] in LEADING]


def _agents(state: dict) -> list[dict]:
    return [
        {
            "name": agent["hostname"],
            "id": agent["id"],
            "active": agent["active"],
            "drained": agent.get("deactivated", False),
            "has": {name: agent["resources"].get(name, 0) for name in AMOUNTS},
            "used": {name: agent["used_resources"].get(name, 0) for name in AMOUNTS},
        }
        for agent in state["slaves"]
    ]


def _tasks(state: dict) -> list[dict]:
    names = {agent["id"]: agent["hostname"] for agent in state["slaves"]}
    return [
        {
            "id": task["id"],
            "name": task["name"],
            "state": task["state"],
            "agent": names.get(task["slave_id"], ""),
            "agent_id": task["slave_id"],
        }
        for framework in state["frameworks"]
        for task in framework["tasks"]
    ]


def _see_framework(state: dict, schedulers: list[dict], said: dict, master: str, timeout: float) -> dict:
    def read_metric(name: str) -> float:
        return fetch_json(master, said["mesos_master"][master]["port"], "/metrics/snapshot", timeout)[f"master/{name}"]

    found = framework.find_framework(state, schedulers)
    verdict = framework.judge_framework(state, schedulers, lambda: read_metric("frameworks_active"))
    claimed = max(answer.get("running", 0) for answer in said["aurora_scheduler"].values())
    count_running = partial(read_metric, "tasks_running")
    if found and found["active"] and framework.is_stale(state, found, claimed, count_running):
        verdict = framework.STALE
    return {
        "framework": verdict,
        "failed_launches": framework.describe_failed_launches(state, found, time.time()) if found else [],
        "crash_loops": framework.find_crash_loops(found, time.time()) if found else {},
        "awaited": framework.list_overdue_agents(state, found, claimed, count_running, time.time()) if found else [],
    }


def see(members: dict[str, list[dict]], timeout: float) -> dict:
    """Return members (component -> host -> answer), and the agents, active tasks and framework that the leading master knows."""
    questions = [(component, member) for component, group in members.items() for member in group]
    with ThreadPoolExecutor(AT_ONCE) as pool:
        answers = list(pool.map(lambda question: ask_member(question[0], question[1], timeout), questions))
    said: dict[str, dict[str, dict]] = {component: {} for component in members}
    for (component, member), answer in zip(questions, answers, strict=True):
        said[component][member["host"]] = answer
    seen: dict = {"members": said, "agents": [], "tasks": []}
    if schedulers := members.get("aurora_scheduler"):
        seen.update(framework=framework.UNKNOWN, failed_launches=[])
    for host in leading(said.get("mesos_master", {})):
        if not said["mesos_master"][host]["healthy"]:
            continue
        try:
            state = fetch_json(host, said["mesos_master"][host]["port"], "/state", timeout)
            seen.update(agents=_agents(state), tasks=_tasks(state))
            if schedulers:
                seen.update(_see_framework(state, schedulers, said, host, timeout))
        except REQUEST_ERRORS as error:
            said["mesos_master"][host].update(
                healthy=False, message=f"failed to get agents and tasks from the leading master: {error}"
            )
    return seen


def leaderless(seen: dict) -> list[str]:
    """Return a message for each ensemble that does not have exactly one healthy leader."""
    found = []
    for component in ENSEMBLES:
        answers = seen["members"].get(component)
        leaders = leading(answers or {})
        if answers and len(leaders) != 1:
            found.append(
                f"{component} has multiple leaders: {' and '.join(leaders)}"
                if leaders
                else f"{component} has no leader"
            )
        found += [
            f"{component} on {host}: {answers[host]['message']}" for host in leaders if not answers[host]["healthy"]
        ]
    return found


def blame_for_framework(seen: dict) -> list[tuple[str, str]]:
    """Return component and host of the leader that must restart before Aurora starts its tasks again. Without a leader, that is the fault."""
    if seen.get("framework") not in framework.PROBLEMS:
        return []
    component = "mesos_master" if seen["framework"] == framework.REMOVED else "aurora_scheduler"
    answers = seen["members"].get(component, {})
    return [(component, host) for host in leading(answers) if answers[host]["healthy"]]


def may_be_failover(seen: dict) -> bool:
    """A new master has not yet heard from the scheduler, or a new scheduler is about to register."""
    schedulers = seen["members"].get("aurora_scheduler", {})
    return seen.get("framework") in (framework.INACTIVE, framework.STALE) and bool(leading(schedulers))


def problems(seen: dict, names: list[str]) -> list[str]:
    """Return the reasons why the cluster is unhealthy. names: the tasks that must run, with one entry for each instance."""
    found = [f"{name} on {host}: {framework.PROBLEMS[seen['framework']]}" for name, host in blame_for_framework(seen)]
    found += leaderless(seen)
    # An agent that an operator has drained gets no tasks, but is not a problem.
    active = {agent["id"] for agent in seen["agents"] if agent["active"] or agent.get("drained")}
    for component, answers in seen["members"].items():
        for host, answer in answers.items():
            if not answer["healthy"]:
                found.append(f"{component} on {host}: {answer['message'] or answer['mode']}")
            elif component == "mesos_slave" and "mesos_master" in seen["members"] and answer["agent_id"] not in active:
                found.append(f"{component} on {host}: the agent is inactive or unknown to the leading master")
    running = Counter(task["name"] for task in seen["tasks"] if task["state"] == "TASK_RUNNING")
    found += [
        f"{name}: {count} {'task is' if count == 1 else 'tasks are'} not running"
        for name, count in (Counter(names) - running).items()
    ]
    return list(dict.fromkeys(found))
