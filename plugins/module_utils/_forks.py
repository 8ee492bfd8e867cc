# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Call functions side by side, so that a failing or hanging call does not cost the results of the others.

Python's pools wait for their workers at exit, and no signal ends a worker on a stalled disk. So these are plain forks.
"""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from multiprocessing.connection import Connection, Pipe
from typing import Any


def _start(call: Callable[[], Any]) -> tuple[int, Connection]:
    reader, writer = Pipe(duplex=False)
    if pid := os.fork():
        writer.close()
        return pid, reader
    try:
        nothing = os.open(os.devnull, os.O_RDWR)
        for stream in (0, 1, 2):  # ssh waits for each process that holds them
            os.dup2(nothing, stream)
        writer.send(call())
    finally:
        os._exit(0)  # without the module's cleanup, which the others still need


def call_in_forks(calls: Mapping[str, Callable[[], Any]], seconds: float | None) -> tuple[dict[str, Any], list[str]]:
    """Return name -> result, and the names of the calls that have not ended in time. A call that fails is in neither."""
    began = time.monotonic()
    forks = {name: _start(call) for name, call in calls.items()}
    results, hanging = {}, []
    for name, (pid, reader) in forks.items():
        with reader:
            if not reader.poll(None if seconds is None else max(0, began + seconds - time.monotonic())):
                hanging.append(name)
                continue
            with suppress(EOFError):
                results[name] = reader.recv()
        os.waitpid(pid, 0)
    return results, hanging
