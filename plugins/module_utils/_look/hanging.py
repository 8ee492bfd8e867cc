# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Detect a daemon whose process exists but does no work. systemd calls its unit active, and never restarts it."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import Unit

PATIENCE = 15  # seconds for a second answer; a daemon that is only busy must not be restarted
FROZEN = "does not answer: its process is frozen"
SILENT = f"does not answer within {PATIENCE} s"


def is_frozen(unit: Unit) -> bool:
    """Return whether a signal has stopped the unit's main process."""
    try:
        status = Path("/proc", str(unit.pid), "stat").read_text(encoding="utf-8", errors="replace")
    except OSError:
        return False
    return status.rpartition(")")[2].split()[:1] == ["T"]


def ask_patiently(ask: Callable[..., dict[str, Any]], daemon: dict[str, Any]) -> dict[str, Any]:
    """Return a daemon's answer. If it times out twice, note in the look at its unit that it hangs."""
    answer = ask()
    if answer.get("timed_out") and not daemon["hangs"]:
        answer = ask(timeout=PATIENCE)
        if answer.get("timed_out") and not daemon["starting"]:
            daemon["hangs"] = SILENT
    return answer
