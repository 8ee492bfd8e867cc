# SPDX-License-Identifier: GPL-3.0-or-later
"""The standing test's search with a login, on the embedded scheduler. guard_in_upstream.py has it for the upstream one."""

import base64
import gzip
import json
import sys

import pytest
from aurora.client.exit_codes import Exit
from aurora.client.hidden import REFUSAL
from aurora.common import mesos
from aurora.scheduler import security
from conftest import get
from reading_calls import find_mark
from served import JOB, TASK
from teams import (
    ARGUMENT,
    BROWSER,
    CHALLENGED,
    DASHBOARD,
    LOGINS,
    MARK,
    NEIGHBOUR,
    OPERATOR,
    OUTPUT,
    OWNER,
    PACKED,
    ROLE,
    SETTINGS,
    WEB,
    check_challenge,
    check_link,
    check_neighbour,
)

NIGHT = f"example/{ROLE}/prod/night"
FILE = f"""
task = SimpleTask("serve", "true")(resources=Resources(cpu=0.1, ram=32 * MB, disk=16 * MB))
job = Job(cluster="example", role="{ROLE}", environment="prod", task=task)
jobs = [job(name="web", service=True), job(name="night", cron_schedule="0 0 1 1 *")]
"""


def describe_task(name, version=1):
    archive = base64.b64encode(gzip.compress(PACKED.encode() * 9, mtime=0)).decode()
    commands = {"unpack": f"echo {archive} | base64 -d | tar -xzmf -", "serve": f"serve{version} --key={ARGUMENT}"}
    data = json.dumps({"task": {"processes": [{"name": name, "cmdline": line} for name, line in commands.items()]}})
    return {**TASK, "job": {**TASK["job"], "name": name}, "executorConfig": {"name": "AuroraExecutor", "data": data}}


@pytest.fixture
def marked(aurora, server, monkeypatch):
    """A service whose update has failed with a check's output, and a cron job."""
    monkeypatch.setitem(aurora.api.Api.templates.loader.mapping, "page.css", "")  # which only a package has
    server.call("createJob", description={**JOB, "taskConfig": describe_task("web"), "instanceCount": 1})
    night = {**describe_task("night"), "isService": False}
    cron = {**JOB, "key": night["job"], "taskConfig": night, "cronSchedule": "0 0 1 1 *"}
    server.call("scheduleCronJob", description=cron)
    server.turn()
    settings = {"updateGroupSize": 1, "minWaitInInstanceRunningMs": 600_000}
    request = {"taskConfig": describe_task("web", 2), "instanceCount": 1, "settings": settings}
    server.result("startJobUpdate", request=request)
    server.turn()
    [task] = server.scheduler.tasks("RUNNING", job=TASK["job"])
    failure = {"state": "TASK_FAILED", "message": f"Failed health check! {OUTPUT}"}
    server.scheduler.update({"task_id": {"value": task["assignedTask"]["taskId"]}, **failure})
    server.turn(1)
    return server


@pytest.fixture
def secure(marked, monkeypatch, tmp_path):
    def secure(**changed):
        for name, value in (SETTINGS | changed).items():
            monkeypatch.setenv(name, value)
        (tmp_path / "shiro.ini").write_text(LOGINS)
        marked.program.realm = security.Realm(tmp_path / "shiro.ini")
        return marked.url

    return secure


def ask_beta(url, call, login, **arguments):
    headers = {"Content-Type": "application/json", "Authorization": mesos.basic(*login)}
    return get(f"{url}/apibeta/{call}", json.dumps(arguments).encode(), headers)[:2]


def test_another_team_finds_no_mark(secure):
    url = secure()
    check_neighbour(url)
    found = find_mark(url, *OWNER, PACKED)
    calls = "getConfigSummary getJobSummary getJobUpdateDetails getJobUpdateDiff getJobs getTasksStatus"
    assert {f"/api {call} ({form})" for call in calls.split() for form in ("binary", "JSON")} <= {*found}
    assert {f"/apibeta/{call}" for call in ("getJobUpdateDiff", "getJobUpdates", "getTasksStatus")} <= {*found}
    assert f"/scheduler/{ROLE}/prod/night" in found


@pytest.mark.beyond_core
def test_a_refused_change_shows_no_mark(secure):
    assert find_mark(secure(), *NEIGHBOUR, MARK, ROLE, changes=True) == []


@pytest.mark.beyond_core
def test_the_search_finds_the_output_of_a_check(secure):
    found = find_mark(secure(), *OPERATOR, OUTPUT)
    assert {"/scheduler", "/api getTasksWithoutConfigs (binary)", "/api getJobUpdateDetails (JSON)"} <= {*found}


@pytest.mark.parametrize(
    ("login", "changed"),
    [
        (OPERATOR, {}),
        (DASHBOARD, {}),
        (NEIGHBOUR, {"AURORA_OTHER_ROLES": ""}),
        (NEIGHBOUR, {"AURORA_READING": "open"}),
    ],
)
def test_who_sees_all(secure, login, changed):
    text = ask_beta(secure(**changed), "getTasksStatus", login, query={})[1]
    assert (ARGUMENT in text, OUTPUT in text) == (True, True)


def test_a_page_shows_a_hidden_job(secure):
    login = {"Authorization": mesos.basic(*NEIGHBOUR)}
    status, text, _headers = get(f"{secure()}/scheduler/{ROLE}/prod/web", headers=login)
    assert (status, "<pre>Hidden from this login</pre>" in text, "32 MB of memory" in text) == (200, True, True)


def test_what_a_client_has_stored_keeps_no_team_from_reading(secure, marked):
    odd = [
        {"events": [1], "job": {"role": []}, "before": 1, "taskEvents": 1},
        {"executorConfig": {"data": 1}, "job": 1},
    ]
    marked.scheduler.updates.known[f"{ROLE}/prod/web"]["metadata"] = odd
    status, text = ask_beta(secure(), "getJobUpdates", NEIGHBOUR, query={})
    assert (status, MARK in text) == (200, False)


def test_apibeta_has_the_permissions_of_api(secure):
    url = secure(AURORA_READING="open")
    assert ask_beta(url, "getJobs", ("bob", "guess"))[0] == 401
    said = f"User bob lacks permission thrift.AuroraSchedulerManager:killTasks:{ROLE}:prod:web\n"
    assert ask_beta(url, "killTasks", NEIGHBOUR, job=TASK["job"], instances=None) == (403, said)


def test_a_browser_gets_a_link_to_the_proxy(secure):
    check_link(secure())
    check_challenge(secure(AURORA_TLS_PORT=""), "/scheduler", None, BROWSER)


@CHALLENGED
def test_all_else_gets_the_challenge(secure, path, body, headers):
    check_challenge(secure(), path, body, headers)


# --- the client ------------------------------------------------------------------------------------------------------


@pytest.fixture
def run(aurora, config, secure, monkeypatch, capsys, tmp_path):
    """The client with the neighbour's login: (exit code, what it said)."""
    (tmp_path / "clusters.json").write_text(json.dumps([{"name": "example", "scheduler_uri": secure()}]))
    (tmp_path / ".netrc").write_text("default login {} password {}\n".format(*NEIGHBOUR))
    (tmp_path / ".netrc").chmod(0o600)
    (tmp_path / "jobs.aurora").write_text(FILE)
    monkeypatch.chdir(tmp_path)
    for name in ("AURORA_CONFIG_ROOT", "HOME"):
        monkeypatch.setenv(name, str(tmp_path))
    monkeypatch.setattr("aurora.client.commands.health.ask_agent", lambda *_arguments: {})

    def run(command):
        monkeypatch.setattr(sys, "argv", ["aurora", *command.split()])
        code = 0
        try:
            aurora.commands.main()
        except SystemExit as end:
            code = end.code
        return code, "".join(capsys.readouterr())

    return run


def test_the_client_shows_a_hidden_job(run, marked):
    update = marked.scheduler.updates.known[f"{ROLE}/prod/web"]["id"]
    for command in (f"job status {WEB}", f"job status --write-json {WEB}", f"update info {WEB} {update}"):
        code, said = run(command)
        assert (code, "Hidden from this login" in said, MARK in said) == (0, True, False), said
    for command in ("job list example", f"update list {WEB}", f"cron show example/{ROLE}/prod/night"):
        code, said = run(command)
        assert (code, ROLE in said, MARK in said) == (0, True, False), said


@pytest.mark.parametrize(
    "command",
    [
        f"job run {WEB} -- true",
        f"job revert {WEB}",
        f"job diff {WEB} jobs.aurora",
        f"job diff example/{ROLE}/prod/night jobs.aurora",
    ],
)
def test_the_client_neither_copies_nor_compares_a_hidden_job(run, command):
    code, said = run(command)
    assert (code, REFUSAL in said) == (10, True), said


@pytest.mark.parametrize("command", [f"job restart {WEB}", f"job add {WEB}/0 1", f"cron start {NIGHT}"])
def test_a_hidden_job_is_not_said_to_differ_from_its_file(run, marked, command):
    marked.turn()
    said = run(f"{command} --config jobs.aurora")[1]
    assert ("cannot be compared" in said, "differs" in said, "bob lacks permission" in said) == (True, False, True), (
        said
    )
    code, said = run(f"{command} --config jobs.aurora --bind day=3")
    assert (code, "cannot be compared" in said, "another job" in said) == (6, True, False), said


def test_an_update_of_a_hidden_job_is_refused_by_the_name_of_the_login(run):
    code, said = run(f"update start {WEB} jobs.aurora")
    assert (code, "bob lacks permission" in said, MARK in said) == (10, True, False), said


def test_no_call_carries_the_marker(aurora, run):
    api = aurora.client.Api("example")
    job = api.call("getJobs", ownerRole=ROLE)["configs"][0]
    job["key"]["role"] = job["taskConfig"]["job"]["role"] = "blog"
    with pytest.raises(Exit, match=REFUSAL):
        api.call("createJob", description=job)
