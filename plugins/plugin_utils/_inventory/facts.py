# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell the user's variables from this collection's facts.

By default Ansible makes a variable of each fact (inject_facts_as_vars), and that variable hides the inventory's variable of the same name.
aurora_cluster_zookeeper is both a fact and a variable. Neither can be renamed, because users' playbooks and inventories have both.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.vars.hostvars import HostVars, HostVarsVars
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import (
    get_loader,
    read_without_facts,
)

FACTS = frozenset(f"aurora_cluster_{component}" for component in COMPONENTS)


def read_raw_variables(hostvars: HostVars, host: str) -> dict[str, Any]:
    """Return a host's variables without templating. This collection's facts are only below ansible_facts."""
    raw = hostvars.raw_get(host)
    if not any(name in raw and name in raw.get("ansible_facts", {}) for name in FACTS):
        return raw
    # Only Ansible knows which of the inventory's values a fact has hidden.
    variables = read_without_facts(hostvars, host, FACTS)
    return {**variables, "ansible_facts": raw["ansible_facts"]}


def read_variable(hostvars: Mapping[str, Any], host: str, name: str) -> Any:
    """Return the user's value of a variable that has the name of a fact, or None if the user has set none."""
    if isinstance(hostvars, HostVars):
        return HostVarsVars(read_raw_variables(hostvars, host), get_loader(hostvars), host).get(name)
    value = hostvars[host].get(name)
    return None if isinstance(value, Mapping) else value
