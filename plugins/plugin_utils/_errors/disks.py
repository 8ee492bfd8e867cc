# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Recognizes a disk that takes no writes in Ansible's error. Ansible writes to a machine before it can run any module there."""

from __future__ import annotations

import re

# Python's words if it can write to none of /tmp, /var/tmp and the current directory. It drops the reason.
NO_TEMP = "No usable temporary directory"
# The reason, and the place where it was seen.
TAKES_NOTHING = re.compile(
    r"(?:(?P<place>/[^'\"\u2019:\n]+)['\"\u2019]?: )?"
    rf"(?P<why>No space left on device|Disk quota exceeded|Read-only file system|{NO_TEMP}(?: found in \[.*?\])?)"
)
FIND_DISK = "On the machine, `df -h` shows the free space, and `df -i` the free inodes"


def name_disk_fault(said: str) -> str:
    state = "full or read-only" if NO_TEMP in said else "read-only" if "read-only" in said.lower() else "full"
    return f"a disk is {state}: {said}"


def advise_on_disk(said: str) -> str:
    """Return the fault with its remedy."""
    return f"{name_disk_fault(said)}. Free up or repair the disk. {FIND_DISK}"
