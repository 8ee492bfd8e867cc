# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Detect a daemon that has shut down while its process still runs, such as a Java program with a leftover thread."""

from __future__ import annotations

import time
from pathlib import Path

from ansible_collections.aurora.cluster.plugins.module_utils import _machine
from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import Run

# Seconds that a daemon may take from its start until it listens, on a busy machine.
STARTING = 180


def list_addresses(port: int, proc: str = "/proc") -> list[str] | None:
    """Return the addresses at which a port is open; None if the socket tables cannot be read."""
    try:
        tables = [path.read_text() for path in (Path(proc, "net", name) for name in ("tcp", "tcp6")) if path.exists()]
    except OSError:
        return None
    found = [entry["address"] for table in tables for entry in _machine.parse_sockets(table) if entry["port"] == port]
    return found if tables else None


def listens(port: int, proc: str = "/proc") -> bool:
    """Return whether any process on this machine listens on a port. Return True if the socket tables cannot be read."""
    return list_addresses(port, proc) != []


def silence(run: Run, unit: str, port: int, now: float | None = None) -> str:
    """Return a message if a unit has had time to start but nothing listens on its port. Otherwise return ""."""
    if listens(port):
        return ""
    output = run(["systemctl", "show", "--property=ActiveEnterTimestampMonotonic", "--value", unit])[1].strip()
    since = int(output) / 1e6 if output.isdigit() else 0
    if not since or (time.monotonic() if now is None else now) - since < STARTING:
        return ""
    return f"is active, but nothing is listening on port {port} more than {STARTING} s after startup"
