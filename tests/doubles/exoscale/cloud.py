# SPDX-License-Identifier: GPL-3.0-or-later
"""The double's state, and the operations that change it as the API shows them."""

from __future__ import annotations

import dataclasses
import threading
import time
import uuid
from collections.abc import Callable

from .. import state
from ..state import State, known_id

__all__ = ["ApiError", "Call", "Cloud", "Fault", "User", "handler", "known_id", "now"]

HANDLERS: dict[str, Callable] = {}


class ApiError(Exception):
    """A refusal. As the `reason` of an operation that failed, `code` is one of the description's words.

    One with `errors` is told as RFC 9457 has it, in which `text` is the title.
    """

    def __init__(self, code: int | str, text: str, errors: list[dict] | None = None) -> None:
        super().__init__(text)
        self.code = code
        self.text = text
        self.errors = errors or []

    def body(self) -> dict:
        if not self.errors:
            return {"message": self.text}
        return {"type": "about:blank", "title": self.text, "status": self.code, "errors": self.errors}


@dataclasses.dataclass
class Fault(state.Fault):
    """`outcome` and `reason` are those of an operation; `code` is the status of a call that is refused at once."""

    text: str = "No hypervisor has room for the instance"
    code: int = 409
    reason: str = "unavailable"
    outcome: str = "failure"


@dataclasses.dataclass
class User:
    key: str
    secret: str
    # What the role of the key permits: everything, or reading alone.
    reader: bool = False


@dataclasses.dataclass
class Call:
    """A request that the API knows: its operation, the zone it was sent to, and what it carries."""

    cloud: Cloud
    zone: str
    path: dict
    query: dict
    body: dict

    def row(self, kind: str, identifier: str | None = None, status: int = 404) -> dict:
        """The row of the path's id, or of another that the body names."""
        identifier = identifier or self.path["id"]
        row = self.cloud.by_id(kind, identifier)
        if row is None or row.get("_zone", self.zone) != self.zone:
            raise ApiError(status, f"{kind} {identifier} not found")
        return row

    def rows(self, kind: str) -> list[dict]:
        return [row for row in self.cloud.rows[kind] if row.get("_zone", self.zone) == self.zone]


def handler(operation: str) -> Callable:
    def register(function: Callable) -> Callable:
        HANDLERS[operation] = function
        return function

    return register


def now() -> str:
    return state.now("%Y-%m-%dT%H:%M:%SZ")


class Cloud(State):
    """The state, and the operations that change it.

    limit: how many instances the organisation may have, or None.
    hypervisors: over how many the instances of an anti-affinity group can be spread.
    terse: whether listed instances name their type, template and groups by id alone.
    """

    limit: int | None = None
    hypervisors: int = 8
    terse: bool = True

    def settle(self) -> None:
        """What was under way when the server ended was interrupted."""
        for job in self.jobs.values():
            if job["state"] == "pending":
                job.update(state="failure", reason="interrupted", message="The platform was restarted")
        for row in self.rows["instance"]:
            settled = {"starting": "stopped", "stopping": "running", "destroying": "stopped"}
            row["state"] = settled.get(row["state"], row["state"])

    def spell_out(self, row: dict) -> dict:
        """A listed instance with all that is known of its type, template and groups, unless answers are terse."""
        if self.terse:
            return row
        kinds = ("instance-type", "template")
        full = {kind: state.public(self.by_id(kind, row[kind]["id"])) for kind in kinds}
        groups = [self.by_id("security-group", group["id"]) for group in row["security-groups"]]
        return {**row, **full, "security-groups": [{"id": group["id"], "name": group["name"]} for group in groups]}

    def begin(
        self, operation: str, name: str | None, reference: str | None, finish: Callable, failed: Callable | None = None
    ) -> dict:
        """Begin an operation. `finish` does its work when its time is up; `failed` tidies up when it does not work out."""
        job: dict = {"id": str(uuid.uuid4()), "state": "pending"}
        if reference:
            job["reference"] = {"id": reference, "command": operation}
        self.jobs[job["id"]] = job
        arguments = (job, operation, name, finish, failed or (lambda: None))
        threading.Thread(target=self._run, args=arguments, daemon=True).start()
        return dict(job)

    def _run(self, job: dict, operation: str, name: str | None, finish: Callable, failed: Callable) -> None:
        try:
            time.sleep(self.duration(operation, name))
            with self.lock:
                fault = self.struck(operation, name, "job")
            if fault:
                outcome = {"state": fault.outcome, "reason": fault.reason, "message": fault.text}
            else:
                finish()
                outcome = {"state": "success"}
        except ApiError as error:
            outcome = {"state": "failure", "reason": error.code, "message": error.text}
        except Exception as error:
            outcome = {"state": "failure", "reason": "fault", "message": f"{type(error).__name__}: {error}"}
        with self.lock:
            if outcome["state"] != "success":
                failed()
            job.update(outcome)
            self.save()
