# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find settings of a daemon that are missing, but that a run needs before it changes anything. Each message includes the fix."""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._look import look

# For each file format: how a setting is written, and which program reads it.
WRITTEN = {
    "mesos": ("MESOS_{0}", "systemd", ""),
    "flags": ("-{0}", "the scheduler", " in AURORA_FLAGS"),
    "properties": ("{0}", "ZooKeeper", ""),
}


def unsaid(path: str, form: str, name: str, meaning: str, value: str) -> str:
    """Return a message that a settings file lacks a required setting, with the fix. value: a description of the value to write."""
    written, reader, place = WRITTEN[form]
    written = written.format(name.upper() if form == "mesos" else name)
    with open(path, "rb") as stream:
        lines = [str(number) for number, line in enumerate(stream, 1) if written.encode() in line]
    odd = f" The setting appears on line {lines[-1]}, but in a form that is ignored." if lines else ""
    return f"{path} does not specify {meaning}: {reader} cannot find {written} in it.{odd} Set {written}{place} to {value} and try again."


# Settings that only a secured daemon has, as the roles write them.
SECURED = ["credentials", "credential", "framework_authentication_file", "DigestAuthenticationProvider.superDigest"]


def lost_mark(params: dict, settings: dict) -> list[str]:
    """Return a message if the comment that records the cluster's security is missing. Without it, the daemon would seem to be unsecured."""
    wanted = [item["value"] for item in params["wanted"].get("identity", []) if item["setting"] == "security"]
    if settings.get("security") != "" or not any(wanted):
        return []
    path, form = params["settings"]["path"], params["settings"]["form"]
    found = look.settings(path, form, SECURED) or {}
    if not found[SECURED[-1]] and not [text for text in found.values() if text.startswith("/etc/aurora-cluster/")]:
        return []
    return [
        f"{path} is missing the comment that records how the cluster is secured. Copy the comment from the settings file of another daemon in the cluster "
        f"and try again. For the secrets in this inventory, the comment is: # Security: {wanted[0]}"
    ]


def left_unsaid(params: dict, settings: dict) -> list[str]:
    """Return a message for each missing setting that is needed to determine the daemon's state. Only the first directory has no default."""
    path, form = params["settings"]["path"], params["settings"]["form"]
    found = lost_mark(params, settings)
    for name in (params["state"] or {"settings": []})["settings"][:1]:
        if settings.get(name) == "":
            anew = " and ".join(params["state"]["directories"][:1])
            value = f"the directory that holds the daemon's data (or {anew} if the daemon has never stored data)"
            found.append(unsaid(path, form, name, "the data directory", value))
    name = COMPONENTS[params["component"]].quorum_setting
    number = settings.get(name)
    # Aurora's quorum defaults to 1. A master has that default only without ZooKeeper.
    if number == "" and form == "mesos" and settings.get("zk"):
        found.append(unsaid(path, form, name, "the quorum size", "the same value as on the other masters"))
    elif number and not re.fullmatch("[0-9]+", number):
        found.append(f"{path}: {name} must be a number, got {number!r}. Fix the value and try again.")
    return found


def without_settings(params: dict, seen: dict) -> list[str]:
    """Report a unit whose settings file is missing and whose data is not in the wanted place. The daemon would start with an empty data directory."""
    unit = params["daemons"][0]["unit"] if params["daemons"] else ""
    known = seen["settings"] is not None or seen["problems"] or seen["state"]
    if known or unit not in seen["units"] or not (params["settings"] and params["state"]):
        return []
    path = params["settings"]["path"]
    return [
        f"{path} is missing, but {unit} still exists, so the daemon's data directory is unknown. Restore the file, or at least the data directory "
        f"setting. To start with no data instead, also remove {look.UNITS}/{unit}. Then try again."
    ]
