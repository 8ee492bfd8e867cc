# SPDX-License-Identifier: GPL-3.0-or-later
"""`jobs` does not repeat a one-off job because the scheduler has forgotten it."""

import io
import json
import re
import time

import pytest
import test_commands
import test_many_jobs
from kazoo.handlers.threading import KazooTimeoutError
from test_commands import ok
from test_many_jobs import service
from test_releases import MIGRATE, WEB, end_migration, write_release

run, world, many = test_commands.run, test_commands.world, test_many_jobs.many
LOAD = "www-data/prod/load"
STARTED = r"started at 20\d\d-\d\d-\d\dT[\d:]{8} UTC, and "


def one_off(**more):
    return {"a.aurora": service("load", **more).replace("Service(", "Job(")}


@pytest.fixture
def forget(run, aurora):
    return lambda: ok(run("prune_tasks", "example", program=aurora.admin))


def end_tasks(world, state, instances=(0, 1)):
    for task in world.scheduler.tasks("RUNNING"):
        if task["assignedTask"]["instanceId"] in instances:
            world.scheduler.update({"task_id": {"value": task["assignedTask"]["taskId"]}, "state": state})


@pytest.mark.parametrize(
    ("fate", "end", "failed"), [("TASK_FINISHED", "has finished", False), ("TASK_FAILED", "has failed", True)]
)
def test_a_forgotten_job_does_not_run_again(many, world, forget, monkeypatch, fate, end, failed):
    many.texts, world.fate = one_off(), lambda _task: fate
    many.apply()
    forget()
    monkeypatch.setattr("getpass.getuser", lambda: "somebody else")
    assert many.apply() == {}
    (row,) = many.rows
    assert (row.state, row.failed, bool(re.fullmatch(STARTED + end, row.why))) == ("same", failed, True), row


@pytest.mark.parametrize(("looks", "end"), [(False, "its end is unknown"), (True, "has finished")])
def test_a_later_run_records_the_end(many, world, forget, looks, end):
    many.texts = one_off()
    many.apply()
    end_tasks(world, "TASK_FINISHED")
    if looks:
        many.apply()
    forget()
    state, why = many.plan()[LOAD]
    assert (state, why.endswith(end)) == ("same", True), why


def test_changed_settings_run_it_again_also_after_a_revert(many, world, forget):
    world.fate = lambda _task: "TASK_FINISHED"
    for command in ("first", "second", "first"):
        many.texts = one_off(command=command)
        assert many.apply() == {f"job {LOAD}": ("done", "finished")}
        forget()
    many.texts = one_off(command="first", instances=3, update="batch_size=2")  # these change no task
    assert many.states() == {LOAD: "same"}


def test_the_scheduler_counts_before_the_record(many, world, run, forget):
    many.texts, world.fate = one_off(), lambda _task: "TASK_FAILED"
    many.apply()
    forget()
    world.fate = lambda _task: "TASK_FINISHED"
    ok(run("job", "create", "--wait-until=FINISHED", f"example/{LOAD}", "a.aurora"))
    assert many.plan() == {LOAD: ("same", "already finished")}
    forget()
    assert many.plan()[LOAD][1].endswith("has finished")


def test_a_job_from_before_the_records_gets_one(many, world, run, forget):
    many.texts, world.fate = one_off(), lambda _task: "TASK_FINISHED"
    many.read()
    ok(run("job", "create", "--wait-until=FINISHED", f"example/{LOAD}", "a.aurora"))
    assert many.apply() == {}
    forget()
    assert many.states() == {LOAD: "same"}


def test_check_mode_records_nothing(many, run, monkeypatch, tmp_path):
    from aurora.client.deploy import plan

    many.texts = one_off()
    given = {"cluster": "example", "only": [], "remove": [], "limits": {}, "login": "", "read": many.read()}
    ok(run("job", "create", f"example/{LOAD}", "a.aurora"))
    for check, recorded in ((True, []), (False, [LOAD])):
        text = json.dumps(given | {"check": check, "keep": str(tmp_path / "plan.json")})
        monkeypatch.setattr("sys.stdin", io.StringIO(text))
        plan.main()
        assert [*many.records] == recorded


def test_the_module_of_1_5_gets_its_plan(many, run, monkeypatch, tmp_path):
    """A team's controller may be older than the clients. It does not say whether it only checks, so the plan records nothing."""
    from aurora.client.deploy import plan

    many.texts = one_off()
    given = {"cluster": "example", "only": [], "raise_quotas": False, "remove": [], "limits": {}, "read": many.read()}
    ok(run("job", "create", f"example/{LOAD}", "a.aurora"))
    monkeypatch.setattr("sys.stdin", io.StringIO(json.dumps(given | {"keep": str(tmp_path / "plan.json")})))
    plan.main()
    assert ((tmp_path / "plan.json").exists(), [*many.records]) == (True, [])


def test_a_failure_stays_when_only_its_instance_is_forgotten(many, world):
    many.texts = one_off()
    many.apply()
    end_tasks(world, "TASK_FAILED", [0])
    end_tasks(world, "TASK_FINISHED", [1])
    for state in ("FAILED", "FINISHED"):
        many.plan()
        (task,) = world.scheduler.tasks(state)
        world.scheduler.store.delete(task["assignedTask"]["taskId"])
    assert many.plan()[LOAD][1].endswith("has failed")


def test_a_job_that_was_never_accepted_has_no_record(many, run):
    many.texts = one_off()
    many.plan()
    many.texts = {"a.aurora": service("load", command="other")}
    many.read()
    ok(run("job", "create", f"example/{LOAD}", "a.aurora"))
    assert (many.carry()[f"job {LOAD}"][0], many.records) == ("failed", {})


def test_a_job_that_was_killed_while_it_waited_runs_again(many, run):
    many.texts = {"a.aurora": one_off()["a.aurora"].replace("cpu=0.1", "cpu=100")}
    many.plan()

    def kill(_seconds):
        patched.undo()
        ok(run("job", "killall", f"example/{LOAD}"))

    with pytest.MonkeyPatch.context() as patched:
        patched.setattr("time.sleep", kill)
        assert many.carry() == {f"job {LOAD}": ("failed", "the job was killed by someone else")}
    state, why = many.plan()[LOAD]
    assert (state, why.endswith("was killed")) == ("create", True), why


def test_a_job_that_was_killed_between_two_runs_before_it_ran_is_no_success(many, run):
    many.texts = {"a.aurora": one_off()["a.aurora"].replace("cpu=0.1", "cpu=100")}
    many.apply(times=2)
    ok(run("job", "killall", f"example/{LOAD}"))
    assert many.apply() == {}
    (row,) = many.rows
    assert (row.failed, "was last seen PENDING" in row.why) == (True, True), row


@pytest.mark.parametrize(
    ("end", "state", "said"),
    [
        ("TASK_FINISHED", "update", "update instances"),
        ("TASK_FAILED", "update", f"stays as it is, because {MIGRATE} has failed"),
        (None, "refused", "its end is unknown. Run it again"),
    ],
)
def test_after_accepts_only_a_known_success(many, world, forget, end, state, said):
    world.fate = lambda task: "TASK_FINISHED" if "migrate 1" in str(task) else "TASK_RUNNING"
    many.texts = write_release(1)
    many.apply()
    many.texts = write_release(2)
    many.apply(times=4)  # and is interrupted
    end_migration(world.scheduler, end or "TASK_FINISHED")
    if end:
        many.plan()
    forget()
    rows = many.plan()
    assert (rows[MIGRATE][0], rows[WEB][0], said in rows[WEB][1]) == ("same", state, True), rows


def test_only_jobs_remove_deletes_a_record(many, world, forget):
    many.texts, world.fate = one_off(), lambda task: "TASK_RUNNING" if "serve" in str(task) else "TASK_FINISHED"
    many.texts["old.aurora"] = service("old", command="serve")
    many.apply()
    forget()
    many.texts, many.remove = one_off(), ["*"]
    assert many.apply() == {"service www-data/prod/old": ("done", "killed")}, "a forgotten job holds no removal back"
    many.texts, many.remove = {"web.aurora": service("web", command="serve")}, ["www-data/test"]
    assert [*many.apply()] == [f"service {WEB}"]
    assert [*many.records] == [LOAD]
    many.remove = ["www-data/prod"]
    assert (many.apply(), many.records) == ({f"job {LOAD}": ("done", "removed")}, {})
    many.texts |= one_off()
    assert many.states()[LOAD] == "create"


def test_a_user_without_a_login_deploys_and_leaves_the_records_alone(many, world, forget):
    many.texts, world.fate = one_off(), lambda _task: "TASK_FINISHED"
    many.apply()
    forget()
    many.obstacle, many.remove, world.fate = "of a test", ["*"], lambda _task: "TASK_RUNNING"
    assert many.states() == {LOAD: "same"}
    many.texts = write_release(1)
    many.apply(times=2)  # so that the next run waits for a migration that it has not started
    assert f"{MIGRATE} will run again once the scheduler has forgotten it, because of a test" in many.notes
    many.plan()
    end_migration(world.scheduler, "TASK_FINISHED")
    assert {name: at[0] for name, at in many.carry().items()} == {f"job {MIGRATE}": "done", f"service {WEB}": "done"}
    assert [*many.records] == [LOAD]


def test_a_job_does_not_start_if_zookeeper_rejects_the_login(many):
    many.store.login = "aurora:old"
    many.texts, many.obstacle = one_off() | {"web.aurora": service("web")}, "of a test"
    assert many.plan() == {LOAD: ("refused", "its record cannot be written, because of a test"), WEB: ("create", "")}


@pytest.mark.parametrize("data", [b"", b"[]", b'{"digest": "a"}', b"\xff"])
def test_a_damaged_record_is_not_taken_for_none(many, data):
    from aurora.client.deploy import runs

    many.texts, many.records[LOAD] = one_off(), runs.parse(data)
    assert many.states() == {LOAD: "refused"}


def test_a_record_of_2_0_0_still_counts(many):
    """Never change the stored text: a new digest would repeat every migration."""
    from aurora.client.deploy import runs

    stored = (
        b'{"digest": "34d82f9ae21cea6b15f73a4157673f0c5624d8b3956349669b9b677be0673a1c", '
        b'"started": 1799120000000, "instances": 2, "end": "finished"}'
    )
    many.texts, many.records[LOAD] = one_off(), runs.parse(stored)
    assert many.plan() == {LOAD: ("same", "started at 2027-01-05T03:33:20 UTC, and has finished")}


def test_only_auroras_login_writes_in_zookeeper(aurora, zookeeper, zk, monkeypatch):
    from aurora.client.deploy.run_store import NO_LOGIN, RunStore
    from aurora.client.exit_codes import Exit

    zookeeper.write_clusters(zk=zookeeper.zk, scheduler_zk_path="/recorded/scheduler")
    monkeypatch.setenv("AURORA_CONFIG_ROOT", str(zookeeper.base))
    monkeypatch.setenv("HOME", str(zookeeper.base))
    ours, record = RunStore("example", "aurora:secret"), {"digest": "a", "started": 1, "instances": 1, "end": "unknown"}
    assert (ours.read(), ours.find_obstacle(), zk.exists("/recorded")) == ({}, "", None)
    for end in ("unknown", "finished"):
        ours.write({LOAD: record | {"end": end}})
    assert json.loads(zk.get("/recorded/scheduler@runs/www-data:prod:load")[0]) == record | {"end": "finished"}
    for other in (RunStore("example"), RunStore("example", "executors:secret"), RunStore("example", "aurora:old")):
        assert other.find_obstacle() == NO_LOGIN
        for change in (lambda s: s.write({LOAD: record}), lambda s: s.write({WEB: record}), lambda s: s.delete(LOAD)):
            with pytest.raises(Exit, match="accepts no login"):
                change(other)
    assert (ours.find_obstacle(), ours.read()) == ("", {LOAD: record | {"end": "finished"}})
    for _again in range(2):
        ours.delete(LOAD)
    assert ours.read() == {}


# --- overlapping runs, runs by hand, and restores -----------------------------------------------------------------------


def count_tasks(world):
    return len(world.scheduler.store.tasks)


@pytest.mark.parametrize("obstacle", ["", "a team's login"])
@pytest.mark.parametrize(("fate", "status"), [("TASK_FINISHED", "done"), ("TASK_FAILED", "failed")])
def test_overlapping_runs_start_a_job_once(many, world, obstacle, fate, status):
    many.texts, many.obstacle, world.fate = one_off(), obstacle, lambda _task: fate
    many.plan()
    slow = many.kept
    many.apply()
    many.kept = slow
    assert (many.carry()[f"job {LOAD}"][0], count_tasks(world)) == (status, 2)


def test_a_run_that_ends_during_the_plan_counts_too(many, world, run, monkeypatch):
    from aurora.client.deploy import plan

    many.texts, world.fate = one_off(), lambda _task: "TASK_FINISHED"
    with monkeypatch.context() as patched:
        other = ("job", "create", "--wait-until=FINISHED", f"example/{LOAD}", "a.aurora")
        patched.setattr(plan.Cluster, "quotas", lambda *_given: ok(run(*other)) and [])
        assert many.states() == {LOAD: "create"}
    assert (many.carry(), count_tasks(world)) == ({f"job {LOAD}": ("done", "finished")}, 2)


@pytest.mark.parametrize(("fate", "status"), [("TASK_FINISHED", "done"), ("TASK_FAILED", "failed")])
def test_the_record_of_an_overlapping_run_counts_without_its_tasks(many, world, forget, fate, status):
    many.texts, world.fate = one_off(), lambda _task: fate
    many.plan()
    slow = many.kept
    many.apply()
    forget()
    many.kept = slow
    assert (many.carry()[f"job {LOAD}"][0], count_tasks(world)) == (status, 0)


def test_an_overlapping_run_with_other_settings_is_not_taken_for_ours(many, world):
    many.texts = one_off(command="ours")
    world.fate = lambda task: "TASK_FINISHED" if "theirs" in str(task) else "TASK_FAILED"
    many.plan()
    slow, many.texts = many.kept, one_off(command="theirs")
    many.apply()
    many.kept = slow
    assert (many.carry()[f"job {LOAD}"][0], count_tasks(world)) == ("failed", 4)


@pytest.mark.parametrize(
    ("state", "fate", "end"),
    [
        ("FINISHED", "TASK_FINISHED", "has finished"),
        ("PENDING", "TASK_FINISHED", "its end is unknown"),
        ("FINISHED", "TASK_FAILED", "has failed"),
    ],
)
def test_a_run_by_hand_replaces_the_record_of_a_failure(many, world, run, forget, state, fate, end):
    many.texts, world.fate = one_off(), lambda _task: "TASK_FAILED"
    many.apply()
    world.fate = lambda _task: fate
    run("job", "create", f"--wait-until={state}", f"example/{LOAD}", "a.aurora")
    world.turns()
    forget()
    assert many.plan()[LOAD][1].endswith(end)
    assert (many.rows[0].state, many.rows[0].failed) == ("same", end == "has failed")


def test_a_run_by_hand_keeps_a_success_and_says_if_it_cannot_record(many, world, run):
    from aurora.client.exit_codes import Exit

    def refuse(_records):
        raise Exit(30, "no login")

    many.texts, world.fate = one_off(), lambda _task: "TASK_FAILED"
    many.apply()
    many.store.write, world.fate = refuse, lambda _task: "TASK_FINISHED"
    for warnings in (1, 0):
        code, _out, err = run("job", "create", "--wait-until=FINISHED", f"example/{LOAD}", "a.aurora")
        assert (code, err.count("run aurora.cluster.jobs within two days")) == (0, warnings), err
        many.plan()


@pytest.mark.parametrize("restored", ["FINISHED", "FAILED", "KILLED"])
def test_a_newer_record_counts_before_restored_tasks(many, world, forget, restored):
    """KILLED is a task of the recorded run itself, which was active in the backup."""
    many.texts, world.fate = one_off(command="old"), lambda _task: "TASK_FINISHED"
    many.apply()
    backup = [*world.scheduler.store.tasks.values()]
    forget()
    many.texts = one_off(command="new")
    many.apply()
    backup = [*world.scheduler.store.tasks.values()] if restored == "KILLED" else backup
    forget()
    for task in backup:
        world.scheduler.store.put(task["assignedTask"]["taskId"], {**task, "status": restored})
    records = dict(many.records)
    assert (many.apply(), many.rows[0].failed, many.records) == ({}, False, records)
    assert many.rows[0].why.endswith("has finished")


# --- `after` needs every instance ---------------------------------------------------------------------------------------

TOTAL = "www-data/prod/total"


@pytest.fixture
def shards(many, world):
    """Six shards, and a second step."""
    total = service("total", instances=1).replace("Service(", "Job(after=['load'], ").replace("jobs =", "jobs +=")
    many.texts, world.fate = {"a.aurora": one_off(instances=6)["a.aurora"] + total}, lambda _task: "TASK_FINISHED"
    many.read()
    return many


def prune(world, *instances):
    for name, task in [*world.scheduler.store.tasks.items()]:
        if task["assignedTask"]["instanceId"] in instances:
            world.scheduler.store.delete(name)


def test_after_refuses_shards_that_were_killed_in_the_queue(shards, world, run):
    ok(run("job", "create", "--wait-until=FINISHED", f"example/{LOAD}", "a.aurora"))  # an earlier run does not count
    for task in world.scheduler.store.tasks.values():
        task["taskEvents"] = [{**event, "timestamp": event["timestamp"] - 5000} for event in task["taskEvents"]]
    ok(run("job", "create", f"example/{LOAD}", "a.aurora"))
    ok(run("job", "kill", f"example/{LOAD}/2-5", "--no-batching"))
    world.turns()
    code, _out, err = run("job", "create", f"example/{TOTAL}", "a.aurora")
    assert (code, "instances [2-5]" in err, "--allow-missing-results" in err) == (4, True, True), err
    state, why = shards.plan()[TOTAL]
    assert (state, "instances [2-5]" in why, shards.records[LOAD]["end"]) == ("refused", True, "unknown"), why
    assert run("job", "create", f"example/{TOTAL}", "a.aurora")[0] == 4
    ok(run("job", "create", f"example/{TOTAL}", "a.aurora", "--allow-missing-results"))


def test_a_second_step_does_not_start_before_its_first(shards, world, run, tmp_path):
    text = shards.texts["a.aurora"]
    (tmp_path / "alone.aurora").write_text(text.replace("jobs +=", "jobs ="))
    for file in ("a.aurora", "alone.aurora"):
        code, _out, err = run("job", "create", f"example/{TOTAL}", file)
        assert (code, "has no result" in err, count_tasks(world)) == (4, True, 0), err
    ok(run("job", "create", "--wait-until=FINISHED", f"example/{TOTAL}", "a.aurora", "--allow-missing-results"))
    (tmp_path / "service.aurora").write_text(text.replace("Job(after", "Service(after"))
    code, _out, err = run("job", "create", f"example/{TOTAL}", "service.aurora")
    assert (code, "WARNING" in err) == (0, True), err


def test_a_cron_job_in_after_needs_no_result_of_each_shard(shards, world, run, tmp_path):
    (tmp_path / "b.aurora").write_text(shards.texts["a.aurora"].replace("Job(", "Job(cron_schedule='0 0 29 2 *', ", 1))
    ok(run("cron", "schedule", f"example/{LOAD}", "b.aurora"))
    ok(run("cron", "start", f"example/{LOAD}"))
    world.turns()
    prune(world, 2)
    assert count_tasks(world) == 5
    ok(run("job", "create", f"example/{TOTAL}", "b.aurora"))


def test_the_option_passes_no_failure(shards, world, run):
    world.fate = lambda _task: "TASK_FAILED"
    run("job", "create", "--wait-until=FINISHED", f"example/{LOAD}", "a.aurora")
    prune(world, 0)
    assert run("job", "create", f"example/{TOTAL}", "a.aurora", "--allow-missing-results")[0] == 4


@pytest.mark.parametrize(("pruned", "code", "said"), [(2, 4, "instances [2]"), (5, 0, "nor its number of instances")])
def test_without_the_file_only_gaps_are_refused(shards, world, run, tmp_path, pruned, code, said):
    ok(run("job", "create", "--wait-until=FINISHED", f"example/{LOAD}", "a.aurora"))
    prune(world, pruned)
    (tmp_path / "b.aurora").write_text(shards.texts["a.aurora"].replace("jobs +=", "jobs ="))
    ended, _out, err = run("job", "create", f"example/{TOTAL}", "b.aurora")
    assert (ended, said in err) == (code, True), err


@pytest.mark.parametrize("flaw", [{}, {"instances": 5}, {"end": "unknown"}, {"digest": "other"}, {"newest": 1}])
def test_only_a_whole_and_current_record_stands_for_pruned_shards(shards, world, run, flaw):
    shards.only = [LOAD]
    shards.apply()
    prune(world, 0, 1)
    shards.records[LOAD], shards.only = shards.records[LOAD] | flaw, []
    records = dict(shards.records)
    assert (shards.states() == {LOAD: "same", TOTAL: "create"}) is (not flaw)
    shards.records.update(records)
    assert run("job", "create", f"example/{TOTAL}", "a.aurora")[0] == (4 if flaw else 0)


def test_an_overlapping_run_keeps_the_record_of_pruned_shards(shards, world):
    shards.plan()
    slow, shards.only = shards.kept, [LOAD]
    shards.apply()
    prune(world, 0, 1)
    shards.kept, record = slow, dict(shards.records[LOAD])
    assert {name: at[0] for name, at in shards.carry().items()} == {f"job {LOAD}": "done", f"job {TOTAL}": "done"}
    assert (shards.records[LOAD], count_tasks(world)) == (record, 5)


def test_a_pruned_failure_still_holds_the_next_step_back(shards, world):
    shards.only = [LOAD]
    world.fate = lambda task: "TASK_FINISHED" if task["assignedTask"]["instanceId"] else "TASK_FAILED"
    shards.apply()
    prune(world, 0)
    shards.only = []
    assert shards.plan()[TOTAL][1].endswith(f"because {LOAD} has failed")


def test_added_instances_belong_to_the_same_run(shards, world, run, monkeypatch):
    world.fate = lambda _task: "TASK_RUNNING"
    ok(run("job", "create", "--wait-until=RUNNING", f"example/{LOAD}", "a.aurora"))
    monkeypatch.setattr(time, "time", lambda now=time.time: now() + 60)
    ok(run("job", "add", "--wait-until=RUNNING", f"example/{LOAD}/0", 1))
    end_tasks(world, "TASK_FINISHED", range(7))
    ok(run("job", "create", f"example/{TOTAL}", "a.aurora"))


def test_a_new_job_waits_only_briefly_for_an_absent_zookeeper(run, monkeypatch, tmp_path):
    def refuse(_hosts, _login, wait):
        waits.append(wait)
        raise KazooTimeoutError

    waits = []
    monkeypatch.setattr("aurora.common.zookeeper.connect", refuse)
    for module in ("commands.records", "deploy.run_store"):
        monkeypatch.setattr(f"aurora.client.{module}.find_zookeeper", lambda _entry: ("zk:2181", "/aurora/scheduler"))
    (tmp_path / "a.aurora").write_text(one_off()["a.aurora"])
    code, _out, err = run("job", "create", f"example/{LOAD}", "a.aurora")
    assert (code, "ZooKeeper at zk:2181 is not responding" in err, waits) == (0, True, [2])
