# SPDX-License-Identifier: GPL-3.0-or-later
"""Cron jobs of the embedded scheduler, through Aurora's calls."""

import datetime
import os
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look.secret_marks import UNFINISHED
from aurora.scheduler import calls, cron, hiding, pages
from served import refusal
from test_quotas import make_cron, make_job, ok
from test_scheduler import report
from test_update_calls import request

NIGHT = make_cron()["key"]
NOON = 1798804800  # 2027-01-01 12:00 UTC


@pytest.fixture
def clock(monkeypatch):
    made = SimpleNamespace(now=NOON)
    monkeypatch.setattr(cron, "time", SimpleNamespace(time=lambda: made.now))
    return made


def list_states(server):
    return sorted(task["status"] for task in server.tasks(jobKeys=[NIGHT]))


def test_job_runs_at_its_times_until_it_is_descheduled(server, clock):
    ok(server.call("scheduleCronJob", description=make_cron(instances=2, schedule="*/5 * * * *")))
    summaries = server.result("getJobSummary", role="www-data")["summaries"]
    assert [summary.get("nextCronRunMs") for summary in summaries] == [None, (NOON + 300) * 1000]
    assert server.result("getRoleSummary")["summaries"] == [{"role": "www-data", "jobCount": 1, "cronJobCount": 1}]
    clock.now += 299
    server.turn()
    assert list_states(server) == []
    clock.now += 1
    server.turn()
    report(server.scheduler, "TASK_FINISHED", "RUNNING")
    server.turn()
    assert list_states(server) == ["FINISHED"] * 2
    clock.now += 3600  # what was missed makes one run
    server.turn()
    (job,) = [job for job in server.result("getJobs")["configs"] if job["key"] == NIGHT]
    assert (job["cronSchedule"], job["cronCollisionPolicy"]) == ("*/5 * * * *", "KILL_EXISTING")
    assert ok(server.call("descheduleCronJob", job=NIGHT)) == []
    clock.now += 3600
    server.turn()
    assert list_states(server) == ["FINISHED"] * 2 + ["RUNNING"] * 2
    assert "is not scheduled" in ok(server.call("descheduleCronJob", job=NIGHT))[0]


@pytest.fixture
def collision(server):
    """The server, with a run that waits for the end of the run before."""
    ok(server.call("scheduleCronJob", description=make_cron()))
    for _run in range(2):
        server.turn()
        ok(server.call("startCronJob", job=NIGHT))
    server.scheduler.tick()
    assert list_states(server) == ["KILLING"]
    return server


def test_run_waits_with_the_template_of_its_trigger(collision):
    ok(collision.call("replaceCronTemplate", config=make_cron(instances=3)))
    assert "dropped" in ok(collision.call("startCronJob", job=NIGHT))[0]
    collision.turn()
    assert list_states(collision) == ["KILLED", "RUNNING"]


def test_a_new_leader_starts_the_run_that_waits_once(collision):
    for _leader in range(2):
        collision.scheduler.crons = cron.Crons(collision.scheduler)
        collision.turn()
        assert list_states(collision) == ["KILLED", "RUNNING"]


@pytest.mark.parametrize(("late", "states"), [(-1, []), (1, ["RUNNING"]), (61, []), (601, ["RUNNING"])])
def test_a_new_leader_starts_a_run_that_has_just_become_due_once(server, clock, late, states):
    ok(server.call("scheduleCronJob", description=make_cron(schedule="*/5 * * * *")))
    clock.now += 300 + late
    for _leader in range(2):
        server.scheduler.crons = cron.Crons(server.scheduler)
        server.turn()
        assert list_states(server) == states
    cron.check_runs(server.scheduler.store.tables["runs"]["www-data/prod/night"], "www-data/prod/night")


def test_a_restore_repeats_no_run(server, clock, monkeypatch, tmp_path):
    assert UNFINISHED["restore"] == cron.RESTORE_RECORD
    ok(server.call("scheduleCronJob", description=make_cron(schedule="*/5 * * * *")))
    clock.now += 301
    with monkeypatch.context() as restoring:
        restoring.setattr(cron, "RESTORE_RECORD", tmp_path)
        server.scheduler.crons = cron.Crons(server.scheduler)
    server.scheduler.crons = cron.Crons(server.scheduler)  # nor does the next leader
    server.turn()
    assert list_states(server) == []
    clock.now += 300
    server.turn()
    assert list_states(server) == ["RUNNING"]


def test_a_restore_starts_a_run_that_became_due_after_the_stop_once(server, clock, monkeypatch, tmp_path):
    ok(server.call("scheduleCronJob", description=make_cron(schedule="*/5 * * * *")))
    monkeypatch.setattr(cron, "RESTORE_RECORD", tmp_path)
    os.utime(tmp_path, (NOON + 590, NOON + 590))
    clock.now += 610
    for _leader in range(2):
        server.scheduler.crons = cron.Crons(server.scheduler)
        server.turn()
        assert list_states(server) == ["RUNNING"]


def test_a_restore_drops_the_run_that_waited_at_the_backup(collision, monkeypatch, tmp_path):
    for record in (tmp_path, tmp_path / "removed"):
        monkeypatch.setattr(cron, "RESTORE_RECORD", record)
        collision.scheduler.crons = cron.Crons(collision.scheduler)
        collision.turn()
        assert list_states(collision) == ["KILLED"]


@pytest.mark.parametrize(("behind", "new_leader"), [(5, True), (89, True), (89, False)])
def test_a_clock_that_is_behind_repeats_no_run(server, clock, behind, new_leader):
    ok(server.call("scheduleCronJob", description=make_cron(schedule="*/5 * * * *")))
    clock.now += 300
    server.turn()
    clock.now -= behind
    if new_leader:
        server.scheduler.crons = cron.Crons(server.scheduler)
    server.turn()
    clock.now += behind + 5
    server.turn()
    assert list_states(server) == ["RUNNING"]


def test_runs_are_planned_again_after_a_wrong_clock(server, clock):
    clock.now += 7200
    ok(server.call("scheduleCronJob", description=make_cron(schedule="*/5 * * * *")))
    server.turn()
    for clock.now in (NOON, NOON + 300):
        server.turn()
    assert list_states(server) == ["RUNNING"]


def test_the_page_has_only_the_latest_runs(server, monkeypatch):
    monkeypatch.setattr(pages, "MOST_ENDED", 2)
    ok(server.call("scheduleCronJob", description=make_cron()))
    for _run in range(3):
        ok(server.call("startCronJob", job=NIGHT))
        server.turn()
        report(server.scheduler, "TASK_FINISHED", "RUNNING")
    for run, task in enumerate(server.scheduler.tasks("FINISHED", job=NIGHT)):
        task["taskEvents"][-1]["timestamp"] = run
    shown = pages.job(server.scheduler, ["www-data", "prod", "night"], hiding.hide_nothing)
    assert ([task["taskEvents"][-1]["timestamp"] for task in shown["ended"]], shown["ended_count"]) == ([2, 1], 3)


def test_run_that_waits_goes_with_its_template(collision):
    ok(collision.call("descheduleCronJob", job=NIGHT))
    collision.turn()
    assert list_states(collision) == ["KILLED"]


def test_cancel_new_drops_the_run_for_good(server):
    ok(server.call("scheduleCronJob", description=make_cron(policy="CANCEL_NEW")))
    assert [len(ok(server.call("startCronJob", job=NIGHT))) for _run in range(2)] == [0, 1]
    server.turn()
    ok(server.call("killTasks", job=NIGHT))
    server.turn()
    assert (list_states(server), [*server.scheduler.crons.known]) == (["KILLED"], ["www-data/prod/night"])


@pytest.mark.parametrize(
    ("description", "said"),
    [
        (make_cron(isService=True), "A service task may not"),
        (make_cron(schedule=None), "has no cron schedule"),
        (make_cron(schedule="@daily"), "expected five fields"),
        (make_cron(policy="RUN_OVERLAP"), "RUN_OVERLAP is not supported"),
        (make_cron(instances=0), "Invalid instance count"),
        (make_cron("hello"), "has active tasks"),
        ({**make_cron(), "key": {**NIGHT, "role": "root"}}, "does not match"),
    ],
)
def test_wrong_template_is_refused(server, description, said):
    assert said in refusal(server.call("scheduleCronJob", description=description))
    assert server.scheduler.crons.known == {}


def test_a_key_is_a_cron_job_or_another_job(server):
    assert "not scheduled" in refusal(server.call("replaceCronTemplate", config=make_cron()))
    assert "not scheduled" in refusal(server.call("startCronJob", job=NIGHT))
    ok(server.call("scheduleCronJob", description=make_cron()))
    for call, arguments in {
        "createJob": {"description": make_job("night")},
        "addInstances": {"key": {"jobKey": NIGHT, "instanceId": 0}, "count": 1},
        "startJobUpdate": {"request": request(config={"job": NIGHT})},
    }.items():
        assert "is a cron job" in refusal(server.call(call, **arguments))
    ok(server.call("startJobUpdate", request=request()))
    web = make_cron("web")
    for call, arguments in {
        "scheduleCronJob": {"description": web},
        "replaceCronTemplate": {"config": web},
        "descheduleCronJob": {"job": web["key"]},
    }.items():
        assert server.call(call, **arguments)["responseCode"] == "JOB_UPDATING_ERROR"


def test_calls_need_the_permission_for_their_job():
    for call, arguments in {
        "scheduleCronJob": {"description": make_cron()},
        "replaceCronTemplate": {"config": make_cron()},
        "descheduleCronJob": {"job": NIGHT},
        "startCronJob": {"job": NIGHT},
    }.items():
        assert calls.permission(call, arguments) == ["thrift.AuroraSchedulerManager", call, "www-data", "prod", "night"]
    assert calls.permission("setQuota", {"ownerRole": "www-data"}) == ["thrift.AuroraAdmin", "setQuota"]


@pytest.mark.parametrize(
    ("name", "hours"), [("GMT", 0), ("GMT-3:30", -3.5), ("Asia/Tokyo", 9), ("Mars/Olympus", None), ("", None)]
)
def test_time_zone(name, hours, caplog):
    assert (
        datetime.datetime.fromtimestamp(NOON, cron.find_zone(name)).utcoffset().total_seconds() == (hours or 0) * 3600
    )
    assert ("cron jobs run by GMT" in caplog.text) == (hours is None)


def test_an_old_name_of_a_zone_needs_no_file(tmp_path, monkeypatch):
    (tmp_path / "tzdata.zi").write_text("L Asia/Tokyo Old/Name\n")
    monkeypatch.setattr(cron.zoneinfo, "TZPATH", [tmp_path])
    assert str(cron.find_zone("Old/Name")) == "Asia/Tokyo"
