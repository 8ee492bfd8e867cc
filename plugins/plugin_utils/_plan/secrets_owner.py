# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The directory beside an inventory records that inventory, so that a second cluster does not take its secrets unasked."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.directory import find_directory
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.vault import OWNER

Groups = Mapping[str, list[str]]


def _find_inventory(hostvars: Any, groups: Groups, store: Secrets) -> str:
    """Return the name of the file that defines the cluster's first member, or "" if the secrets directory is not beside such a file."""
    first = next((groups[component][0] for component in COMPONENTS if groups.get(component)), None)
    variables = hostvars[first] if first else {}
    beside = find_directory("", variables.get("inventory_dir"))
    file = str(variables.get("inventory_file") or "")
    is_beside = os.path.isfile(file) and os.path.realpath(beside) == os.path.realpath(store.directory)
    return os.path.basename(file) if is_beside else ""


def describe_other_owner(hostvars: Any, groups: Groups, store: Secrets) -> str:
    """Return why a cluster that has no secrets yet must not take those of the default directory, or ""."""
    owner, inventory = (store.read(OWNER) or "").strip(), _find_inventory(hostvars, groups, store)
    if not owner or inventory in ("", owner):
        return ""
    return (
        f"{store.directory} has the secrets of the inventory {owner}, and the cluster of {inventory} has none yet. "
        f"Set aurora_cluster_secrets_directory for {inventory}. For secrets of its own, name another directory, such as "
        f"{store.directory}-{os.path.splitext(inventory)[0]}. To use the same secrets, for example after renaming the inventory, name {store.directory}."
    )


def record_owner(hostvars: Any, groups: Groups, source: Mapping[str, Any]) -> bool:
    """Return whether the directory has got its record. source is _common_secrets_source."""
    store = Secrets(source["directory"])
    with contextlib.suppress(OSError, ValueError):  # a read-only copy of the secrets must keep working
        if store.read_raw(OWNER) is None and (inventory := _find_inventory(hostvars, groups, store)):
            store.record_owner(inventory)
            return True
    return False
