# SPDX-License-Identifier: GPL-3.0-or-later
"""The upstream scheduler starts a due run even after the job is descheduled. The embedded scheduler is made to imitate that here."""

import time

import pytest
from test_commands import ok, run, world  # noqa: F401 - fixtures
from test_many_jobs import many  # noqa: F401
from test_no_effect import write_job

KEY = "example/late/prod/one"


@pytest.fixture
def turns(run, world, monkeypatch, tmp_path):  # noqa: F811
    """A run was killed for the next one, which starts in the fifth turn. Returns the list of the turns."""
    ok(run("cron", "schedule", *write_job(tmp_path, "late", "cron_schedule='0 0 29 2 *'")))
    ok(run("cron", "start", KEY))
    scheduler, turn, counted = world.scheduler, world.turn, []
    turn()
    [task] = scheduler.tasks("RUNNING")
    task["taskEvents"][0]["timestamp"] -= 1000
    scheduler.stop_task(task, "KILLING", "Killed by cronScheduler")

    def count_turn(_seconds=0):
        counted.append(True)
        if len(counted) == 5:
            scheduler.set_status(scheduler.make_task(task["assignedTask"]["task"], 0), "PENDING")
        turn()

    monkeypatch.setattr(time, "sleep", count_turn)
    monkeypatch.setattr(world, "turn", count_turn)
    return counted


def test_deschedule_ends_when_the_run_has_started(run, turns):  # noqa: F811
    code, _out, err = run("cron", "deschedule", KEY)
    assert (code, len(turns), f"aurora job killall {KEY}" in err) == (0, 5, True)


def test_deschedule_does_not_wait_for_a_run_that_a_new_leader_has_forgotten(run, world, turns, monkeypatch):  # noqa: F811
    world.turn()
    later = time.time() + 100
    monkeypatch.setattr(time, "time", lambda: later)
    ok(run("cron", "deschedule", KEY))
    assert len(turns) == 1


def test_a_removal_kills_the_run(many, world, turns):  # noqa: F811
    many.texts, many.remove = {"a.aurora": "jobs = []\n"}, ["late"]
    assert many.apply() == {"cron late/prod/one": ("done", "descheduled")}
    assert (len(turns) >= 5, world.states("one")) == (True, {})
