# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which of the controller's files a job file may read. A job file may come from a team that the operator does not trust.

All paths here are real paths, so neither a link nor `..` changes the answer.
"""

from __future__ import annotations

import functools
import os
import re
from collections.abc import Iterable, Mapping
from typing import Any

from ansible import constants, context
from ansible_collections.aurora.cluster.plugins.module_utils import _git
from ansible_collections.aurora.cluster.plugins.module_utils._secret_files import (
    PRIVATE_NAMES,
    holds_login,
    holds_secrets,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import cluster_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.directory import find_directory


def make_real(path: str) -> str:
    return os.path.realpath(os.path.expanduser(path))


def is_below(path: str, places: Iterable[str]) -> bool:
    return any(path == place or path.startswith(f"{place.rstrip('/')}/") for place in places)


class Reach:
    """The files that the operator meant to give."""

    def __init__(
        self, sources: Iterable[str], named: Iterable[str] = (), secrets: Iterable[str] = (), cluster: str = ""
    ) -> None:
        """sources is jobs_from, and named is jobs_may_read. secrets are files and directories that nothing can allow."""
        self.sources = [*map(make_real, sources)]
        self.places = [*self.sources, *map(make_real, named)]
        self.secrets = [*map(make_real, secrets)]
        backups = rf"{re.escape(cluster)}-\d{{8}}T\d{{6}}Z[^/]*"  # and the archives of collect
        self.secret_names = re.compile(rf"/({PRIVATE_NAMES}|{backups})(/|$)")
        self.among_secrets: dict[str, bool] = {}
        self.job_files: set[str] = set()  # elsewhere, but linked from jobs_from or included by a file in it

    @functools.cached_property
    def repositories(self) -> set[str]:
        directories = (path if os.path.isdir(path) else os.path.dirname(path) for path in self.sources)
        return {top for top in map(_git.find_repository, directories) if top}

    @functools.cached_property
    def tracked(self) -> set[str]:
        """The tracked files, and the directories on the way to them."""
        found: set[str] = set()
        for top in self.repositories:
            for path in _git.list_tracked(top):
                while path not in found and is_below(path, [top]):
                    found.add(path)
                    path = os.path.dirname(path)
        return found

    def is_secret(self, path: str) -> bool:
        if is_below(path, self.secrets) or self.secret_names.search(path):
            return True
        return holds_login(path) or self.is_among_secrets(path)

    def is_among_secrets(self, path: str) -> bool:
        """Return whether a path is a directory that holds secrets, or is below one."""
        unknown = []
        while path not in self.among_secrets and path != os.path.dirname(path):
            unknown.append(path)
            path = os.path.dirname(path)
        secret = self.among_secrets.get(path, False)
        for place in reversed(unknown):
            secret = secret or (os.path.isdir(place) and holds_secrets(place))
            self.among_secrets[place] = secret
        return secret

    def allows(self, path: str) -> bool:
        """Return whether job files may read a file, or list a directory."""
        if self.is_secret(path):
            return False
        return is_below(path, self.places) or path in self.job_files or path in self.tracked

    def explain_refusal(self, path: str) -> str:
        if self.is_secret(path):
            return f"{path} may hold the cluster's secrets, which job files can never read"
        untracked = ", and git does not track it" if is_below(path, self.repositories) else ""
        return f"{path} is outside jobs_from{untracked}. If job files may read it, add it or its directory to jobs_may_read"


def build_reach(sources: list[str], named: list[str], task_vars: Mapping[str, Any]) -> Reach:
    """Return the reach of a task's job files."""
    hostvars, groups = task_vars["hostvars"], task_vars["groups"]
    own = hostvars[task_vars["inventory_hostname"]]
    secrets = [own.get(name) for name in ("aurora_cluster_secrets_directory", "client_settings_directory")]
    secrets.append(find_directory("", own.get("inventory_dir")))  # it may be a link
    vaults = [*(context.CLIARGS.get("vault_ids") or ()), *constants.DEFAULT_VAULT_IDENTITY_LIST]
    secrets += [vault.split("@", 1)[-1] for vault in vaults]
    secrets += [*(context.CLIARGS.get("vault_password_files") or ()), constants.DEFAULT_VAULT_PASSWORD_FILE]
    return Reach(filter(None, sources), named, [str(path) for path in secrets if path], cluster_name(groups, hostvars))
