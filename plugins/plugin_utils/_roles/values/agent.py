# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Values that the role mesos_slave computes."""

from __future__ import annotations

ISOLATORS = {"linux": ["cgroups/cpu", "cgroups/mem"], "posix": ["posix/cpu", "posix/mem"]}
IMAGE_ISOLATORS = ["filesystem/linux", "docker/runtime"]


def choose_isolators(given: list[str], launcher: str, images: str) -> list[str]:
    """The filter _isolators: return the user's isolators or else the launcher's, and the isolators that Mesos needs for images.

    The order is always the same, because the agent would restart for another one.
    """
    isolators = list(given or ISOLATORS[launcher])
    if images == "mesos":
        isolators += IMAGE_ISOLATORS
    return list(dict.fromkeys(isolators))
