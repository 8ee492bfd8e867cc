# SPDX-License-Identifier: GPL-3.0-or-later
"""Unpack of a directory: what reaches the sandbox, what stays at home, and when a job counts as changed."""

import gzip
import json
import os
import random
import re
import subprocess

import pytest
from test_commands import KEY, ok, run, world  # noqa: F401 - fixtures
from test_jobs_reading import write_files

JOB = """
task = Task(processes=[%s], resources=Resources(cpu=0.1, ram=MB, disk=MB))
jobs = [Service(cluster='example', role='www-data', environment='prod', name='hello', task=task,
                update_config=UpdateConfig(watch_secs=0))]
"""
PUBLIC = {"app.py": "'{{braces}}' $HOME", "static/ü b.css": "", "secrets.py": "'-----BEGIN PRIVATE KEY-----'"}
PRIVATE = {
    ".env": "a",
    "static/.hidden/a": "a",
    ".gitignore": "*.log\n/local/\n",
    "static/a.log": "a",
    "local/a": "a",
    "__pycache__/app.pyc": "a",
    "PROD.ENV": "a",
    **dict.fromkeys(("secrets.yml", "secrets.yml~", "prod.env.bak.1", "#a.key#", "credentials (1).json"), "a"),
    "account.json": json.dumps("-----BEGIN PRIVATE KEY-----\n" + "A" * 64),
    "example.json": json.dumps([{"slave_root": "/", "login": "ann", "password": "a"}]),
}


def write_project(top, call='Unpack("app")'):
    write_files(top / "app", PUBLIC | PRIVATE)
    write_files(top, {"web.aurora": JOB % call, "outside": "a"})
    for name, target in {"out": "../outside", "settings": ".env", "main.py": top / "app/app.py"}.items():
        (top / "app" / name).symlink_to(target)
    (top / "app/app.py").chmod(0o700)
    return top / "web.aurora"


def unpack_running(scheduler, sandbox):
    """Run the process of the running task, and return the files that it writes."""
    [task] = scheduler.tasks("RUNNING")
    [process] = json.loads(task["assignedTask"]["task"]["executorConfig"]["data"])["task"]["processes"]
    sandbox.mkdir()
    subprocess.run(["sh", "-c", process["cmdline"]], cwd=sandbox, check=True)
    return {str(path.relative_to(sandbox)): path.read_text() for path in sandbox.rglob("*") if not path.is_dir()}


@pytest.mark.parametrize("repository", [None, ".", "app"])
def test_only_public_files_reach_the_sandbox(run, world, tmp_path, repository):  # noqa: F811
    file = write_project(tmp_path / "project")
    if repository:
        subprocess.run(["git", "init", "-q", file.parent / repository], check=True)
    code, _out, err = run("update", "start", "--wait", KEY, file)
    assert (code, "'secrets.yml' (a secret)" in err, "'out' (a link" in err) == (0, True, True), err
    assert unpack_running(world.scheduler, tmp_path / "sandbox") == {**PUBLIC, "main.py": PUBLIC["app.py"]}
    assert os.readlink(tmp_path / "sandbox/main.py") == "app.py"
    assert os.access(tmp_path / "sandbox/app.py", os.X_OK)


@pytest.mark.parametrize(
    ("hidden", "packed", "named"),
    [
        ([], [], [".htaccess", ".well-known", "admin/.htaccess"]),
        (".htaccess", [".htaccess", "admin/.htaccess"], [".well-known"]),
        (["./.htaccess"], [".htaccess"], [".well-known", "admin/.htaccess"]),
        (["admin/.htaccess", ".well-known/"], ["admin/.htaccess", ".well-known/a"], [".htaccess", ".well-known/.b"]),
    ],
)
def test_a_hidden_file_is_asked_for_or_named(run, world, tmp_path, hidden, packed, named):  # noqa: F811
    files = ("index", ".htaccess", "admin/.htaccess", ".well-known/a", ".well-known/.b", ".well-known/tls.key")
    write_files(
        tmp_path / "app",
        {**dict.fromkeys(files, "a"), ".gitignore": "/old/.h*", "old/.htaccess": "a", "old/.gitignore": ""},
    )
    write_files(tmp_path, {"web.aurora": JOB % f"Unpack('app', hidden={hidden!r})"})
    code, _out, err = run("update", "start", "--wait", KEY, "web.aurora")
    assert (code, sorted(re.findall(r"'(\S+)' \(hidden\)", err)), "hidden=[" in err) == (0, named, True), err
    assert "'old/.htaccess' (git ignores it)" in err
    assert unpack_running(world.scheduler, tmp_path / "sandbox").keys() == {"index", *packed}


@pytest.mark.parametrize("rules", ["local.py", "/app/conf/", "\ufeff*.py\r\n!main.py\r\n"])
def test_a_gitignore_outside_a_repository_warns(run, world, tmp_path, monkeypatch, rules):  # noqa: F811
    files = {"main.py": "a", "conf/local.py": "b"}
    write_files(tmp_path / "app", files)
    write_files(tmp_path, {"web.aurora": JOB % "Unpack('app')", ".gitignore": rules})
    assert "can read a job: 'conf/local.py'. " in run("update", "start", "--wait", KEY, "web.aurora")[2]
    assert unpack_running(world.scheduler, tmp_path / "sandbox") == files
    with monkeypatch.context() as without_git:
        without_git.setenv("PATH", str(tmp_path))
        code, _out, err = run("job", "inspect", KEY, "web.aurora")
    assert (code, "WARNING: Unpack cannot tell" in err) == (0, True), err
    (tmp_path / "app/.gitignore").write_text("conf/local.py")
    assert "Unpack" not in run("update", "start", "--wait", KEY, "web.aurora")[2]
    assert unpack_running(world.scheduler, tmp_path / "next") == {"main.py": "a"}


def test_the_largest_directory_fits_into_a_command_line(run, world, tmp_path):  # noqa: F811
    text = random.Random(1).randbytes(78 * 1024).hex()
    write_files(tmp_path, {"app/large": text, "web.aurora": JOB % """Unpack("app", into="-it's/here")"""})
    ok(run("update", "start", "--wait", KEY, "web.aurora"))
    assert unpack_running(world.scheduler, tmp_path / "sandbox") == {"-it's/here/large": text}
    (tmp_path / "app/more").write_bytes(random.Random(2).randbytes(2048))
    code, _out, err = run("job", "diff", KEY, "web.aurora")
    assert (code, "the limit is 90 KB" in err, "sha256=" in err) == (3, True, True)


def test_only_a_changed_file_means_an_update(run, tmp_path, monkeypatch):  # noqa: F811
    ok(run("update", "start", "--wait", KEY, write_project(tmp_path / "one")))
    file, compress = write_project(tmp_path / "two"), gzip.compress
    (file.parent / "app/logs").mkdir()
    os.utime(file.parent / "app/app.py", (1, 1))
    (file.parent / "app/app.py").chmod(0o775)
    monkeypatch.setattr(gzip, "compress", lambda data, mtime: compress(data, 1, mtime=mtime))  # as another zlib
    assert "unchanged" in ok(run("update", "start", "--wait", KEY, file))
    (file.parent / "app/app.py").write_text("new")
    changed = [line.split()[:2] for line in ok(run("job", "diff", KEY, file)).splitlines() if line[:2] in ("- ", "+ ")]
    assert changed == [["-", '"app.py'], ["+", '"app.py']]


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        ("'missing'", "is not a directory"),
        ("''", "is empty"),
        ("'app/local'", "files that git ignores"),
        ("'.git'", "may hold secrets"),
        ("'app', into='../a'", "inside the sandbox"),
        ("'app', sha256='0'", "only for an archive"),
        ("'app', file='a'", "a file at a URL"),
        ("'app', hidden=True", "begin with a dot"),
        ("'app', hidden=['.hidden', '.hiden']", "hidden names '.hiden', but"),
        ("'app', hidden=['.env']", "hidden names '.env', but"),
        ("'.', hidden=['.git']", "hidden names '.git', but"),
    ],
)
def test_a_refusal_names_the_line(run, tmp_path, arguments, reason):  # noqa: F811
    subprocess.run(["git", "init", "-q", tmp_path], check=True)
    code, _out, err = run("job", "inspect", KEY, write_project(tmp_path, f"Unpack({arguments})"))
    assert (code, "web.aurora, line 2" in err, reason in err) == (3, True, True), err


def test_without_git_no_ignored_file_travels(run, tmp_path, monkeypatch):  # noqa: F811
    file = write_project(tmp_path)
    monkeypatch.setenv("PATH", str(tmp_path))
    assert "Install git" in run("job", "inspect", KEY, file)[2]
    (tmp_path / "app/.gitignore").unlink()
    ok(run("job", "inspect", KEY, file))
