# SPDX-License-Identifier: GPL-3.0-or-later
"""The job that `aurora job run` makes. test_members.py runs such jobs."""

import io
import json
import os
import random
import subprocess
import sys
from types import SimpleNamespace

import pytest
from aurora.client import copies
from aurora.client.commands import runs
from aurora.client.exit_codes import Exit
from aurora.client.observers import Observer
from aurora.common.archive_command import Archive
from aurora.common.copies import is_copy
from aurora.executor import job as executor
from aurora.observer import files
from test_commands import KEY, ok, run, world  # noqa: F401 - fixtures
from test_many_jobs import many, service  # noqa: F401

DOWNLOAD = Archive("https://example.org/a.tar", "0" * 64, "", ".").write_command()


def make_config(processes, orders=(), is_service=True, **more):
    listed = [{"name": name, "cmdline": "true", **settings} for name, settings in processes.items()]
    text = {"task": {"processes": listed, "constraints": [{"order": order} for order in orders]}, **more}
    return {
        "job": {"role": "shop", "environment": "prod", "name": "web"},
        "isService": is_service,
        "resources": [{"ramMb": 64}, {"namedPort": "http"}, {"namedPort": "health"}],
        "executorConfig": {"name": "AuroraExecutor", "data": json.dumps(text)},
    }


def read_copy(config, *wanted, words=("true",)):
    """Return the job as the executor understands it."""
    task = copies.describe_copy(config, [*words], [*wanted])["taskConfig"]
    assigned = {"taskId": "t", "instanceId": 0, "task": {**task, "asAurora": True}}
    return executor.read(json.dumps(assigned).encode(), "agent").job


def list_orders(job):
    return {"<".join(constraint.order).replace(copies.PROCESS, "COMMAND") for constraint in job.task.constraints}


def test_the_surroundings_stay_and_what_belongs_to_a_service_goes():
    shell = {"health_checker": {"shell": {"shell_command": "false"}}}
    config = make_config({"serve": {}}, announce={}, health_check_config=shell, cron_schedule="* * * * *")
    kept = {"constraints": [{"name": "host"}], "container": {"mesos": {"image": "x"}}, "tier": "preferred"}
    config |= {**kept, "slaPolicy": {"countSlaPolicy": {}}, "maxTaskFailures": -1}
    made = copies.describe_copy(config, ["true"], [])
    task = made["taskConfig"]
    assert {name: task[name] for name in kept} == kept
    assert (task["resources"], task["isService"], task["maxTaskFailures"]) == ([{"ramMb": 64}], False, 1)
    assert {"slaPolicy", "cronSchedule", "cron_schedule"}.isdisjoint(
        [*made, *task, *json.loads(task["executorConfig"]["data"])]
    )
    job = read_copy(config)
    assert (job.announce, job.health_check_config.health_checker.shell, job.lifecycle.http) == (None, None, None)


def test_the_order_holds_without_the_processes_between():
    processes = {"get": {"cmdline": DOWNLOAD}, "migrate": {}, "warm": {}, "serve": {}, "upload": {"final": True}}
    processes["mixed"] = {"cmdline": "./migrate; echo H4sI | base64 -d | tar -xzmf -"}
    config = make_config(processes, [["get", "migrate"], ["migrate", "warm", "serve"]])
    assert [process.name for process in read_copy(config).task.processes] == ["get", copies.PROCESS]
    job = read_copy(config, "warm", "serve", "upload")
    assert list_orders(job) == {"get<COMMAND", "warm<COMMAND", "get<warm", "get<serve", "warm<serve"}
    assert [process.name for process in job.task.processes if process.ephemeral] == ["serve"]


def test_in_a_job_that_ends_the_command_waits_for_all_but_daemons():
    config = make_config({"migrate": {}, "proxy": {"daemon": True}}, is_service=False)
    assert list_orders(read_copy(config, "migrate", "proxy")) == {"migrate<COMMAND"}


@pytest.mark.parametrize("program", ["bash", "sh"])  # an image need not have bash
def test_any_words_reach_the_program(tmp_path, program):
    pieces = ["{", "}", "{{mesos.instance}}", "{{thermos.ports[a]}}", *"'\"\\$` \n;*~#!-ü", "$(id)", "a=b"]
    chance = random.Random(1)
    words = ["".join(chance.choices(pieces, k=chance.randrange(6))) for _word in range(500)]
    (process,) = read_copy(make_config({"serve": {}}), words=["printf", r"%s\0", *words]).task.processes
    shell = [program, "-c", process.cmdline]
    first, again = (subprocess.run(shell, cwd=tmp_path, capture_output=True, check=False) for _run in range(2))
    assert first.stdout.decode().split("\0")[:-1] == words
    assert (again.returncode, again.stdout) == (1, b"")


@pytest.mark.parametrize("exact", [True, False])
def test_output_that_an_old_observer_has_changed_is_not_passed_on(tmp_path, monkeypatch, exact):
    def ask(_observer, *parts, offset=0, length=0, **_ignored):
        if parts[0] == "j":
            return {"start_time": 1, "return_code": 0}
        path = tmp_path / parts[-1]
        return files.chunk(os.open(path, os.O_RDONLY), offset, length, exact) if path.exists() else None

    (tmp_path / "stdout").write_bytes(b"PGDMP\xff")
    monkeypatch.setattr(Observer, "__init__", lambda self, *_place: vars(self).update(host="agent", url="url"))
    monkeypatch.setattr(Observer, "ask", ask)
    monkeypatch.setattr(sys, "stdout", io.StringIO())
    command = SimpleNamespace(cluster="example", api=SimpleNamespace(leader=str))
    output = runs.Output(command, {"assignedTask": {"taskId": "t", "slaveHost": "agent"}})
    output.finish(0)
    assert sys.stdout.getvalue() == ("PGDMP\udcff" if exact else "")
    assert ("is too old for binary output" in str(output.error)) != exact


@pytest.mark.parametrize(
    ("config", "option", "limit"),
    [
        ({}, None, 120),
        ({"tier": "preferred"}, None, 360),
        ({"production": True}, None, 360),
        ({"production": True}, 30, 30),
    ],
)
def test_a_production_copy_waits_until_upstream_has_preempted(config, option, limit):
    copy = runs.Run(SimpleNamespace(options=SimpleNamespace(pending_timeout=option), reasons=dict))
    copy.begun -= 1000
    with pytest.raises(Exit, match=f"did not start within {limit} s"):
        copy.check_waiting({"assignedTask": {"taskId": "t", "task": config}})


def test_a_job_of_another_executor_is_refused():
    with pytest.raises(Exit, match="cannot be copied"):
        copies.describe_copy({"executorConfig": {"name": "own", "data": "[1]"}}, ["true"], [])


@pytest.mark.parametrize(
    ("words", "said"),
    [
        ([KEY, "ls", "-v"], "Write -- right before the command"),
        ([KEY, "ls", "--", "x"], "Write -- right before the command"),
        ([KEY, "--", "-l"], "Write -- right before the command"),
        ([KEY, "--"], "required: COMMAND"),
        ([KEY, "--with=migrate", "--", "ls"], "the job has no process migrate; its processes: "),
        ([f"{KEY}x", "--", "ls"], "has no task to copy"),
        ([KEY, "--bind=a=b", "--", "ls"], "name the job file with --config"),
        ([KEY, "--config=", "--", "ls"], "name the job file with --config"),
    ],
)
def test_a_wrong_command_line_starts_nothing(run, world, words, said):  # noqa: F811
    ok(run("job", "create", KEY, "jobs.aurora"))
    code, _out, err = run("job", "run", *words)
    assert (code, said in err) == (6, True), err
    assert not any(is_copy(task["assignedTask"]["task"]) for task in world.scheduler.store.tasks.values())


@pytest.fixture
def copy(run, world, monkeypatch):  # noqa: F811
    """Create a copy with these options. Returns its text, and stderr."""
    monkeypatch.setattr(runs.Run, "follow", lambda _run: None)
    monkeypatch.setattr(runs.Run, "conclude", lambda _run, _task: None)
    monkeypatch.setattr(runs.signal, "signal", lambda *_arguments: None)

    def call(*options):
        code, out, err = run("job", "run", KEY, "--with=run", *options, "--", "true")
        assert (code, out) == (0, ""), err
        return world.scheduler.tasks("PENDING")[-1]["assignedTask"]["task"]["executorConfig"]["data"], err

    return call


def test_a_job_file_gives_the_new_code_also_before_the_first_deployment(run, world, copy):  # noqa: F811
    run.write(seconds="{{version}}")
    text, err = copy("--config=jobs.aurora", "--bind=version=1")
    assert ("sleep 1" in text, "Copying" in err, world.states()) == (True, False, {})
    ok(run("update", "start", "--wait", KEY, "jobs.aurora", "--bind=version=1"))
    assert "sleep 2" in copy("--config=jobs.aurora", "--bind=version=2")[0]
    assert "sleep 1" in copy()[0]


def test_without_a_file_the_copied_release_is_named(run, world, copy):  # noqa: F811
    ok(run("job", "create", "--wait-until=RUNNING", KEY, "jobs.aurora"))
    assert "whose update the scheduler does not know. For the code of a job file, add --config" in copy()[1]
    for version, only in [(1, ""), (2, "/1")]:
        run.write(seconds=version)
        ok(run("update", "start", "--wait", "-m", f"v{version}", KEY + only, "jobs.aurora"))
    (first,) = world.scheduler.updates.history
    text, err = copy()
    assert ("sleep 1" in text, f"the release of update {first}, " in err, '("v1")' in err) == (True, True, True), err


def test_jobs_leaves_a_copy_alone(many, aurora):  # noqa: F811
    many.texts = {"a.aurora": service("web"), "b.aurora": service("web.run-abcdef")}
    many.apply()
    api = aurora.client.Api("example")
    config = api.call("getTasksStatus", query={"jobName": "web"})["tasks"][0]["assignedTask"]["task"]
    api.call("createJob", description=copies.describe_copy(config, ["true"], []))
    del many.texts["b.aurora"]
    many.remove = ["www-data"]
    assert many.states() == {"www-data/prod/web": "same", "www-data/prod/web.run-abcdef": "remove"}
