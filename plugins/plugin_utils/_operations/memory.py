# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Name the daemons that have run out of memory, or of room for jobs. Most still serve, so these are warnings."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, UNIT_OF
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw


def warn_of_memory(hostvars: Any, hosts: list[str]) -> list[str]:
    warnings = []
    for host in hosts:
        for unit, event in raw(hostvars, host).get("_common_machine", {}).get("out_of_memory", {}).items():
            if event["cause"] == "heap":
                reason = (
                    f"Java's heap was full. Raise -Xmx in {COMPONENTS[UNIT_OF[unit]].heap}, and run aurora.cluster.site"
                )
            else:
                reason = (
                    "the kernel killed it. Give the machine more memory, or raise the unit's MemoryMax if it has one"
                )
            hours, minutes = divmod(event["age"] // 60, 60)
            ago = f"{hours} h {minutes} min" if hours else f"{minutes} min"
            warnings.append(f"Warning: {unit.removesuffix('.service')} on {host} ran out of memory {ago} ago: {reason}")
    return warnings


def warn_of_jobs_limit(state: Any) -> list[str]:
    for answer in state["members"].get("aurora_scheduler", {}).values():
        if (size := answer.get("jobs_bytes")) and size["used"] > size["limit"]:
            return [
                f"Warning: the jobs take {size['used'] / 1e6:.1f} MB, and the embedded scheduler's limit is "
                f"{size['limit'] / 1e6:.0f} MB, so it refuses new and larger jobs. Remove jobs, or raise "
                "AURORA_JOBS_LIMIT_MB in aurora_scheduler_environment, with eight times as much heap for ZooKeeper"
            ]
    return []
