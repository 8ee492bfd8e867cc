# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks of a job that a route names: when they are ready, and how long they serve when they are stopped."""

import json
import multiprocessing
import socket
import threading
import time
from types import SimpleNamespace

import pytest
from aurora.executor import job, readiness, reports, task
from aurora.executor.settings import Register, Settings
from conftest import until
from kazoo.exceptions import NoNodeError

KILL = task.Stop(reports.KILLED, "Instructed to kill task.")
HOST = "127.0.0.3"  # the announced address
WELL = {"health_checker": {"shell": {"shell_command": "echo >>sandbox/checks; test -e sandbox/well"}}}
WELL |= {"initial_interval_secs": 600, "interval_secs": 0, "timeout_secs": 60}


@pytest.fixture
def start(zk, zookeeper, open_path):
    """Run a task in a program of its own. The test holds the task's port, which listens once the test says so."""
    fork, path = multiprocessing.get_context("fork"), f"/{open_path.name}/www-data/prod/web"
    kill, updates, programs, server = open_path / "kill", open_path / "updates", [], socket.socket()

    def report(*words):
        with updates.open("a") as file:
            print(json.dumps(words), file=file)

    def execute(given, settings, notice):
        readiness.NOTICE = notice
        try:
            made = task.Task(given, str(open_path), settings, report)
            threading.Thread(
                target=lambda: (until("it is killed", kill.exists, 600), made.stop(KILL)), daemon=True
            ).start()
            report(*made.run()[:2])
        except job.JobError as error:
            report("REFUSED", str(error))

    def wait_for(state):
        found = until(f"it is {state}", lambda: [words for words in list_updates() if words[0] == state])
        return found[0][1]

    def list_updates():
        return [json.loads(line) for line in updates.read_text().split("\n")[:-1]]

    def list_members():
        names = zk.get_children(path) if zk.exists(path) else []
        try:
            return {name: json.loads(zk.get(f"{path}/{name}")[0]) for name in names}
        except NoNodeError:  # the executor has just replaced it
            return list_members()

    def run(route=(), bind=HOST, limits=(), auth="", name="web", others=(), notice=0, **more):
        with socket.socket() as probe:  # a stop also waits for connections that have this port on another address
            probe.bind(("", 0))
            port = probe.getsockname()[1]
        server.bind((bind, port))
        routes = {f"www-data/prod/{name}": {"shop.test": {"port": "", "protocol": "http", **dict(route)}}}
        routes[f"www-data/prod/{name}"].update(others)
        routes = {"jobs": routes, "ready_timeout": 600, "finish_timeout": 600, **dict(limits)}
        (open_path / "routes").write_text(json.dumps(routes))
        updates.touch()
        said = {"task": {"processes": [{"name": "a", "cmdline": "exec sleep 600"}]}, "announce": {}, **more}
        key = {"role": "www-data", "environment": "prod", "name": "web"}
        config = {"executorConfig": {"data": json.dumps(said)}, "job": key, "asAurora": True}
        assigned = {"taskId": "t", "slaveHost": HOST, "instanceId": 0, "assignedPorts": {"http": port}, "task": config}
        files = {"delay_file": f"{open_path}/delay", "routes_file": f"{open_path}/routes", "auth_config": auth}
        settings = Settings(register=Register(zookeeper.zk, f"/{open_path.name}", **files))
        programs.append(
            fork.Process(target=execute, args=[job.read(json.dumps(assigned).encode(), "h"), settings, notice])
        )
        programs[0].start()
        return SimpleNamespace(
            path=path,
            port=port,
            server=server,
            kill=kill.touch,
            wait_for=wait_for,
            updates=list_updates,
            members=list_members,
        )

    with server:
        yield run
    kill.touch()
    programs[0].join(60)
    assert programs[0].exitcode == 0


def count_checks(open_path):
    checks = open_path / "sandbox/checks"
    return len(checks.read_text()) if checks.exists() else 0


@pytest.mark.parametrize("first", ["check", "port"])
def test_task_is_starting_until_its_check_passes_and_its_port_answers(start, open_path, first):
    web = start(health_check_config=WELL)
    steps = {"check": (open_path / "sandbox/well").touch, "port": web.server.listen}
    [(node, member)] = until("it is announced", web.members).items()
    steps.pop(first)()
    checked = count_checks(open_path)
    until("it was checked again", lambda: count_checks(open_path) > checked + 3)
    assert (web.members()[node]["starting"], member["status"], web.updates()) == (True, "ALIVE", [])
    steps.popitem()[1]()
    assert web.wait_for("TASK_RUNNING") == "Task is healthy."
    del member["starting"]
    assert web.members() == {node: member}


def list_marks(web):
    return ["starting" in member for member in web.members().values()]


def test_task_gets_no_requests_while_its_check_fails(start, open_path):
    web, well = start(health_check_config=WELL), open_path / "sandbox/well"
    web.server.listen()
    until("it is announced", web.members)
    well.touch()
    web.wait_for("TASK_RUNNING")
    [ready] = web.members()
    well.unlink()
    until("it is marked", lambda: list_marks(web) == [True])
    assert ready not in web.members()  # balancers would not read that node again
    well.touch()
    until("it is ready again", lambda: list_marks(web) == [False])
    assert len(web.updates()) == 1


def test_task_whose_check_fails_again_before_its_port_answers_is_not_running(start, open_path):
    def wait_for_checks(count):
        checked = count_checks(open_path)
        until("it was checked again", lambda: count_checks(open_path) > checked + count)

    web, well = start(health_check_config=WELL), open_path / "sandbox/well"
    until("it is announced", web.members)
    for step in (well.touch, well.unlink, web.server.listen):
        step()
        wait_for_checks(4)
    assert (list_marks(web), web.updates()) == ([True], [])
    well.touch()
    web.wait_for("TASK_RUNNING")


def test_task_without_a_route_keeps_its_node_while_its_check_fails(start, open_path):
    web, well = start(name="other", health_check_config=WELL), open_path / "sandbox/well"
    before = until("it is announced", web.members)
    well.touch()
    web.wait_for("TASK_RUNNING")
    well.unlink()
    checked = count_checks(open_path)
    until("it was checked again", lambda: count_checks(open_path) > checked + 3)
    assert web.members() == before


def test_task_without_a_check_that_listens_only_on_loopback_fails(start):
    web = start(bind="127.0.0.1", limits={"ready_timeout": 1})
    web.server.listen()
    assert web.wait_for("FAILED") == (
        f"The task was not ready within 1 s (mesos_slave_ready_timeout). {HOST}:{web.port} does not answer for the route "
        "shop.test (Connection refused). The program listens only on 127.0.0.1: use 0.0.0.0."
    )
    assert len(web.updates()) == 1


@pytest.mark.parametrize(
    ("given", "said"), [({"route": {"port": "api"}}, "has no port named api"), ({"announce": None}, "has no announce")]
)
def test_task_that_its_route_can_never_reach_is_refused(start, given, said):
    assert f"the route shop.test names this job, but the job {said}" in start(**given).wait_for("REFUSED")


def test_route_to_a_missing_port_ends_no_task_that_serves_another_route(start):
    web = start(others={"shop.test/admin": {"port": "admin", "protocol": "http"}})
    web.server.listen()
    assert "shop.test/admin does not reach this task: the job has no port named admin" in web.wait_for("TASK_RUNNING")
    assert list_marks(web) == [False]


def test_closed_port_fails_a_task_and_names_the_setting_for_a_standby(start):
    assert start(limits={"ready_timeout": 0.1}).wait_for("FAILED").endswith("give the route standby: true.")


def test_standby_runs_with_a_closed_port(start):
    web = start(route={"standby": True})
    web.wait_for("TASK_RUNNING")
    assert list_marks(web) == [False]


def test_balancers_get_two_seconds_before_the_task_is_running(start, zk, open_path):
    web = start(notice=readiness.NOTICE)
    [node] = until("it is announced", web.members)
    web.server.listen()
    web.wait_for("TASK_RUNNING")
    assert list_marks(web) == [False]
    assert (open_path / "updates").stat().st_mtime - zk.exists(f"{web.path}/{node}").last_modified > 1.9


def test_job_without_a_route_waits_for_nothing(start):
    web = start(name="other")
    assert web.wait_for("TASK_RUNNING") == "No health-check defined, task is assumed healthy."
    assert ["starting" in member for member in web.members().values()] == [False]
    web.server.listen()
    with socket.create_connection((HOST, web.port)):
        web.kill()
        assert web.wait_for("KILLED") == KILL.message


@pytest.mark.parametrize(("name", "state"), [("web", "FAILED"), ("other", "TASK_RUNNING")])
def test_status_tells_of_a_refused_announcement(start, zk, aurora, open_path, monkeypatch, name, state):
    monkeypatch.setattr(readiness, "ANNOUNCE", 3 if name == "web" else 60)
    zk.create(f"/{open_path.name}", acl=[aurora.acl("world", "anyone", read=True)])
    web = start(name=name, limits={"ready_timeout": 1})
    web.server.listen()
    assert "The task is not announced: ZooKeeper " in web.wait_for(state)
    assert name == "web" or f"under /{open_path.name}/www-data/prod/web (NoAuthError)" in web.wait_for(state)


def test_task_becomes_ready_although_its_node_may_not_be_changed(start, open_path):
    rights = {"read": True, "create": True, "delete": True}
    (open_path / "auth").write_text(
        json.dumps({"acl": [{"scheme": "world", "credential": "anyone", "permissions": rights}]})
    )
    web = start(auth=f"{open_path}/auth")
    until("it is announced", web.members)
    web.server.listen()
    web.wait_for("TASK_RUNNING")
    assert ["starting" in member for member in web.members().values()] == [False]


@pytest.mark.parametrize(
    ("given", "closed", "more"),
    [
        ({}, True, ""),
        ({"limits": {"finish_timeout": 1}}, False, " Connections still open after 1 s: 1."),
        ({"route": {"protocol": "tcp"}}, False, ""),
    ],
)
def test_stopped_task_waits_for_an_open_request(start, zk, given, closed, more):
    web = start(**given)
    web.server.listen()
    web.wait_for("TASK_RUNNING")
    with socket.create_connection((HOST, web.port)) as request:
        web.kill()
        until("it has left", lambda: not zk.get_children(web.path))
        if closed:
            time.sleep(1.5)  # time enough to stop, if it did not wait
            assert len(web.updates()) == 1
            request.close()
        assert web.wait_for("KILLED") == KILL.message + more
