# SPDX-License-Identifier: GPL-3.0-or-later
"""The output of a process for the page that follows it. The page keeps the position, and sends it with each request."""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from typing import Any

from ..common.log_files import Log, Piece
from ..common.sandbox_files import DROPPED
from . import files
from .records import Record

Position = dict[str, Any]  # number and offset as in Log, and the size, inode and head that identify the file
NUMBERS = ("number", "offset", "size", "inode")
UNFINISHED_ESCAPE = re.compile(r"\x1b(?:\[[0-?]{0,60}|\()?\Z")


def describe_end(run: Record) -> str:
    if run["code"] is None:
        return f"The process has ended, and is {run['state']}."
    how = f"was ended by signal {-run['code']}" if run["code"] < 0 else f"ended with exit code {run['code']}"
    when = time.strftime(" at %F %T UTC", time.gmtime(run["ended"])) if run["ended"] else ""
    return f"The process {how}{when}."


def read_on(
    open_file: Callable[[str], int | None], stream: str, position: Position | None, from_start: bool = False
) -> dict[str, Any]:
    """Return the next parts of the output, and notes on gaps. Without a position, begin at the start or near the end."""

    def ask(_run: int, name: str, offset: int, length: int = 0) -> Piece | None:
        handle = open_file(name)
        return None if handle is None else files.chunk(handle, offset, length)

    parts: list[dict[str, str]] = []
    log = Log(ask, stream, lambda note: parts.append({"note": note}))
    log.told_of_drop = not from_start  # otherwise the page has its own notice for earlier output
    is_start_hidden = False
    if position:
        log.number, log.offset, log.file = position["number"], position["offset"], position
    elif not from_start and (newest := log.fetch(0, 0)):
        log.file, log.offset = newest, max(newest["size"] - files.LIMIT, 0)
        is_start_hidden = bool(log.offset or log.fetch(0, 1) or ask(0, stream + DROPPED, -1))

    is_within_line, room = not position and log.offset > 0, files.LIMIT
    for text in log.read_run(ended=False):
        room -= len(text)
        whole_lines = text.partition("\n")[2] if is_within_line else ""
        before = parts.pop()["text"] if parts and "text" in parts[-1] else ""  # a file may end within a colour's code
        parts.append({"text": before + (whole_lines or text)})
        is_within_line = False
        if room <= 0:
            break

    if parts and (cut := UNFINISHED_ESCAPE.search(parts[-1].get("text", ""))) and len(cut[0]) <= log.offset:
        parts[-1]["text"], log.offset = cut.string[: cut.start()], log.offset - len(cut[0])  # for the next request
    parts = [{"text": files.drop_escapes(part["text"])} if "text" in part else part for part in parts]
    parts = [part for part in parts if any(part.values())]

    reached = {**(log.file or {}), "number": log.number, "offset": log.offset}
    position = {name: reached[name] for name in (*NUMBERS, "head")} if log.file else None
    return {"parts": parts, "position": position, "more": room <= 0, "isStartHidden": is_start_hidden}
