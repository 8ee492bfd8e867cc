# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory beside an inventory records that inventory and the cluster's name, so that a second cluster does not take its secrets unasked."""

from __future__ import annotations

import contextlib
import os
import pwd
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import cluster_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.directory import find_directory
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import StoredSecrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.vault import OWNER

Groups = Mapping[str, list[str]]


def _find_first_member(hostvars: Any, groups: Groups) -> Mapping[str, Any]:
    first = next((groups[component][0] for component in COMPONENTS if groups.get(component)), None)
    return hostvars[first] if first else {}


def _find_inventory(variables: Mapping[str, Any], store: StoredSecrets) -> str:
    """Return the name of the file that defines a member, or "" if the secrets directory is not beside such a file."""
    beside = find_directory("", variables.get("inventory_dir"))
    file = str(variables.get("inventory_file") or "")
    is_beside = os.path.isfile(file) and os.path.realpath(beside) == os.path.realpath(store.directory)
    return os.path.basename(file) if is_beside else ""


def _read_record(store: StoredSecrets) -> tuple[str, str]:
    """Return the inventory and the cluster's name. A record of release 2.0.0 has no name."""
    inventory, _break, name = (store.read(OWNER) or "").strip().partition("\n")
    return inventory.strip(), name.strip()


def _describe_other_user(variables: Mapping[str, Any], directory: str) -> str:
    """The owner of the directory, or of the link to it, may know or choose the passwords."""
    trusted = {0, os.geteuid()}
    with contextlib.suppress(OSError):
        trusted.add(os.stat(str(variables.get("inventory_file") or "")).st_uid)
    for read_status in (os.lstat, os.stat):
        with contextlib.suppress(FileNotFoundError):
            if (uid := read_status(directory).st_uid) not in trusted:
                user = f"uid {uid}"
                with contextlib.suppress(KeyError):
                    user = pwd.getpwuid(uid).pw_name
                return (
                    f"{directory} belongs to {user}, and not to you, root or the inventory's owner. That user could know the passwords of this new cluster. "
                    "Set aurora_cluster_secrets_directory to a directory of your own, or to this one if you trust that user."
                )
    return ""


def describe_other_owner(hostvars: Any, groups: Groups, store: StoredSecrets) -> str:
    """Return why a cluster that has no secrets yet must not take those of the default directory, or ""."""
    variables = _find_first_member(hostvars, groups)
    if problem := _describe_other_user(variables, store.directory):
        return problem
    (owner, name), inventory = _read_record(store), _find_inventory(variables, store)
    if owner and inventory not in ("", owner):
        return (
            f"{store.directory} has the secrets of the inventory {owner}, and the cluster of {inventory} has none yet. "
            f"Set aurora_cluster_secrets_directory for {inventory}. For secrets of its own, name another directory, such as "
            f"{store.directory}-{os.path.splitext(inventory)[0]}. To use the same secrets, for example after renaming the inventory, name {store.directory}."
        )
    if name and name != (own := cluster_name(groups, hostvars)):
        return (
            f"{store.directory} has the secrets of the cluster {name}, and the cluster {own} has none yet. "
            f"Set aurora_cluster_secrets_directory for {own}. For secrets of its own, name another directory, such as "
            f"{store.directory}-{own}. To use the same secrets, for example after renaming the cluster, name {store.directory}."
        )
    return ""


def record_owner(hostvars: Any, groups: Groups, source: Mapping[str, Any]) -> bool:
    """Return whether the directory has got its record, or an old record has got the name. source is _common_secrets_source."""
    variables = _find_first_member(hostvars, groups)
    store = Secrets(source["directory"], variables=variables)
    if store.stand_ins or store.is_discarded:
        return False
    with contextlib.suppress(OSError, ValueError):  # a read-only copy of the secrets must keep working
        (owner, name), inventory = _read_record(store), _find_inventory(variables, store)
        if inventory and owner in ("", inventory) and not name:
            store.record_owner(f"{inventory}\n{cluster_name(groups, hostvars)}")
            return True
    return False
