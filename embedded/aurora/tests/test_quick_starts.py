# SPDX-License-Identifier: GPL-3.0-or-later
"""Nothing sleeps between the wish for a task and its start, and an idle scheduler ticks no more often for that."""

import os
import ssl
import subprocess

import pytest
from agent import AgentServer, assign, launch
from aurora.common import mesos
from test_executor import SCRIPT, TRUE, text
from test_scheduler import KEY, SERVICE, Mesos, offer, report
from test_security import certificates
from test_update_calls import request, web  # noqa: F401 - a fixture


class Ticks:
    """Runs a turn of the leader's loop, and notes its waits instead of making them."""

    def __init__(self, scheduler, monkeypatch):
        self.scheduler, self.waits = scheduler, []
        scheduler.stream = Mesos()
        monkeypatch.setattr(scheduler.news, "wait", self.waits.append)

    def turn(self):
        """Return whether there was news, and what Mesos has heard."""
        woken = self.scheduler.news.is_set()
        self.scheduler.stream.calls.clear()
        self.scheduler.tick_and_wait()
        return woken, {*self.scheduler.stream.calls}


@pytest.fixture
def ticks(web, monkeypatch):  # noqa: F811
    made = Ticks(web.scheduler, monkeypatch)
    made.turn()
    return made


def test_each_step_of_an_update_wakes_the_scheduler(web, ticks):  # noqa: F811
    web.result("startJobUpdate", request=request("echo new"))
    assert ticks.turn() == (True, {"KILL"})
    assert ticks.turn() == (False, set())
    report(web.scheduler, "TASK_KILLED", "KILLING")
    assert ticks.turn() == (True, {"REVIVE"})  # in the very tick that adds the task
    web.scheduler.place([offer()])
    ticks.turn()
    report(web.scheduler, "TASK_RUNNING", "ASSIGNED")
    assert ticks.turn()[0]


def test_a_new_job_and_a_successor_wake_it_and_other_changes_do_not(ticks):
    scheduler = ticks.scheduler
    scheduler.create({**SERVICE, "job": {**KEY, "name": "new"}}, 1)
    assert ticks.turn() == (True, {"REVIVE"})
    scheduler.place([offer()])
    report(scheduler, "TASK_RUNNING", "ASSIGNED")
    assert not ticks.turn()[0]
    report(scheduler, "TASK_LOST", "RUNNING")
    assert ticks.turn() == (True, {"REVIVE"})


def test_an_idle_scheduler_waits_half_a_second(ticks):
    assert ticks.turn() == (False, set())
    assert ticks.waits == [0.5, 0.5]


@pytest.mark.parametrize(("used", "pause"), [(0, 0), (0.02, 0.2), (3, 0.5)])
def test_news_waits_longer_after_a_costly_tick(server, aurora, monkeypatch, used, pause):
    pauses, clock = [], iter([0, used])
    stopped = type("Clock", (), {"monotonic": lambda: 0, "thread_time": clock.__next__, "sleep": pauses.append})
    monkeypatch.setattr(aurora.scheduler, "time", stopped)
    monkeypatch.setattr(server.scheduler.news, "wait", lambda _seconds: True)
    server.scheduler.tick_and_wait()
    assert pauses == [pause]


@pytest.mark.parametrize("tls", [False, True])
def test_an_executor_reaches_its_agent_without_a_pause(open_path, tls):
    script = f"import random; random.uniform = lambda *_: print('pause') or 0\n{SCRIPT}"
    context = None
    if tls:
        certificates(open_path)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(open_path / "cert.pem", open_path / "key.pem")
    agent = AgentServer(launch(text(assign({"task": {"processes": [TRUE]}}))), context=context)
    environment = {**os.environ, **agent.environment(open_path), "MESOS_CHECKPOINT": "1"}
    try:
        output = subprocess.check_output(["/usr/bin/python3", "-c", script], env=environment, text=True, timeout=50)
    finally:
        agent.close()
    assert agent.states()[-1] == "TASK_FINISHED"
    assert "pause" not in output


def test_no_authorities_are_read_for_a_connection_that_checks_none(monkeypatch):
    monkeypatch.setattr(ssl.SSLContext, "load_default_certs", lambda *_: pytest.fail("read"))
    assert mesos.tls(1, upgrade=True).verify_mode == ssl.CERT_NONE
