# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create, write and delete single paths for the module component_files. The caller has checked that they are the collection's."""

from __future__ import annotations

import contextlib
import errno
import os
import re
import shutil

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._durable import sync_directory, write_file
from ansible_collections.aurora.cluster.plugins.module_utils._look.parent_directories import OPEN

# A unit's drop-in directory, and the components' own directories.
EMPTIED = re.compile(r"\.service\.d$|/(etc|usr/local/lib)/cluster-[a-z]+(/|$)")


def make_directories(path: str) -> None:
    """Make a directory and those on the way to it, as root's and open to all, whatever the umask and the directory above say."""
    missing = [path]
    while not os.path.lexists(missing[-1]):
        missing.append(os.path.dirname(missing[-1]))
    there = missing.pop()
    if not os.path.isdir(there):
        what = f"a broken symbolic link to {os.readlink(there)}" if os.path.islink(there) else "not a directory"
        raise NotADirectoryError(errno.ENOTDIR, f"{there} is {what}")
    for place in reversed(missing):
        os.mkdir(place)
        os.chown(place, os.geteuid(), os.getegid())
        os.chmod(place, int(OPEN["mode"], 8))


def follow_link(path: str) -> str:
    """Return the directory that a link leads to, such as another disk. Its owner and mode count, not those of the link."""
    target = os.path.realpath(path)
    parent = os.stat(os.path.dirname(path))
    # Otherwise, a daemon's user could get any directory by making a link to it.
    if parent.st_uid != os.geteuid() or parent.st_mode & 0o002:
        raise PermissionError(
            errno.EPERM,
            f"it is a link in a directory that another user can change. Use {target} in the inventory instead",
        )
    return target


def bring(module: AnsibleModule, path: str, file: dict, difference: str) -> None:
    """Make a directory, or write a file; a new file has its owner and mode from the first moment."""
    wanted = {name: file[name] for name in ("owner", "group", "mode")}

    def own(place: str) -> None:
        module.set_fs_attributes_if_different(module.load_file_common_arguments(wanted, path=place), False)

    if not os.path.exists(path):
        make_directories(os.path.dirname(path) if "content" in file else path.rstrip("/"))
    linked = os.path.islink(path.rstrip("/"))
    if linked and "content" not in file:
        path = follow_link(path.rstrip("/"))
    # A link in the place of a file is replaced, because the file that it leads to is not the collection's.
    if "content" in file and (linked or difference in ("content", "missing")):
        write_file(path, file["content"], prepare=own)
    own(path)


def delete(module: AnsibleModule, paths: list[str]) -> list[str]:
    """Delete files and directories, and return the paths that existed. A directory of EMPTIED is deleted with its last file."""
    there = [path for path in dict.fromkeys(paths) if os.path.lexists(path)]
    for path in there if not module.check_mode else []:
        if os.path.isdir(path) and not os.path.islink(path):
            shutil.rmtree(path)
        elif os.path.lexists(path):  # another spelling of the path may have come first
            os.unlink(path)
        sync_directory(os.path.dirname(path.rstrip("/")))
        with contextlib.suppress(OSError):  # the directory holds other files, which may be the user's
            while EMPTIED.search(path := os.path.dirname(path)):
                os.rmdir(path)
    return there
