# SPDX-License-Identifier: GPL-3.0-or-later
"""Instance numbers as Aurora's calls write them: a Range is {"first": 0, "last": 2}."""

from __future__ import annotations

from typing import Any

from . import configs
from .tasks import Refused

Fields = dict[str, Any]


def make_ranges(instances: list[int]) -> list[Fields]:
    """Return the fewest Ranges with these instances."""
    have = {*instances}
    first, last = (sorted(i for i in have if i + step not in have) for step in (-1, 1))
    return [{"first": a, "last": b} for a, b in zip(first, last, strict=True)]


def list_instances(spans: list[Fields], most: int) -> list[int]:
    """Return the instances of ranges. Raises Refused, also for more than there can be."""
    ends = [(span.get("first", 0), span.get("last", 0)) for span in spans]
    for first, last in ends:
        if not 0 <= first <= last < most:
            raise Refused(
                f"updateOnlyTheseInstances: invalid range {first} to {last} (instance IDs must be in ascending order, from 0 to {most - 1})"
            )
    return sorted({i for first, last in ends for i in range(first, last + 1)})


def describe_groups(groups: list[list[Any]]) -> list[Fields]:
    """Return ConfigGroups of [[instances, their configuration]]."""
    return [{"config": configs.complete(config), "instances": make_ranges(group)} for group, config in groups]
