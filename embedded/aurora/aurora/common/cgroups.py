# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the executor limits a task with cgroup version 2, and where the observer measures it."""

import re
from pathlib import Path

ROOT = Path("/sys/fs/cgroup")
SLICE = "mesos.slice"


def name_scope(task_id: str) -> str:
    return "thermos-" + re.sub(r"[^\w.-]", "_", task_id, flags=re.ASCII)[-200:]
