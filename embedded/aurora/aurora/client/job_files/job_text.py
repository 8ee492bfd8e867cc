# SPDX-License-Identifier: GPL-3.0-or-later
"""A job as the text that its executor gets. The scheduler compares such texts letter by letter, so they have Aurora's own order.

That is the order in which Python 2 has the names of a dictionary. Others would do for the executor, but then Aurora's client takes
each job of ours for changed, and its next update replaces all tasks.
"""

import functools
import json
from typing import Any

from .stand_ins import hashed
from .structures import STRUCTURES, structure_of

NOT_THE_TASKS = ("instances", "update_config", "after")  # changing these changes no task
NOT_APACHES = {"Job": ("after", "logger")}  # they are never in the text, and would change the order of the others


def place(table: list[str | None], name: str) -> None:
    """Put a name where Python 2 has it in a table of this size."""
    rest = hashed(name) & 2**64 - 1
    at = rest % len(table)
    while table[at % len(table)] is not None:
        at, rest = at * 5 + rest + 1, rest >> 5
    table[at % len(table)] = name


def order(names: tuple[str, ...]) -> tuple[str, ...]:
    """Return names as a dictionary of Python 2 has them that got them in this order."""
    table: list[str | None] = [None] * 8
    for count, name in enumerate(names, 1):
        place(table, name)
        if count * 3 >= len(table) * 2:
            old, table = table, [None] * 2 ** (count * 4).bit_length()
            for one in filter(None, old):
                place(table, one)
    return tuple(filter(None, table))


@functools.cache
def fields(structure: str, given: bool) -> tuple[str, ...]:
    """Return all fields of a structure in their order. One that nobody has given was made from names in the alphabet's."""
    known = [name for name in STRUCTURES[structure] if name not in NOT_APACHES.get(structure, ())]
    made = [name for name in order(("__module__", *known)) if name != "__module__"] if given else sorted(known)
    return order(order(tuple(made)))


def arranged(kind: str, value: Any) -> Any:
    """Return plain data of a type with all names in their order."""
    if isinstance(value, list):
        return [arranged(kind[1:-1], item) for item in value]
    if not isinstance(value, dict):
        return value
    if not (name := structure_of(kind, value)):  # names of the user's choice
        return {key: value[key] for key in order(order(tuple(value)))}
    known = STRUCTURES[name]
    given = any(item != known[key].get("default") for key, item in value.items())
    return {
        key: arranged(known[key]["type"], value[key])
        for key in order(tuple(key for key in fields(name, given) if key in value))
    }


def text_of(job: dict[str, Any]) -> str:
    if "logger" in job:  # executors know only the loggers of processes
        processes = [{"logger": job["logger"], **process} for process in job["task"]["processes"]]
        job = {**job, "task": {**job["task"], "processes": processes}}
    return json.dumps(arranged("Job", {name: value for name, value in job.items() if name not in NOT_THE_TASKS}))
