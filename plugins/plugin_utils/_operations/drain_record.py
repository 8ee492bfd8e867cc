# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the drains of this run have moved. Each task has its own process, and each batch its own hosts, so a temporary file holds it."""

from __future__ import annotations

import fcntl
import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from ansible import constants

Task = dict[str, Any]  # a summary of module_utils/_agents/moved_tasks.py


@dataclass
class Record:
    ids: list[str] = field(default_factory=list)  # of all moved tasks
    batches: list[dict[str, Any]] = field(default_factory=list)  # the `tasks` that wait for the return of `agents`
    excused: list[str] = field(default_factory=list)  # instances that were failing before, or have been reported
    recovered: list[str] = field(default_factory=list)  # services that have run again after a move

    def add_batch(self, agents: list[str], tasks: list[Task]) -> None:
        self.ids += [task["id"] for task in tasks]
        self.batches.append({"agents": agents, "tasks": tasks})

    def take_returned(self, agents: list[str]) -> list[Task]:
        """Note that agents are back. Return the tasks of the batches whose agents are all back."""
        tasks: dict[str, Task] = {}
        for batch in list(self.batches):
            batch["agents"] = [agent for agent in batch["agents"] if agent not in agents]
            if not batch["agents"]:
                self.batches.remove(batch)
                for task in batch["tasks"]:
                    tasks.setdefault(task["name"], task)
        return list(tasks.values())


@contextmanager
def open_record() -> Iterator[Record]:
    """Yield the record, and store its changes."""
    with open(Path(constants.DEFAULT_LOCAL_TMP, "drains.json"), "a+", encoding="utf-8") as file:
        fcntl.lockf(file, fcntl.LOCK_EX)
        file.seek(0)
        record = Record(**json.loads(file.read() or "{}"))
        yield record
        file.truncate(0)
        json.dump(asdict(record), file)
