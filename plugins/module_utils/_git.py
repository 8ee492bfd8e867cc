# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask git about the controller's files."""

from __future__ import annotations

import os
import subprocess


def find_repository(directory: str) -> str | None:
    """Return the real path of the work tree that a directory is in."""
    place = os.path.realpath(directory)
    while not os.path.lexists(os.path.join(place, ".git")):
        if place == "/":
            return None
        place = os.path.dirname(place)
    return place


def run_git(top: str, *arguments: str) -> str | None:
    """Return git's output, or None if git fails or is not installed.

    The repository may be somebody else's, so its settings must neither name another work tree nor start a program.
    """
    command = ["git", "-c", "core.fsmonitor=", f"--git-dir={top}/.git", f"--work-tree={top}", "--literal-pathspecs"]
    # A hook's variables name the hook's repository.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}
    try:
        done = subprocess.run([*command, *arguments], cwd=top, env=environment, capture_output=True, check=True)
    except (OSError, subprocess.CalledProcessError):
        return None
    return os.fsdecode(done.stdout)


def list_tracked(top: str) -> set[str]:
    """Return the absolute paths of the files that a repository and its submodules track."""
    names = run_git(top, "ls-files", "-z", "--recurse-submodules") or ""
    return {os.path.join(top, name) for name in names.split("\0") if name}
