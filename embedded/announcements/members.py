# SPDX-License-Identifier: GPL-3.0-or-later
"""What the node of one instance says. docs/announcing.md has the format."""

from __future__ import annotations

import json
import re
from typing import NamedTuple

HOST = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,252}")


class Endpoint(NamedTuple):
    host: str
    port: int
    shard: str


def is_starting(data: bytes | None) -> bool:
    """Return whether the executor says that the instance is not ready: not yet, or not while its health check fails."""
    try:
        return json.loads(data or b"")["starting"] is True
    except (ValueError, LookupError, TypeError, RecursionError):
        return False


def parse_endpoint(data: bytes | None, port_name: str) -> Endpoint:
    """Return where an instance has a port, or its primary port if the name is empty. Raise ValueError with the reason."""
    try:
        member = json.loads(data or b"")
        endpoint = member["additionalEndpoints"][port_name] if port_name else member["serviceEndpoint"]
        host, port, status = endpoint["host"], endpoint["port"], member.get("status", "ALIVE")
    except (ValueError, LookupError, TypeError, RecursionError):
        raise ValueError(f"it does not announce the {port_name or 'primary'} port of an instance") from None
    if status != "ALIVE":
        raise ValueError("its status is not ALIVE")
    if not isinstance(host, str) or not HOST.fullmatch(host):
        raise ValueError("its host is not a host name or an IPv4 address")
    if isinstance(port, bool) or not isinstance(port, int) or not 0 < port < 65536:
        raise ValueError("its port is not a number from 1 to 65535")
    return Endpoint(host, port, str(member.get("shard", "")))
