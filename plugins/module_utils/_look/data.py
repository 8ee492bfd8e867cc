# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find a daemon's stored state, and the user's files beside it."""

from __future__ import annotations

import os

from ansible_collections.aurora.cluster.plugins.module_utils._data_directories import find_their_data
from ansible_collections.aurora.cluster.plugins.module_utils._look import look


def state_of(wanted: dict | None, settings: dict | None) -> dict:
    """Look for state where the deployed settings say, and where it is wanted if they say nothing."""
    if wanted is None:
        return {"state": False, "directories": [], "member": ""}
    deployed = [os.path.join("/", settings[name]) for name in wanted["settings"] if settings and settings.get(name)]
    directories = list(dict.fromkeys(deployed or wanted["directories"]))
    seen = [look.has_state(directory, wanted["patterns"]) for directory in directories]
    return {
        "state": True if True in seen else None if None in seen else False,
        "directories": directories,
        "member": look.member(os.path.join(directories[0], wanted["member"])) if wanted["member"] else "",
    }


def list_their_data(wanted: dict | None, seen: dict) -> list[str]:
    """Return the user's files in the data directories. A daemon that has run, and cannot change its directory, owns every file in it."""
    used = seen["settings"] is not None or seen["state"] is not False
    if not wanted or not wanted.get("own") or (used and wanted["settings"]):
        return []
    return [path for directory in seen["directories"] for path in find_their_data(directory, wanted["own"])]
