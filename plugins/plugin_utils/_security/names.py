# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The names in a machine's certificate."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import HostsError
from ansible_collections.aurora.cluster.plugins.plugin_utils._hosts.entries import list_host_names, read_value


def _read_text(variables: Mapping[str, Any], name: str) -> str:
    with contextlib.suppress(HostsError):
        if isinstance(value := read_value(variables, name), str):
            return value
    return ""


def list_certified(
    host: str, addresses: list[Any], variables: Mapping[str, Any], group_names: Collection[str]
) -> dict[str, list[str]]:
    """The filter _certified_names: return `names`, which the daemons need, and `aliases`, the other names that the collection hands out.

    addresses: values such as cluster_address. variables: the inventory's, because all roles of a machine share one certificate.
    Invalid values are left out. Preflight reports them.
    """
    names = [
        host,
        *(str(one) for value in addresses if value for one in (value if isinstance(value, list) else [value])),
    ]
    aliases = []
    with contextlib.suppress(HostsError):
        aliases += list_host_names(host, variables, _read_text(variables, "hosts_domain").strip("."))
    for component, card in COMPONENTS.items():
        if card.own_name and component in group_names:
            aliases.append(_read_text(variables, card.own_name))
    return {
        "names": [*dict.fromkeys(names)],
        "aliases": [alias for alias in dict.fromkeys(aliases) if alias and alias not in names],
    }
