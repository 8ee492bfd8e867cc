# SPDX-License-Identifier: GPL-3.0-or-later
"""How often the clients fetch a job's definition, which may hold packed files."""

import http.client
import json
import time
import types

import pytest
from aurora.protocol import wire
from test_commands import ok, run, world  # noqa: F401 - fixtures
from test_many_jobs import many, service  # noqa: F401
from test_scheduler import report

WEB, LOAD = "www-data/prod/web", "www-data/prod/load"


def one_off(command, instances=6):
    return service("load", command=command, instances=instances).replace("Service(", "Job(")


@pytest.fixture
def answers(aurora, run, monkeypatch):  # noqa: F811
    """The name of each call and its answer as text. `before` has what happens just before a call."""

    class Answers(list):
        def count_copies(self, word):
            return sum(text.count(word) for name, text in self if name != "populateJobConfig")

    found, send = Answers(), aurora.client.Api.send
    found.before = {}

    def record(api, name, body):
        found.before.pop(name, lambda: None)()
        assert [] not in wire.unpack(body).values.get("query", {}).values(), "an empty selection means all"
        found.append((name, str(answer := send(api, name, body))))
        return answer

    monkeypatch.setattr(aurora.client.Api, "send", record)
    return found


def test_a_plan_fetches_each_selected_definition_once(many, world, answers):  # noqa: F811
    night = service("night", command="echo NIGHT").replace("Service(", "Job(cron_schedule='0 3 * * *', ")
    many.texts = {"a.aurora": service("web", command="echo WEB", instances=6), "b.aurora": one_off("echo LOAD")}
    many.texts["c.aurora"] = night.replace("www-data", "other")
    world.fate = lambda task: "TASK_RUNNING" if task["assignedTask"]["task"]["isService"] else "TASK_FINISHED"
    many.apply()
    for only, copies in (([], [1, 1, 1]), ([f"example/{WEB}"], [1, 0, 0]), (["oth*"], [0, 0, 1])):
        answers.clear()
        many.only = only
        assert {*many.states().values()} == {"same"}
        assert [answers.count_copies(f"echo {word}") for word in ("WEB", "LOAD", "NIGHT")] == copies
    answers.clear()
    many.texts, many.only = {"a.aurora": "jobs = []"}, []
    assert many.states() == {WEB: "left", "other/prod/night": "left"}
    assert answers.count_copies("echo WEB") == 0


def test_instances_of_two_runs_keep_their_own_definitions(many, world, answers):  # noqa: F811
    world.fate = lambda _task: "TASK_FINISHED"
    for text in (one_off("echo OLD"), one_off("echo NEW", 3)):
        many.texts = {"a.aurora": text}
        many.apply()
        many.records.clear()
        world.turns()
    assert many.states() == {LOAD: "same"}
    answers.clear()
    many.texts = {"a.aurora": one_off("echo NEW")}
    assert many.plan() == {LOAD: ("create", "previously ran with different settings")}
    assert [answers.count_copies(f"echo {word}") for word in ("OLD", "NEW")] == [1, 1]


@pytest.mark.parametrize(("turns", "row"), [(0, ("update", "add instances [1]")), (12, ("same", ""))])
def test_a_task_may_end_between_two_calls(many, world, run, answers, turns, row):  # noqa: F811
    """A task that is killed while it waits leaves no trace. A running one counts as the first call has listed it."""
    many.texts = {"a.aurora": service("web")}
    many.read()
    ok(run("job", "create", f"example/{WEB}", "a.aurora"))
    world.turns(turns)
    key = {"role": "www-data", "environment": "prod", "name": "web"}
    answers.before["getConfigSummary"] = lambda: world.scheduler.stop_tasks(key, [1], "KILLING")
    assert many.plan()[WEB] == row


def test_status_without_executor_data_has_the_watch(many, run, answers):  # noqa: F811
    many.texts = {"a.aurora": service("web", command="echo WEB {{thermos.ports[health]}}", instances=6)}
    many.read()
    ok(run("job", "create", f"example/{WEB}", "a.aurora"))
    words = ("job", "status", f"example/{WEB}", "--without-executor-data")
    answers.clear()
    out = ok(run(*words, "--write-json"))
    assert ("echo WEB" in out, answers.count_copies("echo WEB")) == (False, 1)
    assert [task["leastWatchSecs"] > 0 for task in json.loads(out)[0]["active"]] == [True] * 6
    assert run(*words)[0] == 6


def test_after_fetches_one_definition_of_the_awaited_job(many, world, run, answers):  # noqa: F811
    world.fate = lambda _task: "TASK_FINISHED"
    web = service("web").replace("jobs = [Service(", "jobs += [Service(after=['load'], ")
    many.texts = {"a.aurora": one_off("echo LOAD") + web}
    many.read()
    ok(run("job", "create", "--wait-until=FINISHED", f"example/{LOAD}", "a.aurora"))
    answers.clear()
    code, _out, err = run("job", "create", f"example/{WEB}", "a.aurora")
    assert (code, "WARNING" in err, answers.count_copies("echo LOAD")) == (0, False, 1)


@pytest.mark.parametrize("is_long", [False, True])
def test_a_task_without_an_executor_keeps_no_job_from_being_planned(many, run, aurora, monkeypatch, is_long):  # noqa: F811
    """Upstream then answers getTasksWithoutConfigs with HTTP 500, or breaks off an answer that it has begun to send."""
    many.texts = {"a.aurora": service("web", command="echo WEB")}
    many.apply()
    send, waits = aurora.client.Api.send, []

    def fail(api, name, body):
        if name != "getTasksWithoutConfigs":
            return send(api, name, body)
        waits.append(name)
        assert len(waits) < 10, "it never succeeds"
        if is_long:
            raise http.client.IncompleteRead(b"")
        return api.read(name, 500, b"", False)

    monkeypatch.setattr(aurora.client.Api, "send", fail)
    assert many.states() == {WEB: "same"}
    out = ok(run("job", "status", f"example/{WEB}", "--write-json", "--without-executor-data"))
    assert (len(json.loads(out)[0]["active"]), "echo WEB" in out) == (2, False)


def test_a_killed_run_has_not_finished_because_a_clock_was_behind(many, world, run, monkeypatch):  # noqa: F811
    """By its times, the second run then begins within the first."""
    many.texts = {"a.aurora": one_off("echo OLD", 1)}
    many.apply()
    now, clock = time.time(), types.SimpleNamespace(monotonic=time.monotonic)
    monkeypatch.setattr("aurora.scheduler.scheduler.time", clock)
    clock.time = lambda: now + 600
    report(world.scheduler, "TASK_FINISHED", "RUNNING")
    clock.time = lambda: now + 590
    many.texts = {"a.aurora": one_off("echo NEW", 1)}
    many.apply()
    ok(run("job", "killall", f"example/{LOAD}"))
    assert many.plan() == {LOAD: ("create", "previously ran with different settings")}
