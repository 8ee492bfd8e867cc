# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora job restart` with its default watch, on a scheduler in the same process and by a clock that the test winds."""

import time

import pytest
import test_commands
from test_commands import JOB, KEY, ok
from test_scheduler import offer

run, world = test_commands.run, test_commands.world
MESOS = "Memory limit exceeded: Requested: 33MB Maximum Used: 33MB\n\nMEMORY STATISTICS: \ncache 4096"


class Clock:
    """Advances while the client sleeps. `event` gets the instance and the age of each task that the restart has brought."""

    def __init__(self, world):
        self.world, self.now, self.event = world, time.monotonic(), lambda _instance, _age: None
        self.old, self.born = self.running(), {}

    def running(self):
        return {
            t["assignedTask"]["taskId"]: t["assignedTask"]["instanceId"] for t in self.world.scheduler.tasks("RUNNING")
        }

    def untouched(self):
        return sorted(instance for name, instance in self.running().items() if name in self.old)

    def sleep(self, seconds):
        self.now += seconds
        self.world.turn()
        for name, instance in self.running().items():
            if name not in self.old and (
                state := self.event(instance, self.now - self.born.setdefault(name, self.now))
            ):
                self.world.scheduler.update({"task_id": {"value": name}, "state": state, "message": MESOS})


@pytest.fixture
def clock(run, world, monkeypatch):
    run.write(instances=3)
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    made = Clock(world)
    monkeypatch.setattr(time, "monotonic", lambda: made.now)
    monkeypatch.setattr(time, "sleep", made.sleep)
    return made


def test_each_instance_is_watched_before_the_next(run, clock):
    ok(run("job", "restart", KEY))
    first, second, third = clock.born.values()
    assert min(second - first, third - second, clock.now - third) >= 30


@pytest.mark.parametrize("state", ["FAILED", "FINISHED", "LOST", "KILLED"])
def test_first_task_that_ends_stops_the_restart(run, clock, state):
    clock.event = lambda _instance, age: age > 15 and f"TASK_{state}"
    code, out, err = run("job", "restart", KEY)
    assert (code, out, clock.untouched()) == (4, "", [1, 2])
    assert f"instances [0] failed. Aborting\nInstance 0 {state} on h1: " in err
    assert err.endswith(f"run: aurora task logs {KEY}/0 --previous --stderr\n")


@pytest.mark.parametrize(("seconds", "timeout", "told"), [(8, 0, False), (40, 0, True), (40, 3, True)])
def test_only_a_lasting_want_of_resources_is_told(run, world, clock, monkeypatch, seconds, timeout, told):
    place, offered = world.scheduler.place, clock.now + seconds
    monkeypatch.setattr(
        world.scheduler, "place", lambda offers: place(offers if clock.now > offered else [offer(cpus=0.001)])
    )
    code, _out, err = run("job", "restart", "--watch-secs=0", *[f"--timeout={timeout}"] * bool(timeout), f"{KEY}/0")
    assert (bool(code), "PENDING: Insufficient: CPU" in err) == (bool(timeout), told), err


def test_out_of_memory_is_one_line_everywhere(run, clock):
    clock.event = lambda _instance, _age: "TASK_FAILED"
    said = [run("job", "restart", KEY)[2], run("task", "logs", f"{KEY}/0", "--previous")[2]]
    said.append(run("job", "create", "example/www-data/prod/once", "jobs.aurora", "--wait-until=FINISHED")[2])
    said.append(ok(run("job", "status", "--brief", "example/www-data/prod/once")))
    for text in said:
        assert "Out of memory: the task needed more than the job's limit of 1 MB" in text
        assert "STATISTICS" not in text


def test_late_crash_of_an_earlier_batch_stops_the_restart(run, clock):
    clock.event = lambda _instance, age: age > 45 and "TASK_FAILED"
    assert (run("job", "restart", KEY)[0], clock.untouched()) == (4, [2])


def test_lost_task_of_an_earlier_batch_does_not(run, clock):
    clock.event = lambda instance, age: instance == 0 and age > 45 and "TASK_LOST"
    ok(run("job", "restart", KEY))


def test_crashes_of_an_instance_that_has_not_had_its_turn_do_not_count(run, clock):
    clock.old = {name: instance for name, instance in clock.old.items() if instance != 2}
    clock.event = lambda instance, _age: instance == 2 and "TASK_FAILED"
    ok(run("job", "restart", f"{KEY}/0-1"))


@pytest.mark.parametrize("option", ["--max-per-instance-failures=1", "--max-total-failures=1"])
@pytest.mark.parametrize(("crashes", "code"), [(1, 0), (1000, 4)])
def test_tolerated_instance_must_run_in_the_end(run, clock, option, crashes, code):
    fates = iter(["TASK_FAILED"] * crashes)
    clock.event = lambda instance, age: instance == 0 and age > 5 and next(fates, None)
    assert run("job", "restart", KEY, option)[0] == code
    assert clock.untouched() == ([1, 2] if code and "instance" in option else [])


def test_instance_that_somebody_kills_stops_the_restart(run, clock, world):
    clock.event = lambda instance, _age: world.scheduler.stop_tasks(JOB, [instance], "KILLING") and None
    assert (run("job", "restart", KEY, "--max-per-instance-failures=5")[0], clock.untouched()) == (4, [1, 2])


def test_job_that_is_meant_to_end_may_finish(run, clock):
    once = KEY.replace("hello", "once")
    ok(run("job", "create", once, "jobs.aurora", "--wait-until=RUNNING"))
    clock.old, clock.event = clock.running(), lambda _instance, age: age > 5 and "TASK_FINISHED"
    ok(run("job", "restart", once))
