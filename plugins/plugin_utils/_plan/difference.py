# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describe how a component's programs, files and units on one machine differ from the wanted state. Pure, like the rest of the plan."""

from __future__ import annotations

import fnmatch
import os
import re

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, HELD_PORTS, HELPERS
from ansible_collections.aurora.cluster.plugins.module_utils._job_roles import DIRECTORY as JOB_ROLES
from ansible_collections.aurora.cluster.plugins.module_utils._look.log_members import MEMBERS
from ansible_collections.aurora.cluster.plugins.module_utils._look.znodes import TLS_FILE
from ansible_collections.aurora.cluster.plugins.module_utils._look.zookeeper_tls import FRONT
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.mounts import get_mounts

RIGHTS = ("owner", "mode")  # differences that do not affect a running daemon
# A change of these files restarts nothing and can lock nobody out.
HARMLESS = {
    MEMBERS,
    "/etc/aurora-cluster/aurora-executor-routes.json",
    "/etc/aurora-cluster/aurora-executor-stop-delay",
    "/etc/needrestart/conf.d/aurora-cluster.conf",
    *map(HELD_PORTS.format, COMPONENTS),
    TLS_FILE,
}


def _version_of(archive: str) -> str:
    """Return the version in an archive's name: 0.22.0 of aurora-scheduler-0.22.0.tar."""
    return "".join(re.findall(r"-(\d+(?:\.\d+)+)", archive)[:1])


def archive_version(digits: str, archive: str) -> str:
    """Return the version in an archive's name, or else the digits of its checksum. The digits do not show which archive is newer."""
    return _version_of(archive) or digits


def programs(seen: dict) -> tuple[list[str], list[str]]:
    """Return the missing programs, and the version changes of installed programs ("mesos 1.10.1 to 1.11.0")."""
    missing, changes = [], []
    for wanted in seen["wanted"].get("programs", []):
        if "directory" in wanted:
            directory = wanted["directory"]
            name, present, version = (
                os.path.basename(directory),
                seen["archives"][directory],
                wanted["checksum"][-64:][:12].lower(),
            )
            before = archive_version(present, seen.get("archive_names", {}).get(directory, ""))
            after = archive_version(version, wanted.get("file", ""))
            if before == after:  # two builds of one version
                before, after = present, version
        else:
            name, present, version = wanted["name"], seen["packages"].get(wanted["name"], ""), wanted.get("version", "")
            before, after = present, version
        if not present:
            missing.append(f"{name} {after}".rstrip("* "))
        elif version and not fnmatch.fnmatchcase(present, version):
            changes.append(f"{name} {before} to {after}")
    return list(dict.fromkeys(missing)), list(dict.fromkeys(changes))  # several daemons may want the same program


def release(version: str) -> list[int]:
    """Return the numbers of a release: [0, 22, 0] of 1:0.22.0+embedded10."""
    return [int(number) for number in re.findall(r"\d+", re.split(r"[+~-]", version.rpartition(":")[2])[0])]


def unreadable(component: str, seen: dict) -> str:
    """Return a message if the wanted version of Aurora cannot read the existing data, according to upstream's release notes."""
    if component != "aurora_scheduler" or seen["state"] is False:
        return ""
    own = next(iter(seen["wanted"].get("programs", [])), {})
    name, variable = own.get("name"), "aurora_scheduler_package_version"
    present, wanted = seen["packages"].get(name, ""), own.get("version", "")
    if "file" in own:
        name, variable = "the scheduler", "aurora_scheduler_archive_url"
        present, wanted = map(_version_of, (seen["archive_names"][own["directory"]], own["file"]))
    before, after = release(present), release(wanted)
    if not before or not after or fnmatch.fnmatchcase(present, wanted):
        return ""
    if re.match(r"(0\.)?[^.]*[*?\[]", wanted.rpartition(":")[2]):
        return (
            f"aurora_scheduler_package_version ({wanted}) may match a version that cannot read data written by {present}. "
            "Specify the major and minor version, such as 0.22.*"
        )
    if before >= [0, 21] > after:
        remedy = (
            "Use 0.21 or later. To downgrade anyway, take all hosts out of maintenance (aurora_admin host_activate), take a snapshot (aurora_admin "
            "scheduler_snapshot), stop all schedulers, install the old version on them manually, and run this again."
        )
    elif before < [0, 19] and after >= [0, 20]:
        remedy = "Upgrade to 0.19 first and take a snapshot with that version (aurora_admin scheduler_snapshot)."
    else:
        return ""
    return f"{variable} would change {name} from {present} to {wanted}, which cannot read the existing data. {remedy}"


def differences(seen: dict) -> list[str]:
    """Describe the files and units that differ from the wanted state, so that the daemon has to be updated."""
    found = []
    for unit, daemon in seen["daemons"].items():
        changed = [
            # Show the full path for owner and mode, because several directories may have the same name.
            f"{path if how in RIGHTS else os.path.basename(path)} ({how})"
            if how != "content"
            else os.path.basename(path)
            for path, how in daemon["differs"].items()
        ]
        if changed:
            found.append(f"changed: {', '.join(sorted(changed))}")
        if daemon["unread"]:
            found.append(f"{unit} {daemon['unread']}")
        if daemon.get("hangs"):
            found.append(f"{unit} {daemon['hangs']}")
        if daemon["unmasked"]:
            found.append(f"to be masked: {', '.join(daemon['unmasked'])}")
    found += [f"{unit} is no longer needed" for unit in seen["unwanted"]]
    if files := [os.path.basename(path) for path in seen["differs"] if not path.startswith(f"{JOB_ROLES}/")]:
        found.append(f"changed: {', '.join(sorted(files))}")
    if change := get_mounts(seen).change:
        found.append(change)
    if seen.get("left_policy"):
        found.append("will remove the policy-rc.d of an interrupted installation")
    return found + seen.get("job_roles", {}).get("changes", [])


def _without_front(seen: dict) -> dict:
    """ZooKeeper keeps its vote, and its clients keep their sessions, while the TLS in front of it changes."""
    daemons = {unit: daemon for unit, daemon in seen["daemons"].items() if unit != FRONT}
    return {**seen, "daemons": daemons, "unwanted": [unit for unit in seen["unwanted"] if unit != FRONT]}


def runs_on(seen: dict) -> bool:
    """Return whether all differences can be fixed without a restart: owners, modes, and the machine's own files, which no daemon reads."""
    seen = _without_front(seen)
    daemons = list(seen["daemons"].values())
    found = {how for daemon in daemons for how in daemon["differs"].values()}
    return found <= {*RIGHTS} and not (
        seen["unwanted"] or any(daemon["unread"] or daemon["unmasked"] or daemon.get("hangs") for daemon in daemons)
    )


def is_harmless(seen: dict) -> bool:
    """Return whether only such files differ that need no canary."""
    return set(seen["differs"]) <= HARMLESS and not differences(
        {**_without_front(seen), "differs": {}, "mounts": {}, "left_policy": False}
    )


def is_running(seen: dict) -> bool:
    return any(daemon["active"] for unit, daemon in seen["daemons"].items() if unit not in HELPERS)


def down(seen: dict) -> list[str]:
    """Describe the units that are down, have just been restarted by systemd, or would not start at boot."""
    found = []
    for unit, daemon in seen["daemons"].items():
        if not daemon["active"]:
            found.append(f"{unit} is down")
        elif daemon.get("just_restarted"):
            found.append(f"{unit} recently exited and was restarted by systemd")
        elif not daemon["enabled"]:
            found.append(f"{unit} is not enabled at boot")
    return found
