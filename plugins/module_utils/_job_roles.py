# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare and create the users and directories of job roles on an agent. They hold a team's data, so they are never changed or removed.

`roles` is name -> uid, directories, and `elsewhere` with the directories of other agents.
The secrets and logins are ordinary files of the component, below DIRECTORY.
"""

from __future__ import annotations

import grp
import json
import os
import pwd
import shutil
import stat
from collections.abc import Callable, Collection, Mapping
from pathlib import Path
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._ownership import read_text
from ansible_collections.aurora.cluster.plugins.module_utils._separation import find_obstacle

# The executor and the observer read these paths too: embedded/aurora/aurora/common/job_roles.py.
DIRECTORY = "/etc/aurora-cluster/job-roles"
ROLES, LOGINS, SECRETS = (f"{DIRECTORY}/{name}" for name in ("roles.json", "logins.json", "secrets"))
SEPARATED = f"{DIRECTORY}/separated"  # exists with mesos_slave_separate_roles
COMMENT = "Aurora job role"  # of the users that the collection creates
LOGINS_IN_PLAN = "the observer's logins"


def _find(database: Callable[[Any], Any], key: object) -> Any:
    try:
        return database(key)
    except KeyError:
        return None


def _find_user_conflict(name: str, uid: int) -> str:
    user, holder = _find(pwd.getpwnam, name), _find(pwd.getpwuid, uid)
    if user and user.pw_uid != uid:
        return f"the user {name} has the id {user.pw_uid}, not {uid}. Set uid to the user's id, or change the id of the user and its files"
    if holder and holder.pw_name != name:
        return f"the id {uid} belongs to the user {holder.pw_name}. Choose another uid"
    if user:
        return ""
    group, holder = _find(grp.getgrnam, name), _find(grp.getgrgid, uid)
    if group and group.gr_gid != uid:
        return (
            f"the group {name} has the id {group.gr_gid}, not {uid}. Choose another name, or create the user yourself"
        )
    if holder and holder.gr_name != name:
        return f"the id {uid} belongs to the group {holder.gr_name}. Choose another uid, or create the user yourself"
    return ""


def _find_directory_conflict(path: str, uid: int) -> str:
    try:
        status = os.stat(path)
    except OSError as error:
        absent = isinstance(error, FileNotFoundError) and not os.path.islink(path)
        return "" if absent else f"cannot use {path} ({error.strerror}). Choose another directory"
    if not stat.S_ISDIR(status.st_mode):
        return f"{path} is not a directory. Choose another path"
    if status.st_uid != uid:
        return f"{path} already exists and belongs to the id {status.st_uid}. Choose another directory, or run: chown {uid} {path}"
    return ""


def _may_enter(path: str, uid: int, groups: Collection[int]) -> bool:
    """A directory that is missing is created open. One with an access control list is left to the operator."""
    try:
        status = os.stat(path)
        bit = stat.S_IXUSR if status.st_uid == uid else stat.S_IXGRP if status.st_gid in groups else stat.S_IXOTH
        return bool(status.st_mode & bit) or "system.posix_acl_access" in os.listxattr(path)
    except OSError:
        return True


def _find_closed_parent(path: str, uid: int) -> str:
    user = _find(pwd.getpwuid, uid)
    groups = os.getgrouplist(user.pw_name, user.pw_gid) if user else [uid]
    for parent in map(str, (*reversed(Path(path).parents), *reversed(Path(os.path.realpath(path)).parents))):
        if not _may_enter(parent, uid, groups):
            return (
                f"its user cannot enter {parent} to reach {path}. Choose another directory, or run: chmod o+x {parent}"
            )
    return ""


def find_conflicts(roles: Mapping[str, Any]) -> list[str]:
    """Return an error for each user, group or directory that is in a role's way."""
    found = []
    for name, role in roles.items():
        errors = [_find_user_conflict(name, role["uid"])]
        for path in role["directories"]:
            errors.append(_find_directory_conflict(path, role["uid"]) or _find_closed_parent(path, role["uid"]))
        found += [f"aurora_cluster_job_roles.{name}: {error}." for error in errors if error]
    return found


def find_obstacles(run: Callable[..., tuple[int, str, str]], files: Collection[str]) -> list[str]:
    """Return an error if tasks are to be separated, and cannot be. files: the paths of the wanted files."""
    obstacle = find_obstacle(run) if SEPARATED in files else ""
    return [f"aurora_cluster_job_roles: {obstacle}."] if obstacle else []


def find_sudo_users(run: Callable[..., tuple[int, str, str]], roles: Mapping[str, Any]) -> list[str]:
    """Return a warning for each role whose adopted user may use sudo."""
    users = [user for name in roles if (user := _find(pwd.getpwnam, name)) and user.pw_gecos != COMMENT]
    found = []
    for user in users if shutil.which("sudo") else []:
        _status, rights, _errors = run(["sudo", "-n", "-l", "-U", user.pw_name], environ_update={"LC_ALL": "C"})
        if "may run the following commands" in rights:
            found.append(
                f"aurora_cluster_job_roles.{user.pw_name}: the existing user {user.pw_name} may use sudo, so the role's jobs may be able "
                "to act as root. Give the role another name, or remove the user's rights."
            )
    return found


def split_directory(entry: str) -> tuple[str, str]:
    """Return the agent and the path of PATH or AGENT:PATH. An empty agent means all agents."""
    agent, _colon, path = ("", "", entry) if entry.startswith("/") else entry.partition(":")
    return agent, path


def has_files(path: str) -> bool:
    """A directory that cannot be read may have files."""
    try:
        with os.scandir(path) as entries:
            return any(entry.name != "lost+found" for entry in entries)
    except OSError as error:
        return not isinstance(error, (FileNotFoundError, NotADirectoryError))


def find_copies(roles: Mapping[str, Any]) -> list[str]:
    """Return a warning for each directory that exists here, although it belongs on other agents."""
    found = []
    for name, role in roles.items():
        for path, agents in role.get("elsewhere", {}).items():
            if os.path.isdir(path):
                copy = "a copy with files" if has_files(path) else "an empty copy"
                found.append(
                    f"job role {name}: {path} belongs on {', '.join(agents)}, but this agent has {copy}. The copy stays, and tasks "
                    "here can use it. Move any data that you need, and delete the copy."
                )
    return found


def find_new_users(roles: Mapping[str, Any]) -> list[str]:
    return [name for name in roles if not _find(pwd.getpwnam, name)]


def find_new_directories(roles: Mapping[str, Any]) -> dict[str, str]:
    """Return path -> role."""
    return {path: name for name, role in roles.items() for path in role["directories"] if not os.path.lexists(path)}


def find_stale(roles: Mapping[str, Any], files: Collection[str]) -> list[str]:
    """Return what is left of removed roles, secrets and logins. files: the paths of the wanted files."""
    wanted = {*files, *(f"{SECRETS}/{name}" for name in roles), *([SECRETS] if roles else [])}
    found = [f"{place}/{name}" for place, inner, names in os.walk(DIRECTORY) for name in (*inner, *names)]
    return sorted({*found} - wanted)


def create_user(run: Callable[..., tuple[int, str, str]], name: str, uid: int) -> None:
    """Create a user who cannot log in, and its group with the same id. Raises OSError."""
    lines = [f"g {name} {uid}", f'u {name} {uid}:{uid} "{COMMENT}" /nonexistent /usr/sbin/nologin']
    _status, _output, errors = run(["systemd-sysusers", "--inline", *lines])
    # If the id is taken, systemd-sysusers chooses another id and succeeds.
    if getattr(_find(pwd.getpwnam, name), "pw_uid", None) != uid:
        raise OSError(f"Cannot create the user {name} with the id {uid}: {errors.strip()}")


def _read_deployed() -> dict[str, Any]:
    try:
        return dict(json.loads(read_text(ROLES)))
    except (ValueError, TypeError):
        return {}


def _name_file(path: str) -> str:
    role, _slash, secret = path.removeprefix(f"{SECRETS}/").partition("/")
    if role and secret:
        return f"secret {role}/{secret}"
    names = {ROLES: "the list of job roles", LOGINS: LOGINS_IN_PLAN, SEPARATED: "the separation of new tasks"}
    return names.get(path, path)


def describe_changes(roles: Mapping[str, Any], files: Collection[str], differs: Mapping[str, str]) -> list[str]:
    """Return the changes for the plan. differs: path -> how a wanted file differs."""
    deployed, new, directories = _read_deployed(), find_new_users(roles), find_new_directories(roles)
    found = [
        f"job role {name}: {'new' if name in new else 'adopts the'} user {name} ({role['uid']})"
        for name, role in roles.items()
        if name in new or name not in deployed
    ]
    found += [f"job role {name}: new directory {path}" for path, name in directories.items()]
    found += [f"job role {name} is removed (its user and data stay)" for name in deployed if name not in roles]
    # An image cannot mount a missing directory, even if the role has no secrets.
    found += [f"new: {SECRETS}/{name}" for name in roles if name in deployed and not os.path.isdir(f"{SECRETS}/{name}")]
    words = {"missing": "new", "content": "changed"}
    ours = {path: how for path, how in differs.items() if path.startswith(f"{DIRECTORY}/")}
    found += [f"{words.get(how, f'wrong {how}')}: {_name_file(path)}" for path, how in ours.items()]
    stale = find_stale(roles, files)
    return found + [f"removed: {_name_file(path)}" for path in stale if not os.path.isdir(path)]
