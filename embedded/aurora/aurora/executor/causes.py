# SPDX-License-Identifier: GPL-3.0-or-later
"""What a failed task cannot know, or does not say: that it was refused something, and by whom."""

from __future__ import annotations

import errno
import signal
import socket
from pathlib import Path

from . import limits
from .plan import Plan


def describe_exit(code: int) -> str:
    """A negative code is a signal. A shell exits with 128 plus the signal that has ended its command."""
    names = {number.value: number.name for number in signal.Signals}
    if code < 0:
        return f"signal {names.get(-code, -code)}"
    return f"exit code {code}, probably {names[code - 128]}" if code - 128 in names else f"exit code {code}"


def list_failures(plan: Plan) -> str:
    return ", ".join(f"{name} ({describe_exit(plan.codes[name])})" for name in sorted(plan.failed))


def taken(port: int) -> bool:
    """Whether a program listens there."""
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("", port))
        except OSError as error:
            return error.errno == errno.EADDRINUSE
    return False


def explain(ports: dict[str, int], group: Path | None, threads: int) -> str:
    """Return what may have made a task fail of which nothing runs any more, as sentences that follow others."""
    found = []
    if group and limits.crowded(group):
        found.append(f"The task reached its limit of {threads} threads.")
    names: dict[int, list[str]] = {}
    for name, port in ports.items():
        names.setdefault(port, []).append(name)
    for port, known in names.items():
        if taken(port):
            found.append(f"Port {port} ({', '.join(sorted(known))}) is in use by another process.")
    return "".join(f" {sentence}" for sentence in found)
