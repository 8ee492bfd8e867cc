# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell whether the timer that playbooks/backup_schedule.yml has created on this computer still makes backups."""

from __future__ import annotations

import json
import os
import re
import subprocess
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._ownership import UNITS, read_text
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.backup import cluster_backups

DIRECTORY = "backup_directory"  # in the unit's command, where backup_schedule has put the value that it read
GRACE = timedelta(hours=1)  # for the backup to finish


class Timer(NamedTuple):
    """problem is "" if the timer works. backups are those in the timer's directory, the newest last."""

    schedule: str
    problem: str
    backups: list[str]


def _run(*command: str) -> str:
    # The timer follows the computer's time zone, not the user's.
    environment = {"PATH": os.environ.get("PATH", os.defpath), "LC_ALL": "C"}
    try:
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False).stdout
    except OSError:
        return ""


def _read_directory(service: str) -> str:
    """Return the backup_directory in the command of backup.service.j2, whose words are JSON strings."""
    if not (word := re.search(r'"--extra-vars=(?:[^"\\]|\\.)*"', service)):
        return ""
    try:
        option = json.loads(word[0].replace("%%", "%").replace("$$", "$"))
        return str(json.loads(option.partition("=")[2])[DIRECTORY])
    except (ValueError, KeyError, TypeError):
        return ""


def _find_next_run(schedule: str, after: datetime) -> datetime | None:
    shown = _run("systemd-analyze", "calendar", f"--base-time=@{int(after.timestamp())}", schedule)
    times = re.findall(r"(?:Next elapse|\(in UTC\)): \w+ (\S+ \d\d:\d\d:\d\d)", shown)  # the last is in UTC
    return datetime.fromisoformat(f"{times[-1]}+00:00") if times else None


def _is_readable(directory: str, cluster: str) -> bool:
    """Return whether this user can tell which backups a directory has. Only its owner can look into a backup."""
    try:
        for name in os.listdir(directory):
            if re.fullmatch(re.escape(str(cluster)) + r"-\d{8}T\d{6}Z", name):
                os.listdir(os.path.join(directory, name))
    except OSError as error:
        return not isinstance(error, PermissionError)
    return True


def read_timer(cluster: str) -> Timer | None:
    """Return the state of a cluster's timer, or None if this computer has no timer."""
    name = f"aurora-cluster-backup-{cluster}"
    path = f"{UNITS}/{name}.timer"
    if not (calendar := re.search(r"^OnCalendar=(.*)$", read_text(path), re.MULTILINE)):
        return None
    schedule, directory = calendar[1], _read_directory(read_text(f"{UNITS}/{name}.service"))
    log = f"See journalctl -u {name}"
    backups = cluster_backups(directory, cluster)
    if _run("systemctl", "is-failed", f"{name}.service").strip() == "failed":
        return Timer(schedule, f"FAILED. {log}", backups)
    if _run("systemctl", "is-active", f"{name}.timer").strip() in ("inactive", "failed"):
        return Timer(schedule, f"STOPPED. Run systemctl enable --now {name}.timer", backups)
    # systemd forgets a failure at a reboot, so the backups are the proof.
    made = [datetime.strptime(backup[-16:], "%Y%m%dT%H%M%SZ").replace(tzinfo=UTC) for backup in backups]
    due = _find_next_run(schedule, max([*made, datetime.fromtimestamp(os.path.getmtime(path), UTC)]))
    if due and due + GRACE < datetime.now(UTC):
        if not _is_readable(directory, cluster):  # the timer may be another user's
            return Timer(f"{schedule}, but this user cannot read its backups in {directory}", "", backups)
        problem = f"OVERDUE since {due:%F %R} UTC: found no newer backup in {directory}. {log}"
        return Timer(schedule, problem, backups)
    return Timer(schedule, "", backups)
