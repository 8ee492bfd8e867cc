# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that cannot have their effect say so. compare_with_upstream.py runs these checks with the upstream scheduler."""

import pytest
import test_commands
from conftest import until
from test_commands import ok

run, world = test_commands.run, test_commands.world
JOB = """
task = Task(processes=[Process(name="main", cmdline="true")], resources=Resources(cpu=0.1, ram=16 * MB, disk=16 * MB))
jobs = [Job(cluster="example", role="{role}", environment="prod", name="one", task=task, {more})]
"""


def write_job(directory, role, more):
    (directory / "one.aurora").write_text(JOB.format(role=role, more=more))
    return f"example/{role}/prod/one", directory / "one.aurora"


def check_schedule_that_never_fires(aurora, _admin, directory):
    ok(aurora("cron", "schedule", *write_job(directory, "never", "cron_schedule='0 0 29 2 *'")))
    key, file = write_job(directory, "never", "cron_schedule='0 0 31 2 *'")
    for words in (["cron", "schedule"], ["job", "diff"]):
        code, _out, err = aurora(*words, key, file)
        assert (code, "this date does not exist" in err) == (3, True), err
    assert "0 0 29 2 *" in ok(aurora("cron", "show", key))
    ok(aurora("cron", "start", key))


def check_dropped_run(aurora, _admin, directory):
    key, file = write_job(directory, "drop", "cron_schedule='0 0 29 2 *', cron_collision_policy='CANCEL_NEW'")
    ok(aurora("cron", "schedule", key, file))
    assert "Started" in aurora("cron", "start", key)[2]
    until("its run", lambda: "PENDING" in aurora("job", "status", key)[1])
    code, _out, err = aurora("cron", "start", key)
    assert (code, "Started" in err, "the run before is still active" in err) == (4, False, True), err
    assert "succeeded" in ok(aurora("cron", "deschedule", key))
    code, out, err = aurora("cron", "deschedule", key)
    assert (code, out, "is not scheduled" in err) == (0, "", True)


def check_misspelt_key(aurora, _admin, _directory):
    key = "example/nobody/prod/typo"
    for words in (["job", "restart"], ["sla", "get-job-uptime"], ["sla", "get-task-up-count"]):
        code, out, err = aurora(*words, key)
        assert (code, out, f"Job {key} does not exist" in err) == (6, "", True), err
    assert ok(aurora("job", "killall", key)) == ""


def check_quota_missed_by_rounding(aurora, admin, directory):
    job, hint = write_job(directory, "tight", "instances=3, tier='preferred'"), "The scheduler does not round"
    for cores, explained in ((0.2, False), (0.3, True)):
        ok(admin("set_quota", "example", "tight", cores, "1G", "1G"))
        code, _out, err = aurora("job", "create", *job)
        assert (code, hint in err) == (4, explained), err
    ok(admin("increase_quota", "example", "tight", 0.01, "0", "0"))
    ok(aurora("job", "create", *job))
    code, _out, err = admin("set_quota", "example", "tight", 0.3, "1G", "1G")
    assert (code, hint in err) == (10, True), err


def check_increased_quota(aurora, admin, directory):
    ok(admin("set_quota", "example", "more", 0.7, "1G", "1G"))
    ok(admin("increase_quota", "example", "more", 0.1, "0", "0"))
    ok(aurora("job", "create", *write_job(directory, "more", "instances=8, tier='preferred'")))


def check_values_for_a_stored_job(aurora, _admin, directory):
    key, file = write_job(directory, "bound", "cron_schedule='0 0 29 2 *', contact='{{day}}'")
    ok(aurora("cron", "schedule", key, file, "--bind=day=7"))
    for words in (["--bind=day=3", "--config", file], ["--bind=day=7"]):
        code, _out, err = aurora("cron", "start", key, *words)
        assert (code, "`aurora job create --bind`" in err) == (6, True), err
    assert "PENDING" not in aurora("job", "status", key)[1]
    ok(aurora("cron", "start", key, "--bind=day=7", "--config", file))
    key, file = write_job(directory, "kept", "service=True, contact='{{day}}'")
    ok(aurora("job", "create", key, file, "--bind=day=7"))
    for words in (["restart", key], ["add", f"{key}/0", 1]):
        code, _out, err = aurora("job", *words, "--bind=day=3", "--config", file)
        assert (code, "`aurora update start`" in err) == (6, True), err
    ok(aurora("job", "add", f"{key}/0", 1, "--bind=day=7", "--config", file))
    write_job(directory, "kept", "service=True")
    code, _out, err = aurora("job", "add", f"{key}/0", 1, "--config", file)
    assert (code, "which differs from" in err) == (0, True), err
    ok(aurora("job", "killall", key, "--no-batching", "--bind=day=3"))


def check_after_of_a_cron_job(aurora, _admin, directory):
    ok(aurora("job", "create", *write_job(directory, "first", "")))
    ok(aurora("cron", "schedule", *write_job(directory, "nightly", "cron_schedule='0 0 29 2 *'")))
    for role, why in (("first", "must finish first"), ("nightly", "nothing would order the runs")):
        key, file = write_job(directory, "second", f"cron_schedule='0 0 29 2 *', after=['{role}/prod/one']")
        code, _out, err = aurora("cron", "schedule", key, file)
        assert (code, why in err, aurora("cron", "show", key)[0]) == (4, True, 6), err
    ok(aurora("job", "create", *write_job(directory, "second", "after=['nightly/prod/one']")))


CHECKS = [
    check_values_for_a_stored_job,
    check_after_of_a_cron_job,
    check_schedule_that_never_fires,
    check_dropped_run,
    check_misspelt_key,
    check_quota_missed_by_rounding,
    check_increased_quota,
]


@pytest.mark.parametrize("check", CHECKS)
def test_with_the_embedded_scheduler(aurora, run, tmp_path, check):
    check(run, lambda *words: run(*words, program=aurora.admin), tmp_path)


def test_run_that_meets_a_waiting_run_is_not_called_started(run, world, tmp_path):
    key, file = write_job(tmp_path, "drop", "cron_schedule='0 0 29 2 *'")
    ok(run("cron", "schedule", key, file))
    ok(run("cron", "start", key))
    world.turns()
    ok(run("cron", "start", key))  # which waits for the end of the first run
    code, _out, err = run("cron", "start", key)
    assert (code, "Started" in err) == (4, False)
