# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora update` and what it does to the tasks, on a scheduler in the same process."""

import json
import re
import time

import pytest
import test_commands
from aurora.scheduler.task_table import TaskTable
from test_commands import JOB, JOBS, KEY, ok
from test_scheduler import Memory, report

run, world = test_commands.run, test_commands.world


def test_list_shows_the_message_of_each_start(run, world, monkeypatch):
    ok(run("update", "start", "--wait", KEY, "jobs.aurora"))
    run.write(seconds=61)
    ok(run("update", "start", "-m", "v2:\n{fix} \x1b[2J", KEY, "jobs.aurora"))
    ok(run("update", "abort", "-m", "not this one", KEY))
    _titles, second, first = ok(run("update", "list", KEY)).splitlines()
    assert (second.endswith(r" v2: {fix} \x1b[2J"), len(first.split())) == (True, 6)
    rows = json.loads(ok(run("update", "list", "example", "--write-json")))
    assert [row["message"] for row in rows] == ["v2: {fix} \x1b[2J", ""]
    monkeypatch.setattr("aurora.client.commands.updates.MOST_MESSAGES", 1)
    _code, out, err = run("update", "list", KEY)
    assert (len(out.splitlines()), "Only the latest 1 updates" in err) == (3, True)


def test_diff_exits_with_1_for_each_kind_of_difference(run, world):
    def diff(only="", **file):
        run.write(**file)
        plain, gate = (run("job", "diff", KEY + only, "jobs.aurora", *more) for more in ([], ["--exit-code"]))
        assert plain == (0, *gate[1:])
        return gate[0]

    assert diff() == 1
    ok(run("update", "start", "--wait", KEY, "jobs.aurora"))
    assert [diff(), diff(seconds=61), diff(instances=3), diff(instances=1), diff("/0", instances=3)] == [0, 1, 1, 1, 0]
    assert run("job", "diff", "--exit-code", KEY, "missing.aurora")[0] == 3


def test_an_error_of_the_system_is_no_difference(run, monkeypatch):
    ok(run("update", "start", "--wait", KEY, "jobs.aurora"))
    run.write(seconds=61)
    monkeypatch.setenv("DIFF_VIEWER", "no-such-viewer")
    monkeypatch.setattr("aurora.client.commands.program.discard", lambda _stream: None)  # pytest's has no descriptor
    code, _out, err = run("job", "diff", "--exit-code", KEY, "jobs.aurora")
    assert (code, "no-such-viewer" in err) == (20, True)


def test_diff_exits_with_1_for_another_schedule(run, tmp_path):
    file, key = tmp_path / "jobs.aurora", KEY.replace("hello", "once")
    file.write_text(file.read_text().replace("max_task_failures=3", "cron_schedule='{{minute}} 0 1 1 *'"))
    diff = ("job", "diff", "--exit-code", key, file, "--bind")
    assert run(*diff, "minute=1")[0] == 1
    ok(run("cron", "schedule", key, file, "--bind", "minute=1"))
    assert [run(*diff, f"minute={minute}")[0] for minute in (1, 2)] == [0, 1]


def test_update_goes_in_batches_and_follows(run, world, monkeypatch):
    run.write(instances=5)
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    assert ok(run("update", "start", KEY, "jobs.aurora")) == (
        "This job update will:\nnot change instances: [0-4]\nJob is unchanged by proposed update.\n"
    )
    run.write(seconds=61, instances=4)
    most = []

    def watched(_seconds):
        world.turn()
        most.append(5 - len(world.scheduler.tasks("RUNNING")))

    monkeypatch.setattr(time, "sleep", watched)
    out = ok(run("update", "start", "--wait", KEY, "jobs.aurora"))
    assert re.search(
        r"^Job update has started. View your update progress at http://leader:8081/\S+/update/[\w-]{36}$", out, re.M
    )
    assert out.endswith("Current state ROLLING_FORWARD\nCurrent state ROLLED_FORWARD\n")
    assert max(most) == 2
    assert "not change instances: [0-3]" in ok(run("job", "diff", KEY, "jobs.aurora"))
    assert world.states() == dict.fromkeys(range(4), "RUNNING")
    (row,) = json.loads(ok(run("update", "list", "example", "--write-json")))
    assert (row["job"], row["status"]) == (KEY, "ROLLED_FORWARD")
    info = ok(run("update", "info", KEY, row["id"]))
    assert info.startswith(f"Job: {KEY}, UpdateID: {row['id']}\nStarted ")
    assert "Current status: ROLLED_FORWARD, " in info
    assert "instances done: [0-" in info
    assert ok(run("update", "list", "example/www-data")).splitlines()[0].split() == [
        "JOB", "UPDATE", "ID", "STATUS", "CREATED", "BY", "STARTED", "LAST", "MODIFIED", "MESSAGE",
    ]  # fmt: skip
    assert ok(run("update", "list", "example", "--status=active")) == ""
    assert ok(run("update", "list", "example", "--status=succeeded", "--user=somebody-else")) == ""
    code, _out, err = run("update", "info", KEY)
    assert (code, err) == (6, "No active update found for this job.\n")


@pytest.mark.parametrize("whole", [True, False])
def test_text_of_another_client_that_means_the_same_is_kept(run, world, whole):
    """In another order and without defaults, or as this scheduler's earlier clients wrote it."""
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    job = json.loads(world.scheduler.tasks("RUNNING")[0]["assignedTask"]["task"]["executorConfig"]["data"])
    del job["executor_config"], job["task"]["resources"]["gpu"]
    for task in world.scheduler.tasks("RUNNING"):
        config = task["assignedTask"]["task"]
        config["executorConfig"]["data"] = json.dumps(dict(reversed(job.items())) if whole else {"task": job["task"]})
        config["owner"] = {"user": "carol"}
    assert "Job is unchanged" in ok(run("update", "start", KEY, "jobs.aurora"))
    run.write(seconds=61)
    assert "update instances: [0-1]" in ok(run("job", "diff", KEY, "jobs.aurora"))


def test_update_that_fails_goes_back(run, world):
    run.write(instances=3)
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    before = {t["assignedTask"]["instanceId"]: t["assignedTask"]["task"] for t in world.scheduler.tasks("RUNNING")}
    run.write(seconds=61, instances=4)
    world.fate = lambda task: "TASK_FAILED" if "61" in str(task["assignedTask"]["task"]) else "TASK_RUNNING"
    code, out, err = run("update", "start", "--wait", KEY, "jobs.aurora")
    assert (code, "is ROLLED_BACK\nInstance " in err) == (4, True), err
    assert out.endswith("Current state ROLLING_FORWARD\nCurrent state ROLLING_BACK\nCurrent state ROLLED_BACK\n")
    world.turns()
    after = {t["assignedTask"]["instanceId"]: t["assignedTask"]["task"] for t in world.scheduler.tasks("RUNNING")}
    assert after == before


UPSTREAM_EVENT = "Latest failure: instance 0 exited."


@pytest.mark.parametrize(
    ("event", "old_reason", "first_line"),
    [
        (None, None, "is ROLLED_BACK"),
        (UPSTREAM_EVENT, None, f"is ROLLED_BACK: {UPSTREAM_EVENT}"),
        (None, "No database", "is FAILED"),
        (None, "No disk", "is FAILED: instance 0 failed: No disk. See"),
    ],
)
def test_each_reason_of_a_failed_update_is_printed_once(run, world, monkeypatch, event, old_reason, first_line):
    run.write(instances=1)
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    run.write(seconds=61, instances=1)
    if event:
        monkeypatch.setattr("aurora.scheduler.updates.explain_failures", lambda *_arguments: event)
    update = world.scheduler.update

    def fail_with_reason(status):
        task = world.scheduler.store.tasks[status["task_id"]["value"]]
        reason = "No database" if "sleep 61" in str(task["assignedTask"]["task"]) else old_reason
        fails = reason and task["status"] == "ASSIGNED"
        update({**status, "state": "TASK_FAILED", "message": reason} if fails else status)

    monkeypatch.setattr(world.scheduler, "update", fail_with_reason)
    _code, out, err = run("update", "start", "--wait", KEY, "jobs.aurora")
    assert err.partition("Update ")[2].partition(" ")[2].partition("\n")[0].partition(" `")[0] == first_line
    assert [(out + err).count(reason) for reason in ("No database", old_reason or "No database")] == [1, 1]


def test_update_pauses_resumes_and_aborts(run, world):
    run.write(instances=3)
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    run.write(seconds=61, instances=3)
    ok(run("update", "start", KEY, "jobs.aurora", "-m", "release 61"))
    assert ok(run("update", "pause", KEY)) == "Update has been paused.\n"
    world.turns()
    assert "update instances: [0-2]" in ok(run("job", "diff", KEY, "jobs.aurora"))
    assert len(ok(run("update", "list", "example", "--status", "paused")).splitlines()) == 2
    for command in (["job", "killall", KEY], ["job", "restart", KEY], ["update", "start", KEY, "jobs.aurora"]):
        code, _out, err = run(*command)
        assert (code, "Job www-data/prod/hello is being updated; wait for update" in err) == (10, True), err
    assert ok(run("update", "pause", KEY)) == "Update has been paused.\n"  # a second time, as with Aurora's own
    assert ok(run("update", "resume", KEY)) == "Update has been resumed.\n"
    world.turns(2)
    assert ok(run("update", "abort", KEY)) == "Update has been aborted.\n"
    world.turns()
    out = ok(run("job", "diff", KEY, "jobs.aurora"))
    assert ("update instances: [2]" in out, "not change instances: [0-1]" in out) == (True, True), out
    (row,) = json.loads(ok(run("update", "list", KEY, "--write-json")))
    info = json.loads(ok(run("update", "info", KEY, row["id"], "--write-json")))
    assert (info["events"][0]["status"], info["events"][0]["message"]) == ("ROLLING_FORWARD", "release 61")
    code, _out, err = run("update", "wait", KEY, row["id"])
    assert (code, "is ABORTED" in err) == (4, True)
    for verb in ("pause", "resume", "abort"):
        code, _out, err = run("update", verb, KEY)
        assert (code, err) == (6, "No active update found for this job.\n")


def test_update_of_some_instances(run, world):
    run.write(instances=3)
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    run.write(seconds=61, instances=3)
    ok(run("update", "start", "--wait", f"{KEY}/1", "jobs.aurora"))
    out = ok(run("job", "diff", KEY, "jobs.aurora"))
    assert ("update instances: [0], [2]" in out, "not change instances: [1]" in out) == (True, True), out


def test_strict_does_not_stop_an_update(run, world):
    code, _out, err = run("update", "start", "--strict", "--wait", f"{KEY}/0", "jobs.aurora")
    assert (code, "Instances [0] are not active" in err) == (0, True)
    ok(run("update", "start", "--strict", "--wait", KEY, "jobs.aurora"))
    assert world.states() == {0: "RUNNING", 1: "RUNNING"}


def test_update_makes_no_instance_beyond_the_job(run, world):
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    code, _out, err = run("update", "start", f"{KEY}/7", "jobs.aurora")
    assert (code, "These instances do not exist and would not be added by the update: [7]" in err) == (10, True)


def test_update_brings_back_what_is_being_killed(run, world):
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    world.scheduler.stop_tasks(JOB, [1], "KILLING")
    assert "add instances: [1]" in ok(run("job", "diff", KEY, "jobs.aurora"))
    assert world.scheduler.updates.add(JOB, 0, 1) == [2]  # no number of a task that still runs
    world.scheduler.stop_tasks(JOB, [2], "KILLING")
    ok(run("update", "start", "--wait", KEY, "jobs.aurora"))
    assert world.states() == {0: "RUNNING", 1: "RUNNING"}


def test_failures_of_another_update_do_not_count(run, world, monkeypatch):
    """Although the clock has been set back meanwhile."""
    ok(run("update", "start", "--wait", KEY, "jobs.aurora"))
    report(world.scheduler, "TASK_FAILED", "RUNNING")
    ok(run("job", "killall", "--no-batching", KEY))
    real = time.time
    monkeypatch.setattr(time, "time", lambda: real() - 3600)
    assert "Current state ROLLED_FORWARD" in ok(run("update", "start", "--wait", KEY, "jobs.aurora"))


def test_update_waits_until_the_job_is_created(run, world):
    world.scheduler.creating.add("www-data/prod/hello")
    code, _out, err = run("update", "start", KEY, "jobs.aurora")
    assert (code, "www-data/prod/hello is still being created" in err) == (10, True)


def test_update_survives_its_scheduler(aurora, run, world):
    run.write(instances=5)
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    run.write(seconds=61, instances=5)
    ok(run("update", "start", KEY, "jobs.aurora"))
    world.turns(3)
    old, kept = world.scheduler, Memory()
    kept.tables = json.loads(json.dumps(old.store.tables))
    kept.tasks = kept.tables["tasks"] = TaskTable(kept.tables["tasks"])
    world.scheduler = aurora.scheduler.Scheduler(old.flags, kept, None, "h2", "http://h2/scheduler")
    world.turns()
    assert "not change instances: [0-4]" in ok(run("job", "diff", KEY, "jobs.aurora"))
    (row,) = json.loads(ok(run("update", "list", KEY, "--write-json")))
    assert row["status"] == "ROLLED_FORWARD"


def test_update_of_a_job_that_is_not_there_creates_it(run, world):
    ok(run("update", "start", "--wait", KEY, "jobs.aurora"))
    assert world.states() == {0: "RUNNING", 1: "RUNNING"}
    code, _out, err = run("update", "start", "example/www-data/prod/once", "jobs.aurora")
    assert (code, "Updates are not supported for non-service tasks." in err) == (10, True)


def test_update_watches_and_waits_for_the_batch(run, world, tmp_path):
    text = JOBS.replace("watch_secs=0, batch_size=2", "watch_secs=100, batch_size=2, wait_for_batch_completion=True")
    (tmp_path / "jobs.aurora").write_text(text.format(seconds=60, instances=3))
    ok(run("update", "start", KEY, "jobs.aurora"))
    world.turns()
    assert world.states() == {0: "RUNNING", 1: "RUNNING"}
    since = world.scheduler.since  # by the clock that does not jump
    since[next(iter(since))] -= 101
    world.turns()
    assert world.states() == {0: "RUNNING", 1: "RUNNING"}  # the batch is not yet complete
    since.update({name: moment - 101 for name, moment in since.items()})
    world.turns()
    assert world.states() == dict.fromkeys(range(3), "RUNNING")


def test_updates_are_kept_as_long_as_their_job(run, world):
    for seconds in (60, 61):
        run.write(seconds=seconds)
        ok(run("update", "start", "--wait", KEY, "jobs.aurora"))
    assert len(ok(run("update", "list", KEY)).splitlines()) == 3
    world.scheduler.prune()
    assert len(world.scheduler.updates.known) == 1
    for name in [*world.scheduler.store.tasks]:
        world.scheduler.store.delete(name)
    world.scheduler.prune()
    assert ok(run("update", "list", KEY)) == ""


@pytest.mark.parametrize(
    ("settings", "reason"),
    [
        ("batch_size=0", "batch_size must be greater than 0"),
        ("max_per_shard_failures=-1", "max_per_shard_failures=-1 must not be negative"),
        ("max_total_failures=-1", "max_total_failures=-1 must not be negative"),
        ("max_total_failures=2", "max_total_failures must be less than the number of instances"),
    ],
)
def test_update_that_could_not_fail_or_not_go_on_is_refused(run, tmp_path, settings, reason):
    (tmp_path / "jobs.aurora").write_text(JOBS.replace("batch_size=2", settings).format(seconds=1, instances=2))
    code, _out, err = run("update", "start", KEY, "jobs.aurora")
    assert (code, reason in err) == (3, True)
