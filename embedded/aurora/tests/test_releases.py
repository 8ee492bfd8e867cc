# SPDX-License-Identifier: GPL-3.0-or-later
"""A release waits for its migration, and does not wait for ever for an agent."""

import pytest
from test_commands import ok, run, world  # noqa: F401 - fixtures
from test_jobs_plan import WEB, make
from test_many_jobs import many, service  # noqa: F401

MIGRATE = "www-data/prod/migrate"


def write_release(version, after="['migrate']", more=""):
    migration = make("migrate", f"Job({more}priority=0", instances=1, command=f"migrate {version}")
    web = make("web", f"Service(after={after}", command=f"serve {version}")
    return {"a.aurora": migration + web.replace("jobs =", "jobs +=")}


def count_serving(scheduler, version):
    return sum(f"serve {version}" in str(task) for task in scheduler.tasks("RUNNING"))


def end_migration(scheduler, state):
    for task in scheduler.tasks("RUNNING"):
        if not task["assignedTask"]["task"]["isService"]:
            scheduler.update({"task_id": {"value": task["assignedTask"]["taskId"]}, "state": state})


@pytest.fixture
def shop(many, world):  # noqa: F811
    """Version 1 serves, and the files have version 2."""
    world.fate = lambda task: "TASK_FINISHED" if "migrate 1" in str(task) else "TASK_RUNNING"
    many.texts = write_release(1)
    many.apply()
    many.texts, many.scheduler = write_release(2), world.scheduler
    return many


@pytest.mark.parametrize(("end", "version"), [("TASK_FINISHED", 2), ("TASK_FAILED", 1)])
def test_each_repeated_run_waits_for_the_migration(shop, end, version):
    for _run in range(2):
        assert shop.plan()[WEB] == ("update", f"update instances [0-1]; after {MIGRATE}")
        assert shop.carry(times=8)[f"service {WEB}"][0] == "waiting"
    end_migration(shop.scheduler, end)
    shop.carry(keep_going=True)
    assert count_serving(shop.scheduler, version) == 2
    shop.apply(keep_going=True)
    assert count_serving(shop.scheduler, version) == 2


def test_an_earlier_success_does_not_stand_for_a_killed_migration(shop, run):  # noqa: F811
    shop.plan()
    ok(run("job", "create", f"example/{MIGRATE}", "a.aurora"))
    shop.plan()
    ok(run("job", "killall", f"example/{MIGRATE}"))
    assert shop.carry(keep_going=True)[f"service {WEB}"] == (
        "left out",
        f"unchanged, because {MIGRATE} did not succeed",
    )


def test_a_success_with_the_same_settings_does_not_stand_for_a_killed_run(shop, run):  # noqa: F811
    shop.read()
    create = ("job", "create", "--wait-until=RUNNING", f"example/{MIGRATE}", "a.aurora")
    for is_killed in (False, True, False):
        ok(run(*create))
        if is_killed:
            ok(run("job", "killall", f"example/{MIGRATE}"))
        end_migration(shop.scheduler, "TASK_FINISHED")
        assert shop.plan()[WEB][0] == ("refused" if is_killed else "update")


def test_the_client_names_the_failures_that_an_update_has_tolerated(shop, run, world):  # noqa: F811
    shop.texts = {"a.aurora": service("web", command="crash")}
    shop.texts["a.aurora"] += "\njobs = [jobs[0](update_config=UpdateConfig(watch_secs=0, max_total_failures=1))]"
    shop.read()
    world.fate = lambda _task: "TASK_FAILED"
    code, _out, err = run("update", "start", "--wait", f"example/{WEB}/0", "a.aurora")
    assert (code, "WARNING: instances [0] have failed" in err, "aurora job revert" in err) == (0, True, True), err


def test_a_migration_waits_for_the_update_of_its_database(shop):
    shop.texts = {**write_release(1), "db.aurora": service("db")}
    shop.apply()
    shop.texts = {**write_release(11, more="after=['db'], "), "db.aurora": service("db", command="sleep 61")}
    assert [status for status, _said in shop.apply(times=2).values()] == ["going", "waiting", "waiting"]
    shop.apply()
    assert count_serving(shop.scheduler, 11) == 2


def test_the_setting_replaces_no_task(shop):
    shop.texts = write_release(1, "[]")
    assert set(shop.states().values()) == {"same"}


@pytest.mark.parametrize(
    ("texts", "only", "reason"),
    [
        (write_release(2, "['migrat']"), [], "no job file defines www-data/prod/migrat"),
        (write_release(2), [WEB], "jobs_only leaves out"),
        (write_release(2, more="after=['web'], "), [], "wait for each other"),
        (write_release(2, more="cron_schedule='0 3 * * *', "), [], "is a cron job"),
        (write_release(2, more="tier='none', "), [], "is refused"),
    ],
)
def test_an_order_that_cannot_be_kept_is_refused(many, texts, only, reason):  # noqa: F811
    many.texts, many.only = texts, only
    state, why = many.plan()[WEB]
    assert (state, reason in why) == ("refused", True), why


def test_the_client_does_not_pass_an_unfinished_migration(shop, run):  # noqa: F811
    update = ("update", "start", "--wait", f"example/{WEB}", "a.aurora")
    shop.read()
    for end in ("TASK_FAILED", "TASK_FINISHED"):
        ok(run("job", "create", "--wait-until=RUNNING", f"example/{MIGRATE}", "a.aurora"))
        assert "is RUNNING" in run(*update)[2]
        end_migration(shop.scheduler, end)
        code, _out, err = run(*update)
        expected = (0, 2) if end == "TASK_FINISHED" else (4, 0)
        assert (code, count_serving(shop.scheduler, 2), "WARNING" in err) == (*expected, False)
    shop.texts = write_release(3)
    shop.read()
    assert "has not run with its present settings" in run(*update)[2]
    shop.texts = {"a.aurora": make("web", "Service(after=['migrate']")}
    shop.read()
    assert "Its version cannot be checked" in run(*update)[2]


def test_the_advice_leads_back_when_the_old_migration_fails(shop, run, world):  # noqa: F811
    world.fate = lambda task: "TASK_FINISHED" if "migrate 2" in str(task) else "TASK_RUNNING"
    shop.apply()
    shop.texts = write_release(1)
    shop.read()
    ok(run("job", "create", "--wait-until=RUNNING", f"example/{MIGRATE}", "a.aurora"))
    update = ("update", "start", "--wait", f"example/{WEB}/0", "a.aurora")
    assert "revert" not in run(*update)[2]
    end_migration(shop.scheduler, "TASK_FAILED")
    last_command = run(*update)[2].split("`")[-2]
    assert count_serving(shop.scheduler, 2) == 2
    ok(run(*last_command.split()[1:]))
    assert count_serving(shop.scheduler, 1) == 2


@pytest.fixture
def too_large(shop, monkeypatch):
    for module in ("commands.updates", "deploy.apply"):
        monkeypatch.setattr(f"aurora.client.{module}.BRIEF", 0)
    shop.texts = {"a.aurora": service("web").replace("cpu=0.1", "cpu=100")}
    shop.read()
    return shop


def test_the_client_rolls_back_after_the_deadline(too_large, run):  # noqa: F811
    code, _out, err = run("update", "start", "--pending-timeout=1", f"example/{WEB}", "a.aurora")
    assert err.count(f"`aurora update rollback example/{WEB}`") == 1
    assert "is ROLLED_BACK: instances [0] stayed PENDING for 1 s (Insufficient" in err
    assert (code, count_serving(too_large.scheduler, 1)) == (4, 2)


def test_a_rollback_without_an_agent_ends_the_wait_too(too_large, run, monkeypatch):  # noqa: F811
    monkeypatch.setattr(too_large.scheduler, "place", lambda _offers: None)
    code, _out, err = run("update", "start", "--pending-timeout=1", f"example/{WEB}", "a.aurora")
    assert (code, "is still rolling back" in err, "aurora update abort" in err) == (9, True, True)


def test_the_deadline_holds_for_an_unchanged_job(too_large, run):  # noqa: F811
    ok(run("job", "killall", f"example/{WEB}"))
    ok(run("job", "create", f"example/{WEB}", "a.aurora"))
    ok(run("update", "start", "--wait", f"example/{WEB}", "a.aurora"))
    assert run("update", "start", "--pending-timeout=1", f"example/{WEB}", "a.aurora")[0] == 9


def test_jobs_rolls_back_only_with_a_deadline(too_large):
    status, said = too_large.apply(times=10)[f"service {WEB}"]
    assert (status, f"`aurora update rollback example/{WEB}`" in said) == ("going", True)
    status, said = too_large.apply(pending_timeout=0.001)[f"service {WEB}"]
    assert (status, "stayed PENDING" in said, count_serving(too_large.scheduler, 1)) == ("failed", True, 2)
