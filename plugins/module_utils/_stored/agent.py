# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read which tasks run on an agent from its checkpoints. Tasks outlive a stopped agent, and need no master."""

from __future__ import annotations

import contextlib
from pathlib import Path

from ansible_collections.aurora.cluster.plugins.module_utils._stored.protobuf import read_bytes

NAME_AT = 5  # in task.info, after the message's length and the tag of its first field


def _read_word(path: Path) -> str:
    with contextlib.suppress(FileNotFoundError):
        return path.read_text(encoding="utf-8", errors="replace").strip()
    return ""


def _read_name(task: Path) -> str:
    """Return a task's name, or its id if the checkpoint is damaged."""
    with contextlib.suppress(FileNotFoundError, ValueError):
        return read_bytes((task / "task.info").read_bytes(), NAME_AT)[0].decode() or task.name
    return task.name


def list_running_tasks(work_directory: str) -> list[str]:
    """Return the name of each task whose executor is alive."""
    meta = Path(work_directory, "meta")
    if _read_word(meta / "boot_id") not in ("", _read_word(Path("/proc/sys/kernel/random/boot_id"))):
        return []
    names: list[str] = []
    for run in meta.glob("slaves/latest/frameworks/*/executors/*/runs/latest"):
        pid = _read_word(run / "pids/forked.pid")
        if pid.isdigit() and Path("/proc", pid).exists() and not (run / "executor.sentinel").exists():
            names += map(_read_name, run.glob("tasks/*"))
    return sorted(names)
