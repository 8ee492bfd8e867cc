# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parent directories of the components' directories, such as /var/lib/mesos above those of a master and an agent.

They belong to root and are open to all, because other users may have files below them.
"""

from __future__ import annotations

import os
import stat

OPEN = {"owner": "root", "group": "root", "mode": "0755"}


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


def cut_off(path: str) -> list[str]:
    """Return a message for each parent directory that keeps tasks from their sandboxes below a path. It is the operator's, so no run changes it."""
    closed = [place for place in on_the_way(path) if os.path.isdir(place) and not os.stat(place).st_mode & stat.S_IXOTH]
    return [
        f"Tasks cannot access their files in {path} by absolute path because {place} is not world-executable. Run chmod o+x {place} on the machine"
        for place in closed
    ]
