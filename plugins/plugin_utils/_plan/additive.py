# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The changes that an agent allows without becoming a new agent, under Mesos' reconfiguration policy `additive` (its src/slave/compatibility.cpp)."""

from __future__ import annotations

import re


def read_pairs(text: str) -> dict[str, str]:
    """Read Mesos' 'cpus:4;mem:1024'."""
    pairs = (pair.partition(":")[::2] for pair in text.split(";") if pair.strip())
    return {name.strip(): value.strip() for name, value in pairs}


def _numbers(ranges: str) -> list[tuple[int, int]]:
    """Return first and last of each range in "[31000-31005, 31006-31007]". Adjacent ranges are merged."""
    found: list[tuple[int, int]] = []
    for first, last in sorted((int(first), int(last)) for first, last in re.findall(r"(\d+)\s*-\s*(\d+)", ranges)):
        if found and first <= found[-1][1] + 1:
            found[-1] = (found[-1][0], max(last, found[-1][1]))
        else:
            found.append((first, last))
    return found


def keeps_value(before: str, after: str, scalars_grow: bool) -> bool:
    """Return whether the new value includes all of the old value."""
    if before[:1] == after[:1] == "[":
        return all(
            any(first <= old_first and old_last <= last for first, last in _numbers(after))
            for old_first, old_last in _numbers(before)
        )
    if before[:1] == after[:1] == "{":
        old, new = (set(re.findall(r"[^{},\s]+", text)) for text in (before, after))
        return old <= new
    try:
        return float(after) == float(before) or (scalars_grow and float(after) > float(before))
    except ValueError:
        return after == before


def only_grows(deployed: str, wanted: str, setting: str = "resources") -> bool:
    """Return whether an agent can keep its identity with other resources or attributes. A numeric resource may grow; a numeric attribute may not."""
    before, after = read_pairs(deployed), read_pairs(wanted)
    kept = all(
        name in after and keeps_value(value, after[name], setting == "resources") for name, value in before.items()
    )
    # Without resources in its settings, an agent uses all resources of its machine.
    return kept and (bool(before) or not after or setting != "resources")


def growing(seen: dict) -> list[str]:
    """Describe what grows on an agent while its tasks keep running. The text is the same for all agents on which the same items grow."""
    found = []
    for item in seen["wanted"].get("identity", []) if seen["settings"] is not None else []:
        name, wanted = item["setting"], str(item["value"])
        deployed = seen["settings"].get(name) or ""
        if item.get("additive") and only_grows(deployed, wanted, name) and not only_grows(wanted, deployed, name):
            before = read_pairs(deployed)
            more = sorted(pair for pair, value in read_pairs(wanted).items() if before.get(pair) != value)
            found.append(
                f"{item.get('what', name)} will be extended ({', '.join(more)}) while the agent's tasks keep running"
            )
    return found
