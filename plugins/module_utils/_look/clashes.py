# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find where a daemon's wanted files and directories clash with the machine, before anything is written."""

from __future__ import annotations

import glob
import grp
import os
import pwd
import re
from collections.abc import Collection, Iterator, Mapping

from ansible_collections.aurora.cluster.plugins.module_utils._data_directories import find_their_data
from ansible_collections.aurora.cluster.plugins.module_utils._look.look import UNITS, Run, file_difference
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import has_our_header, has_our_name, read_text

DAEMONS_PACKAGES = re.compile("zookeeper|mesos|aurora")
BACKUPS = "*scheduler-backup-*"


def find_same_files(paths: list[str]) -> Iterator[str]:
    """Two spellings of a path, or a link, would let one file overwrite the other in every run."""
    spellings: dict[str, str] = {}
    for path in paths:
        first = spellings.setdefault(os.path.realpath(path), path)
        if first != path and os.path.realpath(path) != "/dev/null":
            yield f"{first} and {path} are the same file. Remove or correct the entry in the role's variable for files."


def _name_missing(rights: Mapping[str, str]) -> Iterator[str]:
    for kind, key, find in (("user", "owner", pwd.getpwnam), ("group", "group", grp.getgrnam)):
        name = str(rights.get(key, "root"))
        try:
            if not name.isdigit():
                find(name)
        except KeyError:
            yield f"{kind} {name}"


def find_missing_accounts(wanted: Mapping[str, Mapping[str, str]]) -> list[str]:
    """Name the owners and groups of a daemon's directories that do not exist. The role's installation creates them."""
    return [name for rights in wanted.values() if "sha256" not in rights for name in _name_missing(rights)]


def find_unknown_owners(wanted: Mapping[str, Mapping[str, str]], job_roles: Collection[str]) -> Iterator[str]:
    """Ask only if all packages are installed, because a package may create an account."""
    coming = {*find_missing_accounts(wanted), *(f"{kind} {name}" for name in job_roles for kind in ("user", "group"))}
    for path, rights in wanted.items():
        for name in _name_missing(rights):
            if name not in coming:
                yield f"{path} would belong to the {name}, which does not exist. Create it, or correct the name."


def find_locked_out(path: str, rights: Mapping[str, str], patterns: list[str]) -> Iterator[str]:
    """A run gives the daemon only the directory itself. patterns: those of the daemon's state."""
    user = rights["owner"]
    state = [file for pattern in patterns for file in glob.glob(os.path.join(glob.escape(path), pattern))]
    if state and all(file_difference(file, {"owner": user}) == "owner" for file in state):
        yield (
            f"The daemon would run as {user}, who does not own its data. Revert the variable for its user. Or create the user if it is missing, "
            f"stop the daemon, run `chown -R {user} {path}`, and try again."
        )


def find_taken(run: Run, path: str, own_paths: list[str], has_own_check: bool) -> Iterator[str]:
    """A directory of the system or of the user must keep its owner. has_own_check: the fact their_data covers the directory's content."""
    real = os.path.realpath(path)
    remedy = "and the daemon would become its owner. Use a new subdirectory."
    status, said, _errors = run(["dpkg-query", "--search", real])
    if status == 0:
        packages = said.rpartition(": ")[0].split(", ")
        if not all(map(DAEMONS_PACKAGES.search, packages)):
            yield f"{path} is a directory of the system, {remedy}"
        return
    own = [os.path.basename(one) for one in own_paths if os.path.realpath(os.path.dirname(one)) == real]
    is_in_use = any(glob.glob(os.path.join(glob.escape(real), name)) for name in (*map(glob.escape, own), BACKUPS))
    if not (has_own_check or is_in_use) and find_their_data(real, ()):
        yield f"{path} contains other files, {remedy}"


def list_clashes(
    run: Run, wanted: dict, daemon: dict, state: dict, is_deployed: bool, serves: bool = False
) -> list[str]:
    """Return an error for each clash of one daemon.

    wanted: path -> rights, with sha256 for a file. daemon: what look.daemon() has found. state: the option of component_facts.
    """
    files = [path for path, file in wanted.items() if "sha256" in file]
    found = [*find_same_files(files)]
    found += [f"{path} is a directory. Add the name of the file." for path in files if os.path.isdir(path)]
    # A unit that keeps crashing is active for a while after each start.
    has_started = daemon["active"] and (serves or not daemon.get("starting"))
    for path, rights in wanted.items():
        if path in files or rights.get("owner", "root") == "root":
            continue
        gets_new_owner = daemon["differs"].get(path) == "owner"
        is_state = os.path.realpath(path) in map(os.path.realpath, state["directories"])
        if gets_new_owner:
            found += find_taken(run, path, files, is_state)
        # A new machine with an old disk has no user yet. The installation usually gives the user the number that the data has.
        awaits_user = not is_deployed and any(_name_missing({"owner": rights["owner"]}))
        # If the user got another number, the directory is already the daemon's, but the daemon cannot start.
        if is_state and not awaits_user and (gets_new_owner or not has_started):
            found += find_locked_out(os.path.realpath(path), rights, state["patterns"])  # chown -R follows no link
    return found


def list_dropped_files(unit: str, wanted: Mapping[str, object]) -> list[str]:
    """Return the user's files that the deployed unit reads, and that the inventory no longer has."""
    listed = re.search(r" sha256sum (.*) >", read_text(f"{UNITS}/{unit}"))
    kept = {*map(os.path.realpath, wanted)}
    dropped = [path for path in (listed[1].split() if listed else []) if os.path.realpath(path) not in kept]
    return [path for path in dropped if os.path.exists(path) and not has_our_name(path) and not has_our_header(path)]
