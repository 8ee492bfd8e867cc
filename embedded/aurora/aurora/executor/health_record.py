# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a task's last health check into a file for the observer. It is as private as the logs, because it has the output."""

from __future__ import annotations

import contextlib
import json
import os
import threading
import time
from pathlib import Path

from ..common.sandbox_files import LAST_CHECK
from .health import Failure
from .job import HealthChecks

PATIENCE = 1  # seconds for which a stalled disk may delay the checks
SLACK = 30  # seconds by which a busy agent may be late with the next check


class Recorder:
    def __init__(self, run: Path, config: HealthChecks) -> None:
        self.path = run / "checkpoints" / LAST_CHECK
        self.lifetime = config.interval_secs + 2 * config.timeout_secs + SLACK
        self.state, self.since = "", 0.0
        self.writer: threading.Thread | None = None

    def record(self, failure: Failure | None, snoozes: bool) -> None:
        now, state = time.time(), "snoozed" if snoozes else "failing" if failure else "passing"
        if state != self.state:
            self.state, self.since = state, now
        check = {"state": state, "since": self.since, "checked": now, "result": failure.detail if failure else ""}
        if not (self.writer and self.writer.is_alive()):
            text = json.dumps({**check, "expires": now + self.lifetime})
            self.writer = threading.Thread(target=self.write, args=[text], daemon=True)
            self.writer.start()
            self.writer.join(PATIENCE)

    def write(self, text: str) -> None:
        partial = self.path.with_suffix(".partial")
        with contextlib.suppress(OSError):  # on a full disk, the former record expires
            with open(os.open(partial, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w") as file:
                file.write(text)
            partial.replace(self.path)
