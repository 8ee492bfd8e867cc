# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Settings in <daemon>_unit_options that systemd would pass over. The daemon starts without them, and only a line of the journal says so."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

TIME_UNITS = r"[num]?s(ec)?|seconds?|m|min|minutes?|h|hr|hours?|d|days?|w|weeks?|M|months?|y|years?"
# By name, the values that systemd 252 takes, and what they are in words.
VALUES = {
    r"Memory(Min|Low|High|Max|SwapMax)": (
        r"\d+(\.\d+)?( ?[KMGTPE]|%)?|infinity",
        "a number with a K, M, G or T suffix (such as 2G) or a percentage (such as 50%)",
    ),
    "CPUQuota": (r"\d+(\.\d+)?%", "a percentage of one CPU, such as 150%"),
    r"(Startup)?(CPU|IO)Weight": (r"[1-9]\d{0,3}|10000|idle", "a number from 1 to 10000"),
    "TasksMax": (r"\d+%?|infinity", "a number, a percentage such as 50%, or infinity"),
    r"Limit(NOFILE|NPROC)": (r"(\d+|infinity)(:(\d+|infinity))?", "an integer or infinity"),
    "Nice": (r"-?1?\d|-20", "a number from -20 to 19"),
    "OOMScoreAdjust": (r"-?(\d{1,3}|1000)", "a number from -1000 to 1000"),
    "Restart": (r"no|always|on-(success|failure|abnormal|watchdog|abort)", "always, on-failure or no"),
    r"(Timeout(Start|Stop|Abort)?|Restart|RuntimeMax|Watchdog)Sec": (
        rf"(\d+(\.\d+)? ?({TIME_UNITS})? ?)+|infinity",
        "a duration, such as 90s or 5min",
    ),
}


def missed_form(name: str, value: object) -> str:
    """Return in words how a setting has to be written; nothing where it is, or where any text will do."""
    text = ("yes" if value else "no") if isinstance(value, bool) else str(value)
    form, words = next((found for names, found in VALUES.items() if re.fullmatch(names, name)), ("", ""))
    return "" if not text or not form or re.fullmatch(form, text) else words


def _problems(options: Mapping[str, object]) -> Iterator[str]:
    for name, value in options.items():
        for item in value if isinstance(value, list) else [value]:
            if words := missed_form(str(name), item):
                yield f"systemd would ignore the invalid value '{item}' for {name}: expected {words}"


def check_unit_options(
    hosts: Mapping[str, Mapping], groups: Mapping[str, list[str]], known: Any, problems: Any
) -> None:
    for role in known.roles.values():
        for variable in role.options:
            for host in groups.get(role.name, []) if variable.endswith("_unit_options") else []:
                options = hosts[host].get(variable)
                for text in _problems(options) if isinstance(options, Mapping) else ():
                    problems.add(f"{variable}: {text}", host)
