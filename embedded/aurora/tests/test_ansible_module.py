# SPDX-License-Identifier: GPL-3.0-or-later
"""The Ansible module aurora_job with the packaged client, which asks a scheduler's HTTP; Mesos is a double that obeys."""

import json
import os
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest
from aurora.scheduler import flags, security
from conftest import REPO, until, words
from test_commands import World
from test_scheduler import Memory, report

RUN = """
import json, sys
from ansible.module_utils.testing import patch_module_args
from ansible_collections.aurora.cluster.plugins.modules import aurora_job
aurora_job.starts.STEADY = 0
with patch_module_args(json.loads(sys.argv[1])):
    aurora_job.main()
"""
KEY = "example/www-data/prod/hello"
JOB = """
run = Process(name='run', cmdline='sleep {{seconds}} # {{thermos.ports[http]}}')
task = Task(processes=[run], resources=Resources(cpu=0.1, ram=1*MB, disk=1*MB))
jobs = [
    Service(cluster='example', role='www-data', environment='prod', name='hello', instances=2, task=task,
            update_config=UpdateConfig(watch_secs=0))
]
"""


@pytest.fixture
def world(aurora):
    from aurora.common import web

    options = flags.parse(words())[0]
    made = World(aurora.scheduler.Scheduler(options, Memory(), None, "h", "http://h/scheduler"))
    program = SimpleNamespace(state="ACTIVE", scheduler=made.scheduler, flags=options, realm=None)
    made.program = program
    server = web.Server(("127.0.0.1", 0), type("Handler", (aurora.api.Api,), {"program": program}))
    made.url = program.url = f"http://127.0.0.1:{server.server_port}"
    ended = threading.Event()

    def turn():
        while not ended.wait(0.1):
            with made.scheduler.changing():
                made.turn()

    for target in (server.serve_forever, turn):
        threading.Thread(target=target, daemon=True).start()
    yield made
    ended.set()
    server.shutdown()


@pytest.fixture
def run(installed, world, tmp_path):
    """The module's result."""
    entry = {"name": "example", "scheduler_uri": world.url, "observers": {"h1": world.url}}
    (tmp_path / "clusters.json").write_text(json.dumps([entry]))

    def call(check=False, **options):
        given = {"key": KEY, "client": str(installed / "usr/bin/aurora"), "content": JOB, "bind": {"seconds": "60"}}
        given |= {"_ansible_check_mode": check, "_ansible_tmpdir": str(tmp_path), **options}
        environment = {**os.environ, "AURORA_CONFIG_ROOT": str(tmp_path), "HOME": str(tmp_path)}
        done = subprocess.run(
            [sys.executable, "-c", RUN, json.dumps({k: v for k, v in given.items() if v is not None})],
            env={**environment, "PYTHONPATH": str(REPO / "collections")},
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.stdout, done.stderr
        return json.loads(done.stdout)

    return call


@pytest.mark.beyond_core
def test_a_hidden_job_is_not_deployed(run, world, tmp_path):
    run()
    (tmp_path / "shiro.ini").write_text("[users]\nbob = secret\n")
    (tmp_path / ".netrc").write_text("default login bob password secret\n")
    world.program.realm = realm = security.Realm(tmp_path / "shiro.ini")
    realm.closes_reading = realm.hides_other_roles = True
    assert "hidden from your login" in run(state="updated", bind={"seconds": "61"})["msg"]
    assert [task["status"] for task in run(state="absent", content=None, check=True)["tasks"]] == ["RUNNING"] * 2


@pytest.mark.beyond_core
def test_life_of_a_job(run):
    assert run(check=True)["changed"] is True
    assert run(state="absent", content=None)["changed"] is False
    first = run()
    assert first["changed"] is True
    assert [(task["instance"], task["status"], task["host"]) for task in first["tasks"]] == [
        (0, "RUNNING", "h1"),
        (1, "RUNNING", "h1"),
    ]
    assert 31000 <= first["tasks"][0]["ports"]["http"] <= 31099
    again = run()
    assert (again["changed"], again["differs"], again["tasks"]) == (False, False, first["tasks"])

    other = {"bind": {"seconds": "61"}}
    assert (run(**other)["changed"], run(**other)["differs"]) == (False, True)
    told = run(check=True, state="updated", **other)
    assert told["changed"] is True
    assert "sleep 61" in told["diff"]["prepared"]
    assert run(state="updated")["changed"] is False
    updated = run(state="updated", **other)
    assert updated["changed"] is True
    assert not {task["id"] for task in updated["tasks"]} & {task["id"] for task in first["tasks"]}
    assert run(state="updated", **other)["changed"] is False

    restarted = run(state="restarted", content=None, watch_secs=0)
    assert not {task["id"] for task in restarted["tasks"]} & {task["id"] for task in updated["tasks"]}
    assert run(state="absent", content=None, check=True)["changed"] is True
    assert run(state="absent", content=None) == run(state="absent", content=None) | {
        "changed": True,
        "diff": {"prepared": "remove instances: [0, 1]\n"},
    }


@pytest.mark.beyond_core
def test_update_that_fails_is_an_error_and_leaves_the_old_tasks(run, world):
    run()
    world.fate = lambda task: "TASK_FAILED" if "61" in str(task["assignedTask"]["task"]) else "TASK_RUNNING"
    failed = run(state="updated", bind={"seconds": "61"})
    assert failed["failed"] is True
    assert "ended with status ROLLED_BACK" in failed["msg"]
    assert "\nInstance 0 FAILED on h1: " in failed["msg"]
    assert run()["differs"] is False


@pytest.mark.parametrize("end", ["FINISHED", "FAILED"])
def test_migration_is_awaited_to_its_end(run, world, end):
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(run, content=JOB.replace("Service(", "Job("), wait_until="finished")
        until("it runs", lambda: world.states() == {0: "RUNNING", 1: "RUNNING"}, 300)
        with pytest.raises(TimeoutError):
            waiting.result(3)
        with world.scheduler.changing():
            report(world.scheduler, f"TASK_{end}", "RUNNING")
        done = waiting.result()
    assert (done.get("failed", False), "is FAILED" in done.get("msg", "")) == (end == "FAILED",) * 2, done


@pytest.mark.slow
def test_update_without_an_agent_is_rolled_back_after_the_deadline(run, world):
    run()
    failed = run(state="updated", content=JOB.replace("cpu=0.1", "cpu=100"), pending_timeout=3)
    assert (failed["failed"], "stayed PENDING for 3 s" in failed["msg"]) == (True, True), failed
    assert (run()["differs"], world.states()) == (False, {0: "RUNNING", 1: "RUNNING"})


def test_restart_that_fails_is_an_error_and_leaves_the_other_instance(run, world):
    other = run()["tasks"][1]["id"]
    world.fate = lambda _task: "TASK_FAILED"
    failed = run(state="restarted", content=None)
    assert (failed["failed"], "\nInstance 0 FAILED on h1: " in failed["msg"]) == (True, True)
    assert world.scheduler.store.tasks[other]["status"] == "RUNNING"


def test_file_that_cannot_be_used_changes_nothing(run, world):
    failed = run(bind={})
    assert "unbound variables: seconds (use --bind NAME=VALUE)" in failed["msg"]
    assert world.scheduler.store.tasks == {}


def test_task_that_waits_has_the_reason_as_its_message():
    from ansible_collections.aurora.cluster.plugins.modules import aurora_job

    task = {"assignedTask": {"taskId": "a", "instanceId": 0, "task": {"isService": True}}, "status": "PENDING"}
    task |= {"taskEvents": [{"timestamp": 1, "message": "Rescheduled"}], "pendingReason": "Insufficient: CPU"}
    assert aurora_job.summary([aurora_job.describe(task)]) == "instance 0 is PENDING (Insufficient: CPU)"


def test_leader_that_comes_late_is_waited_for(run, world):
    """As during a takeover: the scheduler that is asked neither leads nor knows who does."""
    world.program.state, world.program.leader = "STORAGE_PREPARED", lambda: None
    threading.Timer(3, lambda: setattr(world.program, "state", "ACTIVE")).start()
    assert run()["changed"] is True


@pytest.mark.beyond_core
def test_status_as_json_has_what_scripts_found_there_in_0_2(run, installed, world, tmp_path):
    run()
    environment = {**os.environ, "AURORA_CONFIG_ROOT": str(tmp_path), "HOME": str(tmp_path)}
    command = [installed / "usr/bin/aurora", "job", "status", "--write-json", KEY]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=True)
    task = json.loads(done.stdout)[0]["active"][0]
    assert "sleep 60" in task["assignedTask"]["task"]["executorConfig"]["data"]
    assert task["attributes"] == world.scheduler.store.tasks[task["assignedTask"]["taskId"]]["attributes"] != {}
    assert {"flaps", "ancestorId"} <= {*task}
    assert None in [event["message"] for event in task["taskEvents"]]


def test_output_that_nobody_reads_is_no_error(run, installed, world, tmp_path):
    run()
    environment = {**os.environ, "AURORA_CONFIG_ROOT": str(tmp_path), "HOME": str(tmp_path)}
    script = f"{installed}/usr/bin/aurora job status --write-json {KEY} | true; echo ${{PIPESTATUS[0]}}"
    for _ in range(3):
        done = subprocess.run(["bash", "-c", script], env=environment, capture_output=True, text=True, check=True)
        assert (done.stdout, done.stderr) == ("0\n", "")


def test_change_that_nobody_reads_is_finished_and_has_its_own_exit_code(run, installed, world, tmp_path):
    def run_unread(*words):
        reader, writer = os.pipe()
        os.close(reader)
        environment = {**os.environ, "AURORA_CONFIG_ROOT": str(tmp_path), "HOME": str(tmp_path)}
        with open(writer, "w") as pipe:
            return subprocess.call([installed / "usr/bin/aurora", *words], env=environment, stdout=pipe, stderr=pipe)

    run()
    world.fate = lambda task: "TASK_FAILED" if "sleep 61" in str(task["assignedTask"]["task"]) else "TASK_RUNNING"
    (tmp_path / "content.aurora").write_text(JOB)
    assert run_unread("update", "start", "--wait", KEY, tmp_path / "content.aurora", "--bind=seconds=61") == 4
    assert world.states() == {0: "RUNNING", 1: "RUNNING"}
    assert run_unread("job", "killall", KEY) == 0
    assert world.states() == {}
