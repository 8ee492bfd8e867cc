# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files of the package embedded/announcements, which the watcher and the exporter import on their machines."""

from __future__ import annotations

from pathlib import Path

PACKAGE = Path(__file__).parents[3] / "embedded/announcements"


def list_package_files(directory: str) -> dict[str, dict[str, str]]:
    """The filter _announcements_package: return the entries of a daemon's `files` that put the package into a directory."""
    rights = {"owner": "root", "group": "root", "mode": "0644"}
    return {
        f"{directory}/{PACKAGE.name}/{path.name}": {"content": path.read_text(encoding="utf-8"), **rights}
        for path in sorted(PACKAGE.glob("*.py"))
    }
