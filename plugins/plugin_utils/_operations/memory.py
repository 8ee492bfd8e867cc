# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Name the daemons that have run out of memory. Most serve again by then, so these are warnings."""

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
