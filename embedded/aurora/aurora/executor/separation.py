# SPDX-License-Identifier: GPL-3.0-or-later
"""Hides other users' processes from a task, in a mount namespace that follows the agent's mounts and never changes them.

The task keeps the agent's process ids and files. ProtectProc in the agent's unit is no substitute: in a container, it
uncovers the host's boot id, and Mesos then kills all tasks. Preflight tries the same on each agent: module_utils/_separation.py.
"""

from __future__ import annotations

import contextlib
import os
from pathlib import Path

from .job import JobError
from .mounts import BIND, NODEV, NOEXEC, NOSUID, RDONLY, REC, call, enter_namespace

# On the system bus, systemd shows anybody the command lines of all units. Root's systemctl has a socket of its own.
BUS = b"/run/dbus"
SAFE = NOSUID | NODEV | NOEXEC
CAP_SYS_PTRACE = 19


def check_capability() -> None:
    """Without it, the new /proc would hide the task from this program too, which then could not stop it."""
    effective = Path("/proc/self/status").read_bytes().partition(b"\nCapEff:")[2].split()[0]
    if not int(effective, 16) >> CAP_SYS_PTRACE & 1:
        raise PermissionError("the executor lacks CAP_SYS_PTRACE")


def list_covers() -> list[bytes]:
    """Return the outermost mounts below /proc. A container covers its boot id, for example, and makes /proc/sys read-only."""
    points = {line.split()[1] for line in Path("/proc/thread-self/mounts").read_bytes().splitlines()}
    inner = {point for point in points if point.startswith(b"/proc/")}
    return [point for point in inner if not any(point.startswith(other + b"/") for other in inner)]


def replace_proc() -> None:
    with contextlib.ExitStack() as stack:
        covers = {}
        for point in list_covers():
            covers[point] = os.open(point, os.O_PATH)
            stack.callback(os.close, covers[point])
        # With hidepid=invisible, a member of the group root would still see all processes.
        call("cannot mount /proc", "mount", b"proc", b"/proc", b"proc", SAFE, b"hidepid=ptraceable")
        for point, handle in covers.items():
            source = b"/proc/thread-self/fd/%d" % handle
            with contextlib.suppress(FileNotFoundError):  # systemd-nspawn deletes the file that covers /proc/kmsg
                call(f"cannot mount {os.fsdecode(point)}", "mount", source, point, None, BIND | REC, None)


def cover_bus() -> None:
    """Cover the directory, because a bus that starts later makes a new socket."""
    with contextlib.suppress(FileExistsError):
        os.mkdir(BUS)
        os.chmod(BUS, 0o755)  # noqa: S103 - as the bus would create it
    call("cannot cover the system bus", "mount", b"tmpfs", BUS, b"tmpfs", SAFE | RDONLY, b"mode=0755")


def hide_processes() -> None:
    """This holds for the calling thread, and for all threads and processes that it starts. Raises JobError."""
    try:
        enter_namespace()
        check_capability()
        replace_proc()
        cover_bus()
    except OSError as error:
        raise JobError(
            f"Task refused: this agent cannot hide other users' processes ({error}). Its executor must run as root, and "
            "be allowed to mount. Or set mesos_slave_separate_roles to false."
        ) from None
