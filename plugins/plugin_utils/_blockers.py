# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find what blocks a component on a machine: settings that would be lost, a missing program, or a conflicting service."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from pathlib import PurePath
from typing import Any

# The default content of the files that the start wrapper of Apache's Mesos packages reads, by file name.
PACKAGED = {"work_dir": "/var/lib/mesos", "quorum": "1", "zk": "zk://localhost:2181/mesos"}


def _line(content: object, path: str) -> str:
    """Return the line that component_facts reports for a file with this content."""
    return f"{hashlib.sha256(str(content).strip().encode()).hexdigest()}  {path}"


def lost_settings(component: str, wrapper: Mapping[str, Mapping[str, Any]], foreign: list[str]) -> str:
    """Return an error if there are custom settings for the start wrapper of Apache's packages, which the role's unit does not use.

    wrapper: path -> the variable that replaces the file, and its value. foreign: the files as component_facts returns them.
    Package defaults, and values that a variable repeats, can go. Anything else was set by hand and would be lost.
    """
    no_loss = {
        _line(content, path)
        for path, setting in wrapper.items()
        for content in (PACKAGED[PurePath(path).name], setting["value"])
    }
    lost = sorted({line.split("  ", 1)[1] for line in foreign if line not in no_loss})
    if not lost:
        return ""
    remedies = [
        f"{path}: set {wrapper[path]['variable']} to the value in this file."
        if path in wrapper
        else f"{path}: add an entry to {component}_options, with the file name as the key and the contents as the value."
        for path in lost
    ]
    return (
        "this role does not use the init wrapper from the Apache Mesos packages, so settings that only the wrapper reads would be lost. "
        f"{' '.join(remedies)} To discard these settings, remove the files or set {component}_wrapper_settings to ignore"
    )


def find_blockers(about: Mapping[str, Any], seen: Mapping[str, Any]) -> list[str]:
    """Return an error for each thing on the machine that the role's description of a component does not allow."""
    found = [need["error"] for need in about.get("needs", []) if need["name"] in (*seen["missing"], *seen["running"])]
    if about.get("wrapper") and (lost := lost_settings(about["component"], about["wrapper"], seen["foreign"])):
        found.append(lost)
    return found
