# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the programs and libraries that are missing from installed packages."""

from __future__ import annotations

import fnmatch
import glob
import os
import re
from collections.abc import Callable, Iterable

from ansible_collections.aurora.cluster.plugins.module_utils._listening import read

PROGRAM = re.compile(r"/(s?bin|libexec)/|\.(jar|py|so[.\d]*)$")
NO_PROGRAMS = ("/etc/", "/var/", "/usr/share/doc/")  # people may delete these files
# dpkg-query adds a line of text, in the user's language, below a path that has a diversion.
UNDIVERTED = re.compile(r"^(/.*)\n(?=/|\Z)", re.MULTILINE)
FILTER = re.compile(r"""^(?:--)?path-(exclude|include)[=\s]\s*["']?(.*?)["']?\s*$""", re.MULTILINE)


def _is_excluded(path: str, root: str) -> bool:
    """Return whether dpkg's settings keep a path from being installed. The last matching line counts."""
    parts = [file for file in glob.glob(f"{root}/etc/dpkg/dpkg.cfg.d/*") if re.search(r"/[\w-]+$", file)]
    text = "\n".join(map(read, [*sorted(parts), f"{root}/etc/dpkg/dpkg.cfg"]))
    matching = [kind for kind, pattern in FILTER.findall(text) if fnmatch.fnmatchcase(path, pattern)]
    return matching[-1:] == ["exclude"]


def find_missing_programs(run: Callable, names: Iterable[str]) -> dict[str, list[str]]:
    """Return package -> the paths that a reinstallation would put back. Whole packages are left out."""
    root = os.environ.get("DPKG_ROOT", "")
    found: dict[str, list[str]] = {}
    for name in names:
        for path in UNDIVERTED.findall(run(["dpkg-query", "--listfiles", name])[1]):
            is_program = PROGRAM.search(path) and not path.startswith(NO_PROGRAMS)
            if is_program and not os.path.lexists(root + path) and not _is_excluded(path, root):
                found.setdefault(name, []).append(path)
    return found
