# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whether a task is ready for requests, and reports it to the balancers and the scheduler."""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable
from typing import TYPE_CHECKING

from ..common.grace import PAUSE
from ..common.reasons import HEALTHY, UNCHECKED
from . import health, routes
from .events import Healthy
from .health_record import Recorder
from .job import JobError
from .runner import Runner

if TYPE_CHECKING:
    from .announcer import Announcement

ANNOUNCE = 3  # seconds that RUNNING waits for ZooKeeper's first answer, in order to tell of a refusal
NOTICE = 2  # seconds for balancers to check an instance that has become ready


class Readiness:
    def __init__(self, runner: Runner, routed: routes.Routes | None) -> None:
        self.runner, self.given, self.over = runner, runner.given, runner.over
        self.routes = routed
        self.announcement: Announcement | None = None

    def start_watching(self) -> None:
        runner = self.runner
        if self.given.job.announce and runner.settings.register.ensemble:
            self.announce_task()
        check = health.make(self.given, runner.sandbox, runner.children, runner.settings.nosetuid_health_checks)
        if check:
            threading.Thread(target=self.watch_health, args=[check], daemon=True).start()
        elif self.routes:
            threading.Thread(target=self.become_ready, args=[UNCHECKED], daemon=True).start()
        else:
            runner.report_when_unpacked(self.add_warnings(UNCHECKED))

    def announce_task(self) -> None:
        from .announcer import Announcement  # and kazoo, which other tasks need not carry in memory

        def give_up(reason: str) -> None:
            self.runner.fail_task(f"Creating Announcer Serverset timed out. {reason}")

        try:
            self.announcement = Announcement(self.given, self.runner.settings.register, give_up, bool(self.routes))
        except JobError as error:
            self.runner.fail_task(str(error))

    def watch_health(self, check: health.Check) -> None:
        """Report the task when it is healthy, and end it when it is no longer healthy."""
        config = self.given.job.health_check_config
        judge, told = health.Judge(config), False
        recorder = Recorder(self.runner.sandbox.run, config)
        while not self.over.is_set():
            snoozes = os.path.lexists(self.runner.sandbox.path / ".healthchecksnooze")
            was_unpacking = self.runner.is_unpacking()
            reason = None if snoozes else check()
            if not self.over.is_set():  # or the task's end has failed the check
                recorder.record(reason, snoozes)
            # The checks go on during a download, because a program may serve without it.
            if reason and was_unpacking and not judge.runs:
                judge.excuse_failure()
            elif verdict := judge.hear(reason):
                self.runner.fail_task(verdict)
                return
            if self.routes and self.announcement:
                self.announcement.set_failing(judge.failing)
            if judge.runs and not told:
                told = True
                if self.routes:  # the checks go on while the task waits for its ports
                    threading.Thread(target=self.become_ready, args=[HEALTHY], daemon=True).start()
                else:
                    self.become_ready(HEALTHY)
            self.over.wait(max(PAUSE, config.interval_secs))

    def become_ready(self, message: str) -> None:
        """Report a healthy task. Balancers learn of it first, because RUNNING lets an update stop the next instance."""
        routed, announcement = self.routes, self.announcement
        if routed and announcement:
            deadline = time.monotonic() + routed.ready_timeout
            if not self.outwait(lambda: routes.find_silent_port(routed, self.given, announcement.host), deadline):
                return
            announcement.set_ready()
            announcement.tried.wait(announcement.limit)  # a silent server may take longer than a short ready_timeout
            if not self.outwait(announcement.explain_absence, max(deadline, time.monotonic() + ANNOUNCE)):
                return
            self.over.wait(NOTICE)
            while announcement.failing:  # until a check passes again, or the checks end the task
                if self.over.wait(max(NOTICE, routes.POLL)):
                    return
        self.runner.events.put(Healthy(self.add_warnings(message)))

    def outwait(self, find_obstacle: Callable[[], str], deadline: float) -> bool:
        """Return whether an obstacle to being ready went away. If it is still there at the deadline, the task fails."""
        while obstacle := find_obstacle():
            if self.routes and time.monotonic() > deadline:
                limit = f"{self.routes.ready_timeout:g} s (mesos_slave_ready_timeout)"
                self.runner.fail_task(f"The task was not ready within {limit}. {obstacle}")
                return False
            if self.over.wait(routes.POLL):
                return False
        return True

    def add_warnings(self, message: str) -> str:
        """Schedulers keep only the first message of a state, so that message has to say what gets no requests."""
        sentences = [message]
        if self.routes:
            for route, fault in routes.find_unusable(self.routes, self.given).items():
                sentences.append(f"The route {route} does not reach this task: {fault}.")
        if self.announcement:
            self.announcement.tried.wait(ANNOUNCE)
            sentences.append(self.announcement.explain_absence())
        return " ".join(sentences).rstrip()
