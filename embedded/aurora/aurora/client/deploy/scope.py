# SPDX-License-Identifier: GPL-3.0-or-later
"""Which jobs a list of keys means, such as www-data, www-data/prod or www-data/*/web."""

import fnmatch


def within(job: str, keys: list[str]) -> bool:
    """Return whether the job ROLE/ENV/NAME, or a role, is one of these or below one of them. The parts may be shell patterns."""
    parts, given = job.split("/"), [key.split("/") for key in keys]
    return any(len(key) <= len(parts) and all(map(fnmatch.fnmatchcase, parts, key)) for key in given)
