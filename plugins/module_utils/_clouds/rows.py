# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Reading what an API answers: whatever is missing or odd is None, an empty list or an empty map, never an exception."""

from __future__ import annotations

import re

INTEGER = re.compile(r"(-?\d{1,18})(?:\.0*)?")
BOOLEANS = {"true": True, "yes": True, "1": True, "false": False, "no": False, "0": False}


def text(value):
    return None if value is None or isinstance(value, (dict, list)) or value == "" else str(value)


def integer(value):
    """A whole number, also one that comes as 1024.0."""
    found = INTEGER.fullmatch(str(value).strip())
    return int(found[1]) if found else None


def boolean(value):
    return BOOLEANS.get(str(value).lower())


def texts(value):
    """Return the map with text values. Missing values become ""."""
    return {str(key): text(said) or "" for key, said in value.items()} if isinstance(value, dict) else {}


def rows(value):
    """The objects in a list that may be missing, or a single object, or hold things that are none."""
    if isinstance(value, dict):
        value = [value] if value else []
    return [row for row in value if isinstance(row, dict)] if isinstance(value, list) else []


def names(value):
    """The names of the objects in a list, in order."""
    return sorted({name for name in (text(row.get("name")) for row in rows(value)) if name})
