# SPDX-License-Identifier: GPL-3.0-or-later
# ruff: noqa: F811 - a fixture that is imported has its name again as an argument
"""Declared roles on an agent: their secrets, what the executor refuses, and who sees their tasks at the observer."""

import json
import os
import subprocess

import pytest
from agent import assign
from aurora.common import job_roles, mesos
from aurora.executor import health, job, role, settings
from conftest import get
from test_executor import agent, checks, execute, shell  # noqa: F401 - fixtures are among them
from test_executor_images import PROCESS, ended, image, log, shelf  # noqa: F401 - fixtures are among them
from test_observer import write_ours
from test_observer_door import ANN, HERE, THERE, observe  # noqa: F401 - fixtures are among them

MIA = {"Authorization": mesos.basic("mia", "m")}
TASK = {job_roles.FOR_TASK: "1"}  # the tests run as root


@pytest.fixture
def declared(open_path, monkeypatch):
    """Declare www-data, with a secret and the directory `own`. mia is its member."""
    place, own = open_path / "roles", open_path / "own"
    for directory in (place / "secrets/www-data", own / "inner", open_path / "own-not"):
        directory.mkdir(parents=True)
    (own / "out").symlink_to("/etc")
    (secret := place / "secrets/www-data/key").write_text("grain\n")
    secret.chmod(0o400)
    for path in (own, secret):
        os.chown(path, 33, 0)
    (place / "roles.json").write_text(json.dumps({"www-data": {"uid": 33, "directories": [str(own)]}}))
    members = [{"principal": "mia", "secret": "m", "roles": ["www-data"]}]
    (place / "logins.json").write_text(json.dumps({"credentials": members}))
    monkeypatch.setenv("AURORA_JOB_ROLES", str(place))
    return place


def mount(path):
    return image(volumes=[{"container_path": "/data", "host_path": str(path)}])


def test_a_task_reads_its_secrets(declared, agent, execute):
    program = execute({"name": "p", "cmdline": 'cat "$AURORA_SECRETS/key"'})
    ended(agent, program)
    assert log(program) == "grain\n"
    assert (program.sandbox.parent / job_roles.PRIVATE).exists()


def test_another_role_gets_no_secrets(declared, agent, execute):
    command = f"echo ${{AURORA_SECRETS-none}}; ! cat {declared}/secrets/www-data/key"
    program = execute({"name": "p", "cmdline": command}, role="daemon")
    ended(agent, program)
    assert log(program) == "none\n"


def test_an_image_has_the_secrets_and_the_role_s_directory(declared, agent, execute, shelf, open_path):
    command = 'cat "$AURORA_SECRETS/key"; ls "$AURORA_SECRETS/.." /data'
    program = execute({"name": "p", "cmdline": command}, flags=shelf, container=mount(open_path / "own"))
    ended(agent, program)
    assert {"grain", "www-data", "inner"} <= {*log(program).splitlines()}


@pytest.mark.parametrize("path", ["own-not", "own/out"])
def test_other_volumes_are_refused(declared, agent, execute, shelf, open_path, path):
    program = execute(PROCESS, flags=shelf, container=mount(open_path / path))
    assert "outside the directories of the role www-data" in ended(agent, program, "TASK_FAILED")


def admit(flags=(), name="www-data", config=None, **said):
    assigned = assign({"task": {"processes": [PROCESS]}, **said}, name)
    assigned["task"] |= config or {}
    return role.admit(job.read(json.dumps(assigned).encode(), "h"), settings.parse([*flags]))


@pytest.mark.parametrize(
    ("given", "words"),
    [
        ({"name": "WWW-data"}, "spells it WWW-data"),
        ({"flags": ["--nosetuid"]}, "another user"),
        ({"flags": ["--execute-as-user=daemon"]}, "another user"),
        ({"flags": ["--nosetuid-health-checks"], "health_check_config": checks(shell=shell("id"))}, "health check"),
        ({"config": {"mesosFetcherUris": [{"value": "x"}]}}, "fetcher"),
        ({"config": {"container": {"docker": {"image": "x"}}}}, "Docker"),
        ({"config": {"container": {"mesos": {"volumes": [{"hostPath": "/"}]}}}}, "volumes"),
    ],
)
def test_what_would_not_run_as_the_role_is_refused(declared, given, words):
    with pytest.raises(job.JobError, match=words):
        admit(**given)
    (declared / "roles.json").unlink()
    assert admit(**given) is None


def test_the_owner_and_the_text_of_a_job_do_not_choose_the_role(declared):
    assert admit(config={"owner": {"user": "root"}}, role="root").secrets.name == "www-data"


@pytest.mark.parametrize(("text", "words"), [("{", "cannot read"), ('{"www-data": {"uid": 7}}', "instead of 7")])
def test_a_wrong_list_of_roles_fails_the_task(declared, text, words):
    (declared / "roles.json").write_text(text)
    with pytest.raises(job.JobError, match=words):
        admit()


def test_the_observer_shows_each_login_its_roles(declared, observe, tmp_path):
    port, run = observe(), write_ours(tmp_path / "agent", "t2", job="www-data/prod/web")
    (run / "sandbox/note").write_text("x")
    (run / "sandbox/.logs/one/0").mkdir(parents=True)
    (run / "sandbox/.logs/one/0/stdout").write_text("x")
    there, here = (f"http://{address}:{port}" for address in (THERE, HERE))
    pages = ("task/t2", "rawtask/t2", "process/t2/one", "download/t2/note", "wholelog/t2/one/0/stdout")
    for path in (*pages, "j/task/t2", "j/processes?task_id=t2", "j/health?task_id=t2"):
        statuses = [get(f"{there}/{path}", headers=who)[0] for who in (MIA, ANN, {})]
        assert (statuses, get(f"{here}/{path}", headers=TASK)[0]) == ([200, 200, 401], 401), path
    assert [get(f"{there}/{path}/t1", headers=MIA)[0] for path in ("task", "browse", "j/task", "j/health")] == [403] * 4

    def listed(address, who):
        page, tasks = (get(f"{address}/{path}", headers=who)[1] for path in ("main", "j/task_ids"))
        found = sorted(task["task_id"] for task in json.loads(tasks)["tasks"])
        assert [name for name in ("t1", "t2") if f"/task/{name}" in page] == found
        return found

    assert [listed(there, MIA), listed(here, {**MIA, **TASK}), listed(here, TASK)] == [["t2"], ["t2"], ["t1"]]
    assert listed(there, ANN) == listed(here, {}) == ["t1", "t2"]
    assert json.loads(get(f"{there}/j/users/root/nomad", headers=ANN)[1]) == {"root": True, "nomad": False}

    ask = f"import urllib.request as r; r.urlopen('{here}/task/t2')"
    done = subprocess.run(["/usr/bin/python3", "-c", ask], user=1, cwd="/", env={}, capture_output=True, check=False)
    assert b"401" in done.stderr
    assert "HTTP 401" in health.HttpProbe(port, job.HttpCheck("/download/t2/note"), 50).ask()

    (run / job_roles.PRIVATE).touch()
    for name in ("roles.json", "logins.json"):  # the role is removed
        (declared / name).unlink()
    assert (get(f"{there}/task/t2", headers=MIA)[0], get(f"{here}/task/t2", headers=TASK)[0]) == (401, 401)
