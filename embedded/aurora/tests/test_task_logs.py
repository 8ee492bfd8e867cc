# SPDX-License-Identifier: GPL-3.0-or-later
"""`aurora task logs` with the real executor and observers as processes. The test plays Mesos for a scheduler in memory."""

import json
import os
import re
import select
import socket
import socketserver
import subprocess
import threading
from types import SimpleNamespace

import pytest
from agent import AgentServer, launch
from aurora.client.commands import failures
from aurora.client.commands.logs import Job
from aurora.common import web
from conftest import free_port, until
from test_executor import SCRIPT, text
from test_scheduler import SERVICE, end_penalty, offer
from test_security import certificates

KEY = "example/www-data/prod/talk"
GO = "until [ -e {} ]; do sleep 0.1; done"


class Site:
    """Two agents whose names do not resolve, and whose observers have different ports."""

    def __init__(self, installed, server, base):
        self.installed, self.scheduler, self.base = installed, server.scheduler, base
        self.started, self.agents, self.observers = [], {}, {}
        self.ports = {host: free_port() for host in ("one.invalid", "two.invalid")}
        self.entry = {"name": "example", "scheduler_uri": server.url}
        self.entry["observers"] = {host: f"http://127.0.0.1:{port}" for host, port in self.ports.items()}
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(base), "AURORA_CONFIG_ROOT": str(base)}
        self.scheduler.stop_tasks(SERVICE["job"], None, "KILLING")

    def spawn(self, *command, env=None, **more):
        self.started.append(subprocess.Popen(command, env={**self.environment, **(env or {})}, **more))
        return self.started[-1]

    def observe(self, host="one.invalid", **settings):
        options = [f"--mesos-root={self.base}/{host}", "--ip=127.0.0.1", f"--port={self.ports[host]}"]
        program = self.spawn(
            self.installed / "usr/sbin/thermos_observer", *options, env=settings, stderr=subprocess.PIPE, text=True
        )
        assert any(("also" if settings else "listening") in line for line in program.stderr)
        self.observers[host] = program

    def create(self, *processes, instances=1, service=True, check=None, **more):
        task = {"finalization_wait": 1, "processes": processes, **more}
        data = json.dumps({"task": task, "lifecycle": {}} | ({"health_check_config": check} if check else {}))
        job = {"job": {**SERVICE["job"], "name": "talk"}, "executorConfig": {"name": "AuroraExecutor", "data": data}}
        job["resources"] = [{"diskMb": 1} if "diskMb" in resource else resource for resource in SERVICE["resources"]]
        self.scheduler.create({**SERVICE, **job, "isService": service}, instances)

    def place(self, host="one.invalid"):
        """Start the executor of one waiting task."""
        end_penalty(self.scheduler)
        self.scheduler.place([offer(host, disk=1.0)])
        (assigned,) = [task["assignedTask"] for task in self.scheduler.tasks("ASSIGNED")]
        name = assigned["taskId"]
        run = self.base / host / f"slaves/s/frameworks/f/executors/thermos-{name}/runs/r"
        run.mkdir(parents=True)
        agent = self.agents[name] = AgentServer(launch(text(assigned), name))
        self.spawn("/usr/bin/python3", "-c", SCRIPT, env=agent.environment(run), stderr=subprocess.DEVNULL)
        task = SimpleNamespace(name=name, sandbox=run / "sandbox", agent=agent)
        self.report(task, "TASK_RUNNING")
        return task

    def report(self, task, state):
        until(state, lambda: state in task.agent.states())
        with self.scheduler.changing():
            self.scheduler.update({"task_id": {"value": task.name}, "state": state})

    def start(self, *words, key=KEY):
        (self.base / "clusters.json").write_text(json.dumps([self.entry]))
        with open(self.base / "out", "wb") as out, open(self.base / "err", "wb") as err:
            return self.spawn(self.installed / "usr/bin/aurora", "task", "logs", key, *words, stdout=out, stderr=err)

    def read(self, name="out"):
        return (self.base / name).read_bytes().decode()

    def logs(self, *words, key=KEY):
        return self.start(*words, key=key).wait(100), self.read(), self.read("err")


@pytest.fixture
def site(installed, server, open_path):
    made = Site(installed, server, open_path)
    yield made
    for program in made.started:
        program.terminate()
    for program in made.started:
        program.communicate(timeout=50)
    for agent in made.agents.values():
        agent.close()


def test_instances_and_processes_are_marked_and_a_silent_agent_is_named(site):
    talk = r"printf 'a\n\033[31mb\033[0m \033]0;title\007\r\302\233\r\n'; printf oops >&2"
    site.create({"name": "web", "cmdline": talk}, {"name": "side", "cmdline": "echo s"}, instances=2, service=False)
    for host in site.ports:
        site.report(site.place(host), "TASK_FINISHED")
    site.observe("two.invalid")
    safe = r"b \x1b]0;title\x07\r\x9b"
    code, out, err = site.logs()
    assert (code, out) == (7, f"[1 web] a\n[1 web] {safe}\n[1 side] s\n")
    assert "Instance 0: The observer of agent one.invalid (http://127.0.0.1:" in err
    assert "Check that this computer can resolve this name and reach this port" in err
    site.observe()
    assert site.logs("--process=web", "--tail=1")[:2] == (0, f"[0] {safe}\n[1] {safe}\n")
    assert site.logs("--process=web", "--stderr", key=f"{KEY}/1")[:2] == (0, "oops\n")
    code, out, err = site.logs("--process=wbe", "--follow")
    assert (code, out, "has no process wbe; its processes: web, side" in err) == (6, "", True)
    code, out, err = site.logs("--previous")
    assert (code, out, "found no previous task. The scheduler forgets ended tasks" in err) == (6, "", True)


@pytest.mark.beyond_core
def test_an_older_task_is_printed_by_its_id(site):
    names = []
    for day in range(3):
        site.create({"name": "web", "cmdline": f"echo day {day}"}, service=False)
        site.report(task := site.place(), "TASK_FINISHED")
        names.append(task.name)
    site.observe()
    assert site.logs("--task", names[0])[:2] == site.logs("--task", names[0], "--follow")[:2] == (0, "day 0\n")
    code, out, err = site.logs("--task", names[0], key=f"{KEY}/1")
    assert (code, out, f"run `aurora job status {KEY} --history`" in err) == (6, "", True)
    assert site.logs("--task", names[0], "--previous")[0] == site.logs("--task=")[0] == 6


def test_each_instance_takes_one_connection_and_they_are_read_side_by_side(site):
    both, connections = threading.Barrier(2), []

    class Relay(socketserver.BaseRequestHandler):
        def handle(self):
            connections.append(self.client_address)
            with socket.create_connection(("127.0.0.1", site.ports["one.invalid"])) as far:
                other, has_waited = {self.request: far, far: self.request}, False
                while data := (source := select.select([*other], [], [])[0][0]).recv(65536):
                    if b"/filedata/" in data and not has_waited:
                        has_waited = True
                        both.wait(25)
                    other[source].sendall(data)

    site.create({"name": "web", "cmdline": "seq 3"}, instances=2, service=False)
    for _instance in range(2):
        site.report(site.place(), "TASK_FINISHED")
    site.observe()
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Relay) as relay:
        threading.Thread(target=relay.serve_forever, daemon=True).start()
        site.entry["observers"]["one.invalid"] = f"http://127.0.0.1:{relay.server_address[1]}"
        code, out, _err = site.logs("--tail=1")
        relay.shutdown()
    assert (code, out, len(connections)) == (0, "[0] 3\n[1] 3\n", 2)


def test_status_sends_no_control_character_to_the_terminal(site):
    site.create({"name": "web", "cmdline": "true"})
    with site.scheduler.changing():
        site.scheduler.set_status(site.scheduler.tasks("PENDING")[0], "THROTTLED", "ill\x1b[2J")
    (site.base / "clusters.json").write_text(json.dumps([site.entry]))
    command = [site.installed / "usr/bin/aurora", "job", "status", KEY]
    assert r"ill\x1b[2J" in subprocess.check_output(command, env=site.environment, text=True)


def test_status_tells_the_last_check_and_its_output_reaches_no_scheduler(site, monkeypatch):
    def status(*words):
        command = [site.installed / "usr/bin/aurora", "job", "status", KEY, *words]
        return subprocess.check_output(command, env=site.environment, text=True)

    (site.base / "clusters.json").write_text(json.dumps([site.entry]))
    shell = {"shell_command": "cd; if [ -e ill ]; then cat ill; exit 3; fi"}
    check = {"health_checker": {"shell": shell}, "interval_secs": 0.1, "initial_interval_secs": 0, "timeout_secs": 50}
    site.create({"name": "web", "cmdline": "sleep 600"}, check=check)
    site.observe()
    task = site.place()
    until("it passes", lambda: "\t  health check: passing since 20" in status())
    (task.sandbox / "next").write_text("hush")
    (task.sandbox / "next").rename(task.sandbox / "ill")
    until("it fails", lambda: "TASK_FAILED" in task.agent.states())
    failing = re.compile(r"RUNNING .* Health check failing since \S+: .* exited with code 3: hush\.$")
    until("the table has the check", lambda: failing.search(status("--brief")))
    assert "hush" not in json.dumps(task.agent.updates)
    assert (task.sandbox.parent / "checkpoints/health.json").stat().st_mode & 0o777 == 0o600
    with site.scheduler.changing():
        site.scheduler.update({**task.agent.updates[-1], "uuid": None})
    until("the ended task has the check", lambda: "exited with code 3: hush\n" in status())
    monkeypatch.setenv("AURORA_CONFIG_ROOT", str(site.base))
    command = SimpleNamespace(cluster="example", name=KEY, api=SimpleNamespace(leader=lambda: "http://127.0.0.1"))
    said = failures.explain(command, site.scheduler.tasks("FAILED"))
    assert said[1] == "Its last health check: The health check exited with code 3: hush"


def test_following_goes_on_when_old_output_is_dropped(site):
    command = f"echo begin; {GO.format('go')}; seq -f %0100.0f 100000; echo end; exec sleep 600"
    site.create({"name": "web", "cmdline": command}, resources={"disk": 10**6})
    site.observe()
    task = site.place()
    client = site.start("--follow")
    until("the first line", lambda: site.read() == "begin\n")
    (task.sandbox / "go").touch()
    until("the last line", lambda: site.read().endswith("100000\nend\n"))
    client.terminate()
    client.wait(50)
    code, out, err = site.logs()
    numbers = out.split()[:-1]
    assert numbers == [f"{number:0100}" for number in range(int(numbers[0]), 100001)]
    assert (code, err) == (
        0,
        "Instance 0: process web: the oldest output was dropped, to keep the task within its disk\n",
    )
    assert task.agent.states()[-1] == "TASK_RUNNING"


def test_following_goes_on_across_rotations_runs_tasks_and_an_absent_observer(site):
    command = f"echo begin; {GO.format('go')}; rm go; for n in $(seq 100); do echo $n; done; printf end; exit 1"
    logger = {"mode": "rotate", "rotate": {"log_size": 40, "backups": 20}}
    site.create({"name": "web", "cmdline": command, "logger": logger, "max_failures": 2, "min_duration": 0.1})
    run = "".join(f"{line}\n" for line in ["begin", *range(1, 101), "end"])
    for host in site.ports:
        site.observe(host)
    first, client = site.place(), site.start("--follow")
    until("the first line", lambda: site.read() == "begin\n")
    site.observers["one.invalid"].terminate()
    until("the agent is named", lambda: "agent one.invalid" in site.read("err"))
    (first.sandbox / "go").touch()
    site.observe()
    until("the second run", lambda: site.read() == f"{run}begin\n")
    assert (first.sandbox / ".logs/web/0/stdout.1").exists()
    (first.sandbox / "go").touch()
    site.report(first, "TASK_FAILED")
    second = site.place("two.invalid")
    until("the next task", lambda: site.read() == f"{run}{run}begin\n")
    with site.scheduler.changing():
        site.scheduler.stop_tasks({**SERVICE["job"], "name": "talk"}, None, "KILLING")
    second.agent.kill()
    site.report(second, "TASK_KILLED")
    assert (client.wait(100), site.read()) == (0, f"{run}{run}begin\n")
    assert f"task {first.name} is FAILED" in site.read("err")
    assert site.logs("--previous", "--tail", "2")[:2] == (0, "100\nend\n")


def test_a_crashing_task_is_shown_while_its_successor_waits_and_its_sandbox_may_be_gone(site):
    site.create({"name": "web", "cmdline": "echo no database >&2; exit 3"})
    assert site.logs() == (0, "", "Instance 0: the task is PENDING and has no output yet\n")
    site.report(task := site.place(), "TASK_FAILED")
    site.observe()
    code, out, err = site.logs("--stderr")
    assert (code, out, f"task {task.name} is FAILED" in err) == (0, "no database\n", True)
    (task.sandbox.parent / "checkpoints/task.json").unlink()
    code, out, err = site.logs()
    assert (code, out, f"agent one.invalid has no sandbox of task {task.name}" in err) == (4, "", True)


RUNS, FAILS = "ASSIGNED RUNNING", "ASSIGNED RUNNING FAILED"
KILLED, UNSTARTED = f"{RUNS} KILLING KILLED", "ASSIGNED KILLING KILLED"


@pytest.mark.parametrize(
    ("histories", "previous", "newest"),
    [
        ([[KILLED, FAILS, UNSTARTED, RUNS], [RUNS]], {0: 1, 1: None}, {0: 3, 1: 0}),
        ([[KILLED, FAILS, KILLED, RUNS]], {0: 1}, {0: 3}),
        ([[FAILS, RUNS + " RUNNING" * 9 + " KILLING KILLED", RUNS]], {0: 1}, {0: 2}),  # the retry ran for long
        ([[KILLED, "ASSIGNED FAILED", RUNS]], {0: 1}, {0: 2}),
        ([[FAILS]], {0: 0}, {0: 0}),  # a first version
        ([[KILLED, FAILS]], {0: 1}, {0: 1}),
        ([[FAILS, UNSTARTED]], {0: 0}, {0: 0}),
        ([[RUNS], [FAILS, UNSTARTED], [KILLED, KILLED]], {0: None, 1: 0}, {0: 0}),  # the update added instance 1
    ],
)
def test_the_crash_is_found_after_a_rollback(histories, previous, newest):
    """Each instance has a list of tasks, and each task a list of states that are 10 s apart."""
    tasks, clock = [], iter(range(0, 10**7, 10_000))
    for instance, history in enumerate(histories):
        for number, states in enumerate(history):
            assigned = {"taskId": number, "instanceId": instance, "slaveHost": "one", "task": {"isService": True}}
            events = [{"status": state, "timestamp": time} for state, time in zip(states.split(), clock, strict=False)]
            tasks.append({"assignedTask": assigned, "status": events[-1]["status"], "taskEvents": events})
            tasks[-1]["ancestorId"] = number - 1 if number and history[number - 1] == FAILS else None
    for wanted in (previous, newest):
        job = Job.__new__(Job)
        job.options, job.command = SimpleNamespace(previous=wanted is previous), SimpleNamespace(instances=None)
        job.tasks, job.note = dict(enumerate(tasks)), lambda *_words: None
        assert {instance: task and task["assignedTask"]["taskId"] for instance, task in job.choose().items()} == wanted


def test_the_login_of_the_scheduler_opens_the_observer_by_tls(site):
    base = site.base
    certificates(base)
    (base / "own.pem").write_text((base / "cert.pem").read_text() + (base / "key.pem").read_text())
    (base / "logins").write_text(json.dumps({"credentials": [{"principal": "ann", "secret": "right"}]}))
    door = {"OBSERVER_LOGINS": f"{base}/logins", "OBSERVER_LOGIN_IP": "127.0.0.2"}
    site.observe(**door, OBSERVER_CERTIFICATE=f"{base}/own.pem")
    site.create({"name": "web", "cmdline": "echo hello"}, service=False)
    site.report(site.place(), "TASK_FINISHED")
    site.entry["observers"] = {"one.invalid": f"http://127.0.0.2:{site.ports['one.invalid']}"}  # redirects to TLS
    (base / ".netrc").write_text("machine 127.0.0.1 login ann password right")
    code, out, err = site.logs()
    assert (code, out, "certificate verify failed" in err) == (7, "", True)
    site.entry["ca_file"] = "ca.pem"
    assert site.logs()[:2] == (0, "hello\n")
    site.entry |= {"login": "ann", "password": "wrong"}
    code, out, err = site.logs()
    assert (code, out, "rejected the login ann in" in err) == (30, "", True)


@pytest.mark.parametrize(
    ("scheduler", "status", "said", "logins"),
    [
        ("https", 401, "asks for a password without TLS", [False]),
        ("http", 307, "returned HTTP 307", [False]),
        ("http", 200, "returned HTTP 200 'a web page'", [False]),
        ("http", 403, "the job is of another role", [False]),
        ("http", 401, "wrong name or password", [False, True]),
    ],
)
def test_where_the_login_goes(aurora, tmp_path, monkeypatch, scheduler, status, said, logins):
    from aurora.client import exit_codes, observers

    seen = []

    class Other(web.Handler):
        def get_j(self, _parts):
            seen.append("Authorization" in self.headers)
            self.send(status, "a web page", Location=f"http://127.0.0.1:{self.server.server_port}/j/elsewhere")

    with web.Server(("127.0.0.1", 0), Other) as other:
        threading.Thread(target=other.serve_forever, args=[0.01], daemon=True).start()
        entry = {"name": "example", "observer_port": other.server_port, "login": "ann", "password": "right"}
        (tmp_path / "clusters.json").write_text(json.dumps([entry]))
        monkeypatch.setenv("AURORA_CONFIG_ROOT", str(tmp_path))
        monkeypatch.setenv("HOME", str(tmp_path))
        with pytest.raises(exit_codes.Exit, match=said):
            observers.Observer("example", "127.0.0.1", f"{scheduler}://127.0.0.1:1").ask("j", "processes", "t")
        other.shutdown()
    assert seen == logins


def test_a_line_without_an_end_does_not_fill_the_memory(aurora):
    from aurora.client.commands import terminal

    lines = terminal.Lines(lambda: "[0] ")
    assert lines.add("x" * terminal.LONGEST_LINE) == ""
    assert (lines.add("y"), lines.rest) == (f"[0] {'x' * terminal.LONGEST_LINE}y\n", "")


def test_a_failed_restart_shows_the_end_of_standard_error(site):
    crash = r"seq 30 >&2; printf 'no \033]0;title\007database' >&2; exit 3"
    site.create({"name": "side", "cmdline": "echo fine >&2"}, {"name": "web", "cmdline": f"{GO.format('go')}; {crash}"})
    site.observe()
    (site.base / "clusters.json").write_text(json.dumps([site.entry]))

    def restart():
        command = [site.installed / "usr/bin/aurora", "job", "restart", KEY]
        client = site.spawn(*command, stderr=subprocess.PIPE, text=True)
        assert client.stderr.readline().startswith("Restarting instances [0]")
        task = site.place()
        (task.sandbox / "go").touch()
        site.report(task, "TASK_FAILED")
        said = client.stderr.read().partition("Aborting\n")[2].splitlines()
        assert (client.wait(100), said[0].startswith("Instance 0 FAILED on one.invalid: ")) == (4, True)
        assert said[-1] == f"For its whole output, run: aurora task logs {KEY}/0 --previous --stderr"
        return said[1:-1]

    lines = [*(f"  {number}" for number in range(22, 31)), r"  no \x1b]0;title\x07database"]
    assert restart() == ["The end of the standard error of process web:", *lines]
    site.observers["one.invalid"].terminate()
    site.observers["one.invalid"].wait(50)
    (said,) = restart()
    assert said.startswith("Cannot read its standard error: The observer of agent one.invalid")
