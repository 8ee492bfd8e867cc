# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether Mesos itself ends a task that exceeds its `disk`. An agent does not tell its executors, so its settings are read."""

from __future__ import annotations

import contextlib
import re
from pathlib import Path

# The role's unit reads the first file, and the package's own unit reads the second.
SETTINGS = [Path("/etc/default/mesos-agent-cluster"), Path("/etc/default/mesos-agent")]
DISK_ISOLATORS = {"disk/du", "disk/xfs", "posix/disk"}
ASSIGNMENT = re.compile(r"^[ \t]*MESOS_(\w+)[ \t]*=(.*)", re.MULTILINE)


def is_enforced() -> bool:
    for path in SETTINGS:
        with contextlib.suppress(OSError):
            text = path.read_text(errors="replace")
            flags = {name.lower(): value.strip(" \t\"'") for name, value in ASSIGNMENT.findall(text)}
            isolators = {name.strip() for name in flags.get("isolation", "").split(",")}
            return flags.get("enforce_container_disk_quota") in ("true", "1") and bool(isolators & DISK_ISOLATORS)
    return False
