# SPDX-License-Identifier: GPL-3.0-or-later
"""The client's standard input, which `job run` and `task run` do not pass on.

Nothing is consumed, because the data may be the caller's: the list of a loop, or the rest of a script.
"""

import contextlib
import fcntl
import glob
import os
import select
import stat
import sys
import termios

from ..exit_codes import BAD_PARAMETER, Exit, tell

REMEDY = "If it needs none, add </dev/null"
PATIENCE = 10  # seconds for the first byte of a command that writes into the input


def has_data() -> bool:
    with contextlib.suppress(AttributeError, OSError):  # closed, or open only for writing, as nohup leaves it
        handle = sys.stdin.fileno()
        mode = os.fstat(handle).st_mode
        if stat.S_ISREG(mode) or stat.S_ISBLK(mode):
            return bool(os.pread(handle, 1, os.lseek(handle, 0, os.SEEK_CUR)))
        if stat.S_ISFIFO(mode) or stat.S_ISSOCK(mode):
            return any(fcntl.ioctl(handle, termios.FIONREAD, bytes(4)))
    return False


def is_piped() -> bool:
    """Return whether the input is a program's standard output, as after `|`. The idle pipes of ssh and CI are not."""
    with contextlib.suppress(AttributeError, OSError):  # closed, or no /proc
        handle = sys.stdin.fileno()
        if stat.S_ISFIFO(os.fstat(handle).st_mode):
            pipe = os.readlink(f"/proc/self/fd/{handle}")
            for process in glob.glob("/proc/[0-9]*"):
                with contextlib.suppress(OSError):  # ended, or another user's
                    if os.readlink(f"{process}/fd/1") == pipe:
                        return True
    return False


def refuse_data() -> None:
    if not has_data() and is_piped():
        tell(f"Waiting up to {PATIENCE} s for data on standard input, which the command would not get. {REMEDY}")
        select.select([sys.stdin], [], [], PATIENCE)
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
