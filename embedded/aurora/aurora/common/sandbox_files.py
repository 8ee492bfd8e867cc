# SPDX-License-Identifier: GPL-3.0-or-later
"""Files in a sandbox. They belong to the task, so a path is opened one component at a time, and no link is followed."""

from __future__ import annotations

import os
from collections.abc import Iterable
from pathlib import Path

# A file with this ending lies beside a log whose oldest output the executor has dropped. It is empty, or it describes
# the last file that was replaced by its end: "OLD_INODE NEW_INODE DROPPED_BYTES".
DROPPED = ".dropped"
LAST_CHECK = "health.json"  # in the directory `checkpoints`


def open_below(base: str | Path, parts: Iterable[str]) -> int:
    """Return the descriptor of a directory or a file."""
    handle = os.open(base, os.O_RDONLY | os.O_DIRECTORY)
    for part in parts:
        try:
            if part in ("", ".", "..") or "/" in part or "\0" in part:
                raise FileNotFoundError(part)
            inner = os.open(part, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK, dir_fd=handle)
        finally:
            os.close(handle)
        handle = inner
    return handle
