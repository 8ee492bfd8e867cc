# SPDX-License-Identifier: GPL-3.0-or-later
"""The signal with which systemd stops a task's scope. tests/lives has the same with systemd, and measures the delay."""

import signal

import pytest
import test_executor
from aurora.executor.pipes import Pipe, sort_readers_first
from aurora.executor.processes import below, tell
from conftest import free_port, until

agent, execute = test_executor.agent, test_executor.execute
SCRIPT = test_executor.SCRIPT.replace(
    "stopping.GRACE = 1", "from aurora.executor import shutdown; shutdown.OVERDUE = 10"
)
IDLE = "touch up; while :; do sleep 1000 >/dev/null & wait $!; done"
BATCHER = """bash -c 'trap "echo \\$rows >result; exit" TERM; while read row; do rows=$row; touch fed; done'"""
# Its shell survives, and stores the row if SIGTERM has ended cat.
WATCHED_READER = """bash -c 'trap : TERM; read row; touch fed; cat; [ $? = 143 ] && echo $row >result'"""
WORKER = """bash -c 'trap stop=1 TERM; while read line || [ "$line" ]; do echo ${#line} >result; touch up; [ $stop ] && exit; sleep 0.01; done'"""
SERVER = """
import http.server, signal, sys, time
def note(text): open("result", "a").write(text + " ")
class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self): note(self.path); self.send_error(404)
signal.signal(15, lambda *_: (note("SIGTERM"), sys.exit()))
server = http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler)
open("up", "w")
server.serve_forever()
"""


def shut_down(program, *awaited):
    until("it runs", lambda: all((program.sandbox / name).exists() for name in ("up", *awaited)))
    tell([program.pid, *below([program.pid])], signal.SIGURG)


def read_result(program):
    result = program.sandbox / "result"
    return result.read_text().split() if result.exists() else []


def test_a_consumer_delivers_its_last_lines(agent, execute):
    consumer = f"""bash -c 'trap "trap : TERM; sleep 1 && seq 20; exit" TERM; {IDLE}'"""
    program = execute({"name": "main", "cmdline": f"{consumer} | cat >result"}, script=SCRIPT)
    shut_down(program)
    assert program.wait(50) == 0
    assert len(read_result(program)) == 20
    assert agent.states()[-1] == "TASK_KILLED"


@pytest.mark.parametrize(
    ("reader", "grace"),
    [(BATCHER, 60), (WATCHED_READER, 60), (WATCHED_READER, 6)],
    ids=["with a handler", "without", "with little time"],
)
def test_the_reader_of_a_slow_writer_gets_its_signal(execute, reader, grace):
    writer = """bash -c 'trap : TERM; echo 28; touch up; until [ -e result ]; do sleep 0.2 >/dev/null; done'"""
    script = SCRIPT.replace("executor.main()", f"stopping.GRACE = {grace}; executor.main()")
    program = execute({"name": "main", "cmdline": f"{writer} | {reader}"}, script=script)
    shut_down(program, "fed")
    assert program.wait(50) == 0
    assert read_result(program) == ["28"]


@pytest.mark.parametrize("writer", ["cat", "sort"], ids=["without a handler", "whose handler only exits"])
def test_a_writer_leaves_its_reader_no_half_line(execute, writer):
    program = execute({"name": "main", "cmdline": f"seq -f %026g 20000 | {writer} | {WORKER}"}, script=SCRIPT)
    shut_down(program)
    assert program.wait(50) == 0
    assert read_result(program) == ["26"]


def test_a_loop_does_not_go_on_after_its_step_was_ended(execute):
    consumer = f"""bash -c 'trap "sleep 2; exit" TERM; echo result; {IDLE}'"""
    step = """bash -c 'trap "exit 20" TERM; echo kept >result; touch fed; sleep 1000 & wait'"""
    loop = f"while read file; do {step}; rm $file; done"
    program = execute({"name": "main", "cmdline": f"{consumer} | {loop}"}, script=SCRIPT)
    shut_down(program, "fed")
    assert program.wait(50) == 0
    assert read_result(program) == ["kept"]


def test_a_loop_does_not_go_on_without_its_reader(execute):
    consumer = f"""bash -c 'trap "sleep 3; exit" TERM; echo kept >result; echo result; {IDLE}'"""
    loop = "while read file; do until [ -e ended ]; do sleep 0.1; done; sleep 1; cat $file; rm $file; done"
    shipper = """bash -c 'trap "touch ended; exit" TERM; touch fed; read row'"""
    program = execute({"name": "main", "cmdline": f"{consumer} | {loop} | {shipper}"}, script=SCRIPT)
    shut_down(program, "fed")
    assert program.wait(50) == 0
    assert read_result(program) == ["kept"]


@pytest.mark.parametrize(
    ("handler", "loaded"), [("", ["row", "COMMIT"]), ('trap "exit 1" TERM;', [])], ids=["plain", "with a handler"]
)
def test_a_writer_does_not_commit_a_dump_that_was_ended(execute, handler, loaded):
    dump = f"bash -c '{handler} touch up; until [ -e go ]; do sleep 0.1; done; sleep 1; echo row'"
    watcher = {"name": "watcher", "cmdline": f'trap "touch go; exit" TERM; {IDLE.replace("up;", "fed;")}'}
    main = {"name": "main", "cmdline": f"(trap : TERM; {dump}; sleep 0.5; echo COMMIT) | cat >result"}
    program = execute(main, watcher, script=SCRIPT)
    shut_down(program, "fed")
    assert program.wait(50) == 0
    assert read_result(program) == loaded


def test_a_program_behind_a_wrapper_gets_its_signal(execute):
    program = f"""bash -c 'trap "echo saved >result; exit" TERM; {IDLE}'"""
    program = execute({"name": "main", "cmdline": f"trap : TERM; {program}; exit"}, script=SCRIPT)
    shut_down(program)
    assert program.wait(50) == 0
    assert read_result(program) == ["saved"]


def test_the_lifecycle_holds_no_signal_back_and_does_not_abort(execute):
    port, http = free_port(), {"port": "health", "graceful_shutdown_wait_secs": 100, "shutdown_wait_secs": 100}
    process = {"name": "main", "cmdline": f"exec /usr/bin/python3 -c '{SERVER}' {port}"}
    health = {"initial_interval_secs": 1000, "interval_secs": 1000}
    program = execute(
        process, script=SCRIPT, ports={"health": port}, lifecycle={"http": http}, health_check_config=health
    )
    shut_down(program)
    assert program.wait(50) == 0
    assert read_result(program) == ["/quitquitquit", "SIGTERM"]


def test_a_final_process_that_runs_already_gets_its_signal(execute):
    final = {"name": "last", "final": True, "cmdline": f'trap "echo saved >result; exit" TERM; {IDLE}'}
    program = execute(test_executor.TRUE, final, script=SCRIPT, task={"finalization_wait": 100})
    shut_down(program)
    assert program.wait(50) == 0
    assert read_result(program) == ["saved"]


def test_a_shell_gets_its_signal_before_its_child():
    """Otherwise the shell could run its next command. 10 feeds the loop 20, whose step 30 has the same input."""
    assert sort_readers_first({10, 20, 30, 40, 50}, [Pipe(readers={20, 30}, writers={10})]) == [20, 30, 10, 40, 50]
