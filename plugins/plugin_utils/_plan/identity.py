# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the changes of settings that an ordinary run must not change on a member with state. Pure, like the rest of the plan."""

from __future__ import annotations

import json
import os
import re

from ansible_collections.aurora.cluster.plugins.module_utils._logins import remove_logins
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.additive import only_grows
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.difference import programs
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hand_edits import is_hand_edit


def _path_of(url: str) -> str:
    return re.sub(r"^zk://[^/]*", "", url)


def _servers_of(url: str) -> set[str]:
    """Return host:port of each ZooKeeper server in a list or in a zk:// URL."""
    return set(re.sub(r"^zk://|/.*$", "", remove_logins(url)).split(","))


def only_ports_change(deployed: set[str], wanted: set[str]) -> bool:
    """Return whether servers stay on their machines but all ports change. No old address answers any more once the first server has changed."""
    machines = [{server.rpartition(":")[0] for server in servers} for servers in (deployed, wanted)]
    return not deployed & wanted and not machines[0].isdisjoint(machines[1])


def _agree(deployed: str, wanted: str) -> bool:
    """Return whether two texts like "1=2888:3888 2=2888:3888" have the same value for each name that they share."""
    before, after = (dict(word.split("=", 1) for word in text.split()) for text in (deployed, wanted))
    return all(before[name] == after[name] for name in before.keys() & after.keys())


def _tidy(text: str) -> object:
    """Return a value for comparison: a normalized path, parsed JSON, or other text unchanged."""
    if text[:1] == "/":
        return os.path.normpath(text)
    try:
        return json.loads(text) if text[:1] == "{" else text
    except ValueError:
        return text


def means_the_same(item: dict, deployed: str, wanted: str) -> bool:
    """Return whether two values of a setting differ only in notation: 1 and 1.0 CPU, or a path with and without a trailing slash."""
    if "additive" in item:
        return all(only_grows(*both) for both in ((deployed, wanted), (wanted, deployed)))
    return _tidy(deployed) == _tidy(wanted)


def _new_content(seen: dict, value: str) -> bool:
    """Return whether a setting names a file (file://…) whose content the role is about to change."""
    return any(daemon["differs"].get(value[7:]) == "content" for daemon in seen["daemons"].values())


def changed_identity(seen: dict, running: bool, operation: str) -> tuple[list[str], list[str]]:
    """Return two lists for a member that has state: refusals for settings that this run must not change, and descriptions of allowed changes.

    running: whether any member of the ensemble runs; some settings may change while all members are down.
    operation: the current operation; a setting may name the operation that is allowed to change it.
    """
    if seen["settings"] is None or seen["state"] is False:
        return [], []
    found, allowed = [], []
    for item in seen["wanted"].get("identity", []):
        name = item["setting"]
        # The member's id and the kind of scheduler are not part of the settings.
        known = seen if name in ("member", "kind") else seen["settings"]
        none = item.get("none", "(none)")
        deployed = known.get(name) or ("" if known is seen else str(item.get("default", "")))
        wanted = str(item["value"])
        if wanted.startswith("file://") and _new_content(seen, wanted):
            wanted += " with different content"
        if item.get("part") == "path":
            deployed, wanted = _path_of(deployed), _path_of(wanted)
        elif item.get("part") == "servers":
            before, after = _servers_of(deployed), _servers_of(wanted)
            if not only_ports_change(before, after):
                continue
            deployed, wanted = ",".join(sorted(before)), ",".join(sorted(after))
        elif item.get("part") == "words":
            deployed, wanted = " ".join(sorted(deployed.split())), " ".join(sorted(wanted.split()))
        elif item.get("part") == "common" and _agree(deployed, wanted):
            continue
        if means_the_same(item, deployed, wanted) or (name == "member" and "" in (deployed, wanted)):
            continue
        if (item.get("additive") and only_grows(deployed, wanted, name)) or (item.get("while_down") and not running):
            continue
        if name == "kind" and item["program"] == seen["program"] and not any(programs(seen)):
            continue  # the same program is already installed
        if (item.get("while_unset") and not deployed) or is_hand_edit(seen, item):
            continue
        if operation and item.get("operation") == operation:
            allowed.append(f"{item.get('what', name)} from {deployed or none} to {wanted or none}")
            continue
        found.append(
            f"{item['variable']} would change {item.get('what', name)} from {deployed or none} to {wanted or none}. "
            f"{item['stake']} {item['change']}"
        )
    return found, allowed
