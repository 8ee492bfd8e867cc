# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turn aurora_cluster_job_roles and aurora_cluster_logins, as the reader returns them, into the settings of agents and schedulers."""

from __future__ import annotations

import json
import posixpath
from collections.abc import Mapping
from typing import Any, TypedDict

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._job_roles import (
    DIRECTORY,
    LOGINS,
    ROLES,
    SECRETS,
    SEPARATED,
    split_directory,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import agent_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.warnings import warn

Roles = Mapping[str, Mapping[str, Any]]
SHIRO_PREFIX = "job-role-"
# The upstream scheduler checks createJob, scheduleCronJob and replaceCronTemplate against the key of the job, but starts tasks for the key
# in its taskConfig, which may name any role. The executor sees only the second key. So members get these calls only from a scheduler with the guard.
GUARDED_CALLS = ("createJob", "scheduleCronJob", "replaceCronTemplate")
SAFE_CALLS = (
    *("startJobUpdate", "pauseJobUpdate", "resumeJobUpdate", "abortJobUpdate", "rollbackJobUpdate", "pulseJobUpdate"),
    *("addInstances", "killTasks", "restartShards", "startCronJob", "descheduleCronJob"),
)


def _list_roles_of(login: str, roles: Roles) -> list[str]:
    return sorted(name for name, role in roles.items() if login in role["logins"])


def _describe_file(content: str, mode: str, owner: str = "root") -> dict[str, Any]:
    return {"content": content, "owner": owner, "group": "root", "mode": mode, "secret": mode.endswith("00")}


def _place_role(role: Mapping[str, Any], machine: str) -> dict[str, Any]:
    """Return a role's uid, its directories on one agent, and the agents of its other directories."""
    entries = [*map(split_directory, role["directories"])]
    here = [path for agent, path in entries if agent.lower() in ("", machine.lower())]
    elsewhere: dict[str, list[str]] = {}
    for agent, path in entries:
        if posixpath.normpath(path) not in map(posixpath.normpath, here):
            elsewhere.setdefault(path, []).append(agent)
    return {"uid": role["uid"], "directories": here, **({"elsewhere": elsewhere} if elsewhere else {})}


class AgentDirectories(TypedDict):
    machine: str
    agent: str  # its name in Mesos
    directories: dict[str, str]  # path -> role
    files_may_stay: list[str]  # the roles whose tasks may move away from their files


def list_agent_directories(
    agents: list[str] | None, machines: list[str], hostvars: Mapping[str, Any]
) -> list[AgentDirectories]:
    """The filter _agent_directories: return where tasks on these agents may have files. That includes copies of other agents' directories.

    None means the agents of all these machines.
    """
    try:
        roles = read(hostvars[machines[0]], "aurora_cluster_job_roles") if machines else {}
    except AnsibleError:  # a drain or a backup does not depend on the roles, or on the vault with their secrets
        warn(
            "Cannot read aurora_cluster_job_roles, so this run cannot tell which directories hold the jobs' files. aurora.cluster.preflight shows why."
        )
        return []
    paths = {split_directory(entry)[1]: name for name, role in roles.items() for entry in role["directories"]}
    if not paths:
        return []
    named = zip(machines, agent_names(machines, hostvars), strict=False)
    chosen = [(machine, agent) for machine, agent in named if agents is None or agent in agents]
    free = [name for name, role in roles.items() if role["files_may_stay"]]
    return [
        {"machine": machine, "agent": agent, "directories": paths, "files_may_stay": free} for machine, agent in chosen
    ]


def describe_for_agent(
    roles: Roles, logins: Mapping[str, str], secured: bool, machine: str = "", separates: bool = True
) -> dict[str, Any]:
    """The filter _job_roles_for_agent: return the keys job_roles, files and directories of the agent's description."""
    public = {name: _place_role(role, machine) for name, role in roles.items()}
    if not roles:
        return {"job_roles": {}, "files": {}, "directories": {}}
    files = {
        f"{SECRETS}/{name}/{secret}": _describe_file(content, "0400", name)
        for name, role in roles.items()
        for secret, content in role["secrets"].items()
    }
    if secured:
        members = [
            {"principal": login, "secret": password, "roles": _list_roles_of(login, roles)}
            for login, password in sorted(logins.items())
        ]
        files[LOGINS] = _describe_file(json.dumps({"credentials": members}, indent=2) + "\n", "0600")
    files[ROLES] = _describe_file(json.dumps(public, indent=2, sort_keys=True) + "\n", "0644")
    if separates:
        files[SEPARATED] = _describe_file("# Written by Ansible: mesos_slave_separate_roles\n", "0644")
    # They belong to root: a task must not be able to put a link where root writes a secret.
    modes = {DIRECTORY: "0711", **{f"{SECRETS}/{name}": "0755" for name in roles}}
    directories = {path: {"owner": "root", "group": "root", "mode": mode} for path, mode in modes.items()}
    return {"job_roles": public, "files": files, "directories": directories}


def _grant_calls(roles: Roles, calls: tuple[str, ...]) -> dict[str, str]:
    return {
        SHIRO_PREFIX + name: ", ".join(f"thrift.AuroraSchedulerManager:{call}:{name}" for call in calls)
        for name, role in roles.items()
        if role["logins"]
    }


def describe_for_scheduler(roles: Roles, logins: Mapping[str, str], kind: str) -> dict[str, dict[str, str]]:
    """The filter _job_roles_for_scheduler: return the lines of Shiro's sections users and roles. kind: embedded, java, or "" if unknown.

    guarded_roles is the section roles for an upstream scheduler that has loaded the guard.
    """
    calls = ("*",) if kind == "embedded" else SAFE_CALLS
    users = {
        login: ", ".join(
            ['"' + password.replace('"', '""') + '"', *(SHIRO_PREFIX + name for name in _list_roles_of(login, roles))]
        )
        for login, password in logins.items()
    }
    return {
        "users": users,
        "roles": _grant_calls(roles, calls),
        "guarded_roles": _grant_calls(roles, SAFE_CALLS + GUARDED_CALLS),
    }
