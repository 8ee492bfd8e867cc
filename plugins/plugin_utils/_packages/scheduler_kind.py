# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which kind of Aurora scheduler an inventory asks for."""

from __future__ import annotations

import fnmatch
import os
import tarfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_program import EMBEDDED, JAVA
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages import archives
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages.deb_control import BadPackage, package_of

# What the role installs with Aurora's own scheduler, and what the makers' package asks for besides.
JAVA_PACKAGES = ("default-jre-headless", "libjaxb-api-java", "adduser")


def _of_version(version: str) -> str:
    return EMBEDDED if "embedded" in version else JAVA


def _packages(source: Mapping[str, str], version: str) -> set[str]:
    """Return the kinds of the packages on the controller that a version with an asterisk may mean."""
    directory = Path(os.path.expanduser(source.get("directory") or "/dev/null"))
    found = set()
    for path in directory.glob("*.[Dd][Ee][Bb]") if directory.is_dir() else []:
        try:
            package = package_of(str(path))
        except (BadPackage, OSError):
            continue
        if package and package.name == "aurora-scheduler" and fnmatch.fnmatchcase(package.version, version):
            found.add(_of_version(package.version))
    return found


def _of_archive(url: object) -> str:
    """Return the kind in an archive on the controller; one from elsewhere is taken for Aurora's own, for nobody else packs one."""
    try:
        files = archives.held(os.path.expanduser(str(url))) if os.path.isfile(os.path.expanduser(str(url))) else None
    except (tarfile.TarError, EOFError, OSError):
        files = None
    return EMBEDDED if files is not None and not fnmatch.filter(files, "lib/*.jar") else JAVA


def scheduler_kind(
    method: str, version: str, source: object = None, java_home: str | None = "", archive: object = ""
) -> str:
    """Return the kind, see the filter of this name. A source that is no dictionary yet tells nothing."""
    if method == "archive":
        return _of_archive(archive)
    if java_home:
        return JAVA
    if method != "package":
        return ""
    if "embedded" in version or not set(version) & set("*?["):
        return _of_version(version)
    kinds = _packages(source, version) if isinstance(source, Mapping) else set()
    return kinds.pop() if len(kinds) == 1 else ""


def has_upstream_scheduler(variables: Mapping[str, Any], defaults: Mapping[str, Any]) -> bool:
    asked = ("install_method", "package_version", "package_source", "java_home", "archive_url")
    usual = {**defaults, "aurora_scheduler_package_source": variables.get("aurora_cluster_packages")}
    names = (f"aurora_scheduler_{name}" for name in asked)
    return scheduler_kind(*(variables.get(name, usual.get(name)) for name in names)) == JAVA
