# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find in the journal which daemons have run out of memory. systemd starts them again, so nothing else shows it."""

from __future__ import annotations

import json
import time
from collections.abc import Collection, Iterator
from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, UNIT_OF
from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import Run, show

PERIOD = 86400  # seconds
SEARCH = 5  # seconds for one search, which begins with the newest lines
TOGETHER = 5  # seconds between systemd's lines about one kill
# Java's own lines, and none that only quotes the error.
FULL_HEAP = (
    r'^(Caused by: |Exception in thread ".*" |Exception: |Terminating due to )?java\.lang\.OutOfMemoryError'
    r"(: Java heap space|: GC overhead| thrown from)"
)


class Entry(NamedTuple):
    time: float
    unit: str  # that a line of systemd is about
    text: str


def search_journal(run: Run, *words: str) -> list[Entry]:
    """Return the matching lines, the oldest first."""
    options = ["--reverse", "--output=json", "--output-fields=MESSAGE,UNIT", f"--since=-{PERIOD}s"]
    output = run(["timeout", str(SEARCH), "journalctl", *options, *words])[1]
    lines = [json.loads(line) for line in output.splitlines() if line.startswith("{") and line.endswith("}")]
    return [
        Entry(int(line["__REALTIME_TIMESTAMP"]) / 1e6, line.get("UNIT", ""), str(line.get("MESSAGE")))
        for line in reversed(lines)
    ]


def select_kills(entries: list[Entry]) -> Iterator[Entry]:
    """Yield systemd's lines that prove a kill for lack of memory. An agent's unit also has its tasks, and their kills do not count."""
    noticed: dict[str, float] = {}
    for entry in entries:
        if "killed by the OOM killer" in entry.text:
            noticed[entry.unit] = entry.time
        is_killed = "Main process exited, code=killed, status=9/KILL" in entry.text
        if "result 'oom-kill'" in entry.text or (is_killed and entry.time - noticed.get(entry.unit, 0) < TOGETHER):
            yield entry


def find_out_of_memory(run: Run, units: Collection[str]) -> dict[str, dict[str, str | int]]:
    """Return unit -> cause and age in seconds of its last lack of memory. A start on purpose ends the matter.

    units: those of the machine, without their suffix.
    """
    notes = search_journal(run, "--lines=5000", "_PID=1", *(f"UNIT={unit}" for unit in UNIT_OF))
    events = [(entry.time, entry.unit, "kernel") for entry in select_kills(notes)]
    for unit in (card.units[0] for card in COMPONENTS.values() if card.heap):
        if unit.removesuffix(".service") in units:
            lines = search_journal(run, "--lines=1", f"--grep={FULL_HEAP}", f"_SYSTEMD_UNIT={unit}")
            events += [(entry.time, unit, "heap") for entry in lines]
    found: dict[str, dict[str, str | int]] = {}
    for unit, (moment, cause) in {unit: (moment, cause) for moment, unit, cause in sorted(events)}.items():
        state, age = show(run, unit), time.time() - moment
        if not state.active or state.restarts or age < state.age:
            found[unit] = {"cause": cause, "age": int(age)}
    return found
