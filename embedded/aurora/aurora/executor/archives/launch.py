# SPDX-License-Identifier: GPL-3.0-or-later
"""The executor's side: starts the program that unpacks an archive, and reads why it failed."""

from __future__ import annotations

import contextlib
import json
import os
import sys
from collections.abc import Callable
from dataclasses import asdict, dataclass
from pathlib import Path
from urllib.parse import quote

from ..job import Assignment
from ..processes import Children
from ..sandbox import Sandbox, executors, find_work_directory

LONGEST_REASON = 1000  # bytes
SOURCE = str(Path(__file__).absolute().parents[3])
# It runs outside an image, which need not have Python. It starts as the executor's user, in order to open the cache.
PROGRAM = f"import sys; sys.path.insert(0, {SOURCE!r}); from aurora.executor.archives.program import main; main()"


class ArchiveError(Exception):
    """The message goes into the task's status, which everybody can read."""


@dataclass(frozen=True)
class Order:
    """What the program gets on its command line. It holds no secret."""

    cmdline: str
    user: str
    sandbox: str
    disk: int  # bytes, or 0 without a limit
    secrets: str  # the role's directory, or ""
    cache: str
    cache_limit: int


def compose_order(cmdline: str, given: Assignment, sandbox: Sandbox, cache_limit: int) -> Order:
    owner = f"{quote(given.role, safe='')}-{sandbox.user.pw_uid}"
    return Order(
        cmdline=cmdline,
        user=sandbox.user.pw_name,
        sandbox=str(sandbox.path.absolute()),
        disk=given.job.task.resources.disk,
        secrets=str(sandbox.declared.secrets) if sandbox.declared else "",
        cache=str(find_work_directory(sandbox.run) / "archives" / owner),
        cache_limit=cache_limit,
    )


def start_unpacking(
    children: Children, order: Order, streams: dict[str, int], ended: Callable[[int, str], None]
) -> int:
    """Return the program's pid. `ended` gets its exit code, and the reason of a failure."""
    source, target = os.pipe2(os.O_NONBLOCK | os.O_CLOEXEC)

    def read_reason(code: int) -> None:
        reason = b""
        with contextlib.suppress(BlockingIOError):
            reason = os.read(source, LONGEST_REASON)
        os.close(source)
        ended(code, reason.decode(errors="replace"))

    command = [sys.executable, "-I", "-Xutf8", "-c", PROGRAM, json.dumps(asdict(order)), str(target)]
    try:
        return children.start(
            command, read_reason, cwd="/", env=executors(), umask=0o022, pass_fds=[target], **streams
        ).pid
    finally:
        os.close(target)
