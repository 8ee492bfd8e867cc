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
            isolators = {name.strip() for name in read_flag(flags, "isolation").split(",")}
            is_asked = read_flag(flags, "enforce_container_disk_quota") in ("true", "1")
            return is_asked and bool(isolators & DISK_ISOLATORS)
    return False


def read_flag(flags: dict[str, str], name: str) -> str:
    """Mesos reads a value that begins with file:// from that file."""
    value = flags.get(name, "")
    if value.startswith("file://"):
        return Path(value.removeprefix("file://")).read_text(errors="replace").strip()
    return value
