# SPDX-License-Identifier: GPL-3.0-or-later
"""What the programs all know about a copy of `aurora job run`."""

from typing import Any

PROCESS = "aurora-run"  # it runs the user's command, and its output is the result
MARK = "aurora-job-run"  # the key of the metadata by which a copy is known


def is_copy(config: dict[str, Any]) -> bool:
    return any(item.get("key") == MARK for item in config.get("metadata") or ())
