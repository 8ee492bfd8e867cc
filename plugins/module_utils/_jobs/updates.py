# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The unfinished updates in a scheduler's backup.

An update ends an instance's task before it starts the next one. In between, only the update says that the instance exists.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import NamedTuple

FORWARD = ("ROLLING_FORWARD", "ROLL_FORWARD_PAUSED", "ROLL_FORWARD_AWAITING_PULSE")
BACK = ("ROLLING_BACK", "ROLL_BACK_PAUSED", "ROLL_BACK_AWAITING_PULSE")


class Update(NamedTuple):
    """Instance -> configuration, before and after. An added instance is only in `new`, a removed one only in `old`."""

    key: dict
    forward: bool
    old: dict[int, dict]
    new: dict[int, dict]


def _spread_groups(groups: list[dict], convert: Callable[[dict], dict]) -> dict[int, dict]:
    found: dict[int, dict] = {}
    for group in groups:
        config = convert(group["task"])
        for span in group["instances"]:
            found.update(dict.fromkeys(range(span["first"], span["last"] + 1), config))
    return found


def read_upstream(rows: list[dict], convert: Callable[[dict], dict]) -> list[Update]:
    """Return the unfinished updates of a Snapshot. convert gives a configuration the form that the tasks' have."""
    found = []
    for update in (row["details"]["update"] for row in rows):
        status, instructions = update["summary"]["state"]["status"], update["instructions"]
        if status in FORWARD + BACK:
            desired = instructions.get("desiredState")
            old = _spread_groups(instructions.get("initialState", []), convert)
            new = _spread_groups([desired] if desired else [], convert)
            found.append(Update(update["summary"]["key"]["job"], status in FORWARD, old, new))
    return found


def read_embedded(table: dict[str, dict], convert: Callable[[dict], dict]) -> list[Update]:
    """Return the unfinished updates of the embedded scheduler."""
    found = []
    for update in table.values():
        if update["status"] in FORWARD + BACK:
            old: dict[int, dict] = {}
            for instances, config in update["before"]:
                old.update(dict.fromkeys(instances, convert(config)))
            new = dict.fromkeys({*update["instances"]} - {*update["remove"]}, convert(update["config"]))
            found.append(Update(update["job"], update["status"] in FORWARD, old, new))
    return found


def list_numbers(instances: Iterable[int]) -> str:
    return ", ".join(map(str, sorted(instances)))


def complete_job(update: Update, configs: dict[int, dict], same: Callable[[dict, dict], bool]) -> str:
    """Add the instances without a task to a job's configs (instance -> configuration). Return the remark for the user."""
    said = [f"the backup was made during {'an update' if update.forward else 'the rollback of an update'}."]
    target = update.new if update.forward else update.old
    absent = {*target} - {*configs}
    between = absent & {*update.old}
    configs.update({instance: update.old[instance] for instance in between})  # the version that is known to run
    if between:
        said.append(f"Instances {list_numbers(between)} were between two tasks, and are imported too.")
    if added := absent - between:
        said.append(f"The update had not added instances {list_numbers(added)} yet.")
        # More instances of the old version could exceed the quota, which was checked for the new one.
        if all(same(config, target[min(added)]) for config in configs.values()):
            configs.update({instance: target[instance] for instance in added})
            said.append("They are imported too.")
        else:
            said.append("They are not imported.")
    said.append("The update itself is not imported: compare the job with its file by `aurora job diff`.")
    return " ".join(said)
