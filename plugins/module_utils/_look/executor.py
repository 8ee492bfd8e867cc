# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find what keeps a registered agent from starting Aurora's executor. The agent copies it into each task's sandbox, and starts it there."""

from __future__ import annotations

import os


def describe_noexec(work_dir: str, found: str) -> str:
    return (
        f"mesos_slave_work_dir ({work_dir}): the file system containing {found} is mounted noexec, so every job "
        "would fail: remount it with exec, or use a different directory"
    )


def describe_missing_executor(path: str) -> str:
    return f"the executor {path} is missing, so no task can start"


def find_missing_executor(path: str) -> str:
    """Return the path if it has no file, else "". The agent downloads an executor that is given as a URL."""
    return path if os.path.isabs(path) and not os.path.isfile(path) else ""


def list_obstacles(executor: str, work_dir: str) -> list[str]:
    found = []
    if find_missing_executor(executor):
        found.append(f"{describe_missing_executor(executor)}: aurora.cluster.status prints the remedy")
    if os.path.isdir(work_dir) and os.statvfs(work_dir).f_flag & os.ST_NOEXEC:
        found.append(describe_noexec(work_dir, work_dir))
    return found
