# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What apt-get says that it would do, in the language C. Pure functions over its texts."""

from __future__ import annotations

import re
from collections.abc import Iterable

# "Inst libssl3 [3.0.15-1] (3.0.17-1 Debian:12.12/oldstable, Debian-Security:12/oldstable-security [amd64])"; a new package has no first version.
INSTALLS = re.compile(
    r"^Inst (?P<name>\S+) (?:\[(?P<old>[^\]]+)\] )?\((?P<new>\S+) ?(?P<origins>.*?) ?\[[^\]]*\]\)", re.MULTILINE
)
HELD = re.compile(r"^The following packages have been kept back:\n((?: +.*\n)+)", re.MULTILINE)
DOWNGRADED = re.compile(r"^The following packages will be DOWNGRADED:\n((?: +.*\n)+)", re.MULTILINE)
SIZE = r"([\d,.]+) ([kMGT]?B)"
UNITS = {"B": 1, "kB": 10**3, "MB": 10**6, "GB": 10**9, "TB": 10**12}


def updates(text: str) -> list[dict]:
    """Return name, old and new version of each package that would be installed, and whether it is for security. A new package has no old version."""
    return [
        {
            "name": found["name"],
            "old": found["old"] or "",
            "new": found["new"],
            "security": "security" in found["origins"].lower(),
        }
        for found in INSTALLS.finditer(text)
    ]


def held(text: str) -> list[str]:
    """Return the packages that have an update and would not get it."""
    found = HELD.search(text)
    return found[1].split() if found else []


def list_removed(text: str) -> list[str]:
    """Return the packages that would be removed."""
    return re.findall(r"^(?:Remv|Purg) (\S+)", text, re.MULTILINE)


def list_downgrades(text: str) -> list[dict]:
    """Return the updates that install an older version. Only a pin with a priority of 1000 or more causes them."""
    found = DOWNGRADED.search(text)
    return [update for update in updates(text) if found and update["name"] in found[1].split()]


def size(text: str, before: str) -> int:
    """Return the number of bytes behind some words."""
    found = re.search(f"{before} {SIZE}", text)
    return int(float(found[1].replace(",", "")) * UNITS[found[2]]) if found else 0


def needs(text: str) -> dict[str, int]:
    """Return how many bytes the updates need: to download them, and installed."""
    more = size(text, "After this operation,") if "additional disk space" in text else 0
    return {"download": size(text, "Need to get"), "installed": more}


def list_upgraded(text: str) -> list[str]:
    """Return the installed packages that would get another version."""
    return [update["name"] for update in updates(text) if update["old"]]


def list_security_archives(policy: str) -> set[str]:
    """Return the security archives in the output of `apt-cache policy`. Debian marks them by label and suite, and Ubuntu only by suite."""
    archives = re.findall(r"^ *-?\d+ (.+)\n +release (.*)", policy, re.MULTILINE)
    return {name.strip() for name, fields in archives if re.search(r"(?:^|,)[al]=[^,]*security", fields, re.IGNORECASE)}


def preferences(own: str, forbidden: Iterable[tuple[str, str]]) -> str:
    """Return apt's preferences: the forbidden (package, version), then those of the machine. The first pin of a version counts."""
    stanzas = [f"Package: {name}\nPin: version {version}\nPin-Priority: -1" for name, version in sorted(forbidden)]
    return "".join(f"{stanza}\n\n" for stanza in [*stanzas, own.strip()] if stanza)
