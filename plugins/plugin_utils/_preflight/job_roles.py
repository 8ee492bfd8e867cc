# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that job roles and logins fit each other and the rest of the inventory. The reader checks each value by itself."""

from __future__ import annotations

import itertools
import re
from collections.abc import Iterator, Mapping
from pathlib import PurePosixPath
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._job_roles import DIRECTORY, split_directory
from ansible_collections.aurora.cluster.plugins.module_utils._separation import WAY_OUT
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import InvalidValueError, read
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import effective_value
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import get_level
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.values import is_true
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import did_you_mean
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

Variables = Mapping[str, Any]
ROLES, LOGINS = "aurora_cluster_job_roles", "aurora_cluster_logins"
# These users can read the cluster's passwords.
DAEMON_USERS = ("zookeeper_user", "mesos_master_user", "aurora_scheduler_user")
# With these values of the upstream scheduler's flags, Mesos acts on a job as root before the executor can refuse the job.
UNSAFE_FLAGS = {
    "allow_container_volumes": "true",
    "enable_mesos_fetcher": "true",
    "allowed_container_types": "docker",
    "custom_executor_config": ".",
}
# What the agent's unit must allow its executors, in lower case: the usual name, and others that do as well.
FOR_MOUNTS = (
    ("RestrictNamespaces", ("mnt",)),
    ("CapabilityBoundingSet", ("cap_sys_admin",)),
    ("CapabilityBoundingSet", ("cap_sys_ptrace",)),
    ("SystemCallFilter", ("@mount", "mount", "@known")),
)


def _overlap(one: str, other: str) -> bool:
    return PurePosixPath(one).is_relative_to(other) or PurePosixPath(other).is_relative_to(one)


def _find_role_problems(roles: Variables, logins: Variables) -> Iterator[str]:
    names: dict[int, str] = {}
    for name, role in roles.items():
        if (first := names.setdefault(role["uid"], name)) != name:
            yield f"{ROLES}: {first} and {name} have the same uid, {role['uid']}: give each role its own uid"
        for login in role["logins"]:
            if login not in logins:
                yield f"{ROLES}.{name}.logins: {login} is not in {LOGINS}: add the login there, or remove it here{did_you_mean(login, logins)}"


def _find_directory_problems(roles: Variables, agents: list[str]) -> Iterator[str]:
    known, entries = {agent.lower() for agent in agents}, []
    for name, role in roles.items():
        for agent, path in map(split_directory, role["directories"]):
            entries.append((PurePosixPath(path).parts, agent.lower(), name, path))
            if agent and agent.lower() not in known:
                yield (
                    f"{ROLES}.{name}.directories: {agent} is not in the group mesos_slave: "
                    f"use the inventory's name of the agent that has {path}{did_you_mean(agent, agents)}"
                )
    for (parts, agent, name, outer), (next_parts, next_agent, next_name, inner) in itertools.pairwise(sorted(entries)):
        on_two_agents = (parts, name) == (next_parts, next_name) and agent not in ("", next_agent)
        if _overlap(outer, inner) and not on_two_agents:
            yield f"{ROLES}: the directories {outer} and {inner} overlap: a directory can belong to only one role, and needs only one entry"


def _find_agent_problems(roles: Variables, variables: Variables, defaults: Variables) -> Iterator[str]:
    ours = (str(effective_value(variables, defaults, "mesos_slave_work_dir")), str(PurePosixPath(DIRECTORY).parent))
    for name, role in roles.items():
        for (_agent, path), own in itertools.product(map(split_directory, role["directories"]), ours):
            if _overlap(path, own):
                yield f"{ROLES}.{name}.directories: {path} overlaps the agent's directory {own}: choose another directory"
        for variable in DAEMON_USERS:
            if name == effective_value(variables, defaults, variable):
                yield f"{ROLES}: {name} is the user of a daemon ({variable}), so its tasks could read the cluster's passwords: choose another name"


def _permits(value: object, needed: tuple[str, ...]) -> bool:
    """Read a setting of systemd whose lines each allow some names or, after ~, forbid them. An empty line resets it."""
    permitted = None
    for line in value if isinstance(value, list) else [value]:
        words = str(line).lower().replace("~", " ").split()
        forbids = str(line).lstrip().startswith("~")
        if not words or words[0] in ("no", "false", "off", "0"):
            permitted = None
        elif set(words) & set(needed):
            permitted = not forbids
        elif permitted is None:
            permitted = forbids
    return permitted is not False


def _find_unit_problems(variables: Variables) -> Iterator[str]:
    options = variables.get("mesos_slave_unit_options")
    if not isinstance(options, dict) or not is_true(variables.get("mesos_slave_separate_roles", True)):
        return
    for setting, needed in FOR_MOUNTS:
        if options.get(setting) is not None and not _permits(options[setting], needed):
            yield (
                f"mesos_slave_unit_options: {setting} would keep the executor from hiding other users' processes from a task: "
                f"allow {needed[0]}, {WAY_OUT}"
            )


def _find_scheduler_problems(roles: Variables, logins: Variables, variables: Variables) -> Iterator[str]:
    users, options = (variables.get(f"aurora_scheduler_{name}") for name in ("users", "options"))
    for login in logins if isinstance(users, dict) else ():
        if login in (users or ()):
            yield f"{login} is in both {LOGINS} and aurora_scheduler_users: remove one of the entries"
    if isinstance(options, dict) and any(role["logins"] for role in roles.values()):
        for flag, pattern in UNSAFE_FLAGS.items():
            if re.search(pattern, str(options.get(flag, "")), re.IGNORECASE):
                yield (
                    f"aurora_scheduler_options: {flag} would let the logins of {ROLES} act as root on the agents (docs/security.md): "
                    "remove the option, or the logins of the roles"
                )


def check_job_roles(
    hosts: Mapping[str, Variables],
    groups: Mapping[str, list[str]],
    defaults: Variables,
    problems: Problems,
    warnings: Problems,
) -> None:
    agents, schedulers = groups.get("mesos_slave", []), groups.get("aurora_scheduler", [])
    members = [host for host in dict.fromkeys([*schedulers, *agents]) if host in hosts]
    if not any(hosts[host].get(name) for host in members for name in (ROLES, LOGINS)):
        return
    first = hosts[members[0]]
    try:
        roles, logins = (read(first, name) for name in (ROLES, LOGINS))
        for name, value in ((ROLES, roles), (LOGINS, logins)):
            for host in members:
                if hosts[host].get(name) != first.get(name) and read(hosts[host], name) != value:
                    problems.add(f"{name} differs from its value on {members[0]}: set it for the whole cluster", host)
    except InvalidValueError:
        return  # check_types and check_values report it
    for problem in (*_find_role_problems(roles, logins), *_find_directory_problems(roles, agents)):
        problems.add(problem)
    for host in schedulers:
        for problem in _find_scheduler_problems(roles, logins, hosts[host]):
            problems.add(problem, host)
    private = any(role["logins"] or role["secrets"] for role in roles.values())
    for host in agents:
        for problem in _find_agent_problems(roles, hosts[host], defaults):
            problems.add(problem, host)
        for problem in _find_unit_problems(hosts[host]) if roles else ():
            problems.add(problem, host)
        method, version = (
            effective_value(hosts[host], defaults, f"mesos_slave_executor_{name}")
            for name in ("install_method", "package_version")
        )
        if private and (method != "package" or "embedded" not in str(version)):
            warnings.add(f"only this collection's executor and observer use the secrets and logins of {ROLES}", host)
    if (private or logins) and get_level(first) == "none":
        unused = f"{LOGINS} has no effect, and " if logins else ""
        warnings.add(f"{unused}anybody can run a job in any role and read its secrets: set aurora_cluster_security")
