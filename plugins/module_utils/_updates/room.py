# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether a machine's file systems have room for its updates. dpkg finds out in the middle."""

from __future__ import annotations

import glob
import os
import re

ARCHIVES, PROGRAMS, BOOT = "/var/cache/apt/archives", "/usr", "/boot"
MB = 10**6


def needed(needs: dict[str, int], updates: list[dict], boot_files: list[int]) -> dict[str, int]:
    """Return directory -> bytes. While dpkg replaces a package, it has the old files and the new ones.

    boot_files: the sizes of the kernels and initial file systems in /boot, of which a new kernel brings one each.
    """
    found = {ARCHIVES: needs["download"], PROGRAMS: needs["installed"] + 2 * needs["download"]}
    if any(re.match(r"linux-image-\d", update["name"]) for update in updates):
        found[BOOT] = 2 * max(boot_files, default=0)
    return found


def lacking(needs: dict[str, int], updates: list[dict]) -> list[str]:
    """Return a sentence for each file system that is too small."""
    boot_files = [os.path.getsize(path) for kind in ("vmlinuz", "initrd.img") for path in glob.glob(f"{BOOT}/{kind}-*")]
    wanted: dict[int, int] = {}
    places: dict[int, str] = {}
    for directory, size in needed(needs, updates, boot_files).items():
        if os.path.isdir(directory):
            device = os.stat(directory).st_dev
            wanted[device] = wanted.get(device, 0) + size
            places.setdefault(device, directory)
    found = []
    for device, size in wanted.items():
        state = os.statvfs(places[device])
        free = state.f_bavail * state.f_frsize
        if size > free:
            found.append(
                f"The updates need {size // MB + 1} MB on the file system containing {places[device]}, but only {free // MB} MB is free. "
                "Run `apt-get clean` and `apt-get autoremove` to free up space."
            )
    return found
