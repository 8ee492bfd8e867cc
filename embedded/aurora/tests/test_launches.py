# SPDX-License-Identifier: GPL-3.0-or-later
"""`--wait-until` of `job create` and `job add`, on a scheduler in the same process."""

import itertools
import time
from types import SimpleNamespace

import pytest
import test_commands
from aurora.client.commands import launches
from test_commands import KEY, ok
from test_scheduler import report

run, world = test_commands.run, test_commands.world
ONCE = KEY.replace("hello", "once")


def create(run, key, state):
    return run("job", "create", f"--wait-until={state}", "--timeout=20", key, "jobs.aurora")


@pytest.mark.parametrize("state", ["RUNNING", "FINISHED"])
def test_job_that_fails_says_why_and_does_not_spoil_its_next_run(run, world, state):
    world.fate = lambda _task: "TASK_FAILED"
    code, out, err = create(run, ONCE, state)
    assert (code, out, "have ended without success\nInstance 0 FAILED on h1: " in err) == (4, "", True)
    fates = iter(["TASK_FAILED", "TASK_FINISHED"])  # the second of three attempts
    world.fate = lambda _task: next(fates)
    ok(create(run, ONCE, state))


@pytest.mark.parametrize("turns", [0, 2], ids=["while it waits", "while it runs"])
def test_job_that_is_killed_has_not_finished(run, world, monkeypatch, turns):
    world.fate = lambda _task: "TASK_FINISHED"
    ok(create(run, ONCE, "FINISHED"))
    world.fate = lambda _task: "TASK_RUNNING"

    def kill(_seconds):
        world.turns(turns)
        if world.states("once"):
            world.scheduler.stop_tasks({**test_commands.JOB, "name": "once"}, None, "KILLING")
        world.turn()

    monkeypatch.setattr(time, "sleep", kill)
    assert create(run, ONCE, "FINISHED")[:2] == (4, "")


@pytest.mark.parametrize("state", ["RUNNING", "FINISHED"])
@pytest.mark.parametrize("end", ["TASK_FAILED", "TASK_FINISHED"])
def test_service_that_keeps_ending_is_given_up(run, world, state, end):
    world.fate = lambda _task: end
    code, out, err = create(run, KEY, state)
    assert (code, out, "have ended 3 times" in err, f" {end[5:]} on h1: " in err) == (4, "", True, True)


def test_service_that_runs_only_for_moments_is_not_running(run, world, monkeypatch):
    turns = itertools.count()

    def turn(_seconds):
        if next(turns) % 8 == 1:
            report(world.scheduler, "TASK_FAILED", "RUNNING")
        world.turn()

    monkeypatch.setattr(time, "sleep", turn)
    assert create(run, KEY, "RUNNING")[0] == 4


def test_service_that_dies_seconds_after_each_start_is_not_running(run, world, monkeypatch):
    seconds = itertools.count()
    monkeypatch.setattr("aurora.client._starts.STEADY", 5)
    monkeypatch.setattr(launches, "time", SimpleNamespace(monotonic=seconds.__next__))
    turns = itertools.count(1)

    def turn(_seconds):
        if next(turns) % 4 == 0:
            report(world.scheduler, "TASK_FAILED", "RUNNING")
        world.turn()

    monkeypatch.setattr(time, "sleep", turn)
    assert create(run, KEY, "RUNNING")[0] == 4


def test_service_may_crash_once(run, world, monkeypatch):
    monkeypatch.setattr(launches, "time", SimpleNamespace(monotonic=itertools.count().__next__))
    fates = iter(["TASK_FAILED"])
    world.fate = lambda _task: next(fates, "TASK_RUNNING")
    ok(create(run, KEY, "RUNNING"))
    assert world.states() == {0: "RUNNING", 1: "RUNNING"}


def test_added_instance_that_keeps_crashing_is_given_up(run, world):
    ok(create(run, KEY, "RUNNING"))
    world.fate = lambda _task: "TASK_FAILED"
    code, _out, err = run("job", "add", "--wait-until=RUNNING", "--timeout=20", f"{KEY}/0", 1)
    assert (code, "instances [2] have ended 3 times" in err) == (4, True)
