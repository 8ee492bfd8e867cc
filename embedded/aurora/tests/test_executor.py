# SPDX-License-Identifier: GPL-3.0-or-later
"""The executor with an agent that loses things, and what a task leaves behind."""

import json
import os
import signal
import subprocess
import time
import uuid

import pytest
from agent import AgentServer, assign, launch
from aurora.protocol import wire
from conftest import SOURCE, free_port, named, until


def thrift(assigned):
    """As Aurora's scheduler hands a task to its executor."""
    return wire.pack_structure("AssignedTask", assigned)


def text(assigned):
    """As our schedulers do."""
    return json.dumps(assigned).encode()


SCRIPT = (
    f"import sys; sys.path.insert(0, {str(SOURCE)!r}); from aurora.executor import executor, stopping\n"
    "stopping.GRACE = 1\n"
    "executor.main()\n"
)
# Only for the tests of that wait: on a busy computer, a large task takes longer to arrive.
IMPATIENT = SCRIPT.replace("executor.main()", "executor.LINGER = 2; executor.main()")


NONSENSE = [{"type": "PUZZLE"}, {"type": "LAUNCH"}]  # which says nothing of what is to be launched


@pytest.fixture
def agent():
    server = AgentServer(first=NONSENSE)
    yield server
    server.close()


@pytest.fixture
def execute(agent, open_path):
    """Start an executor for processes given as in a job file; with none it gets no task."""
    started = []

    def run(*processes, data=None, pack=thrift, ports=None, role="www-data", flags=(), script=SCRIPT, **more):
        task = {"finalization_wait": 1, "constraints": [], "processes": processes, **more.pop("task", {})}
        assigned = assign({"task": task, "lifecycle": {}, **more}, role, ports)
        if processes:
            agent.task = launch(pack(assigned) if data is None else data)
        with open(open_path / "executor.log", "wb") as log:
            program = subprocess.Popen(
                ["/usr/bin/python3", "-c", script, *flags],
                env={**os.environ, **agent.environment(open_path)},
                stderr=log,
                stdout=log,
            )
        started.append(program)
        program.sandbox = open_path / "sandbox"
        return program

    yield run
    for program in started:  # as the agent ends them: what is killed cannot end its task, which here nobody else does
        program.terminate()
    for program in started:
        program.wait(50)
    assert named(str(open_path), "environ") == []


TRUE = {"name": "true", "cmdline": "true"}


@pytest.mark.parametrize("pack", [thrift, text])
def test_acknowledged_end_ends_the_executor(agent, execute, pack):
    assert execute(TRUE, pack=pack).wait(50) == 0
    assert agent.states() == ["TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"]


def test_lost_acknowledgement_of_the_end_ends_it_too(agent, execute):
    agent.lost = ("TASK_FINISHED",)
    begun = time.monotonic()
    assert execute(TRUE, script=IMPATIENT).wait(50) == 0
    assert time.monotonic() - begun > 2  # it has waited
    assert agent.states().count("TASK_FINISHED") == 1


def test_task_that_ends_while_its_agent_recovers_is_reported_afterwards(agent, execute):
    """An agent that has restarted takes subscriptions at once, and updates when it has waited for all its executors."""
    program = execute({"name": "wait", "cmdline": "until [ -e go ]; do sleep 0.1; done"}, script=IMPATIENT)
    until("it runs", lambda: agent.states() == ["TASK_STARTING", "TASK_RUNNING"])
    agent.recovering = True
    (program.sandbox / "go").touch()
    time.sleep(4)  # longer than an executor without work stays
    agent.recovering = False
    assert program.wait(50) == 0
    assert agent.states()[2:] == ["TASK_FINISHED"]


def test_second_task_is_lost_and_the_first_goes_on(agent, execute):
    program = execute({"name": "wait", "cmdline": "until [ -e go ]; do sleep 0.1; done"})
    until("it runs", lambda: agent.states() == ["TASK_STARTING", "TASK_RUNNING"])
    for task_id in ("t", "other"):  # the first of them is only told again
        agent.send({"type": "LAUNCH", "launch": {"task": {**agent.task, "task_id": {"value": task_id}}}})
    until("it is refused", lambda: agent.states()[2:] == ["TASK_LOST"])
    (program.sandbox / "go").touch()
    assert program.wait(50) == 0
    assert [(status["task_id"]["value"], status["state"]) for status in agent.updates[2:]] == [
        ("other", "TASK_LOST"),
        ("t", "TASK_FINISHED"),
    ]


HALF_DONE = {"name": "dump", "cmdline": "trap 'exit 0' TERM; echo $$ >pid; while :; do sleep 0.05; done"}
# As on a busy machine, where the task's process acts on its SIGTERM before the executor does.
SLOW_TO_STOP = SCRIPT.replace(
    "executor.main()",
    "import time; stop = executor.Executor.stop\n"
    "executor.Executor.stop = lambda self: (time.sleep(1), stop(self))\n"
    "executor.main()",
)


def await_pid(program):
    file = program.sandbox / "pid"
    until("it has its handler", lambda: file.exists() and file.read_text())
    return int(file.read_text())


@pytest.mark.parametrize("later", [[], ["publish"]])
def test_job_that_a_shutdown_cuts_short_has_not_finished(agent, execute, later):
    steps = [{"name": name, "cmdline": "touch published"} for name in later]
    task = {"constraints": [{"order": ["dump", *later]}]}
    program = execute(HALF_DONE, *steps, task=task, script=SLOW_TO_STOP)
    for pid in (program.pid, await_pid(program)):  # in systemd's order: the executor entered the scope first
        os.kill(pid, signal.SIGTERM)
    assert program.wait(50) == 0
    assert agent.states()[-1] == "TASK_KILLED"
    assert not (program.sandbox / "published").exists()


def test_job_that_tolerates_failures_has_not_finished_at_a_shutdown(agent, execute):
    process = {**HALF_DONE, "cmdline": HALF_DONE["cmdline"].replace("exit 0", "exit 143")}
    program = execute(process, task={"max_failures": 0}, script=SLOW_TO_STOP)
    for pid in (program.pid, await_pid(program)):
        os.kill(pid, signal.SIGTERM)
    assert program.wait(50) == 0
    assert agent.states()[-1] == "TASK_KILLED"


def test_signal_of_a_shutdown_is_no_failure(agent, execute):
    program = execute({"name": "dump", "cmdline": "echo $$ >pid; exec sleep 600"}, script=SLOW_TO_STOP)
    for pid in (program.pid, await_pid(program)):
        os.kill(pid, signal.SIGTERM)
    assert program.wait(50) == 0
    assert agent.states()[-1] == "TASK_KILLED"


def test_process_that_alone_gets_sigterm_may_succeed(agent, execute):
    program = execute(HALF_DONE)
    os.kill(await_pid(program), signal.SIGTERM)
    assert program.wait(50) == 0
    assert agent.states()[-1] == "TASK_FINISHED"


def test_finished_job_stays_finished_at_a_shutdown_during_its_final_process(agent, execute):
    program = execute(TRUE, {**HALF_DONE, "final": True}, task={"finalization_wait": 40}, script=SLOW_TO_STOP)
    for pid in (program.pid, await_pid(program)):
        os.kill(pid, signal.SIGTERM)
    assert program.wait(30) == 0
    assert agent.states()[-1] == "TASK_FINISHED"


# Creates `watched` when the executor has looked at a filter that has read its input. Before that, it assumes the worst of a shutdown.
WATCHING = SLOW_TO_STOP.replace(
    "executor.main()",
    """import os, pathlib
from aurora.executor.filters import ShutdownWatch
sandbox, look = pathlib.Path(os.environ["MESOS_SANDBOX"], "sandbox"), ShutdownWatch.look
def look_and_tell(self, filters):
    has_read = (sandbox / "read").exists()
    look(self, filters)
    if has_read:
        (sandbox / "watched").touch()
ShutdownWatch.look = look_and_tell
executor.main()""",
)


def start_filter(execute, handler, script=WATCHING):
    """The filter writes its pid when the executor watches it, and then works until the file `go` exists."""
    wait = "until [ -e {} ]; do sleep 0.05 </dev/null; done"
    work = f"while read -r; do :; done; : >read; {wait.format('watched')}; echo $BASHPID >pid; {wait.format('go')}"
    dump = {"name": "dump", "cmdline": f"exec > >(trap {handler} TERM; {work}); echo row"}
    return execute(dump, task={"finalization_wait": 80}, script=script)


@pytest.mark.parametrize(("handler", "state"), [("-", "FAILED"), ("'exit 0'", "FAILED"), ("''", "FINISHED")])
def test_job_fails_if_a_shutdown_cuts_its_filter_short(agent, execute, handler, state):
    program = start_filter(execute, handler)
    for pid in (program.pid, await_pid(program)):
        os.kill(pid, signal.SIGTERM)
    (program.sandbox / "go").touch()
    assert program.wait(50) == 0
    assert agent.states()[-1] == f"TASK_{state}"


def test_job_finishes_if_its_filter_ends_right_before_the_executor_looks(agent, execute):
    """The filter ignores the shutdown, and ends when the executor has just listed it as living."""
    end_filter = """
    if (sandbox / "end").exists():
        (sandbox / "go").touch()
        while any(os.path.exists(f"/proc/{pid}") for pid in filters):
            time.sleep(0.01)
    look(self"""
    program = start_filter(execute, "''", WATCHING.replace("\n    look(self", end_filter))
    for pid in (program.pid, await_pid(program)):
        os.kill(pid, signal.SIGTERM)
    (program.sandbox / "end").touch()
    assert program.wait(50) == 0
    assert agent.states()[-1] == "TASK_FINISHED"


def test_job_fails_if_the_agent_shuts_it_down_before_its_filter_has_finished(agent, execute):
    program = start_filter(execute, "''")
    await_pid(program)
    agent.send({"type": "SHUTDOWN"})
    assert program.wait(50) == 0
    assert agent.states()[-1] == "TASK_FAILED"
    assert agent.updates[-1]["message"].startswith("A shutdown came before the task's filters had finished.")


def test_executor_without_a_task_leaves(execute):
    assert execute(script=IMPATIENT).wait(50) == 0


@pytest.mark.parametrize(
    "data",
    [
        *(b"", b"{}", b"[]", b"null", b'{"instanceId": 1, "assignedPorts": 3}', b"\xff", b"[" * 100000),
        b"\x0b\x00\x01\x7f\xff\xff\xff" + b"t" * 100,  # a text whose length lies beyond the end
    ],
)
def test_task_that_makes_no_sense_fails(agent, execute, data):
    assert execute(TRUE, data=data).wait(50) == 0
    assert agent.states()[-1] == "TASK_FAILED"
    assert "Could not deserialize task" in agent.updates[-1]["message"]


def test_job_of_ten_megabytes_fails_with_its_size(agent, execute):
    assert execute({"name": "long", "cmdline": "x" * 10_000_000}).wait(50) == 0
    assert agent.states()[-1] == "TASK_FAILED"
    assert "Could not deserialize task: its size (10,000," in agent.updates[-1]["message"]


def test_process_that_cannot_start_fails_the_task_and_ends_what_runs(agent, execute):
    mark = f"sleep 300.{uuid.uuid4().int % 10**9}"
    impossible = {"name": "nul", "cmdline": "true \0"}
    assert execute({"name": "first", "cmdline": mark}, impossible).wait(50) == 0
    assert "the command line of process nul contains a null byte" in agent.updates[-1]["message"]
    assert named(mark) == []


DAEMON = "setsid sh -c 'exec {}' >/dev/null 2>&1 & sleep 0.2"


@pytest.mark.parametrize("end", ["finish", "fail", "kill"])
def test_daemon_ends_with_its_task(agent, execute, end):
    mark = f"sleep 300.{uuid.uuid4().int % 10**9}"
    last = {"finish": "true", "fail": "false", "kill": "sleep 60"}[end]
    program = execute({"name": "daemonize", "cmdline": f"{DAEMON.format(mark)}; {last}"})
    if end == "kill":
        until("the daemon runs", lambda: named(mark))
        agent.kill()
    assert program.wait(50) == 0
    assert agent.states()[-1] == {"finish": "TASK_FINISHED", "fail": "TASK_FAILED", "kill": "TASK_KILLED"}[end]
    assert named(mark) == []


def test_deaf_daemon_ends_before_the_agent_loses_patience(agent, execute, monkeypatch):
    """An agent that shuts down kills the executor soon, and finds no daemons."""
    monkeypatch.setenv("MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD", "2secs")
    mark = f"sleep 300.{uuid.uuid4().int % 10**9}"
    deaf = DAEMON.format(f'sh -c "trap : TERM; while :; do {mark}; done"')
    program = execute({"name": "daemonize", "cmdline": f"{deaf}; sleep 600"}, task={"finalization_wait": 600})
    until("the daemon runs", lambda: named(mark))
    agent.send({"type": "SHUTDOWN"})
    assert program.wait(50) == 0  # far less than finalization_wait
    assert named(mark) == []


def test_orphans_that_end_are_no_zombies(agent, execute):
    program = execute(
        {"name": "spawn", "cmdline": "for i in 1 2 3; do (sleep 0.1 &) ; done; sleep 1; touch spawned; sleep 60"}
    )
    until("it runs", lambda: agent.states() == ["TASK_STARTING", "TASK_RUNNING"])
    until("the orphans have ended", (program.sandbox / "spawned").exists)
    states = ["ps", "--ppid", str(program.pid), "-o", "stat="]
    until(
        "only the process is left",
        lambda: [line[0] for line in subprocess.check_output(states, text=True).split()] == ["S"],
    )


# --- health checks ---------------------------------------------------------------------------------------------------

SERVER = "cd site && exec python3 -m http.server -b 127.0.0.1 {{thermos.ports[health]}}"
SITE = {
    "name": "site",
    "cmdline": "mkdir site; echo OK > site/of-3",
}
SERVE = {"name": "serve", "cmdline": SERVER}


def checks(initial=0.5, failures=1, successes=1, interval=0.3, timeout=30, **checker):
    return {
        "health_checker": checker,
        "initial_interval_secs": initial,
        "interval_secs": interval,
        "max_consecutive_failures": failures,
        "min_consecutive_successes": successes,
        "timeout_secs": timeout,
    }


def http(endpoint="/health"):
    return {"endpoint": endpoint}


def shell(command):
    return {"shell_command": command}


@pytest.mark.parametrize("alias", [False, True])
def test_healthy_server_runs(agent, execute, alias):
    """Its port may have another name, which only the announcer's portmap tells."""
    ports = {"http" if alias else "health": free_port()}
    more = {"announce": {"portmap": {"health": "http"}}} if alias else {}
    task = {"constraints": [{"order": ["site", "serve"]}]}
    config = checks(initial=10, interval=0.2, http=http("/of-{{mesos.instance}}"))
    execute(SITE, SERVE, ports=ports, task=task, health_check_config=config, **more)
    until("it runs", lambda: agent.states()[-1:] == ["TASK_RUNNING"])
    assert agent.updates[-1]["message"] == "Task is healthy."


@pytest.mark.parametrize("port", [{}, {"port": "{{thermos.ports[health]}}"}, {"port": "1"}])
def test_server_that_does_not_listen_fails(agent, execute, port):
    config = checks(initial=0.2, interval=0.2, http=http()) | port
    assert (
        execute(
            {"name": "deaf", "cmdline": "sleep 60"}, ports={"health": free_port()}, health_check_config=config
        ).wait(50)
        == 0
    )
    assert agent.states() == ["TASK_STARTING", "TASK_FAILED"]
    assert "did not respond: [Errno 111]" in agent.updates[-1]["message"]


def test_task_without_a_port_health_is_not_asked(agent, execute):
    assert execute(TRUE, health_check_config=checks(http=http())).wait(50) == 0
    assert agent.states() == ["TASK_STARTING", "TASK_RUNNING", "TASK_FINISHED"]


def test_service_that_falls_ill_fails_after_so_many_checks(agent, execute):
    counted = "cd sandbox; echo x >> checks; test -e well && id -un > user"
    program = execute(
        {"name": "live", "cmdline": "touch well; sleep 60"},
        health_check_config=checks(failures=2, successes=2, shell=shell(counted)),
    )
    until("it runs", lambda: agent.states()[-1:] == ["TASK_RUNNING"])
    assert (program.sandbox / "user").read_text() == "www-data\n"
    before = len((program.sandbox / "checks").read_text().split())
    assert before >= 2
    (program.sandbox / ".healthchecksnooze").touch()
    (program.sandbox / "well").unlink()
    time.sleep(1.5)
    assert agent.states()[-1] == "TASK_RUNNING"
    asked = len((program.sandbox / "checks").read_text().split())
    (program.sandbox / ".healthchecksnooze").unlink()
    assert program.wait(50) == 0
    assert agent.states() == ["TASK_STARTING", "TASK_RUNNING", "TASK_FAILED"]
    reason, _bracket, about = agent.updates[-1]["message"].partition(" (command ")
    assert reason == "Failed health check! The health check exited with code 1"
    assert f", run in the directory above the sandbox: {program.sandbox.parent}). Read the program's log." in about
    assert len((program.sandbox / "checks").read_text().split()) == asked + 3


def test_health_check_that_takes_too_long_is_a_failed_one(agent, execute):
    mark = f"sleep 300.{uuid.uuid4().int % 10**9}"
    live = {"name": "live", "cmdline": "sleep 60"}
    assert execute(live, health_check_config=checks(timeout=0.2, shell=shell(mark))).wait(50) == 0
    assert agent.updates[-1]["message"].startswith(
        f"Failed health check! The health check timed out after 0.2 s (timeout_secs) (command {mark!r}"
    )
    assert named(mark) == []


def test_health_check_that_cannot_run_is_a_failed_one(agent, execute):
    live = {"name": "live", "cmdline": "sleep 60"}
    assert execute(live, health_check_config=checks(shell=shell("true \0"))).wait(50) == 0
    assert agent.updates[-1]["message"].startswith(
        "Failed health check! Cannot run the health check: embedded null byte ("
    )


def test_process_is_not_taken_for_its_health_check(agent, execute):
    live = {"name": "health check", "cmdline": "sleep 2; exit 7"}
    program = execute(live, health_check_config=checks(interval=0, shell=shell("echo x >> sandbox/checks")))
    assert program.wait(50) == 0
    assert agent.states() == ["TASK_STARTING", "TASK_RUNNING", "TASK_FAILED"]
    assert agent.updates[-1]["message"] == "Failed processes: health check (exit code 7)"
    assert 5 < len((program.sandbox / "checks").read_text().split()) < 15  # no interval is no reason to do nothing else


def test_kill_during_health_checks_kills(agent, execute):
    program = execute({"name": "live", "cmdline": "sleep 60"}, health_check_config=checks(shell=shell("true")))
    until("it runs", lambda: agent.states()[-1:] == ["TASK_RUNNING"])
    agent.kill()
    assert program.wait(50) == 0
    assert agent.states()[-1] == "TASK_KILLED"
