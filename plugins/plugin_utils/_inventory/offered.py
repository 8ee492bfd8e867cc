# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what an agent offers to tasks (mesos_slave_resources)."""

from __future__ import annotations

import re
from collections.abc import Mapping

# The ports that an agent offers to tasks where its resources name none.
TASK_PORTS = "[31000-32000]"


def bare(name: object) -> str:
    """Return a resource's name without the role that it is reserved for: cpus for cpus(web)."""
    return str(name).partition("(")[0]


def offered(resources: object, name: str) -> list[object]:
    """Return the values of a resource: the one for all roles, and the reserved values."""
    return [value for key, value in resources.items() if bare(key) == name] if isinstance(resources, Mapping) else []


def ranges(value: object) -> list[tuple[int, int]]:
    return [(int(first), int(last)) for first, last in re.findall(r"(\d+)\s*-\s*(\d+)", str(value))]


def task_ports(variables: Mapping[str, object]) -> list[tuple[int, int]]:
    """Return the ranges of ports that an agent offers to tasks."""
    values = offered(variables.get("mesos_slave_resources"), "ports") or [TASK_PORTS]
    return [part for value in values for part in ranges(value)]
