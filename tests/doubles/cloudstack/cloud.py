# SPDX-License-Identifier: GPL-3.0-or-later
"""The double's state, and the jobs that change it as the API shows them."""

from __future__ import annotations

import copy
import dataclasses
import threading
import time
import uuid
from collections.abc import Callable
from pathlib import Path

from .. import state
from ..state import State, known_id, public

__all__ = ["ApiError", "Cloud", "Fault", "User", "known_id", "now", "public"]

PENDING, DONE, FAILED = 0, 1, 2


class ApiError(Exception):
    def __init__(self, code: int, text: str, cscode: int = 9999) -> None:
        super().__init__(text)
        self.code = code
        self.text = text
        self.cscode = cscode

    def body(self) -> dict:
        return {"uuidList": [], "errorcode": self.code, "cserrorcode": self.cscode, "errortext": self.text}


@dataclasses.dataclass
class Fault(state.Fault):
    text: str = "Unable to create a deployment for VM"
    code: int = 533


@dataclasses.dataclass
class User:
    key: str
    secret: str
    account: str
    admin: bool = False
    projects: tuple[str, ...] = ()
    domain_admin: bool = False

    @property
    def sees_others(self) -> bool:
        return self.admin or self.domain_admin

    def sees_project(self, name: str) -> bool:
        return self.sees_others or name in self.projects


def now() -> str:
    return state.now("%Y-%m-%dT%H:%M:%S+0000")


class Cloud(State):
    """The state, and the jobs that change it."""

    def __init__(self, hosting=None, seconds: dict | None = None, state: Path | None = None) -> None:
        super().__init__(hosting, seconds, state)
        self.users: dict[str, User] = {}
        # Whether users may expunge machines. Administrators always may.
        self.may_expunge = False
        # Whether users see machines that were destroyed and can still be recovered. Administrators always do.
        self.shows_destroyed = False
        # The most CPUs that a new machine may have, by the account's limit.
        self.cpu_limit: int | None = None
        # Where public addresses come from.
        self.public_network = "192.0.2.0/24"

    def new_id(self) -> str:
        return str(uuid.uuid4())

    def settle(self) -> None:
        """What was running when the server ended has failed, without a reason."""
        for job in self.jobs.values():
            if job["jobstatus"] == PENDING:
                job.update(jobstatus=FAILED, jobresultcode=530)
        for row in self.rows["machine"]:
            settled = {"Starting": "Stopped", "Stopping": "Running", "Expunging": "Destroyed"}
            row["state"] = settled.get(row["state"], row["state"])

    def strike(self, command: str, name: str | None, where: str) -> ApiError | None:
        fault = self.struck(command, name, where)
        return ApiError(fault.code, fault.text) if fault else None

    def start_job(
        self, user: User, command: str, name: str | None, row_id: str | None, finish: Callable, failed: Callable
    ) -> str:
        """Begin a job. `finish` returns its result when its time is up; `failed` tidies up when it does not work out."""
        job_id = str(uuid.uuid4())
        self.jobs[job_id] = {
            "jobid": job_id,
            "cmd": command,
            "userid": known_id("user", user.key),
            "accountid": known_id("account", user.account),
            "jobstatus": PENDING,
            "jobprocstatus": 0,
            "jobresultcode": 0,
            **({"jobinstanceid": row_id} if row_id else {}),
            "created": now(),
        }
        arguments = (job_id, command, name, finish, failed)
        threading.Thread(target=self._run_job, args=arguments, daemon=True).start()
        return job_id

    def _run_job(self, job_id: str, command: str, name: str | None, finish: Callable, failed: Callable) -> None:
        try:
            time.sleep(self.duration(command, name))
            with self.lock:
                error = self.strike(command, name, "job")
            if error:
                raise error
            result = finish()
            with self.lock:
                result = copy.deepcopy(result)
            outcome = {"jobstatus": DONE, "jobresulttype": "object", "jobresult": result}
        except ApiError as error:
            with self.lock:
                failed()
            outcome = {"jobstatus": FAILED, "jobresultcode": error.code, "jobresulttype": "object"}
            outcome["jobresult"] = {"errorcode": error.code, "errortext": error.text}
        except Exception as error:
            with self.lock:
                failed()
            outcome = {"jobstatus": FAILED, "jobresultcode": 530}
            outcome["jobresult"] = {"errorcode": 530, "errortext": f"{type(error).__name__}: {error}"}
        with self.lock:
            self.jobs[job_id].update(outcome, completed=now())
            self.save()
