# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a running task's text means what a job file says: the scheduler compares them letter by letter.

Other clients write the same job in another order, or leave defaults out. Sending such a text back keeps an update from
replacing tasks in which nothing changes.
"""

import json
from typing import Any

from .packed_text import show_files

Config = dict[str, Any]
TASKS_ONLY = {"task", "health_check_config"}  # what the embedded scheduler's earlier clients wrote


def parse(text: str) -> Any:
    """Return the job of a text, without the mark that an import from an old backup adds."""
    return {name: value for name, value in json.loads(text).items() if name != "former_behaviour"}


def completed(text: str) -> Any:
    """The whole job of such a text, defaults filled in; None where it is none."""
    from . import schema

    try:
        return json.loads(schema.typed("Job", parse(text)).interpolate()[0].json_dumps())
    except Exception:  # another client may have written anything, at which the language fails in many ways
        return None


def means(old: str, new: str) -> bool:
    if old == new:
        return True
    if (before := completed(old)) is None or (after := completed(new)) is None:
        return False
    try:
        given = {*parse(old)}
    except (ValueError, TypeError):
        return False
    if given <= TASKS_ONLY and "announce" not in after:
        return all(before[name] == after[name] for name in given)
    return show_files(before) == show_files(after)


def kept(config: Config, running: list[Config]) -> Config:
    """The configuration with text and owner of the running one that means the same, if there is one."""
    text = config.get("executorConfig", {}).get("data", "")
    for old in running:
        executor = old.get("executorConfig", {})
        if executor.get("name") == config["executorConfig"]["name"] and means(executor.get("data", ""), text):
            return {**config, "executorConfig": executor, "owner": old.get("owner", config["owner"])}
    return config
