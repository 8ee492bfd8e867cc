# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora task top` and `aurora job run` with a member's login, on real daemons."""

import json
import os
import random
import signal
import socket
import subprocess
from pathlib import Path

import pytest
from conftest import get, named, started, until

ROLE = "example/www-data"
WEB = f"{ROLE}/prod/web"
GROUPS, ROOT = Path("/sys/fs/cgroup"), f"aurora-members-{os.getpid()}"
HAS_VERSION_1 = os.access(GROUPS / "memory/tasks", os.W_OK)
USERS = """[users]
mia = m, team
ann = a, admin
[roles]
admin = *
team = thrift.AuroraSchedulerManager:*:www-data
"""
JOBS = """
def make(kind, name, *processes, orders=(), role="www-data", disk=16, **more):
    task = Task(processes=[*processes], constraints=[*orders], resources=Resources(cpu=0.1, ram=64 * MB, disk=disk * MB))
    return kind(cluster="example", role=role, environment="prod", name=name, task=task, **more)

def do(name, cmdline, **more):
    return Process(name=name, cmdline=cmdline, **more)

check = HealthCheckConfig(health_checker=HealthCheckerConfig(shell=ShellHealthChecker(shell_command="test -e sandbox/up")),
                          initial_interval_secs=0, interval_secs=1, max_consecutive_failures=100)
grow = '''head -c 150M /dev/zero >cached; sync cached; cat cached cached >/dev/null; exec python3 -c "
import os, time
kept = [b'x' * (40 << 20)]
open('grown', 'w')
while not os.path.exists('go'): pass
kept.append(b'x' * (60 << 20))
time.sleep(600)"'''
jobs = [
    make(Service, "web", Unpack("code"), do("migrate", "sleep 1; cp note migrated"),
         do("serve", "echo {{thermos.ports[http]}} {{thermos.ports[health]}} >up; exec sleep 600"),
         orders=order("unpack", "migrate", "serve"), instances=2, health_check_config=check, announce=Announcer()),
    make(Job, "grow", do("grow", grow), disk=300),
    make(Job, "nightly", Unpack("code", into="a b"), do("dump", "echo cannot dump >&2; exit 3"), cron_schedule="0 0 1 1 *"),
    make(Service, "nowhere", do("wait", "true"), constraints={"rack": "none"}),
    make(Service, "theirs", do("wait", "exec sleep 600"), role="daemon"),
]
"""

pytestmark = pytest.mark.beyond_core


def remove_groups():
    for hierarchy in ("memory", "freezer", "cpu", "cpuacct"):
        for directory, _groups, _files in os.walk(GROUPS / hierarchy / ROOT, topdown=False):
            os.rmdir(directory)
    return True


def declare_role(base):
    (base / "roles/secrets/www-data").mkdir(parents=True)
    (base / "roles/secrets/www-data/key").write_text("grain\n")
    (base / "roles/roles.json").write_text(json.dumps({"www-data": {"uid": 33, "directories": []}}))
    member = {"principal": "mia", "secret": "m", "roles": ["www-data"]}
    (base / "roles/logins.json").write_text(json.dumps({"credentials": [member]}))
    (base / "agents.json").write_text(json.dumps({"credentials": [{"principal": "ann", "secret": "a"}]}))
    (base / "security.ini").write_text(USERS)


def log_in(cluster, name):
    (cluster.base / ".netrc").write_text(f"default login {name} password {name[0]}\n")


def start_observer(cluster):
    base, port = cluster.base, cluster.observer_port
    settings = {"OBSERVER_LOGINS": f"{base}/agents.json", "OBSERVER_LOGIN_IP": "127.0.0.3"}
    command = [cluster.root / "usr/sbin/thermos_observer", f"--mesos-root={base}/agent", "--ip=127.0.0.4"]
    cluster.spawn("observer", *command, f"--port={port}", AURORA_JOB_ROLES=f"{base}/roles", **settings)
    until("the observer listens", lambda: get(f"http://127.0.0.3:{port}/health")[0] == 200)


def start_scheduler(cluster):
    security = {"http_authentication_mechanism": "BASIC", "shiro_ini_path": cluster.base / "security.ini"}
    url = cluster.start_scheduler("scheduler", "127.0.0.19", zk_session_timeout="10secs", **security)
    until("the scheduler leads", lambda: get(f"{url}/leaderhealth")[0] == 200, 200)


def ok(answer):
    assert answer[0] == 0, answer
    return answer[1]


@pytest.fixture(scope="module")
def site(installed):
    """One agent runs mia's service `web`, and a service of another role. The client has mia's login."""
    try:
        with started(installed) as cluster:
            declare_role(cluster.base)
            variables = json.dumps({"PATH": os.defpath, "AURORA_JOB_ROLES": f"{cluster.base}/roles"})
            flags = [f"--executor_environment_variables={variables}"]
            if HAS_VERSION_1:
                flags += ["--isolation=cgroups/cpu,cgroups/mem", f"--cgroups_root={ROOT}"]
            cluster.start_agent(launcher="linux" if HAS_VERSION_1 else "posix", more=flags)
            start_observer(cluster)
            start_scheduler(cluster)
            (cluster.base / "code").mkdir()
            (cluster.base / "code/note").write_text("packed\n")
            (cluster.base / "jobs.aurora").write_text(JOBS)
            log_in(cluster, "ann")
            for key in (WEB, "example/daemon/prod/theirs"):
                ok(cluster.aurora("job", "create", "--wait-until=RUNNING", key, "jobs.aurora"))
            ok(cluster.aurora("job", "create", f"{ROLE}/prod/nowhere", "jobs.aurora"))
            log_in(cluster, "mia")
            yield cluster
    finally:
        until("the agent's cgroups are empty", remove_groups)


# --- task top --------------------------------------------------------------------------------------------------------


def read_table(text):
    header, *rows = (line.split(maxsplit=8) for line in text.splitlines())
    return {row[0]: dict(zip(header, [*row, ""], strict=False)) for row in rows}


def top(site, key):
    return read_table(ok(site.aurora("task", "top", key, "--timeout=60")))


def test_top_shows_a_job_a_role_and_nothing_of_other_roles(site):
    assert [*top(site, WEB)] == [f"{WEB}/0", f"{WEB}/1"]
    rows = top(site, ROLE)
    assert (rows[f"{ROLE}/prod/nowhere/0"]["NOTE"], rows[f"{WEB}/1"]["HOST"]) == ("PENDING", "127.0.0.3")
    assert (rows[f"{WEB}/1"]["CPU"][-5:], rows[f"{WEB}/1"]["DISK_MB"]) == ("/0.10", "0/16")
    rows = top(site, "example/*/prod/[tw]*")
    assert [row["MEMORY"] == "-" for row in rows.values()] == [True, False, False]
    code, _out, err = site.aurora("task", "top", "example/daemon", "--timeout=60")
    assert (code, "the job is of another role" in err) == (30, True)
    assert site.aurora("task", "top", f"{ROLE}/prod/wbe")[0] == 6


@pytest.mark.skipif(not HAS_VERSION_1, reason="needs root and cgroup version 1")
def test_top_shows_the_memory_by_which_the_task_is_killed(site):
    """The file cache has filled the cgroup long before."""
    key = f"{ROLE}/prod/grow"
    ok(site.aurora("job", "create", key, "jobs.aurora"))
    (grown,) = until(
        "it has grown", lambda: [*site.base.glob("agent/slaves/*-S0/*/*/*/*-grow-*/*/latest/*/grown")], 200
    )
    (row,) = top(site, key).values()
    used, limit = map(int, row["MEMORY_MB"].split("/"))
    group = GROUPS / "memory" / ROOT / grown.resolve().parents[1].name
    assert int((group / "memory.usage_in_bytes").read_text()) >> 20 > used + 5
    assert (40 < used < limit, limit, row["NOTE"]) == (True, 64 + 32, "")
    assert float(row["CPU"].partition("/")[0]) > 0
    until("the disk is measured", lambda: top(site, key)[f"{key}/0"]["DISK_MB"] == "150/300", 200)
    grown.with_name("go").touch()
    (task,) = until("it is killed", lambda: site.tasks(key, "inactive"))
    assert "Memory limit exceeded" in task["taskEvents"][-1]["message"]


def test_top_names_a_silent_agent(site):
    site.stop("observer")
    try:
        with socket.create_server(("127.0.0.3", site.observer_port)):
            code, out, err = site.aurora("task", "top", WEB, "--timeout=1")
    finally:
        start_observer(site)
    assert (code, [row["NOTE"] for row in read_table(out).values()]) == (7, ["no figures from the agent"] * 2)
    assert err.count("agent 127.0.0.3") == err.count("timed out") == 1


# --- job run ---------------------------------------------------------------------------------------------------------


def start_run(site, *words, key=WEB, stdin=None):
    command = [site.root / "usr/bin/aurora", "job", "run", key, *words]
    pipes = {"stdin": stdin, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    client = subprocess.Popen(command, env=site.environment, **pipes)
    assert "--config" in words or client.stderr.readline().startswith(b"Copying ")
    first = client.stderr.readline().decode()
    assert first.startswith(f"Starting {key}.run-"), first
    return client, first.split()[1]


def run(site, *words, key=WEB):
    client, copy = start_run(site, *words, key=key)
    out, err = client.communicate(timeout=200)
    assert site.tasks(copy) == []
    return client.returncode, out, err.decode()


def test_run_has_the_code_and_the_secrets_but_no_other_process(site):
    script = 'id -un; ls; cat note "$AURORA_SECRETS/key"; echo oops >&2; exit 42'
    assert run(site, "--", "sh", "-c", script) == (42, b"www-data\nnote\npacked\ngrain\n", "oops\n")


def test_run_takes_the_code_of_a_job_file(site):
    key = f"{ROLE}/prod/nightly"
    ok(site.aurora("cron", "deschedule", key))
    assert run(site, "--config", site.base / "jobs.aurora", "--", "cat", "a b/note", key=key) == (0, b"packed\n", "")


def test_run_keeps_words_and_output_as_they_are(site):
    words = [b"{{mesos.instance}}", b"{{{thermos.ports[x]}}}", b"$HOME", b"a 'b\"", b"", b"--", b"-v", b"*\n;", b"\xff"]
    assert run(site, "--", "printf", "<%s>", *words) == (0, b"".join(b"<%s>" % word for word in words), "")
    noise = "import random, sys; sys.stdout.buffer.write(random.Random(1).randbytes(600_000) + b'\\xc3')"
    assert run(site, "--", "python3", "-c", noise) == (0, random.Random(1).randbytes(600_000) + b"\xc3", "")


def test_run_waits_for_a_step_and_ends_a_helper(site):
    script = "cat migrated; until [ -s up ]; do sleep 0.1; done; wc -w <up"
    assert run(site, "--with=migrate", "--with=serve", "--", "sh", "-c", script) == (0, b"packed\n2\n", "")


def test_run_does_not_repeat_a_command_that_a_signal_has_ended(site):
    client, copy = start_run(site, "--", "sh", "-c", "echo once; kill -9 $$")
    assert (client.communicate(timeout=200), client.returncode) == ((b"once\n", b""), 137)
    assert ok(site.aurora("task", "logs", copy, "--process=aurora-run")) == "once\n"


@pytest.mark.parametrize(("late", "code"), [(b"", 0), (b"rows", 4)], ids=["idle", "slow writer"])
def test_run_fails_if_its_pipe_gets_data_after_the_start(site, late, code):
    reader, writer = os.pipe()
    client, copy = start_run(site, "--", "sh", "-c", "echo one; until [ -e go ]; do sleep 0.1; done", stdin=reader)
    assert client.stdout.readline() == b"one\n"
    os.write(writer, late)
    (sandbox,) = site.base.glob(f"agent/slaves/*-S0/*/*/*/*{copy.rpartition('.')[2]}*/runs/latest/sandbox")
    (sandbox / "go").touch()
    _out, err = client.communicate(timeout=200)
    os.close(reader)
    os.close(writer)
    assert (client.returncode, b"but without the data on standard input" in err) == (code, bool(late)), err


def test_run_copies_a_cron_job_and_tells_of_a_failed_step(site):
    key = f"{ROLE}/prod/nightly"
    ok(site.aurora("cron", "schedule", key, "jobs.aurora"))
    assert run(site, "--", "cat", "a b/note", key=key) == (0, b"packed\n", "")
    code, out, err = run(site, "--with=dump", "--", "echo", "ran", key=key)
    assert (code, out, "dump (exit code 3)" in err, "  cannot dump" in err) == (4, b"", True, True)
    assert site.tasks(key) == site.tasks(key, "inactive") == []


def test_run_says_why_the_copy_cannot_start(site):
    code, _out, err = run(site, "--pending-timeout=20", "--", "true", key=f"{ROLE}/prod/nowhere")
    assert (code, "did not start within 20 s" in err, "rack" in err) == (9, True, True), err
    code, _out, err = site.aurora("job", "run", "example/daemon/prod/theirs", "--", "true")
    assert (code, "mia" in err, "Starting" in err) == (4, True, False), err


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
def test_run_streams_and_a_signal_kills_the_copy(site, number):
    client, copy = start_run(site, "--", "sh", "-c", f"echo begun; exec sleep 7{os.getpid()}")
    assert client.stdout.readline() == b"begun\n"
    client.send_signal(number)
    client.communicate(timeout=200)
    assert (client.returncode, site.tasks(copy), named(f"sleep 7{os.getpid()}")) == (128 + number, [], [])


def test_run_kills_a_replacement(site):
    """The client is stopped meanwhile, so that the replacement does start."""
    client, copy = start_run(site, "--", "sh", "-c", "echo begun; exec sleep 600")
    assert client.stdout.readline() == b"begun\n"
    client.send_signal(signal.SIGSTOP)
    try:
        ok(site.aurora("job", "restart", copy, "--watch-secs=1"))
    finally:
        client.send_signal(signal.SIGCONT)
    _out, err = client.communicate(timeout=200)
    assert (client.returncode, b"The copy was interrupted: RESTARTING" in err) == (4, True), err
    assert (site.tasks(copy), len(site.tasks(copy, "inactive"))) == ([], 2)


def test_run_outlasts_a_restart_of_the_observer(site):
    client, _copy = start_run(site, "--", "sh", "-c", "echo one; until [ -e go ]; do sleep 0.1; done; echo two")
    assert client.stdout.readline() == b"one\n"
    site.stop("observer")
    try:
        assert b"cannot read the output" in client.stderr.readline()
        for sandbox in site.base.glob("agent/slaves/*-S0/*/*/*/*run-*/runs/latest/sandbox"):
            (sandbox / "go").touch()
    finally:
        start_observer(site)
    assert (client.communicate(timeout=200)[0], client.returncode) == (b"two\n", 0)


def test_run_fails_if_output_was_dropped(site):
    """Nobody reads until the command has written far more than the job's disk holds."""
    client, copy = start_run(site, "--", "head", "-c", "60M", "/dev/zero")
    until("it has ended", lambda: site.tasks(copy, "inactive"), 200)
    _out, err = client.communicate(timeout=200)
    assert (client.returncode, b"its output is incomplete" in err) == (4, True), err
