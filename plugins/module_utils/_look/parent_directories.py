# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parent directories of the components' directories, such as /var/lib/mesos above those of a master and an agent.

They belong to root and are open to all, because other users may have files below them. Releases up to 0.2 gave them the owner and mode of
the component's directory. As a result, tasks could not reach their sandbox below a parent that a master had created.
"""

from __future__ import annotations

import os
import stat
from collections.abc import Iterable, Mapping

from ansible_collections.aurora.cluster.plugins.module_utils._look.look import Run, file_difference

OPEN = {"owner": "root", "group": "root", "mode": "0755"}
Rights = Mapping[str, str]


def on_the_way(path: str) -> list[str]:
    """Return the parent directories of a path, the outermost first, with links replaced by their targets."""
    own = os.path.realpath(path)
    places, found = {own}, set()
    place = os.path.abspath(path)
    while place != "/":
        place = os.path.dirname(place)
        places.add(os.path.realpath(place))
    for place in places:
        while place != "/":
            found.add(place)
            place = os.path.dirname(place)
    return sorted(found - {own})


def _leads_only_to(place: str, ours: Iterable[str]) -> bool:
    """Return whether a directory contains only the given paths or their parent directories."""
    below = f"{place.rstrip('/')}/"
    steps = {path[len(below) :].partition("/")[0] for path in ours if path.startswith(below)}
    return set(os.listdir(place)) <= steps


def left_wrong(run: Run, directories: Mapping[str, Rights], others: Mapping[str, Rights]) -> list[str]:
    """Return the parents of a component's directories that still have the owner and mode that a former release gave them.

    others: the directories of other components that the machine has, or had.
    A directory made by hand is recognized because its owner and mode match no component's. A directory of root could still be made by hand,
    so it counts only if it contains nothing else. The collection never created a mount point or a package's directory.
    """
    ours = {os.path.realpath(path) for path in [*directories, *others]}
    given = [rights for rights in [*directories.values(), *others.values()] if rights != OPEN]
    return [
        place
        for place in dict.fromkeys(way for path in directories for way in on_the_way(path))
        if os.path.isdir(place)
        and place not in ours
        and any(
            file_difference(place, rights) == "" and (rights["owner"] != "root" or _leads_only_to(place, ours))
            for rights in given
        )
        and not os.path.ismount(place)
        and run(["dpkg-query", "--search", place])[0] != 0
    ]


def cut_off(path: str, mended: Iterable[str]) -> list[str]:
    """Return a message for each parent directory that keeps tasks from their sandboxes below a path.

    Directories that the run repairs are skipped. The rest belong to the operator, and are not changed.
    """
    closed = [place for place in on_the_way(path) if os.path.isdir(place) and not os.stat(place).st_mode & stat.S_IXOTH]
    return [
        f"Tasks cannot access their files in {path} by absolute path because {place} is not world-executable. Run chmod o+x {place} on the machine"
        for place in closed
        if place not in mended
    ]
