# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Query systemd about a unit on the local machine."""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._controls import remove_controls
from ansible_collections.aurora.cluster.plugins.module_utils._logins import remove_logins

PROPERTIES = ("ActiveState", "SubState", "UnitFileState", "Result", "ExecMainStatus", "NRestarts")
SINCE = "ActiveEnterTimestampMonotonic"  # microseconds of the clock that time.monotonic reads
PID = "MainPID"
# A unit that restarts this often during a wait will not come up, however long the wait.
RESTARTS = 3
# An attempt counts only if it lasts at most this many seconds, including RestartSec. A daemon that exits after a minute is waiting for its quorum.
ATTEMPT = 15

# Journal lines that hide the cause of a failure, because dozens of them come before and after it.
TELLS_NOTHING = re.compile(
    r"^\s+at [\w.$/<>@-]+\(|^\s*\.\.\. \d+ (more|common frames)|[Ll]eft-over process|remains running after unit stopped"
    r"|usually indicates unclean termination"
    # The collection's own polls. nginx names the request in its errors, which must stay.
    r"|Processing (srvr|mntr|ruok) command|Command mntr is not executed|four letter word commands"
    r"|(HTTP GET for |(?<!request: )\"GET )\S*/(slaves|state|metrics/snapshot|leaderhealth|vars\.json|health)\b"
)

# Log messages that are hard to interpret, each with its fix.
REMEDIES = (
    (
        re.compile(r"(NoClassDefFound|NoSuchMethod|NoSuchField|UnsatisfiedLink)Error: .*\borg[./]apache[./]mesos[./]"),
        "The scheduler was built against a different Mesos version. Rebuild it against the org.apache.mesos:mesos version that matches"
        " the installed Mesos (1.11.0 for this collection's package).",
    ),
)

# AnsibleModule.run_command, or a test double: takes arguments, and returns status, output and errors.
Run = Callable[..., tuple[int, str, str]]


class Unit(NamedTuple):
    """The systemd properties of a unit. `restarts` counts the starts after the first."""

    properties: dict[str, str]

    @property
    def active(self) -> bool:
        return self.properties.get("ActiveState") == "active"

    @property
    def failed(self) -> bool:
        return self.properties.get("ActiveState") == "failed"

    @property
    def enabled(self) -> bool:
        return self.properties.get("UnitFileState") == "enabled"

    @property
    def restarts(self) -> int:
        return int(self.properties.get("NRestarts") or 0)

    @property
    def pid(self) -> int:
        return int(self.properties.get(PID) or 0)

    @property
    def age(self) -> float:
        """Return the seconds since the unit's last start."""
        return time.monotonic() - int(self.properties.get(SINCE) or 0) / 1e6

    @property
    def just_restarted(self) -> bool:
        """Return whether systemd restarted the unit a moment ago, as it does with a unit that keeps crashing."""
        return self.active and self.restarts > 0 and 0 <= self.age <= ATTEMPT

    @property
    def words(self) -> str:
        return " ".join(f"{name}={value}" for name, value in self.properties.items() if name not in (SINCE, PID))


def show(run: Run, unit: str) -> Unit:
    """Return a unit's properties from systemd. An unknown unit is inactive."""
    _status, output, _errors = run(["systemctl", "show", f"--property={','.join((*PROPERTIES, SINCE, PID))}", unit])
    return Unit(dict(line.split("=", 1) for line in output.splitlines() if "=" in line))


def looping(restarts: int, seconds: float) -> bool:
    """Return whether this many restarts in this many seconds mean that a unit is in a restart loop."""
    return restarts >= RESTARTS and seconds / restarts <= ATTEMPT


def telling(text: str, lines: int) -> str:
    """Return the last useful lines of a log. Stack frames, polls and systemd's messages about tasks that keep running are left out."""
    return "\n".join([line for line in text.splitlines() if line.strip() and not TELLS_NOTHING.search(line)][-lines:])


def log(run: Run, unit: str, lines: int = 25) -> str:
    """Return the last useful lines of a unit's journal, without control characters, and without the user and password of any URL."""
    read = lines * 40  # an agent logs a line for each process of its tasks, a Java exception one for each frame
    _status, output, errors = run(["journalctl", "--no-pager", f"--lines={read}", "--output=cat", f"--unit={unit}"])
    return remove_controls(remove_logins(telling(output, lines) or errors))


def remedy(text: str) -> str:
    """Return the fixes for known errors in a log; "" if it has no such errors."""
    return "\n".join(sentence for cause, sentence in REMEDIES if cause.search(text))
