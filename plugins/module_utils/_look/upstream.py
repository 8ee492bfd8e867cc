# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read how the upstream scheduler is deployed on this machine. A restart keeps these settings, whatever the inventory says."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._look import look

SETTINGS = "/etc/default/aurora-scheduler-cluster"
NAMES = ["security", "http_port", "AURORA_ADMIN_PAGES", "AURORA_GUARD", "AURORA_JAVA_HOME", "LIBPROCESS_PORT"]


def read_upstream_settings(*more: str) -> dict[str, str]:
    """Return the settings, or {} without an upstream scheduler. Only that scheduler gets AURORA_ADMIN_PAGES."""
    settings = look.settings(SETTINGS, "flags", [*NAMES, *more]) or {}
    return settings if settings.get("AURORA_ADMIN_PAGES") else {}
