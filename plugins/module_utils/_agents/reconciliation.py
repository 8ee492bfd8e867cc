# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Have Aurora compare the tasks that it knows with those of Mesos, and tell which do not run.

After its start it does so by itself, but only when its reconciliation_initial_delay is over. Until then it takes tasks for running that are not there.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api.structures import ENUMERATIONS
from ansible_collections.aurora.cluster.plugins.module_utils._leader import Leader

ACTIVE = sorted({*ENUMERATIONS["ScheduleStatus"]} - {"FINISHED", "FAILED", "KILLED", "LOST"})


def wanted(leader: Leader) -> list[dict[str, Any]]:
    """Return the tasks that have not ended, as Aurora knows them."""
    return list(leader.call("getTasksWithoutConfigs", query={"statuses": ACTIVE})["tasks"])


def jobs(leader: Leader) -> dict[str, int]:
    """Return role -> how many jobs it has, those with a schedule too. getRoleSummary would count jobs whose tasks have all ended."""
    return job_counts(leader.call("getJobs").get("configs", []))


def list_job_keys(leader: Leader) -> list[str]:
    """Return ROLE/ENVIRONMENT/NAME of each job."""
    configs = leader.call("getJobs").get("configs", [])
    return sorted({"{role}/{environment}/{name}".format_map(config["key"]) for config in configs})


def job_counts(configs: Iterable[dict[str, Any]]) -> dict[str, int]:
    """Return role -> how many jobs it has in an answer to getJobs, where a job with tasks and a schedule may stand twice."""
    keys = {(config["key"]["role"], config["key"]["environment"], config["key"]["name"]) for config in configs}
    return dict(Counter(role for role, _environment, _name in sorted(keys)))


def reasons(leader: Leader) -> dict[str, str]:
    """Return id -> why a task is still PENDING."""
    rows = leader.call("getPendingReason", query={}).get("reasons", [])
    return {row["taskId"]: row.get("reason", "") for row in rows}


def running(state: dict[str, Any]) -> set[str]:
    """Return the ids of the tasks that run, as the leading master tells it."""
    tasks = (task for framework in state["frameworks"] for task in framework["tasks"])
    return {task["id"] for task in tasks if task["state"] == "TASK_RUNNING"}


def forgotten(tasks: Iterable[dict[str, Any]], there: set[str]) -> bool:
    """Tell whether Aurora takes tasks for running that Mesos does not have."""
    return any(task["status"] == "RUNNING" and task["assignedTask"]["taskId"] not in there for task in tasks)


def gives_up_after(state: dict[str, Any]) -> float:
    """Return the seconds until a new leading master gives up agents that do not come back. Until then it tells nothing of their tasks."""
    told = re.fullmatch(r"([\d.]+)(secs|mins|hrs)", state.get("flags", {}).get("agent_reregister_timeout", ""))
    return float(told[1]) * {"secs": 1, "mins": 60, "hrs": 3600}[told[2]] if told else 600


def waiting(tasks: Iterable[dict[str, Any]], there: set[str], why: dict[str, str]) -> list[str]:
    """Say which tasks do not run yet, and why, as 'www-data/prod/web 0 (PENDING: Insufficient: CPU)'."""
    found = []
    for task in tasks:
        assigned = task["assignedTask"]
        if task["status"] == "RUNNING" and assigned["taskId"] in there:
            continue
        status = "lost, but Aurora still reports it as running" if task["status"] == "RUNNING" else task["status"]
        state = ": ".join(filter(None, (status, why.get(assigned["taskId"], ""))))
        job = assigned["task"]["job"]
        found.append(f"{job['role']}/{job['environment']}/{job['name']} {assigned.get('instanceId', 0)} ({state})")
    return sorted(found)
