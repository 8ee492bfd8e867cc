# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A fault that makes the cluster unhealthy."""

from __future__ import annotations

from dataclasses import dataclass
from enum import IntEnum, auto


class Kind(IntEnum):
    """A machine's first kind is its cause."""

    MOUNT = auto()  # of a data directory
    UNREACHABLE = auto()
    SILENT = auto()  # a task has exceeded status_timeout, which proves nothing about the daemons
    DISK = auto()
    NAMES = auto()
    CUT_OFF = auto()
    NO_TLS = auto()  # at a ZooKeeper server whose client port answers
    DOUBTED = auto()
    LOST = auto()
    EXPIRED = auto()
    MISSING = auto()
    STOPPED = auto()
    HANGS = auto()
    REMOVED = auto()  # Aurora's framework
    GONE = auto()  # an agent, whose id the master never accepts again
    BLOCKED = auto()  # a daemon, by something for which site refuses to run
    INCOMPLETE = auto()  # a daemon lacks a program
    EDITED = auto()  # an agent's settings, by hand
    NOEXEC = auto()
    NO_EXECUTOR = auto()
    NO_OWN_EXECUTOR = auto()  # the user provides this executor
    IGNORED = auto()  # a master, by the log of another
    UNGUARDED = auto()  # an upstream scheduler
    DIFFERS = auto()  # a failing daemon's files, from the inventory
    FAILS = auto()
    IDLE = auto()
    UNFINISHED = auto()


# A daemon also shows these when another machine is at fault.
SYMPTOMS = (Kind.DIFFERS, Kind.FAILS, Kind.IDLE)
# These explain no other fault of their machine, and no other fault explains them.
SEPARATE = (
    Kind.SILENT,
    Kind.NO_TLS,
    Kind.REMOVED,
    Kind.GONE,
    Kind.BLOCKED,
    Kind.INCOMPLETE,
    Kind.EDITED,
    Kind.IGNORED,
    Kind.UNGUARDED,
    Kind.NOEXEC,
    Kind.NO_EXECUTOR,
    Kind.NO_OWN_EXECUTOR,
)


@dataclass(frozen=True)
class Fault:
    host: str
    kind: Kind
    text: str
    component: str = ""  # "" for the whole machine
    unit: str = ""
    unaware: tuple[str, ...] = ()  # the leading scheduler, if it has not noticed that its framework was removed
    path: str = ""  # that the remedy names
