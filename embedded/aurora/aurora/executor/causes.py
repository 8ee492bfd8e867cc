# SPDX-License-Identifier: GPL-3.0-or-later
"""What a failed task cannot know, or does not say: that it was refused something, and by whom."""

from __future__ import annotations

import errno
import os
import re
import socket
import stat
from pathlib import Path

from . import limits
from .sandbox import Sandbox

LINES, CHARACTERS = 5, 500  # of standard error
MESSAGE = 1000  # characters of a task's message that the embedded scheduler keeps


def taken(port: int) -> bool:
    """Whether a program listens there."""
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("", port))
        except OSError as error:
            return error.errno == errno.EADDRINUSE
    return False


def read_last_lines(path: Path, owner: int) -> list[str]:
    """Return the end of a log. Only the task's own file counts: its user could have put a link to any file in the path."""
    try:
        with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as stream:
            info = os.fstat(stream.fileno())
            if info.st_uid != owner or not stat.S_ISREG(info.st_mode):
                return []
            stream.seek(max(0, info.st_size - 8 * CHARACTERS))
            text = stream.read(8 * CHARACTERS).decode(errors="replace")
    except OSError:
        return []
    lines = (re.sub(r"\x1b\[[\d;]*\w|[\x00-\x1f\x7f]", " ", line).strip() for line in text.splitlines())
    return [line for line in lines if line][-LINES:]


def add_stderr(message: str, sandbox: Sandbox, runs: dict[str, int]) -> str:
    """Return a failure's message with the last lines of standard error. runs has the last run of each process in question."""
    logs = {name: sandbox.path / f".logs/{name}/{run}/stderr" for name, run in runs.items()}
    found = [(name, lines) for name, path in logs.items() if (lines := read_last_lines(path, sandbox.user.pw_uid))][:3]
    room = min(CHARACTERS, MESSAGE - len(message)) // max(len(found), 1)
    for name, lines in found:
        title, text = f". Stderr of {name}: ", " | ".join(lines)
        if (size := room - len(title)) > 20:
            message = message.removesuffix(".") + title + (text if len(text) <= size else f"…{text[1 - size :]}")
    return message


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
