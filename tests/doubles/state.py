# SPDX-License-Identifier: GPL-3.0-or-later
"""What a double of a cloud knows: rows by kind, the calls it got, and the faults a test asks for."""

from __future__ import annotations

import collections
import dataclasses
import datetime
import json
import os
import threading
import uuid
from pathlib import Path


@dataclasses.dataclass
class Fault:
    """Something that goes wrong, on the call itself or later in its job.

    `name` restricts it to the machine, key pair or group of that name; `times` is how often it happens (None: always).
    """

    command: str
    text: str = ""
    code: int = 500
    name: str | None = None
    where: str = "job"
    times: int | None = 1

    def strikes(self, command: str, name: str | None, where: str) -> bool:
        if self.where != where or self.command.lower() != command.lower() or self.times == 0:
            return False
        if self.name is not None and self.name != name:
            return False
        if self.times is not None:
            self.times -= 1
        return True


def known_id(kind: str, name: str) -> str:
    """The same name has the same id in every run."""
    return str(uuid.uuid5(uuid.NAMESPACE_DNS, f"{name}.{kind}.double"))


def now(pattern: str) -> str:
    return datetime.datetime.now(datetime.UTC).strftime(pattern)


def public(row: dict) -> dict:
    return {key: value for key, value in row.items() if not key.startswith("_")}


class State:
    """Rows by kind and jobs by id. All access happens under `lock`.

    hosting: what puts a real machine behind an instance, or None.
    seconds: how long the job of a command takes, by command or for all as "*"; a number, or a function of the name.
    state: a file that keeps rows and jobs, so that a server that was killed finds them again.
    """

    def __init__(self, hosting=None, seconds: dict | None = None, state: Path | None = None) -> None:
        self.lock = threading.RLock()
        self.hosting = hosting
        self.seconds = seconds or {}
        self.faults: list[Fault] = []
        self.rows: dict[str, list[dict]] = collections.defaultdict(list)
        self.jobs: dict[str, dict] = {}
        self.calls: collections.Counter[str] = collections.Counter()
        self._state = Path(state) if state else None

    def load(self) -> bool:
        """Continue from the state file, after `settle` has seen to what was running when the server ended."""
        if not self._state or not self._state.exists():
            return False
        kept = json.loads(self._state.read_text(encoding="utf-8"))
        self.rows.clear()
        self.rows.update(kept["rows"])
        self.jobs = kept["jobs"]
        self.settle()
        self.save()
        return True

    def settle(self) -> None:
        """Say what has become of what was running when the server ended."""
        raise NotImplementedError

    def save(self) -> None:
        if self._state:
            temporary = self._state.with_suffix(".new")
            temporary.write_text(json.dumps({"rows": self.rows, "jobs": self.jobs}), encoding="utf-8")
            os.replace(temporary, self._state)

    def add(self, kind: str, row: dict) -> dict:
        row.setdefault("id", str(uuid.uuid4()))
        self.rows[kind].append(row)
        return row

    def by_id(self, kind: str, identifier: object) -> dict | None:
        return next((row for row in self.rows[kind] if str(row["id"]) == str(identifier)), None)

    def by_name(self, kind: str, name: str) -> dict | None:
        return next((row for row in self.rows[kind] if row["name"] == name), None)

    def struck(self, command: str, name: str | None, where: str) -> Fault | None:
        """The fault that happens now, if one does."""
        return next((fault for fault in self.faults if fault.strikes(command, name, where)), None)

    def duration(self, command: str, name: str | None) -> float:
        wanted = self.seconds.get(command, self.seconds.get("*", 0))
        return wanted(name) if callable(wanted) else wanted
