# SPDX-License-Identifier: GPL-3.0-or-later
"""A watch that lasts until the health check can fail a task, and the warning about a shorter one."""

import itertools
import json

import pytest
import test_commands
import test_many_jobs
import test_restarts
from aurora.client import watch_time
from aurora.executor.health import Judge
from aurora.executor.job import HealthChecks
from aurora.scheduler import calls, hiding, security
from conftest import REPO
from test_commands import KEY, ok

run, world, many = test_commands.run, test_commands.world, test_many_jobs.many
clock = test_restarts.clock
JOB = """
task = Task(processes=[Process(name='run', cmdline='serve {{thermos.ports[%s]}}')], resources=Resources(cpu=0.1, ram=MB, disk=MB))
jobs = [Service(cluster='example', role='www-data', environment='prod', name='hello', task=task, update_config=UpdateConfig(watch_secs=%d), %s)]
"""
SHELL = "HealthCheckConfig(health_checker=HealthCheckerConfig(shell=ShellHealthChecker(shell_command='true')))"
NOTE = "=1 may report success for instances that fail their health check, because the check needs up to 22 s"


@pytest.mark.parametrize(
    ("port", "watch", "more", "warns"),
    [
        ("health", 1, "", True),
        ("http", 1, "announce=Announcer(portmap={'health': 'http'})", True),
        ("http", 1, f"health_check_config={SHELL}", True),
        ("health", 22, "", False),
        ("http", 1, "", False),  # nothing is checked
    ],
)
def test_update_and_plan_warn(run, many, tmp_path, port, watch, more, warns):
    many.texts = {"a.aurora": JOB % (port, watch, more)}
    notes = many.read()["jobs"][KEY.partition("/")[2]]["notes"]
    assert [note.startswith(f"watch_secs{NOTE}") for note in notes] == [True] * warns
    (tmp_path / "a.aurora").write_text(many.texts["a.aurora"])
    code, _out, err = run("update", "start", KEY, tmp_path / "a.aurora")
    assert (code, f"WARNING: watch_secs{NOTE}" in err) == (0, warns)


@pytest.mark.parametrize("watch", [0, 1])
def test_restart_warns_unless_it_watches_nothing(run, tmp_path, watch):
    (tmp_path / "a.aurora").write_text(JOB % ("health", 45, ""))
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "a.aurora"))
    code, _out, err = run("job", "restart", f"--watch-secs={watch}", KEY)
    assert (code, "WARNING" in err, f"--watch-secs{NOTE}" in err) == (0, watch, watch)


SLOW = "health_check_config=HealthCheckConfig(initial_interval_secs=60, max_consecutive_failures=2)"  # 88 s


def make_job(port="health", update="UpdateConfig()", check=SLOW):
    return (JOB % (port, 0, check)).replace("UpdateConfig(watch_secs=0)", update)


@pytest.mark.parametrize(
    ("text", "watch"),
    [
        (make_job(), 88),
        (make_job().replace("update_config=UpdateConfig(), ", ""), 88),
        (make_job(update="Job(update_config=UpdateConfig()).update_config()(batch_size=2)"), 88),
        (make_job(update="UpdateConfig(watch_secs=45)"), 45),
        (make_job(update="UpdateConfig(watch_secs=UpdateConfig().watch_secs().get() + 1)"), 46),
        (make_job(update="{'batch_size': 2}"), 88),
        (make_job(check=""), 45),
        (make_job(port="http"), 45),  # nothing is checked
        (make_job(check=SLOW.replace("=2", "=10**9")), 2147483),
    ],
)
def test_an_update_without_watch_secs_outlasts_the_health_check(run, many, tmp_path, text, watch):
    many.texts = {"a.aurora": text.replace("serve", "older")}
    many.apply()
    many.texts = {"a.aurora": text}
    many.plan()
    (step,) = many.kept["steps"].values()
    assert step["request"]["settings"]["minWaitInInstanceRunningMs"] == watch * 1000
    code, _out, err = run("update", "start", KEY, tmp_path / "a.aurora")
    assert (code, f"Watching up to 1 instances for {watch} s" in err) == (0, watch > 46)
    assert ("WARNING" in err) == ("watch_secs" in text)


@pytest.mark.parametrize(("port", "watch"), [("health", 88), ("http", 30)])
def test_a_restart_without_watch_secs_outlasts_the_health_check(run, clock, tmp_path, port, watch):
    (tmp_path / "a.aurora").write_text(make_job(port))
    ok(run("job", "killall", KEY))
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "a.aurora"))
    code, _out, err = run("job", "restart", KEY)
    assert (code, f"must then run for {watch} s" in err, "WARNING" in err) == (0, True, False)
    (task,) = json.loads(ok(run("job", "status", "--write-json", KEY)))[0]["active"]
    assert task.get("leastWatchSecs", 30) == watch


@pytest.mark.parametrize(("options", "warns"), [((), True), (("--watch-secs=0",), False)])
def test_a_restart_warns_if_the_health_check_is_hidden(run, clock, monkeypatch, tmp_path, options, warns):
    (tmp_path / "a.aurora").write_text(make_job())
    ok(run("job", "killall", KEY))
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "a.aurora"))
    logins, answer = tmp_path / "shiro.ini", calls.answer
    logins.write_text("[users]\nbob = secret, duty\n[roles]\nduty = thrift.AuroraSchedulerManager:restartShards\n")
    realm = security.Realm(logins)
    realm.hides_other_roles = True
    monkeypatch.setattr(calls, "answer", lambda *call: hiding.make_hider(realm, "bob")(answer(*call)))
    code, _out, err = run("job", "restart", *options, KEY)
    assert (code, "WARNING: The job's health check is hidden" in err) == (0, warns), err


def test_job_of_another_executor_gets_no_note():
    assert [watch_time.note_short_watch(data, 1, "watch_secs") for data in ({"name": "other"}, [], 7)] == [[]] * 3


def test_least_watch_is_what_the_executor_needs():
    for initial, failures, successes in itertools.product((0, 4, 21), (0, 2), (0, 1, 3, 9)):
        config = HealthChecks(
            initial_interval_secs=initial, max_consecutive_failures=failures, min_consecutive_successes=successes
        )
        judge, seconds = Judge(config), 11  # for each check, with its pause
        while not judge.runs:
            judge.hear(None)
        while not judge.hear("it hangs"):
            seconds += 11
        job = {
            "health_check_config": {**config._asdict(), "health_checker": {"shell": "true"}},
            "task": {"processes": []},
        }
        assert watch_time.compute_least_watch(job) == seconds


@pytest.mark.parametrize("path", ["examples/shop/shop.aurora", "playbooks/files/hello_web.aurora"])
def test_samples_watch_for_long_enough(config, monkeypatch, path):
    monkeypatch.chdir((REPO / path).parent)
    name = config.names(str(REPO / path))[-1]
    job = config.load(str(REPO / path), name).data
    assert job["update_config"]["watch_secs"] >= watch_time.compute_least_watch(job) > 0
