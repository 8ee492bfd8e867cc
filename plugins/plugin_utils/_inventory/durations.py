# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Durations in the format of Prometheus, such as 15s or 1d12h."""

from __future__ import annotations

import re

# Prometheus takes each unit at most once, in this order.
UNITS = {"y": 365 * 86400, "w": 7 * 86400, "d": 86400, "h": 3600, "m": 60, "s": 1, "ms": 0.001}
DURATION = re.compile("".join(f"(?:([0-9]+){unit})?" for unit in UNITS))


def parse_duration(text: str) -> float | None:
    """Return the seconds of a duration, or None if the text is not a duration."""
    found = DURATION.fullmatch(text)
    if not text or not found:
        return None
    return sum(int(number or 0) * seconds for number, seconds in zip(found.groups(), UNITS.values(), strict=True))


def check_duration(name: str, text: str, shortest: str) -> list[str]:
    """Return the problems of a variable that must be a duration of at least `shortest`."""
    seconds = parse_duration(text)
    if seconds is None:
        return [f"{name}: must be a duration with the largest unit first, such as 15s, 30d or 1d12h, not {text!r}"]
    if seconds < (parse_duration(shortest) or 0):
        months = re.fullmatch(r"0*([1-9][0-9]*)m", text)
        advice = f" (m means minutes; for {months[1]} months, use {30 * int(months[1])}d)" if months else ""
        return [f"{name}: must be at least {shortest}, not {text}{advice}"]
    return []
