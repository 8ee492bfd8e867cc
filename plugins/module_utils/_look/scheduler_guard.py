# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask a running scheduler whether it has loaded the guard (roles/aurora_scheduler/files/SchedulerGuard.java)."""

from __future__ import annotations

import http.client

from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import fetch

LOADED = b"aurora_cluster_guard_loaded 1"
TIMEOUT = 30
UNGUARDED = "runs without the guard"
WITHOUT_GUARD = (
    "Without the guard, anybody can read all jobs there, members of teams cannot create jobs or cron jobs, "
    "a pruning that matches nothing deletes all tasks, and the pages that stop the scheduler are open (docs/which-aurora.md)"
)


def ask_for_guard(host: str, port: int, timeout: float = TIMEOUT) -> bool | None:
    """Return whether the guard is loaded, or None if the scheduler does not tell. Every scheduler serves /vars, without a login."""
    try:
        status, page = fetch(host, port, "/vars", timeout, known={})
    except (OSError, http.client.HTTPException):
        return None
    return LOADED in page.splitlines() if status == http.client.OK else None
