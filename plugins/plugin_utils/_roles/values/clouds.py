# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Values that the roles instances_cloudstack and instances_exoscale compute."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

Machine = Mapping[str, Any]


def complete_machines(
    machines: Iterable[Machine],
    defaults: Machine,
    root_disk: int,
    tags: Mapping[str, str],
    least_memory: Mapping[str, int],
) -> list[dict[str, Any]]:
    """The filter _cloud_machines: return each machine with the role's defaults, and with the memory that its groups need together."""
    disk = {"root_disk": root_disk} if root_disk else {}
    completed = []
    for machine in machines:
        memory = sum(least_memory.get(group, 0) for group in machine.get("groups", []))
        completed.append(
            {**defaults, **disk, **machine, "tags": {**tags, **machine.get("tags", {})}, "least_memory": memory}
        )
    return completed


def list_forwarded(machines: Iterable[Machine]) -> list[str]:
    """The filter _forwarded_ssh: return the forwarded SSH ports as known_hosts names them."""
    return [f"[{machine['ssh_address']}]:{machine['ssh_port']}" for machine in machines if machine["ssh_port"]]
