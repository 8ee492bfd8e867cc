# SPDX-License-Identifier: GPL-3.0-or-later
# ruff: noqa: F811 - a fixture that is imported has its name again as an argument
"""The end of a task whose programs are joined by pipes: no reader may take half its input for the whole."""

import itertools
import random

import pytest
from aurora.executor import pipes, runner, termination
from one_task import BUT, KILL, log, run_task  # noqa: F401 - a fixture


def test_server_in_a_pipeline_finishes_its_shutdown(run_task):
    server = "trap 'sleep 1.5; echo bye; touch saved; exit' TERM; until [ -e copy ]; do sleep 0.05; done; touch up"
    command = f"({server}; while sleep 0.05; do :; done) | cat | tee copy"
    done = run_task({"name": "a", "cmdline": command}, kill="up", grace=20)
    assert (done.message, log(done, "a"), (done.sandbox / "saved").exists()) == (KILL.message, "bye\n", True)


DUMP = "sh -c 'echo row; exec sleep 600'"
UPLOAD = "sh -c 'read row; : >up; while read row; do :; done; : >committed'"
# Runs its arguments with a socket pair as their input, like Node.js.
SPAWN = """exec /usr/bin/python3 -c 'import signal, socket, subprocess, sys, time
ours, theirs = socket.socketpair()
signal.signal(signal.SIGTERM, {handler})
child = subprocess.Popen(sys.argv[1:], stdin=theirs)
theirs.close()
ours.send(b"row\\n")
time.sleep(600)'"""
SUPERVISOR = """exec /usr/bin/python3 -c 'import signal, subprocess, sys, time
signal.signal(signal.SIGTERM, lambda *_: (child.terminate(), child.communicate(), sys.exit()))
child = subprocess.Popen(sys.argv[1:], stdout=subprocess.PIPE)
time.sleep(600)'"""
PIPELINES = {
    "socket pair": f"{SPAWN.format(handler='signal.SIG_DFL')} {UPLOAD}",
    "plain": f"{DUMP} | {UPLOAD}",
    "through a copier": f"{DUMP} | tee copy | {UPLOAD}",
    "nested reader": f"{DUMP} | ( ({UPLOAD}; true); true)",
    "reader is a child": f"exec {DUMP} > >({UPLOAD}; true)",
    "older reader of a named pipe": f"mkfifo named; {UPLOAD} <named & exec {DUMP} >named",
    "parent passes no signal on": f"{DUMP} | (trap exit TERM; cat | {UPLOAD}; true)",
}


@pytest.mark.parametrize("name", PIPELINES)
def test_stop_is_no_end_of_input(run_task, name):
    done = run_task({"name": "a", "cmdline": PIPELINES[name]}, kill="up", grace=3, finalization_wait=0)
    assert (done.state, (done.sandbox / "committed").exists()) == ("KILLED", False)


def test_sigkill_is_no_end_of_input(run_task):
    deaf = {"name": "a", "cmdline": f"trap '' TERM; {DUMP} | {UPLOAD}"}
    assert not (run_task(deaf, kill="up", grace=0.1, finalization_wait=0).sandbox / "committed").exists()


@pytest.mark.slow
def test_reader_below_a_waiting_parent_needs_no_sigkill(run_task):
    done = run_task({"name": "a", "cmdline": PIPELINES["parent passes no signal on"]}, kill="up")
    assert ("SIGKILL" in done.message, (done.sandbox / "committed").exists()) == (False, False)


@pytest.mark.parametrize("seed", range(5))
def test_order_of_signals_follows_the_pipes(seed):
    chain = random.Random(seed).sample(range(1000), 6)
    links = [pipes.Pipe(readers={reader}, writers={writer}) for reader, writer in itertools.pairwise(chain)]
    assert pipes.sort_readers_first({*chain[::2]}, links) == chain[::2]
    circle = [*links, pipes.Pipe(readers={chain[-1]}, writers={chain[0]})]
    assert sorted(pipes.sort_readers_first({*chain}, circle)) == sorted(chain)


@pytest.mark.parametrize(
    "pipeline",
    [
        "serve | grep --line-buffered . >reading",
        "serve | tee /dev/null | grep --line-buffered . >reading",
        "exec grep --line-buffered . >reading < <(serve)",
    ],
)
def test_reader_gets_all_that_its_writer_still_writes(run_task, pipeline):
    loop = "while sleep 0.02; do echo id; [ ! -e reading ] || touch up; done"
    command = f"serve() {{ trap 'seq 50000; exit' TERM; {loop}; }}; {pipeline}"
    done = run_task({"name": "a", "cmdline": command}, kill="up", finalization_wait=25)
    assert done.message == f"{KILL.message} Stopped before the end of their input: program 'grep'."
    assert (done.sandbox / "reading").read_text().endswith("\n50000\n")


@pytest.mark.parametrize(
    "command",
    [
        "/usr/bin/python3 - <<END\nimport time; open('up', 'w'); time.sleep(600)\nEND",
        "exec 3< <(echo setting); read -u 3; touch up; exec sleep 600",
        f"{SUPERVISOR} sh -c 'echo row; touch up; exec sleep 600'",
        "result=$(touch up; sleep 600); true",
        "(echo; exec sleep 600) | (read; touch up; exec tee copy)",
    ],
    ids=["script on its input", "has read everything", "supervisor reads its child", "command substitution", "tee"],
)
def test_status_names_no_reader_that_cannot_lose_data(run_task, command):
    assert run_task({"name": "a", "cmdline": command}, kill="up", finalization_wait=40).message == KILL.message


def test_status_names_a_parent_that_dies_before_it_has_read_its_child(run_task):
    command = SUPERVISOR.replace("signal.SIGTERM", "signal.SIGUSR1") + " sh -c 'echo row; touch up; exec sleep 600'"
    done = run_task({"name": "a", "cmdline": command}, kill="up")
    assert done.message == f"{KILL.message} Stopped before the end of their input: program 'python3'."


def test_failed_script_is_no_end_of_input_in_a_plan_that_goes_on(run_task):
    script = f"exec > >({UPLOAD}); {DUMP} & until [ -e up ]; do sleep 0.05; done; exit 1"
    done = run_task({"name": "a", "cmdline": script, "final": True}, finalization_wait=40)
    assert (done.state, (done.sandbox / "committed").exists()) == ("FAILED", False)


def test_filter_that_runs_out_of_time_is_no_end_of_input(run_task):
    script = f"exec > >({UPLOAD}); exec > >(cat; exec sleep 600); echo row; until [ -e up ]; do sleep 0.05; done"
    done = run_task({"name": "a", "cmdline": script}, finalization_wait=6, former=True)
    assert ("Stopped before the end" in done.message, (done.sandbox / "committed").exists()) == (True, False)


def test_task_fails_if_its_filter_runs_out_of_time(run_task):
    done = run_task({"name": "a", "cmdline": "exec > >(exec sleep 600); echo row"}, finalization_wait=2)
    late = f"{BUT} a filter did not end within its share of finalization_wait."
    assert (done.state, done.message.startswith(late)) == ("FAILED", True), done.message


AWAIT_UP = "until [ -e up ]; do sleep 0.05; done"


@pytest.mark.beyond_core
@pytest.mark.parametrize("final", [False, True], ids=["ordinary", "final"])
@pytest.mark.parametrize(
    "script",
    [
        "exec > >(trap '' TERM; : >up; exec sleep 600); echo row",
        "echo key | (read; : >up; exec sleep 600) & true",
        "mkfifo stalled; exec > >(: >up; exec tee stalled); echo row",
    ],
    ids=["ignores SIGTERM", "tunnel", "copier"],
)
def test_task_fails_if_its_filter_is_stopped_at_work(run_task, script, final):
    done = run_task({"name": "a", "cmdline": f"{script}; {AWAIT_UP}", "final": final}, finalization_wait=6)
    assert (done.state, done.message.startswith(f"{BUT} a filter did not end")) == ("FAILED", True), done.message


@pytest.mark.beyond_core
@pytest.mark.parametrize(
    "script",
    [
        "exec > >(exec tee copy); (trap '' TERM; : >up; exec sleep 600) & echo row; until [ -s copy ]; do sleep 0.05; done",
        "exec > >(trap '' TERM; : >up; sleep 13; cat >copy); echo row",
    ],
    ids=["copier waits for a deaf helper", "ignores SIGTERM, and ends in time"],
)
def test_late_filter_that_loses_nothing_fails_no_task(run_task, script):
    done = run_task({"name": "a", "cmdline": f"{script}; {AWAIT_UP}"}, finalization_wait=24)
    assert (done.state, (done.sandbox / "copy").read_text()) == ("SUCCESS", "row\n")


@pytest.mark.slow
def test_wait_for_a_filter_leaves_the_final_processes_their_time(run_task):
    script = {"name": "a", "cmdline": "(touch up; exec sleep 600) <<<text & until [ -e up ]; do sleep 0.05; done"}
    done = run_task(script, {"name": "save", "cmdline": "sleep 13", "final": True}, finalization_wait=24, former=True)
    assert done.processes["save"]["code"] == 0


def test_pipeline_within_a_reader_goes_on_during_the_stop(run_task):
    reader = "while read row; do (touch up; sleep 1; echo $row) | cat >>stored; done"
    command = f"trap 'rm -f lock' EXIT; (seq 3; exec sleep 600) | {reader}"
    done = run_task({"name": "a", "cmdline": command}, kill="up", finalization_wait=40)
    assert (done.sandbox / "stored").read_text().startswith("1\n2\n")


@pytest.mark.beyond_core
def test_slow_writer_may_finish_if_the_user_cannot_open_its_pipe(run_task):
    """After `sudo`, the pipe is another user's. chmod has the same effect."""
    writer = "chmod 0 /dev/stdout; trap 'sleep 0.5; echo last; exit' TERM; touch up; while sleep 0.02; do :; done"
    done = run_task({"name": "a", "cmdline": f"({writer}) | cat >stored"}, kill="up", finalization_wait=25)
    assert ((done.sandbox / "stored").read_text(), done.message) == ("last\n", KILL.message)


def test_circle_of_pipes_needs_no_sigkill(run_task):
    done = run_task({"name": "a", "cmdline": "mkfifo back; cat <back | (touch up; exec cat) >back"}, kill="up")
    assert done.message == KILL.message


@pytest.mark.parametrize(
    "command",
    [
        "exec 3> >(sort && touch saved); trap 'exec 3>&-; wait $!; exit' TERM; touch up; while sleep 0.02; do :; done",
        "exec 3< <(yes; touch saved); trap 'exec 3<&-; wait $!; exit' TERM; touch up; while sleep 0.02; do :; done",
        f"{DUMP} | (trap exit TERM; sh -c 'touch up; sleep 0.5; touch saved'; true)",
    ],
    ids=["closes its input", "closes its output", "lets it finish"],
)
def test_parent_with_pipes_still_ends_its_child_in_its_own_way(run_task, command):
    done = run_task({"name": "a", "cmdline": command}, kill="up", finalization_wait=25)
    assert ("SIGKILL" in done.message, (done.sandbox / "saved").exists()) == (False, True)


def test_parent_may_close_the_socket_of_its_child(run_task):
    parent = SPAWN.format(handler="lambda *_: (ours.close(), sys.exit(child.wait()))")
    done = run_task({"name": "a", "cmdline": f"{parent} {UPLOAD}"}, kill="up", finalization_wait=25)
    assert (done.message, (done.sandbox / "committed").exists()) == (KILL.message, True)


def test_reader_finishes_after_a_true_end_of_input(run_task):
    script = "exec > >(sleep 2; sort); sleep 600 >/dev/null 2>&1 & echo all"
    assert log(run_task({"name": "a", "cmdline": script}), "a") == "all\n"


ENDLESS = "sh -c 'echo row; exec sleep 600'"
HELD = "Still held a filter's pipe after the end of the script: program 'sleep'. "
HELD += "End the script with `wait $!`, or start the program with `>/dev/null 2>&1`."
FORGOTTEN = f"exec > >({UPLOAD}); {ENDLESS} & {AWAIT_UP}"
NEXT_STEP = {"name": "b", "cmdline": "touch published"}


@pytest.mark.parametrize(
    ("script", "later", "more"),
    [
        pytest.param(FORGOTTEN, [], {}, id="last"),
        pytest.param(FORGOTTEN, [NEXT_STEP], {"order": ["a", "b"]}, id="step"),
        pytest.param(f"mkfifo f; {UPLOAD} <f & {ENDLESS} >f & {AWAIT_UP}", [], {}, id="FIFO"),
        pytest.param(FORGOTTEN.replace(">(sh", ">(tee copy | sh"), [], {}, id="through a copier"),
        pytest.param(FORGOTTEN.replace(ENDLESS, f"setsid {ENDLESS}"), [], {}, id="daemon"),
        pytest.param(FORGOTTEN.replace(ENDLESS, f"{ENDLESS} <<<query"), [], {"finalization_wait": 12}, id="with input"),
        pytest.param(FORGOTTEN, [{"name": "b", "cmdline": "false", "ephemeral": True}], {}, id="beside a failure"),
        pytest.param(FORGOTTEN.replace(UPLOAD, ": >up; cat >part; : >committed"), [], {}, id="after cat"),
        pytest.param(FORGOTTEN.replace(UPLOAD, ": >up; tee part >/dev/null; : >committed"), [], {}, id="after tee"),
    ],
)
def test_script_fails_if_its_filter_would_get_half_its_input(run_task, script, later, more):
    done = run_task({"name": "a", "cmdline": script, "max_failures": 3, "min_duration": 0}, *later, **more)
    assert (done.state, [run["state"] for run in done.processes["a"]["runs"]]) == ("FAILED", ["FAILED"])
    assert done.message.startswith(f"Failed processes: a (exit code 0). {HELD}")
    assert not {"committed", "published"} & {file.name for file in done.sandbox.iterdir()}


# As on a busy machine, where the script ends before bash's child has made the pipe its standard input.
LATE_FILTER = (
    "exec > >(exec 3<&0 </dev/null; kill -STOP $BASHPID; exec <&3; sleep 1; sort >stored); echo all; "
    "until grep -q stopped /proc/$!/status; do sleep 0.05; done; "
    "setsid sh -c 'touch up; sleep 1.5; kill -CONT $0' $! >/dev/null & " + AWAIT_UP
)


@pytest.mark.parametrize(
    ("kind", "order"), [({}, "ba"), ({}, "ab"), ({"final": True}, "")], ids=["last", "step", "final"]
)
def test_filter_that_starts_after_the_end_of_its_script_gets_its_input(run_task, monkeypatch, kind, order):
    monkeypatch.setattr(runner, "TURN_WAIT", 14)  # a busy computer could outlast it
    script = {"name": "a", "cmdline": LATE_FILTER, **kind}
    done = run_task(script, NEXT_STEP, order=order, finalization_wait=40)
    assert (done.message, (done.sandbox / "stored").read_text()) == ("Task finished.", "all\n")


@pytest.mark.parametrize("helper", ["sleep 600", "while :; do :; done"], ids=["idle", "busy"])
def test_helper_that_has_had_its_turn_does_not_delay_the_end(run_task, monkeypatch, helper):
    monkeypatch.setattr(runner, "TURN_WAIT", 600)
    assert run_task({"name": "a", "cmdline": f"{helper} &"}).message == "Task finished."


def test_next_step_does_not_start_after_a_kill_during_the_wait(run_task, monkeypatch):
    monkeypatch.setattr(runner, "WRITER_WAIT", 14)  # a busy computer could outlast the two seconds
    helper = "while kill -0 $$; do sleep 0.05; done; sleep 1; touch up; sleep 2"
    done = run_task({"name": "a", "cmdline": f"exec > >(sort); ({helper}) &"}, NEXT_STEP, order="ab", kill="up")
    assert (done.state, done.processes["b"]["runs"]) == (KILL.state, [])


def test_program_that_has_yet_to_open_its_argument_holds_the_pipe(run_task):
    late = f"echo row >$1; (sleep 600; echo row >$1) >/dev/null 2>&1 & {AWAIT_UP}"
    done = run_task({"name": "a", "cmdline": f"sh -c '{late}' - >({UPLOAD}); true"})
    assert (done.state, (done.sandbox / "committed").exists()) == ("FAILED", False)


def test_step_fails_when_its_writer_is_ended_with_the_task(run_task):
    done = run_task({"name": "a", "cmdline": FORGOTTEN}, NEXT_STEP, order=["a", "b"], former=True)
    assert done.message.startswith(f"Failed processes: a (exit code 0). {HELD}")
    assert not (done.sandbox / "committed").exists()


@pytest.mark.parametrize(
    ("kind", "more", "state"),
    [({"final": True}, {}, "FAILED"), ({"ephemeral": True}, {}, "SUCCESS"), ({}, {"max_failures": 2}, "SUCCESS")],
    ids=str,
)
def test_final_or_tolerated_failure_commits_nothing_either(run_task, kind, more, state):
    wait = "until [ -s pid ] && ! kill -0 $(cat pid); do sleep 0.1; done"
    other = {"name": "b", "cmdline": "true" if "final" in kind else wait}
    script = FORGOTTEN.replace(f"& {AWAIT_UP}", f"& echo $! >pid; {AWAIT_UP}")
    done = run_task({"name": "a", "cmdline": script, **kind}, other, **more)
    assert (done.state, done.processes["a"]["state"]) == (state, "FAILED")
    assert (HELD in done.message, (done.sandbox / "committed").exists()) == (True, False)


@pytest.mark.parametrize("later", [[], [NEXT_STEP]], ids=["last", "step"])
@pytest.mark.parametrize(
    "script",
    [
        "exec > >(tee stored); sleep 600 & echo all",
        "exec > >(trap '' TERM; sort >stored); sleep 600 & echo all",
        "exec > >(sort >stored); (sleep 1; echo all) &",
        "exec > >(sort >stored); (sleep 3; echo all) & wait $!",
        "set -E; trap 'echo failed' ERR; exec > >(tee stored); sleep 600 & echo all",
        "exec > >(tee copy | tee stored); sleep 600 & echo all",
        """printf '%s\\n' '#!/bin/bash' 'exec > >( (trap "" TERM; sort >stored); true)' 'sleep 600 & echo all' >entry; chmod +x entry; ./entry""",
        "main() { sleep 600 >/dev/null 2>&1 & echo all; }; main > >(sort >stored) 2>&1",
    ],
    ids=["copier", "ignores SIGTERM", "ends in time", "wait", "ERR trap", "two copiers", "entry script", "remedy"],
)
def test_program_in_the_background_that_cuts_nothing_is_no_failure(run_task, monkeypatch, script, later):
    for module in (runner, termination):  # a busy computer could outlast the two seconds
        monkeypatch.setattr(module, "WRITER_WAIT", 14)
    done = run_task({"name": "a", "cmdline": script}, *later, order=["a", "b"] if later else ())
    assert (done.state, (done.sandbox / "stored").read_text()) == ("SUCCESS", "all\n")


def test_step_may_leave_a_program_with_a_fifo_that_another_process_keeps_open(run_task):
    server = {"name": "server", "cmdline": "mkfifo f; exec sort 3<>f <f", "ephemeral": True}
    script = {"name": "a", "cmdline": "until [ -p f ]; do sleep 0.05; done; sleep 600 >f &"}
    assert run_task(server, script, NEXT_STEP, order=["a", "b"]).state == "SUCCESS"
