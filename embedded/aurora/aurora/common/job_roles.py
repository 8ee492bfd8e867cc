# SPDX-License-Identifier: GPL-3.0-or-later
"""The job roles that the operator has declared on this agent. The files may change at any time, so nothing is cached."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

from .text import read_text

# Below a task's run directory. It keeps the sandbox closed after the role was removed.
PRIVATE = "checkpoints/private"
# There too, if the task has the umask 077. `task run` and `task ssh` then take the same.
OWN_UMASK = "checkpoints/own-umask"
# The executor runs as root, so it marks the requests that it sends for a task. The observer does not treat them as root's.
FOR_TASK = "X-Aurora-For-Task"


def locate(name: str) -> Path:
    return Path(os.environ.get("AURORA_JOB_ROLES", "/etc/aurora-cluster/job-roles"), name)


def are_separated() -> bool:
    """Return whether the operator keeps the roles' processes and temporary files apart (mesos_slave_separate_roles)."""
    return locate("separated").exists()


def read_roles() -> dict[str, Any]:
    """Return name -> uid and directories. Raises OSError or ValueError if the file exists and cannot be used."""
    try:
        roles = json.loads(read_text(locate("roles.json")))
    except FileNotFoundError:
        return {}
    if not isinstance(roles, dict):
        raise ValueError("expected an object")
    return roles
