# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks a task by HTTP to end before it gets a signal: politely first, and then once more."""

from __future__ import annotations

import http.client
from collections.abc import Callable

from .job import HttpLifecycle
from .reports import say


def ask(config: HttpLifecycle, ports: dict[str, int], ended: Callable[[float], bool], patience: float) -> None:
    """Take `patience` seconds at most, of which `ended` waits some for the task's end. Any answer starts the waiting."""
    if not (port := ports.get(config.port)):
        return
    for endpoint, wait in (
        (config.graceful_shutdown_endpoint, config.graceful_shutdown_wait_secs),
        (config.shutdown_endpoint, config.shutdown_wait_secs),
    ):
        if answers(port, endpoint, min(1, patience / 4)) and ended(min(wait, patience / 2)):
            return


def answers(port: int, endpoint: str, limit: float) -> bool:
    """Whether somebody listens there. An answer may be missing, as from a program that ends at once."""
    connection = http.client.HTTPConnection("localhost", port, timeout=limit)
    try:
        connection.connect()
    except OSError as error:
        say(f"POST {endpoint} on port {port} failed: {error}")
        return False
    try:
        connection.request("POST", "/" + endpoint.lstrip("/"), b"")
        say(f"POST {endpoint} on port {port} returned HTTP {connection.getresponse().status}")
    except (OSError, http.client.HTTPException) as error:
        say(f"POST {endpoint} on port {port} failed: {error!r}")
    finally:
        connection.close()
    return True
