# SPDX-License-Identifier: GPL-3.0-or-later
"""Which jobs a list of keys means, such as www-data, www-data/prod or www-data/*/web."""

import fnmatch


def within(job: str, keys: list[str]) -> bool:
    """Return whether the job ROLE/ENV/NAME, or a role, is one of these or below one of them. The parts may be shell patterns."""
    parts, given = job.split("/"), [key.split("/") for key in keys]
    return any(len(key) <= len(parts) and all(map(fnmatch.fnmatchcase, parts, key)) for key in given)


def may_be_within(job: str, keys: list[str]) -> bool:
    """Like within, but a part with an unbound {{name}} may become anything."""
    parts, given = job.split("/"), [key.split("/") for key in keys]
    return any(
        len(key) <= len(parts)
        and all("{{" in part or fnmatch.fnmatchcase(part, one) for part, one in zip(parts, key, strict=False))
        for key in given
    )


def add_short_forms(keys: list[str], cluster: str) -> list[str]:
    """Return the keys, and also without the cluster's name in front."""
    return [*keys, *(key.removeprefix(f"{cluster}/") for key in keys)]


def remove_cluster(key: str, cluster: str, roles: set[str]) -> str:
    """Return a key without the cluster's name in front, as `aurora` takes it. A role may have the cluster's name."""
    return key.removeprefix(f"{cluster}/") if cluster not in roles or key.count("/") == 3 else key
