# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Misspelt names of settings that ZooKeeper or systemd would pass over: the daemon starts, and the setting has no effect."""

from __future__ import annotations

import difflib
import functools
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.values import is_true
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import misspelt

# ZooKeeper hands names that it does not know to its plug-ins, so only a slip or two is taken for one. systemd reads no others at all.
PLUG_INS = "zookeeper_options"


@functools.cache
def meant(name: str, known: frozenset[str], others: bool = False) -> str:
    """Return the known name that somebody meant, whatever its letters' case; nothing for a known one and for one that is like no other.

    `others` says whether other names may have a meaning too.
    """
    if name in known:
        return ""
    spelt = {one.lower(): one for one in known}
    word = name.lower()
    close = [] if others else difflib.get_close_matches(word, spelt, n=1)
    found = word if word in spelt else misspelt(word, spelt) or (close[0] if close else "")
    return spelt.get(found, "")


def check_passed_over(hosts: Mapping[str, Mapping], groups: Mapping[str, list[str]], known: Any, problems: Any) -> None:
    for role in known.roles.values():
        for variable in role.options:
            names = next(
                (frozenset(names) for end, names in known.settings.items() if variable.endswith(end)), frozenset()
            )
            for host in groups.get(role.name, []) if names else ():
                options = hosts[host].get(variable)
                for name in options if isinstance(options, Mapping) else ():
                    if wanted := meant(str(name), names, variable == PLUG_INS):
                        more = " (put plugin settings in zookeeper_java_options as -Dzookeeper.NAME=VALUE)"
                        problems.add(
                            f"{variable}: {name} has no effect. Did you mean {wanted}?{more if variable == PLUG_INS else ''}",
                            host,
                        )


def check_reconfiguration(hosts: Mapping[str, Mapping], groups: Mapping[str, list[str]], problems: Any) -> None:
    """With this option a member writes its own zoo.cfg before it starts, which its unit does not let it, and takes the members out of it."""
    for host in groups.get("zookeeper", []):
        options = hosts[host].get("zookeeper_options")
        if isinstance(options, Mapping) and is_true(options.get("reconfigEnabled", False)):
            problems.add(
                "zookeeper_options: reconfigEnabled prevents ZooKeeper from starting, because the server would try to rewrite its own configuration. "
                "Remove the option, and use aurora.cluster.resize to add or remove members",
                host,
            )
