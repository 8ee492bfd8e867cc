# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The teams' part of deployed_secrets.py: a generated password replaces a job's secret or a login only if the user names the password."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Collection, Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._generated_passwords import identify_generated
from ansible_collections.aurora.cluster.plugins.module_utils._look.secret_marks import name_login, name_secret
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import match_names, read
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import PASSWORD_NAME, StoredSecrets
from jinja2 import UndefinedError

ROLES, LOGINS, OPTION = "aurora_cluster_job_roles", "aurora_cluster_logins", "aurora_cluster_replace_passwords"
Places = Mapping[str, list[str]]  # a secret or login -> the digests of the generated passwords in it


def _read_declared(variables: Mapping[str, Any], name: str) -> Mapping[str, Any]:
    # No task can deploy a value that cannot be read, and preflight reports it.
    with contextlib.suppress(AnsibleError, UndefinedError):
        return read(variables, name)
    return {}


def find_wanted(variables: Mapping[str, Any], writers: Collection[str]) -> Places:
    """Return the secrets and logins into which a run would put generated passwords. A scheduler has only the logins."""
    values = {name_login(login): password for login, password in _read_declared(variables, LOGINS).items()}
    roles = _read_declared(variables, ROLES) if "mesos_slave" in writers else {}
    for name, role in roles.items():
        for secret, content in role["secrets"].items():
            values[name_secret(name, secret)] = content
    return {place: digests for place, value in values.items() if (digests := identify_generated(str(value)))}


def _find_files(store: StoredSecrets) -> dict[str, str]:
    """Return digest -> file of the generated passwords. The user has put any other password into the inventory by hand."""
    files = {}
    for name in filter(PASSWORD_NAME.fullmatch, store.list_names()):
        with contextlib.suppress(OSError, ValueError):  # then the lookup has not read this file either
            files.update(dict.fromkeys(identify_generated(store.read(name) or ""), name))
    return files


def compare_passwords(
    store: StoredSecrets, wanted: Places, deployed: Mapping[str, Places], variables: Mapping[str, Any]
) -> str:
    """Return which deployed values a run would replace without the user's order, or "". deployed is by machine."""
    holders: dict[tuple[str, str], list[str]] = {}
    for host, places in deployed.items():
        for place in wanted.keys() & places.keys():
            for digest in set(wanted[place]) - set(places[place]):
                holders.setdefault((place, digest), []).append(host)
    if not holders:
        return ""
    files = _find_files(store)
    allowed = match_names(read(variables, OPTION), [*files.values()])
    sentences = [
        f"The generated password in {os.path.abspath(store.path(files[digest]))} would replace {place} on {join_names(hosts)}."
        for (place, digest), hosts in sorted(holders.items())
        if digest in files and files[digest] not in allowed
    ]
    if not sentences:
        return ""
    names = sorted({files[digest] for _place, digest in holders if digest in files})
    return (
        f"This controller does not have the teams' deployed passwords. {' '.join(sentences)} "
        "Copy each file from the computer that deployed it, or write the deployed password into the file. "
        f"To replace the deployed passwords, run aurora.cluster.site -e {OPTION}={','.join(names)}"
    )
