# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find in a unit's journal why its daemon does not serve."""

from __future__ import annotations

import re
from typing import TypedDict

from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import Run, log, show

LINES = 100
SHOWN = 10  # systemd adds about five lines to each failed start
LONGEST = 300  # characters of a quoted line
STARTED = re.compile(r"^Started .*\.$", re.MULTILINE)
# What ZooKeeper and LevelDB say of files that they cannot start with. A full disk or a missing right has other words.
# ZooKeeper says "Unable to load database on disk" of whole files too, as with a limit that is too low.
UNREADABLE = re.compile(
    r"Corruption: |No snapshot found, but there are log entries|invalid magic number"
    r"|CRC check failed|The (current|accepted) epoch, \w+,? is (older|less) than|/MANIFEST-\d+: No such file"
    r"|Failed to deserialize record"
)
OUTSIDE = re.compile(r"No space left on device|Disk quota exceeded|Read-only file system|Permission denied")
# The most telling kind first: Mesos' last words, an exception, a logged error, a warning, and systemd's note of the exit.
KINDS = (
    re.compile(r"^F\d{4} |EXIT with status|Agent asked to shut down by"),
    re.compile(r"^(Caused by: )?[\w.$]+(Exception|Error)\b"),
    re.compile(r"^E\d{4} |\b(ERROR|ALERT|CRITICAL)\b|level=error|^Failed to (?!start)"),
    re.compile(r"^W\d{4} |\bWARN(ING)?\b"),
    re.compile(r"Main process exited"),
)


class LastError(TypedDict):
    line: str  # "" if the daemon has logged no error
    unreadable: bool  # whether the daemon says that it cannot read its state


class Traces(TypedDict):
    last_lines: list[str]
    restarts: int  # by systemd, since the unit was last started on purpose


def select_error(journal: str, starts: int) -> LastError:
    """Return the last error since the last few starts. An error from before a repair must not be quoted."""
    lines = "\n".join(STARTED.split(journal)[-starts:]).splitlines()
    for kind in (OUTSIDE, UNREADABLE, *KINDS):
        for line in reversed(lines):
            if kind.search(line):
                return {"line": " ".join(line.split())[:LONGEST], "unreadable": kind is UNREADABLE}
    return {"line": "", "unreadable": False}


def read_last_error(run: Run, unit: str) -> LastError:
    # After a restart by systemd, the reason is in the attempt before.
    return select_error(log(run, unit, LINES), 2 if show(run, unit).just_restarted else 1)


def read_traces(run: Run, unit: str) -> Traces:
    """Return the end of the attempt that has ended last, if systemd has just begun another one."""
    state, attempts = show(run, unit), STARTED.split(log(run, unit, LINES))
    journal = attempts[-2] if state.just_restarted and len(attempts) > 1 else "".join(attempts)
    lines = [line[:LONGEST] for line in journal.splitlines() if line.strip()]
    return {"last_lines": lines[-SHOWN:], "restarts": state.restarts}
