# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Archives on the controller: what they must hold for a role to find its programs, and those that aurora.cluster.build kept."""

from __future__ import annotations

import fnmatch
import functools
import json
import os
import tarfile

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS

INDEX = "builds.json"
ZSTANDARD = b"\x28\xb5\x2f\xfd"  # which Python cannot unpack and the machines can
# The beginning of a role's variables, what its archive must hold below the topmost directory, and the variable that names another place.
LAYOUTS = {prefix: files for component in COMPONENTS.values() for prefix, files in component.archives.items()}
# What is built, and the variables that take it.
PRODUCTS = {
    "aurora-scheduler": ["aurora_scheduler"],
    "aurora-executor": ["mesos_slave_executor"],
    "aurora-tools": ["devtools"],
    "mesos": ["mesos_master", "mesos_slave", "aurora_scheduler_mesos"],
}


@functools.cache
def held(path: str) -> frozenset[str] | None:
    """Return what an archive holds below its topmost directory, None where this computer cannot unpack it.

    Raises tarfile.TarError or EOFError for a file that is no tarball.
    """
    with open(path, "rb") as stream:
        if stream.read(len(ZSTANDARD)) == ZSTANDARD:
            return None
    with tarfile.open(path) as archive:
        return frozenset(name.partition("/")[2] for name in archive.getnames())


def layout_problem(path: str, prefixes: list[str], variables: dict) -> str:
    """Say what is wrong with an archive for roles with these variables, "" for nothing."""
    try:
        files = held(path)
    except (tarfile.TarError, EOFError, OSError) as error:
        return f"{path}, which is not a tarball ({error}): specify a valid tarball, or rebuild the archive"
    if files is None:
        return ""
    wanted = {file: variable for prefix in prefixes for file, variable in LAYOUTS.get(prefix, {}).items()}
    missing = {
        file: variable
        for file, variable in wanted.items()
        if variable not in variables
        and not any(fnmatch.filter(files, place) for place in (file, file.replace("sbin/", "bin/")))
    }
    if not missing:
        return ""
    names = [file.replace("[_.]", "_") for file in missing]
    places = [variable for variable in missing.values() if variable]
    return (
        f"{path}, which is missing {' and '.join(names)} under its top-level directory: rebuild the archive with all required files"
        f"{', or set ' + ' and '.join(places) if places else ''}"
    )


def builds(directory: str) -> dict[str, dict[str, str]]:
    """Return product to file and checksum of what was kept in a directory: nothing where the list was cut off, so that it is built anew."""
    path = os.path.join(os.path.expanduser(directory), INDEX)
    if not directory or not os.path.exists(path):
        return {}
    with open(path, encoding="utf-8") as stream:
        try:
            return dict(json.load(stream))
        except (TypeError, ValueError):
            return {}


def built(directory: str, product: str, part: str) -> str:
    """Return url or checksum of the archive of a product, "" where none was kept, or a release was chosen (tools/take_scheduler.sh)."""
    entry = builds(directory).get(product)
    if not entry or "file" not in entry:
        return ""
    return entry["checksum"] if part == "checksum" else os.path.join(os.path.expanduser(directory), entry["file"])


def product_of(prefix: str) -> str:
    """Return what the archive variables that begin so take, "" for what is not built."""
    return next((product for product, prefixes in PRODUCTS.items() if prefix in prefixes), "")
