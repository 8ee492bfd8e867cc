# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Try on an agent what the executor does for each task: embedded/aurora/aurora/executor/separation.py."""

from __future__ import annotations

from collections.abc import Callable

WAY_OUT = (
    "or set mesos_slave_separate_roles to false, which lets tasks see each other's command lines and temporary files"
)
# The mount ends with the shell. Only the copy of a shared mount becomes a slave, and so follows the machine's mounts.
TRIAL = """
findmnt --noheadings --output PROPAGATION --mountpoint / && mount -n -t proc -o hidepid=ptraceable proc /proc || exit
setpriv --dump | grep --quiet sys_ptrace || { echo root lacks CAP_SYS_PTRACE >&2; exit 1; }
"""


def find_obstacle(run: Callable[..., tuple[int, str, str]]) -> str:
    """Return why tasks cannot be separated on this machine, with the remedy, or ""."""
    status, propagation, errors = run(["unshare", "--mount", "--propagation", "slave", "sh", "-c", TRIAL])
    if status:
        reason = errors.strip().partition("\n")[0]
        return (
            f"tasks cannot get a /proc that hides other users' processes ({reason}): use Linux 5.8 or later, "
            f"and let a container create mounts and keep CAP_SYS_PTRACE, {WAY_OUT}"
        )
    if "slave" not in propagation:
        return (
            "/ is not a shared mount, so running tasks would miss the machine's mounts and unmounts: "
            f"run `mount --make-rshared /` at each boot, {WAY_OUT}"
        )
    return ""
