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


def find_data() -> tuple[bool, bool]:
    """Return whether data is waiting, and whether that is a whole file."""
    with contextlib.suppress(AttributeError, OSError):  # closed, or open only for writing, as nohup leaves it
        handle = sys.stdin.fileno()
        mode = os.fstat(handle).st_mode
        if stat.S_ISREG(mode) or stat.S_ISBLK(mode):
            position = os.lseek(handle, 0, os.SEEK_CUR)
            has_data = bool(os.pread(handle, 1, position))
            return has_data, has_data and position == 0
        if stat.S_ISFIFO(mode) or stat.S_ISSOCK(mode):
            return any(fcntl.ioctl(handle, termios.FIONREAD, bytes(4))), False
    return False, False


def refuse_unread_file() -> None:
    _has_data, is_whole_file = find_data()
    if is_whole_file:
        raise Exit(BAD_PARAMETER, f"Standard input is a file, but the command would get no input. {REMEDY}")


class InputWatch:
    """Warns once. Look again until the command has ended, because the writer of a pipe may be slow."""

    def __init__(self) -> None:
        self.has_warned = False

    def look(self) -> None:
        has_data, _is_whole_file = find_data()
        if has_data and not self.has_warned:
            self.has_warned = True
            tell(f"WARNING: standard input has data, but the command gets no input. {REMEDY}")
