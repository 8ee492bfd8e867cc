# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell a hand edit of an agent's settings from a change of the inventory, by the agent's checkpoint. Pure, like the rest of the plan."""

from __future__ import annotations

import re

from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.additive import keeps_value, read_pairs

# What an agent takes if its settings leave a resource out.
MEASURED, DEFAULT_PORTS = ("cpus", "mem", "disk"), "[31000-32000]"
AMOUNT = re.compile(r"[\d.]+|\[[\d\s,-]*\]|\{.*\}")


def _complete_resources(given: dict[str, str], registered: dict[str, str], role: str) -> dict[str, str]:
    """Return the resources with which an agent would start, if its machine has kept its size."""
    named = {name.partition("(")[0] for name in given}
    defaults = {name: registered.get(f"{name}({role})", "0") for name in MEASURED} | {"ports": DEFAULT_PORTS}
    whole = {name: value for name, value in defaults.items() if name not in named} | given
    return {name if "(" in name else f"{name}({role})": value for name, value in whole.items() if value != "0"}


def _can_start(seen: dict, item: dict, value: str) -> bool | None:
    """Return whether the checkpoint allows a value of an identity's item; None if the checkpoint does not tell."""
    name = item["setting"].removeprefix("advertise_")
    registered = (seen.get("registration") or {}).get(name)
    if registered is None or value.startswith(("file://", "[")):
        return None
    if isinstance(registered, str):
        return value == registered
    given = read_pairs(value)
    if not all(map(AMOUNT.fullmatch if name == "resources" else bool, given.values())):
        return False
    if name == "resources":
        given = _complete_resources(given, registered, seen["settings"].get("default_role") or "*")

    def keeps_all(before: dict[str, str], after: dict[str, str]) -> bool:
        return all(key in after and keeps_value(before[key], after[key], name == "resources") for key in before)

    return keeps_all(registered, given) and (bool(item.get("additive")) or keeps_all(given, registered))


def is_hand_edit(seen: dict, item: dict) -> bool:
    """Return whether an agent cannot start with its deployed setting, but can with the inventory's value."""
    deployed = seen["settings"].get(item["setting"]) or str(item.get("default", ""))
    return _can_start(seen, item, deployed) is False and _can_start(seen, item, str(item["value"])) is True


def describe_hand_edits(seen: dict) -> list[str]:
    items = seen["wanted"].get("identity", []) if seen.get("registration") else []
    names = [item["setting"] for item in items if is_hand_edit(seen, item)]
    return [f"the agent cannot start with the edited {', '.join(names)} in its settings file"] if names else []
