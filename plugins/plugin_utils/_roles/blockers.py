# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find what blocks a component on a machine: settings that would be lost, a missing program, a conflicting service, or a certificate that is not valid now."""

from __future__ import annotations

import datetime
import hashlib
import re
from collections.abc import Iterator, Mapping
from pathlib import PurePath
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look.certificates import is_certificate_file
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import certificates

# The default content of the files that the start wrapper of Apache's Mesos packages reads, by file name.
PACKAGED = {"work_dir": "/var/lib/mesos", "quorum": "1", "zk": "zk://localhost:2181/mesos"}
# Settings of a unit that systemd collects from several lines, and that a daemon cannot do without.
OWN_LINES = ("EnvironmentFile", "ExecReload", "ExecStartPre")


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


def _find_bad_files(about: Mapping[str, Any], daemon: Mapping[str, Any]) -> Iterator[str]:
    role, unit = about["component"], f"/etc/systemd/system/{daemon['unit']}"
    state = about.get("state", {})
    own = [about.get("settings", {}).get("path", unit), daemon["environment_file"], unit]
    own += [f"{directory}/{state['member']}" for directory in state.get("directories", []) if state.get("member")]
    for path in map(str, daemon.get("user_files") or {}):
        if path.endswith("/"):
            yield f"{role}_files: {path} is a directory: add the name of the file"
        elif PurePath(path) in map(PurePath, own):
            yield f"{role}_files must not replace {path}, which the role writes: use its variables, or {role}_options"


def _find_bad_unit_options(role: str, daemon: Mapping[str, Any]) -> Iterator[str]:
    for name, value in (daemon.get("service_section") or {}).items():
        lines = [*map(str, value if isinstance(value, list) else [value])]
        if name in OWN_LINES and "" in lines:
            yield f"{role}_unit_options: an empty {name} would erase the role's own lines: remove it"
        for key in re.findall(r"""(?:^|\s)["']?(\w+)=""", " ".join(lines)) if name == "Environment" else []:
            if key in daemon["environment"]:  # systemd prefers the environment file
                yield f"{role}_unit_options: the role's own {key} overrides that of Environment: use the role's variables"


def list_replaced_settings(about: Mapping[str, Any]) -> list[str]:
    """Return an error for each file or unit option of the user that collides with the daemon's settings, such as its data directory."""
    found: list[str] = []
    for daemon in about.get("daemons", []):
        found += [*_find_bad_files(about, daemon), *_find_bad_unit_options(about["component"], daemon)]
    return found


def find_blockers(about: Mapping[str, Any], seen: Mapping[str, Any]) -> list[str]:
    """Return an error for each thing on the machine that the role's description of a component does not allow."""
    found = list(about.get("errors", []))
    found += [need["error"] for need in about.get("needs", []) if need["name"] in seen["missing"]]
    if about.get("wrapper") and (lost := lost_settings(about["component"], about["wrapper"], seen["foreign"])):
        found.append(lost)
    return found


def _describe_invalid_time(content: object, now: datetime.datetime, replaces: bool) -> str:
    """An expired certificate that replaces nothing must not block the repair of a machine."""
    try:
        certificate = certificates.certificates(str(content).encode(errors="surrogateescape"))[0]
    except ValueError:  # a file that the user brought may hold only a key
        return ""
    if replaces and certificate.not_valid_after_utc < now:
        return f"expired on {certificate.not_valid_after_utc:%F}"
    return certificates.describe_early(certificate, now)


def find_untimely_certificates(
    files: Mapping[str, Mapping[str, Any]], seen: Mapping[str, Any], clock_offset: float
) -> list[str]:
    """Return an error for each certificate that a run would write, and that is not valid on the machine's clock.

    files: those of the component's daemons. clock_offset: seconds that the machine is ahead of the controller.
    """
    now = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=clock_offset)
    found = {}
    for daemon in seen["daemons"].values():
        for path, difference in daemon["differs"].items():
            if difference not in ("content", "missing") or not is_certificate_file(path):
                continue
            # On a running balancer, a further certificate takes its name from the default certificate.
            replaces = difference == "content" or daemon["active"]
            if invalid := _describe_invalid_time(files[path]["content"], now, replaces):
                found[path] = (
                    f"the new certificate for {path} {invalid}, and the machine's clock shows {now:%F %R} UTC: "
                    "provide a certificate that is valid now, or correct the clocks of the controller and the machine"
                )
    return list(found.values())
