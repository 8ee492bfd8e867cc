# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the units on the local machine run and listen."""

from __future__ import annotations

import os
import time
from collections.abc import Iterable

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, HELPERS, PORTLESS
from ansible_collections.aurora.cluster.plugins.module_utils._listening import listening
from ansible_collections.aurora.cluster.plugins.module_utils._look import look
from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import Run, log, looping, remedy, show

PAUSE = 0.5
# The collection's settings for a unit that a package ships.
DROP_IN = "aurora-cluster.conf"


def deployed_units(components: Iterable[str]) -> list[str]:
    """Return the units on the components' cards that the collection has written or configured on this machine."""
    cards = [COMPONENTS[name] for name in components]
    units = [unit for card in cards for unit in (*card.units, *card.ports.values(), *card.on_all_machines.values())]
    units += [unit for card in cards for unit in card.helpers]
    written = look.our_units()
    return [
        unit for unit in dict.fromkeys(units) if unit in written or os.path.exists(f"{look.UNITS}/{unit}.d/{DROP_IN}")
    ]


def describe_failure(run: Run, unit: str, reason: str) -> str:
    """Return the reason with the unit's state and its last log lines."""
    last = log(run, unit)
    return "\n".join(
        filter(None, [f"{unit} {reason} ({show(run, unit).words}).", remedy(last), "Last log lines:", last])
    )


def wait_for_units(run: Run, units: list[str], timeout: float) -> list[str]:
    """Wait until each unit is active and listens. Return a message for each unit that fails."""
    started = time.monotonic()
    restarts: dict[str, int] = {}
    failed: dict[str, str] = {}
    waiting = list(units)
    while waiting:
        listeners = {entry["unit"] for entry in listening()}
        for unit in list(waiting):
            state, waited = show(run, unit), time.monotonic() - started
            restarted = state.restarts - restarts.setdefault(unit, state.restarts)
            if state.active and (unit in listeners or unit in PORTLESS + HELPERS):
                waiting.remove(unit)
            elif state.properties.get("ActiveState") in ("inactive", "failed"):
                failed[unit] = "is not running"
            elif looping(restarted, waited):
                failed[unit] = "keeps restarting"
            elif waited + PAUSE > timeout:
                failed[unit] = f"does not listen on any port after {waited:.0f} s"
        waiting = [unit for unit in waiting if unit not in failed]
        if waiting:
            time.sleep(PAUSE)
    return [describe_failure(run, unit, reason) for unit, reason in failed.items()]
