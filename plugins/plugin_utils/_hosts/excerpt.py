# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A hosts file without the entries that change nothing about whether it is as wanted: with thousands of machines, each file has thousands."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._hosts.blocks import OURS

WORD = re.compile(r"[\w.:-]+")


def _lines_with(text: str, word: str) -> Iterator[int]:
    """Yield where the lines begin that have a name, alone or with a domain, or an address."""
    at = text.find(word)
    while at >= 0:
        end = at + len(word)
        if text[at - 1] in "\t\n " and text[end] in ".\n ":
            yield text.rindex("\n", 0, at) + 1
        at = text.find(word, end)


def excerpt(seen: Mapping[str, Any], block: str, entries: str) -> tuple[Mapping[str, Any], str]:
    """Return what was seen of a hosts file, and the entries of its block, without those that nothing else in it speaks of.

    Both stay whole unless the block holds exactly these entries.
    """
    begin, end = (f"{OURS.replace('{mark}', mark)}{block}\n" for mark in ("BEGIN", "END"))
    before, found, after = f"{seen['content']}".partition(f"{begin}{entries}\n{end}")
    if not found:
        return seen, entries
    text = f"\n{entries.lower()}\n"
    others = " ".join([before, after, seen["hostname"], *(seen.get("addresses") or [])]).lower()
    # A machine is known by the first part of its name.
    words = {word if word[0].isdigit() or ":" in word else word.partition(".")[0] for word in WORD.findall(others)}
    kept = {1, *(line for word in words if word for line in _lines_with(text, word))}
    short = "\n".join(entries[line - 1 : text.index("\n", line) - 1] for line in sorted(kept))
    return {**seen, "content": f"{before}{begin}{short}\n{end}{after}"}, short
