# SPDX-License-Identifier: GPL-3.0-or-later
"""Ended tasks cost nothing where they are not shown. The tests count files that are read and tasks that are sent."""

import json
import os
import random
import shutil
import time
from types import SimpleNamespace

import pytest
import test_commands
import test_observer
from aurora.client.commands import command, logs
from aurora.observer import access, frameworks, index, observer, records, usage
from aurora.scheduler import calls, tasks
from test_commands import JOB, KEY, ok
from test_observer import PROCESS, run_of, write_ours, write_upstream
from test_scheduler import end_penalty, report

ask, run, world = test_observer.ask, test_commands.run, test_commands.world
EXECUTORS = "slaves/s/frameworks/f/executors"
PLACE = {"slaveId": "a", "slaveHost": "h1"}


def note_calls(monkeypatch, owner, name):
    """Return the list that gets the first argument of each call."""
    noted, function = [], getattr(owner, name)

    def call(*arguments, **options):
        noted.append(arguments[:1])
        return function(*arguments, **options)

    monkeypatch.setattr(owner, name, call)
    return noted


def change_state(run, state):
    path = run / "checkpoints/task.json"
    path.write_text(json.dumps({**json.loads(path.read_text()), "state": state}))


def list_states(known, viewer=None, which="all"):
    known.refresh()
    found = [(task["taskId"], task["state"]) for task in known.read_page(viewer, which, 0, 10**30)]
    assert known.count(viewer, which) == len(found)
    return found


# --- the observer ----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("path", "shown"),
    [
        ("/logdata/now/one/0/stdout?offset=0", 1),
        ("/task/t7", 1),
        ("/j/processes/now", 1),
        ("/j/task?task_id=t1,t2", 2),
        # Lists and counts look at the running task first.
        ("/main/all/20/5", 1 + 5),
        ("/main/active", 1 + 1),
        ("/j/task_ids/finished/0/3", 1 + 3),
        ("/j/task_id_count", 1),
        ("/vars.json", 1),
    ],
)
def test_observer_reads_only_what_it_shows(ask, tmp_path, monkeypatch, path, shown):
    for number in range(40):
        write_ours(tmp_path, f"t{number}", started=number)
    log = write_ours(tmp_path, "now", state="RUNNING") / "sandbox/.logs/one/0"
    log.mkdir(parents=True)
    (log / "stdout").write_text("hello")
    (tmp_path / "slaves/latest").symlink_to("s")
    os.utime(tmp_path / EXECUTORS, (1, 1))
    assert ask("/j/task_id_count") == {"all": 41, "active": 1, "finished": 40}
    read = note_calls(monkeypatch, records, "read")
    listed = [note_calls(monkeypatch, os, name) for name in ("listdir", "scandir")]
    ask(path)
    assert len(read) == shown
    assert not [place for places in listed for place in places if str(place[0]).endswith("/executors")]


def test_other_frameworks_are_not_read_for_each_request(ask, tmp_path, monkeypatch):
    write_ours(tmp_path, "now", state="RUNNING")
    for number in range(30):
        (tmp_path / f"slaves/s/frameworks/spark{number}/executors/0").mkdir(parents=True)
    monkeypatch.setattr(frameworks, "LEFT_OUT", 3600)
    assert ask("/j/task_id_count")["all"] == 1
    listed = [note_calls(monkeypatch, os, name) for name in ("listdir", "scandir", "stat")]
    assert ask("/j/task_id_count")["all"] == 1
    assert ask("/j/processes/now")
    assert not [place for places in listed for place in places if "/spark" in str(place[0])]
    shutil.copytree(
        tmp_path / EXECUTORS, tmp_path / "slaves/s/frameworks/spark7/executors", symlinks=True, dirs_exist_ok=True
    )
    monkeypatch.setattr(frameworks, "LEFT_OUT", 0)
    assert ask("/j/task_id_count")["all"] == 2


def test_emptied_frameworks_are_left_out_until_a_task_is_missed(ask, tmp_path, monkeypatch):
    (tmp_path / EXECUTORS).mkdir(parents=True)
    monkeypatch.setattr(frameworks, "JUST_MADE", 0)
    monkeypatch.setattr(frameworks, "LEFT_OUT", 3600)
    assert ask("/j/task_id_count")["all"] == 0
    assert frameworks.list_directories(tmp_path) == []
    write_ours(tmp_path, "now", state="RUNNING")
    assert ask("/j/processes/now")
    assert ask("/j/task_id_count")["all"] == 1


def test_lists_follow_tasks_from_their_start_to_their_removal(tmp_path, monkeypatch):
    monkeypatch.setattr(index, "COARSEST_CLOCK", 600)
    known = index.Index(tmp_path)
    assert list_states(known) == []
    early = run_of(tmp_path, "a")
    assert list_states(known) == []
    before = (tmp_path / EXECUTORS).stat()
    other = write_ours(tmp_path, "b", started=5)
    os.utime(tmp_path / EXECUTORS, ns=(before.st_atime_ns, before.st_mtime_ns))  # as with a coarse clock
    shutil.rmtree(early)
    write_ours(tmp_path, "a", state="RUNNING")
    assert list_states(known) == [("a", "RUNNING"), ("b", "SUCCESS")]
    change_state(early, "FAILED")
    assert (list_states(known, which="active"), len(list_states(known, which="finished"))) == ([], 2)
    shutil.rmtree(other.parents[1])
    assert list_states(known) == [("a", "FAILED")]
    shutil.rmtree(tmp_path / "slaves")
    assert (list_states(known), known.listed, known.watched, known.groups) == ([], {}, {}, {})


def test_only_recent_doubtful_tasks_are_read_again(tmp_path, monkeypatch):
    """Apache's executor may only be slow, and an unreadable checkpoint may be readable again."""
    slow = write_upstream(tmp_path, "slow", place="active") / "checkpoints/checkpoints/slow/runner"
    gone = write_upstream(tmp_path, "gone", place="active") / "checkpoints/checkpoints/gone/runner"
    veteran = write_ours(tmp_path, "veteran", state="RUNNING") / "checkpoints/task.json"
    run_of(tmp_path, "never")
    for path in (gone, *(tmp_path / EXECUTORS).iterdir()):
        os.utime(path, (1, 1))
    os.utime(slow, (time.time() - 100,) * 2)
    known = index.Index(tmp_path)
    assert dict(list_states(known)) == {"slow": "LOST", "gone": "LOST", "veteran": "RUNNING"}
    veteran.rename(tmp_path / "away")
    known.refresh()
    (tmp_path / "away").rename(veteran)
    slow.touch()
    read = note_calls(monkeypatch, records, "read_executor")
    assert (sorted(task["taskId"] for task in known.refresh()), len(read)) == (["slow", "veteran"], 2)


def test_lists_and_counts_have_only_what_the_viewer_may_see(tmp_path):
    for number, role in enumerate(["shop", "open", "former"]):
        last = write_ours(tmp_path, role, job=f"{role}/prod/web", started=number)
    (last / "checkpoints/private").touch()
    known, roles = index.Index(tmp_path), frozenset(["shop"])
    for viewer, seen in [
        (None, "former open shop"),
        (access.Viewer(roles), "open"),
        (access.Viewer(roles, "ann"), "shop"),
    ]:
        assert [name for name, _state in list_states(known, viewer)] == seen.split()


@pytest.mark.parametrize("name", ["*", "a%2F..%2Fthermos-a", "a%00", "a" * 300, "%ff"])
def test_an_id_is_neither_a_pattern_nor_a_path(ask, tmp_path, name):
    write_ours(tmp_path, "a")
    ask(f"/task/{name}", 404)


def test_requests_share_one_scan_of_the_processes(ask, tmp_path, monkeypatch):
    monkeypatch.setattr(observer.Observer, "meter", usage.Meter(1, list))
    clock = SimpleNamespace(monotonic=lambda: 5.0)
    monkeypatch.setattr(usage, "time", clock)
    scans = note_calls(monkeypatch, usage, "processes")
    runs = [{"state": "RUNNING", "code": None, "pid": os.getpid(), "started": 1000, "ended": None}]
    write_ours(tmp_path, "now", state="RUNNING", processes=[{**PROCESS, "state": "RUNNING", "runs": runs}])
    write_ours(tmp_path, "ended")
    counts = []
    for now, name in [(5, "ended"), (5, "now"), (5.5, "now"), (6, "now")]:
        clock.monotonic = lambda now=now: now
        ask(f"/j/processes/{name}")
        counts.append(len(scans))
    assert counts == [0, 1, 1, 2]


# --- the client and the scheduler ------------------------------------------------------------------------------------


@pytest.fixture
def sent(run, world, monkeypatch):
    """The tasks that the scheduler sends, of a service with 100 instances and 300 ended tasks."""
    run.write(instances=100)
    ok(run("job", "create", KEY, "jobs.aurora"))
    scheduler, noted, show = world.scheduler, [], calls.show
    for _restart in range(3):
        run_all(scheduler)
        scheduler.stop_tasks(JOB, None, "RESTARTING")
        report(scheduler, "TASK_KILLED", "RESTARTING")
    run_all(scheduler)
    monkeypatch.setattr(calls, "show", lambda found, texts: noted.extend(found) or show(found, texts))
    return noted


def run_all(scheduler):
    end_penalty(scheduler)
    for task in scheduler.tasks("PENDING"):
        placed = {**task["assignedTask"], **PLACE}
        scheduler.set_status({**task, "assignedTask": placed}, "RUNNING")


def end_instance(scheduler, instance, state="TASK_FAILED"):
    (task,) = calls.find(scheduler, {"instanceIds": [instance], "statuses": ["RUNNING"]})
    scheduler.update({"task_id": {"value": command.id_of(task)}, "state": state})
    return command.id_of(task)


def open_logs(key=KEY, follow=False, previous=False):
    options = SimpleNamespace(key=key, arguments=["INSTANCES"], stderr=False, previous=previous, follow=follow)
    options.task = None
    return logs.Job(command.Command(options))


def test_logs_fetch_history_only_for_instances_without_a_started_task(world, sent):
    chosen = open_logs().choose()
    assert ([task["status"] for task in chosen.values()], len(sent)) == (["RUNNING"] * 100, 100)
    crashed = end_instance(world.scheduler, 7)
    sent.clear()
    assert (command.id_of(open_logs().choose()[7]), len(sent)) == (crashed, 100 + 5)
    world.scheduler.stop_tasks(JOB, [8], "KILLING")
    report(world.scheduler, "TASK_KILLED", "KILLING")
    assert (8 in open_logs().choose(), open_logs(f"{KEY}/8-9").choose()[8]["status"]) == (False, "KILLED")


def test_previous_fetches_only_the_tasks_before_the_current_ones(world, sent):
    crashed = end_instance(world.scheduler, 7)
    run_all(world.scheduler)
    sent.clear()
    chosen = open_logs(previous=True).choose()
    assert (command.id_of(chosen[7]), len(chosen)) == (crashed, 100)
    assert len(sent) == 100 + 100 + 99  # a killed task may have retried a crash


def test_previous_chooses_as_from_the_whole_history(run, world):
    run.write(instances=6)
    ok(run("job", "create", KEY, "jobs.aurora"))
    scheduler, dice = world.scheduler, random.Random(75)
    run_all(scheduler)
    for _step in range(50):
        event = dice.choice(["crash", "crash", "restart", "restart", "unstarted", "forget", "remove", "add"])
        active, ended = scheduler.tasks("RUNNING"), scheduler.tasks("KILLED", "FAILED")
        instance = command.instance_of(dice.choice(active))
        if event in ("crash", "unstarted"):
            end_instance(scheduler, instance)
        if event == "unstarted":
            end_penalty(scheduler)
            for task in scheduler.tasks("PENDING"):
                scheduler.set_status({**task, "assignedTask": {**task["assignedTask"], **PLACE}}, "ASSIGNED")
        if event in ("restart", "unstarted") or (event == "remove" and len(active) > 2):
            state = "KILLING" if event == "remove" else "RESTARTING"
            scheduler.stop_tasks(JOB, [instance], state)
            report(scheduler, "TASK_KILLED", state)
        elif event == "forget" and ended:
            scheduler.forget(dice.choice(ended))
        elif event == "add":
            ok(run("job", "add", f"{KEY}/{instance}", 1))
        run_all(scheduler)
        for key in (KEY, f"{KEY}/0-3"):
            job = open_logs(key, previous=True)
            chosen = job.choose()
            job.keep(job.fetch_all())
            assert chosen == job.choose()


def test_following_fetches_history_only_where_a_task_has_changed(world, sent):
    job = open_logs(follow=True)
    sent.clear()
    job.refresh()
    assert len(sent) == 100
    for _crash in range(2):  # the second task begins and ends between two looks
        end_instance(world.scheduler, 7)
        run_all(world.scheduler)
    sent.clear()
    job.refresh()
    assert len(sent) == 100 + 6
    assert {name: task["status"] for name, task in job.tasks.items()} == {
        name: task["status"] for name, task in world.scheduler.store.tasks.items()
    }


@pytest.mark.parametrize("running", [100, 10, 0])
def test_following_fetches_no_history_while_an_update_is_paused(world, sent, monkeypatch, running):
    if removed := [*range(running, 100)]:
        world.scheduler.stop_tasks(JOB, removed, "KILLING")
        report(world.scheduler, "TASK_KILLED", "KILLING")
    monkeypatch.setattr(logs.Job, "fetch_update", lambda _job: [{"state": {"status": "ROLL_FORWARD_PAUSED"}}])
    job = open_logs(follow=True)
    known = {*job.tasks}
    sent.clear()
    job.refresh()
    assert (len(sent), {*job.tasks}) == (running, known)


def test_following_sees_an_instance_that_an_update_added_and_removed_between_two_looks(run, world):
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    job = open_logs(follow=True)
    run.write(instances=3)
    world.fate = lambda _task: "TASK_FAILED"
    assert run("update", "start", "--wait", KEY, "jobs.aurora")[0] == 4
    job.refresh()
    assert "FAILED" in [task["status"] for task in job.tasks.values() if command.instance_of(task) == 2]


def test_brief_status_fetches_only_active_and_failed_tasks(run, world, sent, monkeypatch):
    end_instance(world.scheduler, 7)
    looked_at = note_calls(monkeypatch, tasks, "job_of")
    rows = [line.split() for line in ok(run("job", "status", "--brief", KEY)).splitlines()[1:]]
    assert ([row[5] for row in rows], len(sent)) == (["0"] * 7 + ["1"] + ["0"] * 92, 100 + 1)
    assert len(looked_at) < 300  # the scheduler has not gone through the killed tasks


def test_scheduler_does_not_go_through_the_history_of_other_jobs(run, world, sent, monkeypatch):
    other = "example/www-data/prod/web"
    ok(run("job", "create", other, "jobs.aurora"))
    looked_at = note_calls(monkeypatch, tasks, "job_of")
    ok(run("job", "status", other))
    assert len(looked_at) == 2  # for the task, and for the reason why it is pending
    looked_at.clear()
    ok(run("job", "list", "example"))
    assert len(looked_at) == 101
    for task in world.scheduler.tasks("KILLED", "PENDING"):
        world.scheduler.forget(task)
    table = world.scheduler.store.tasks
    assert table.by_job == table.active_by_job == {"www-data/prod/hello": table}
