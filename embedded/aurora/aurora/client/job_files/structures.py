# SPDX-License-Identifier: GPL-3.0-or-later
"""Upstream's structures of a job file (schema.json: types and defaults), for all who have a job as plain data."""

import json
import pkgutil
from typing import Any

STRUCTURES: dict[str, Any] = json.loads(pkgutil.get_data(__package__, "schema.json") or b"")


def suits(name: str, value: dict[str, Any]) -> bool:
    """Return whether plain data has only fields of this structure, and no structure where that has a text."""
    fields = STRUCTURES.get(name)
    return isinstance(fields, dict) and all(
        field in fields and (fields[field]["type"], type(item)) != ("String", dict) for field, item in value.items()
    )


def structure_of(text: str, value: Any) -> str | None:
    """Return the structure that plain data is, where its field has this type: T, or T|U for one of several."""
    return next((name for name in text.split("|") if isinstance(value, dict) and suits(name, value)), None)
