# SPDX-License-Identifier: GPL-3.0-or-later
"""What a login gets in place of another role's executor data and messages. SchedulerGuard.java has the same texts."""

import json
from typing import Any

MESSAGE = "Hidden from this login"
MARKER = json.dumps({"hidden": MESSAGE})  # upstream's UI parses the data as JSON


def has_marker(value: Any) -> bool:
    """Return whether the marker is anywhere in a structure."""
    if isinstance(value, dict):
        return any(map(has_marker, value.values()))
    return any(map(has_marker, value)) if isinstance(value, list) else value == MARKER
