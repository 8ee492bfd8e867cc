# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what an agent has registered with. At each start, Mesos compares the agent's settings with this checkpoint."""

from __future__ import annotations

from pathlib import Path
from typing import Any, TypedDict

from ansible_collections.aurora.cluster.plugins.module_utils._stored.protobuf import read_fields

# Field numbers in mesos.proto: of SlaveInfo, and of Resource and Attribute. A value is in field 1 of its own message.
HOSTNAME, RESOURCES, ATTRIBUTES, PORT = 1, 3, 5, 8
NAME, SCALAR, RANGES, SET_OR_TEXT, ROLE = 1, 3, 4, 5, 6


class Registration(TypedDict):
    """Values are in the notation of Mesos' flags. The name of a resource includes its role, as in cpus(*)."""

    hostname: str
    port: str
    resources: dict[str, str]
    attributes: dict[str, str]


def _format_value(fields: dict[int, list[Any]], is_resource: bool) -> str:
    values = read_fields((fields[SCALAR] or fields[RANGES] or fields[SET_OR_TEXT])[0])[1]
    if fields[SCALAR]:
        return str(values[0])
    if fields[RANGES]:
        return "[" + ",".join(f"{ends[1][0]}-{ends[2][0]}" for ends in map(read_fields, values)) + "]"
    text = b",".join(values).decode()
    return "{" + text + "}" if is_resource else text


def read_registration(work_directory: str) -> Registration | None:
    """Return None if the checkpoint is missing or damaged."""
    try:
        data = Path(work_directory, "meta/slaves/latest/slave.info").read_bytes()
        if int.from_bytes(data[:4], "little") != len(data) - 4:
            return None
        agent = read_fields(data[4:])
        found = Registration(
            hostname=agent[HOSTNAME][0].decode(), port=str(agent[PORT][0]), resources={}, attributes={}
        )
        for fields in map(read_fields, agent[RESOURCES]):
            name = f"{fields[NAME][0].decode()}({fields[ROLE][0].decode()})"
            found["resources"][name] = _format_value(fields, is_resource=True)
        for fields in map(read_fields, agent[ATTRIBUTES]):
            found["attributes"][fields[NAME][0].decode()] = _format_value(fields, is_resource=False)
    except (OSError, ValueError, IndexError, TypeError, AttributeError):  # damage can give a field any type
        return None
    return found
