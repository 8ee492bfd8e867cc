# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the scheduler's flag cron_timezone. Both schedulers take an unknown zone for GMT."""

from __future__ import annotations

import contextlib
import functools
import re
import zoneinfo
from collections.abc import Iterator
from pathlib import Path

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.words import did_you_mean

OFFSET = re.compile(r"GMT([+-]([01]?\d|2[0-3])(:?[0-5]\d)?)?", re.ASCII)
ONLY_JAVA = re.compile(
    r"ACT|AET|AGT|ART|AST|BET|BST|CAT|CNT|CST|CTT|EAT|ECT|IET|IST|JST|MIT|NET|NST|PLT|PNT|PRT|PST|SST|VST"
    r"|SystemV/(AST4(ADT)?|CST6(CDT)?|EST5(EDT)?|HST10|MST7(MDT)?|PST8(PDT)?|YST9(YDT)?)"
)
NOT_JAVA = {"Factory", "ROC", "localtime"}


@functools.cache
def list_zones() -> set[str]:
    """Return the zones of the controller's database. Debian 13 has old names such as US/Eastern only in tzdata.zi."""
    zones = zoneinfo.available_timezones()
    for directory in zoneinfo.TZPATH:
        with contextlib.suppress(OSError):
            zones.update(
                re.findall(r"(?m)^(?:Z|L \S+) (\S+)", Path(directory, "tzdata.zi").read_text(encoding="utf-8"))
            )
    return zones


def find_zone_problems(zone: object, embedded: bool) -> Iterator[str]:
    if not isinstance(zone, (str, int, float)) or zone == "" or not list_zones():
        return
    name, zones = str(zone), list_zones() if embedded else list_zones() - NOT_JAVA
    if name in zones or OFFSET.fullmatch(name) or (not embedded and ONLY_JAVA.fullmatch(name)):
        return
    yield (
        f"cron_timezone: the {'embedded ' * embedded}scheduler does not know {name!r}, and would run cron jobs by GMT: "
        f"use a name such as Europe/Berlin, or an offset such as GMT+2{did_you_mean(name, [one for one in zones if '/' in one])}"
    )
