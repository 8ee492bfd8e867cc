# SPDX-License-Identifier: GPL-3.0-or-later
"""The user of the client, who may have neither a name nor a home."""

import re
from pathlib import Path

from ._user_name import find_user_name


def describe_owner() -> dict[str, str]:
    """Return the owner of a job. The upstream scheduler refuses other characters, as in ann@corp.example."""
    return {"user": re.sub(r"[^A-Za-z0-9_.-]", "_", find_user_name())}


def find_home() -> Path:
    try:
        return Path.home()
    except RuntimeError:  # HOME is not set, and the uid has no entry
        return Path("/nonexistent")
