# SPDX-License-Identifier: GPL-3.0-or-later
"""The client's standard input, which `job run` and `task run` do not pass on.

Nothing is consumed, because the data may be the caller's: the list of a loop, or the rest of a script.
"""

import contextlib
import fcntl
import os
import stat
import sys
import termios

from ..exit_codes import BAD_PARAMETER, Exit, tell

REMEDY = "If it needs none, add </dev/null"


def has_data() -> bool:
    with contextlib.suppress(AttributeError, OSError):  # closed, or open only for writing, as nohup leaves it
        handle = sys.stdin.fileno()
        mode = os.fstat(handle).st_mode
        if stat.S_ISREG(mode) or stat.S_ISBLK(mode):
            return bool(os.pread(handle, 1, os.lseek(handle, 0, os.SEEK_CUR)))
        if stat.S_ISFIFO(mode) or stat.S_ISSOCK(mode):
            return any(fcntl.ioctl(handle, termios.FIONREAD, bytes(4)))
    return False


def refuse_data() -> None:
    if has_data():
        raise Exit(BAD_PARAMETER, f"Standard input has data, but the command would get no input. {REMEDY}")


class InputWatch:
    """Warns once. Look again until the command has ended, because the writer of a pipe may be slow."""

    def __init__(self) -> None:
        self.has_warned = False

    def look(self) -> None:
        if not self.has_warned and has_data():
            self.has_warned = True
            tell(f"WARNING: standard input has data, but the command gets no input. {REMEDY}")
