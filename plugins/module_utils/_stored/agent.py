# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read which tasks run on an agent from its checkpoints. Tasks outlive a stopped agent, and need no master."""

from __future__ import annotations

import contextlib
from collections.abc import Collection
from pathlib import Path

from ansible_collections.aurora.cluster.plugins.module_utils._stored.protobuf import read_bytes, read_fields

NAME_AT = 5  # in task.info, after the message's length and the tag of its first field
# Field numbers of StatusUpdateRecord, StatusUpdate and TaskStatus, and a value of TaskState.
UPDATE, STATUS, STATE, TASK_FINISHED = 2, 4, 2, 2


def _read_word(path: Path) -> str:
    with contextlib.suppress(FileNotFoundError):
        return path.read_text(encoding="utf-8", errors="replace").strip()
    return ""


def _read_name(task: Path) -> str:
    """Return a task's name, or its id if the checkpoint is damaged."""
    with contextlib.suppress(FileNotFoundError, ValueError):
        return read_bytes((task / "task.info").read_bytes(), NAME_AT)[0].decode() or task.name
    return task.name


def find_running_tasks(work_directory: str) -> dict[str, str]:
    """Return id -> name of each task whose executor is alive."""
    meta = Path(work_directory, "meta")
    if _read_word(meta / "boot_id") not in ("", _read_word(Path("/proc/sys/kernel/random/boot_id"))):
        return {}
    names: dict[str, str] = {}
    for run in meta.glob("slaves/latest/frameworks/*/executors/*/runs/latest"):
        pid = _read_word(run / "pids/forked.pid")
        if pid.isdigit() and Path("/proc", pid).exists() and not (run / "executor.sentinel").exists():
            names |= {task.name: _read_name(task) for task in run.glob("tasks/*")}
    return names


def _has_finished(task: Path) -> bool:
    """Look through the records of task.updates, each of which follows its length. Damage proves nothing."""
    with contextlib.suppress(FileNotFoundError, ValueError, IndexError, TypeError):
        data, at = (task / "task.updates").read_bytes(), 0
        while at < len(data):
            start, at = at + 4, at + 4 + int.from_bytes(data[at : at + 4], "little")
            for update in read_fields(data[start:at])[UPDATE]:
                if read_fields(read_fields(update)[STATUS][0])[STATE] == [TASK_FINISHED]:
                    return True
    return False


def list_finished_tasks(work_directory: str, ids: Collection[str]) -> list[str]:
    """Return those of the tasks that have finished here, also under a former id of the agent."""
    tasks = Path(work_directory).glob("meta/slaves/*/frameworks/*/executors/*/runs/latest/tasks/*") if ids else []
    return sorted({task.name for task in tasks if task.name in ids and _has_finished(task)})
