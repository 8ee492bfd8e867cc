# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filters for inventories and for the users' own playbooks. Each has its page beside this file."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.plugin_utils import (
    _archives,
    _endpoints,
    _hosts_entries,
    _local_machines,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._crash_reports import Filters


class FilterModule(Filters):
    def filters(self) -> dict[str, object]:
        return {
            "builds": _archives.builds,
            "cluster_members": _endpoints.cluster_members,
            "members": _endpoints.members,
            "mesos_zk": _endpoints.mesos_zk,
            "zk_endpoints": _endpoints.zk_endpoints,
            "zk_url": _endpoints.zk_url,
            "hosts_entries": _hosts_entries.hosts_entries,
            "local_subnet": _local_machines.local_subnet,
        }
