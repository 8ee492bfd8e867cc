# SPDX-License-Identifier: GPL-3.0-or-later
"""recovery-tool, on a cluster with tasks that run."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest
from conftest import get, started, until

ROOT = "/aurora/replicated-log"
JOBS = """
sleep = Process(name='sleep', cmdline='sleep 3600')
task = Task(processes=[sleep], resources=Resources(cpu=0.01, ram=1*MB, disk=1*MB))
job = Service(cluster='example', role='www-data', environment='prod', task=task)
jobs = [job(name='older'), job(name='younger')]
"""
KEY = "example/www-data/prod/{}".format


@pytest.fixture(scope="module")
def cluster(installed):
    with started(installed) as found:
        found.start_agent()
        (found.base / "jobs.aurora").write_text(JOBS)
        yield found


def restore(cluster, backup, *more, path=None):
    """Run the tool with upstream's documented command line."""
    command = ["usr/share/aurora/bin/recovery-tool", "-from", "BACKUP", "-to", "LOG", f"-backup={backup}"]
    command += [f"-native_log_zk_group_path={ROOT}", f"-native_log_file_path={path or cluster.base / 'only'}"]
    done = subprocess.run(
        [*command, f"-zk_endpoints={cluster.zk}", *more],
        cwd=cluster.root,
        capture_output=True,
        text=True,
        check=False,
        timeout=30,
    )
    return done.returncode, done.stdout, done.stderr


def start(cluster):
    url = cluster.start_scheduler("only", "127.0.0.18")
    until("it leads", lambda: get(f"{url}/leaderhealth")[0] == 200)


def ok(cluster, *arguments, command="usr/bin/aurora"):
    code, out, err = cluster.aurora(*arguments, command=command)
    assert code == 0, out + err
    return out


def running(cluster, name):
    return [task["assignedTask"]["taskId"] for task in cluster.tasks(KEY(name)) if task["status"] == "RUNNING"]


def test_restored_state_is_what_runs(cluster):
    start(cluster)
    ok(cluster, "job", "create", KEY("older"), "jobs.aurora")
    until("the older one runs", lambda: running(cluster, "older"))
    backup = (
        cluster.base
        / "backups"
        / ok(cluster, "scheduler_backup_now", "example", command="usr/bin/aurora-admin").strip()
    )
    ok(cluster, "job", "killall", KEY("older"))
    ok(cluster, "job", "create", KEY("younger"), "jobs.aurora")
    until("the younger one runs", lambda: running(cluster, "younger"))
    code, out, err = restore(cluster, backup)
    assert (code, out, err) == (
        1,
        "",
        f"recovery-tool: 127.0.0.18 is still the leader at {ROOT}: stop all schedulers first\n",
    )
    cluster.stop("only")
    shutil.rmtree(cluster.base / "only")
    code, out, err = restore(cluster, backup)
    assert (code, out, "mesos-log initialize --path=" in err) == (1, "", True)
    subprocess.run(
        [cluster.base / "mesos/usr/bin/mesos-log", "initialize", f"--path={cluster.base / 'only'}"],
        check=True,
        capture_output=True,
    )
    code, out, err = restore(cluster, backup, "-batch-size=10")
    assert (code, err) == (0, "-batch-size=10 has no effect in the embedded scheduler\n")
    lines = out.splitlines()
    assert lines[1:3] == ["1 tasks restored", "1 hosts restored"]
    replaced = json.loads(Path(lines[0].removeprefix("Saved the previous state to ")).read_text())
    assert {task["assignedTask"]["task"]["job"]["name"] for task in replaced["tasks"].values()} == {"older", "younger"}
    start(cluster)
    until("the older one runs again", lambda: running(cluster, "older"), 60)
    assert ok(cluster, "job", "list", "example") == f"{KEY('older')}\n"
    master = f"http://127.0.0.2:{cluster.master_port}/state"

    def names():
        return [task["name"] for task in json.loads(get(master)[1])["frameworks"][0]["tasks"]]

    until("the younger one is ended", lambda: names() == ["www-data/prod/older"], 60)


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("", "Expecting value"),
        ("[]", "not a backup created by the embedded scheduler"),
        ("[" * 100000, "maximum recursion depth exceeded"),
        ("{}", "not a backup created by the embedded scheduler"),
        ('{"frameworkId": 1, "tasks": {}}', "Malformed frameworkId: 1 instead of str"),
        ('{"frameworkId": null, "tasks": {"a": {}}}', "tasks/a: Malformed status: None instead of str"),
        ('{"frameworkId": null, "tasks": [1]}', "cannot use -backup="),
        (
            '{"frameworkId": null, "tasks": {}, "hosts": {"h": {"mode": 1}}}',
            "hosts/h: Malformed mode: 1 instead of str",
        ),
        (None, "No such file or directory"),
    ],
)
def test_what_is_no_backup_is_refused(cluster, tmp_path, text, reason):
    if text is not None:
        (tmp_path / "backup").write_text(text)
    code, out, err = restore(cluster, tmp_path / "backup")
    assert (code, out) == (1, "")
    assert err.startswith(f"recovery-tool: cannot use -backup={tmp_path / 'backup'}: ")
    assert reason in err


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (["-from", "LOG", "-to", "BACKUP"], "-from is specified more than once"),
        (["-backups=x"], "unknown flag -backups"),
        (["-batch-size", "many"], "-batch-size=many: must be an integer"),
        (["-zk_in_proc=true"], "-zk_in_proc=true is not supported by the embedded scheduler"),
    ],
)
def test_wrong_command_line_is_refused(cluster, arguments, reason):
    code, out, err = restore(cluster, "backup", *arguments)
    assert (code, out, reason in err) == (1, "", True), err


def test_only_a_backup_is_restored(cluster):
    program = cluster.root / "usr/share/aurora/bin/recovery-tool"
    words = [f"-{name}=x" for name in ("backup", "native_log_file_path")]
    words += ["-from=LOG", "-to=LOG", "-native_log_zk_group_path=/x", "-zk_endpoints=127.0.0.1:1"]
    done = subprocess.run([program, *words], capture_output=True, text=True, check=False)
    assert (done.returncode, "only -from BACKUP -to LOG is supported" in done.stderr) == (1, True)
    usage = subprocess.run([program, "-help"], capture_output=True, text=True, check=True).stdout
    for name in ("from", "to", "backup", "batch-size", "native_log_zk_group_path", "zk_endpoints"):
        assert f" -{name}=" in usage
    assert "-cluster_name" not in usage
