# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describe the entries of a block and their changes for the module's result."""

from __future__ import annotations

from collections.abc import Iterable

from ansible_collections.aurora.cluster.plugins.module_utils._hosts.lines import to_text
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.plan import BOM, Plan, Request, pairs_of

Pair = tuple  # address, name


def listed(pairs: Iterable[Pair]) -> list[dict]:
    found: dict[str, list[str]] = {}
    for address, name in dict.fromkeys(pairs):
        found.setdefault(address, []).append(name)
    return [{"address": address, "names": names} for address, names in found.items()]


def told(old: bytes, plan: Plan, request: Request) -> dict:
    """Return the entries of the block, and how they differ from the entries of the blocks that it replaces."""
    entries = [{"address": address, "names": [*names]} for address, names in request.entries]
    same = {"block": request.block, "entries": entries, "added": [], "removed": [], "kept": entries, "adopted": []}
    if plan.content == old:
        return same
    lines = (old[len(BOM) :] if old.startswith(BOM) else old).split(b"\n")
    inside = [index for block in plan.replaced for index in range(block.first, block.last + 1)]
    had = [(address, to_text(name)) for address, name in pairs_of(lines, inside)]
    wanted = [(address, name) for address, names in request.entries for name in names]
    before = set(had)
    there = {(address, name.lower()) for address, name in wanted}
    return {
        **same,
        "added": listed(pair for pair in wanted if (pair[0], pair[1].lower()) not in before),
        "removed": listed(pair for pair in had if pair not in there),
        "kept": listed(pair for pair in wanted if (pair[0], pair[1].lower()) in before),
        "adopted": [
            {"first_line": block.first + 1, "last_line": block.last + 1}
            for block in plan.replaced
            if block.name != request.block
        ],
    }
