# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell the cluster's own block in the hosts files from a block that only this run names."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import cluster_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import hide_extra_variable


def find_own_block(hostvars: Any, groups: Mapping[str, list[str]], host: str) -> str:
    """The filter _own_block: return the name that the inventory gives the cluster's block, whatever -e hosts_block says."""
    variables = hide_extra_variable(hostvars, "hosts_block")[host]
    return str(variables["hosts_block"]) if "hosts_block" in variables else cluster_name(groups, hostvars)
