# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the end of a failed task's standard error from its observer, with this machine's login.

The task's status would be a shorter way, but the scheduler shows that to people without a login.
"""

from __future__ import annotations

import http.client
from collections.abc import Callable
from typing import Any
from urllib.parse import quote

from ansible_collections.aurora.cluster.plugins.module_utils._controls import remove_controls
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import credentials, fetch_json

PROCESSES, LINES, BYTES, TIMEOUT = 3, 10, 4000, 10


def _read_last_lines(ask: Callable[[str], Any], path: str) -> list[str]:
    size = ask(f"{path}?offset=-1")["offset"]
    text = ask(f"{path}?offset={max(0, size - BYTES)}&length={BYTES}").get("data", "")
    lines = (line.rstrip() for line in remove_controls(text).splitlines())
    return [line for line in lines if line][-LINES:]


def read_stderr(host: str, port: int, task: str) -> list[str]:
    """Return the lines to show for the task's failed processes, or for all processes if a health check ended the task."""

    def ask(path: str) -> Any:
        # An observer speaks plain HTTP at 127.0.0.1, but TLS at the address that other machines use.
        return fetch_json(host, port, path, TIMEOUT, known={**credentials(), "plain_ports": []})

    try:
        runs = [run for run in ask(f"/j/processes/{quote(task)}")[task].values() if "start_time" in run]
    except (OSError, ValueError, KeyError, http.client.HTTPException) as error:
        reason = "the task is unknown there" if isinstance(error, KeyError) else getattr(error, "reason", error)
        return [f"Cannot read the standard error from the observer at {host}:{port}: {reason}"]
    found = []
    for run in [run for run in runs if run["state"] == "FAILED"] or runs:
        name = run["process_name"]
        try:
            lines = _read_last_lines(ask, f"/logdata/{quote(task)}/{quote(name)}/{run['process_run']}/stderr")
        except (OSError, ValueError, http.client.HTTPException) as error:
            lines = [f"(cannot be read: {error})"]
        if lines:
            found.append([f"Standard error of {name}:", *(f"  {line}" for line in lines)])
    return [line for lines in found[:PROCESSES] for line in lines]
