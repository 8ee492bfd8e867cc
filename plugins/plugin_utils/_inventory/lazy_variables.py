# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a machine's variables on demand."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import setting
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain_variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved


class LazyVariables(Mapping):
    """A machine's variables, of which only those are evaluated that a check reads. A lookup in another one may create a password."""

    def __init__(self, hostvars: Any, host: str) -> None:
        self.hostvars, self.host, self.variables = hostvars, host, hostvars[host]

    def __getitem__(self, name: str) -> Any:
        value = plain_variables(self.variables, [name])[name]
        if isinstance(value, Unresolved) and load_roles().role_of(name):  # it may use the role's defaults
            return setting(self.hostvars, {}, name, self.host)
        return value

    def __iter__(self) -> Iterator[str]:
        return iter(self.variables)

    def __len__(self) -> int:
        return len(self.variables)
