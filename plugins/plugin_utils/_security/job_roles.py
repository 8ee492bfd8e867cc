# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turn aurora_cluster_job_roles and aurora_cluster_logins, as the reader returns them, into the settings of agents and schedulers."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._job_roles import DIRECTORY, LOGINS, ROLES, SECRETS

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


def describe_for_agent(roles: Roles, logins: Mapping[str, str], secured: bool) -> dict[str, Any]:
    """The filter _job_roles_for_agent: return the keys job_roles, files and directories of the agent's description."""
    public = {name: {"uid": role["uid"], "directories": role["directories"]} for name, role in roles.items()}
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
