# SPDX-License-Identifier: GPL-3.0-or-later
"""The observer's pages and JSON, about tasks of executors of all kinds."""

import base64
import json
import multiprocessing
import os
import struct
import threading
import time
import urllib.parse
from pathlib import Path

import jinja2
import pytest
from aurora.common import web
from aurora.common.sandbox_files import open_below
from aurora.executor import job, task
from aurora.executor.settings import Settings
from aurora.observer import files, index, observer, records, usage
from aurora.protocol import wire
from conftest import get

PROCESS = {"name": "one", "cmdline": "echo <hi>", "max_failures": 2}


def run_of(root, task_id):
    found = root / f"slaves/s/frameworks/f/executors/thermos-{task_id}/runs/r"
    (found / "checkpoints").mkdir(parents=True)
    (found / "sandbox").mkdir()
    return found


def write_ours(root, task_id, **more):
    """As our executor leaves it."""
    runs = [
        {"state": "FAILED", "code": 3, "pid": 11, "started": 1000, "ended": 1001},
        {"state": "SUCCESS", "code": 0, "pid": 12, "started": 1006, "ended": 1007.5},
    ]
    process = {**PROCESS, "state": "SUCCESS", "code": 0, "runs": runs}
    said = {"taskId": task_id, "state": "SUCCESS", "user": "www", "host": "h", "started": 1000, "ended": 1008}
    said |= {"ports": {"http": 31000}, "job": "www/prod/web", "task": {"name": "web", "max_failures": 1}}
    run = run_of(root, task_id)
    (run / "checkpoints/task.json").write_text(json.dumps({**said, "processes": [process], **more}))
    return run


def write_former(root, task_id):
    """As an executor of a former release left it: no runs, no end."""
    done = {**PROCESS, "state": "FAILED", "code": 7}
    waits = {"name": "two", "cmdline": "true", "state": "WAITING", "code": None}
    said = {"taskId": task_id, "state": "FAILED", "user": "www", "host": "h", "started": 900, "ports": {}}
    run = run_of(root, task_id)
    (run / "checkpoints/task.json").write_text(json.dumps({**said, "processes": [done, waits]}))
    return run


def write_upstream(root, task_id, *more, place="finished"):
    """As Apache Aurora's executor writes it."""
    header = {"task_id": task_id, "launch_time_ms": 800000, "hostname": "h", "user": "www", "ports": {"http": 31001}}
    changes = [
        {"task_status": {"state": "ACTIVE", "timestamp_ms": 800000}},
        {"runner_header": header},
        *(
            {"process_status": {"process": "one", "seq": seq, **status}}
            for seq, status in enumerate(
                [
                    {"state": "WAITING"},
                    {"state": "FORKED", "fork_time": 800.0, "coordinator_pid": 20},
                    {"state": "RUNNING", "start_time": 800.5, "pid": 21},
                    {"state": "FAILED", "return_code": 3, "stop_time": 801.5},
                    {"state": "WAITING"},
                    {"state": "FORKED", "fork_time": 806.0, "coordinator_pid": 22},
                    {"state": "RUNNING", "start_time": 806.5, "pid": 23},
                ]
            )
        ),
        *more,
    ]
    run, data = run_of(root, task_id), b""
    for change in changes:
        record = wire.pack_structure("RunnerCkpt", change)
        data += struct.pack("!I", len(record)) + record
    for name in (f"checkpoints/{task_id}", f"tasks/{place}"):
        (run / "checkpoints" / name).mkdir(parents=True)
    (run / f"checkpoints/checkpoints/{task_id}/runner").write_bytes(data + b"\0\0\0\x50half")
    (run / f"checkpoints/tasks/{place}/{task_id}").write_text(json.dumps({"name": "web", "processes": [PROCESS]}))
    return run


@pytest.fixture
def ask(tmp_path, monkeypatch):
    """Ask an observer for a path: JSON as values, all else as text."""
    pages = observer.Observer.templates
    style = jinja2.DictLoader({"page.css": ""})  # which only a package has
    monkeypatch.setattr(pages, "loader", jinja2.ChoiceLoader([pages.loader, style]))
    server = web.Server(("127.0.0.1", 0), type("Handler", (observer.Observer,), {"index": index.Index(tmp_path)}))
    threading.Thread(target=server.serve_forever, daemon=True).start()

    def run(path, status=200, **headers):
        found, text, answered = get(f"http://127.0.0.1:{server.server_port}{path}", headers=headers)
        assert found == status, text
        return json.loads(text) if answered["Content-Type"] == "application/json" else text

    yield run
    server.shutdown()
    server.server_close()


# --- records ---------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("state", "recorded", "left", "shown"),
    [
        ("RUNNING", "passing", 600, "passing"),
        ("RUNNING", "passing", -1, "unknown"),  # the disk may be full
        ("RUNNING", "failing", -1, "failing"),
        ("KILLED", "passing", -1, "passing"),
    ],
)
def test_a_passed_check_of_a_running_task_expires(tmp_path, ask, state, recorded, left, shown):
    run = write_ours(tmp_path, "web", state=state)
    assert ask("/j/health/web") == {"web": None}
    check = {"state": recorded, "since": 1, "checked": 2, "result": "", "expires": time.time() + left}
    (run / "checkpoints/health.json").write_text(json.dumps(check))
    assert ask("/j/health?task_id=web,gone")["web"]["state"] == shown


def test_tasks_of_all_kinds_of_executors_are_shown(ask, tmp_path):
    write_ours(tmp_path, "new")
    write_former(tmp_path, "former")
    end = {"process_status": {"process": "one", "seq": 9, "state": "SUCCESS", "return_code": 0, "stop_time": 809.0}}
    write_upstream(tmp_path, "theirs", end, {"task_status": {"state": "SUCCESS", "timestamp_ms": 810000}})
    listed = ask("/j/task_ids")
    assert [(t["task_id"], t["state"], t["launch_timestamp"]) for t in listed["tasks"]] == [
        ("new", "SUCCESS", 1000),
        ("former", "FAILED", 900),
        ("theirs", "SUCCESS", 800),
    ]
    first = {"process_name": "one", "process_run": 0, "state": "FAILED", "return_code": 3}
    assert ask("/j/process/new/one/0") == {**first, "start_time": 1000, "stop_time": 1001}
    assert ask("/j/process/theirs/one/0") == {**first, "start_time": 800.5, "stop_time": 801.5}
    assert ask("/j/process/former/one") == {**first, "return_code": 7}
    assert ask("/j/process/theirs/one")["process_run"] == 1
    for task_id in ("new", "former", "theirs"):
        assert "echo &lt;hi&gt;" in ask(f"/task/{task_id}")
        assert "echo &lt;hi&gt;" in ask(f"/process/{task_id}/one")


@pytest.mark.parametrize(
    ("place", "state", "codes"),
    [
        ("active", "RUNNING", {"try": [3, 0], "serve": [None], "save": []}),
        ("finished", "SUCCESS", {"try": [3, 0], "serve": [0], "save": [0]}),
    ],
)
def test_task_that_apache_auroras_executor_has_written(tmp_path, place, state, codes):
    """upstream_task.json is what one of ours left when it ran there: first while `serve` ran, then at its end."""
    said = json.loads(Path(__file__).with_name("upstream_task.json").read_text())
    whole, below = base64.b64decode(said["runner"]), run_of(tmp_path, "web") / "checkpoints"
    for name in ("checkpoints/web", f"tasks/{place}"):
        (below / name).mkdir(parents=True)
    (below / "checkpoints/web/runner").write_bytes(whole[: said["running_bytes"]] if place == "active" else whole)
    (below / f"tasks/{place}/web").write_text(json.dumps(said["task"]))
    found = records.tasks(tmp_path)["web"][1]
    assert (found["state"], found["user"], found["ports"]) == (state, "www-data", {"http": 31000})
    assert {process["name"]: [run["code"] for run in process["runs"]] for process in found["processes"]} == codes


def test_running_task_of_upstreams_executor_is_lost_when_nobody_cares_for_it(tmp_path):
    run = write_upstream(tmp_path, "theirs", place="active")
    ((_run, found),) = records.tasks(tmp_path).values()
    assert (found["state"], found["processes"][0]["runs"][-1]["pid"]) == ("RUNNING", 23)
    os.utime(run / "checkpoints/checkpoints/theirs/runner", (1, 1))
    ((_run, found),) = records.tasks(tmp_path).values()
    assert found["state"] == "LOST"


@pytest.mark.system  # the task runs as another user
def test_task_whose_executor_was_killed_is_lost(open_path):
    run = open_path / "slaves/s/frameworks/f/executors/thermos-t/runs/r"
    run.mkdir(parents=True)

    def execute(ready):
        assigned = {"taskId": "t", "instanceId": 0, "task": {"job": {"role": "www-data"}}}
        assigned["task"]["executorConfig"] = {"data": '{"task": {"processes": [{"name": "a", "cmdline": "true"}]}}'}
        task.Task(job.read(json.dumps(assigned).encode(), "h"), str(run), Settings(), print)
        ready.put(True)
        time.sleep(60)

    fork = multiprocessing.get_context("fork")
    ready = fork.SimpleQueue()
    executor = fork.Process(target=execute, args=[ready])
    executor.start()
    ready.get()
    assert [found["state"] for _run, found in records.tasks(open_path).values()] == ["RUNNING"]
    executor.kill()
    executor.join()
    assert [found["state"] for _run, found in records.tasks(open_path).values()] == ["LOST"]


@pytest.mark.parametrize("text", ["{}", "[]", "null", '{"taskId": "x"}', '{"processes": 3}'])
def test_what_is_no_checkpoint_is_left_out(tmp_path, text):
    write_ours(tmp_path, "good")
    (run_of(tmp_path, "bad") / "checkpoints/task.json").write_text(text)
    broken = write_upstream(tmp_path, "broken")
    (broken / "checkpoints/checkpoints/broken/runner").write_bytes(b"\0\0\0\x04\x0c\0\x01\x0b")
    assert [*records.tasks(tmp_path)] == ["good"]


# --- JSON ------------------------------------------------------------------------------------------------------------


def test_task_is_described_as_upstream_does(ask, tmp_path):
    write_ours(tmp_path, "new")
    (found,) = ask("/j/task?task_id=new,none").values()
    assert found["processes"] == {"waiting": [], "running": [], "success": ["one"], "failed": [], "killed": []}
    assert (found["name"], found["state"], found["user"], found["ports"]) == ("web", "SUCCESS", "www", {"http": 31000})
    assert (found["launch_timestamp"], found["state_timestamp"]) == (1000, 1008)
    assert found["task"] == {"name": "web", "max_failures": 1, "processes": [PROCESS]} == ask("/rawtask/new")
    assert ask("/j/task/new") == {"new": found}
    assert ask("/j/processes?task_id=new")["new"]["one"]["return_code"] == 0
    assert ask("/j/task_id_count") == {"all": 1, "active": 0, "finished": 1}
    for path in ("/j", "/j/nothing", "/j/process/new/two", "/j/process/new/one/2", "/process/new", "/task/none"):
        ask(path, 404)
    ask("/main/all/x", 400)


def test_long_lists_come_in_parts(ask, tmp_path):
    for number in range(25):
        write_ours(tmp_path, f"t{number:02}", started=1000 - number)
    listed = ask("/j/task_ids/finished/20")
    assert (listed["task_count"], listed["num"], listed["offset"]) == (25, 20, 20)
    assert [found["task_id"] for found in listed["tasks"]] == [f"t{number}" for number in range(20, 25)]
    page = ask("/main/all/10/10")
    assert ('"t10 ' in page, '"t19 ' in page, '"t20 ' in page) == (True, True, False)
    assert ('"/main/all/0/10"' in page, '"/main/all/20/10"' in page) == (True, True)
    assert "/main/all/" not in ask("/main")


# --- files -----------------------------------------------------------------------------------------------------------


def test_log_is_read_in_parts(ask, tmp_path):
    logs = write_ours(tmp_path, "new") / "sandbox/.logs/one/1"
    logs.mkdir(parents=True)
    (logs / "stdout").write_text("hé<b>\n")
    assert ask("/logdata/new/one/1/stdout") == {"offset": 7, "length": 0}
    file = {"size": 7, "inode": (logs / "stdout").stat().st_ino, "head": "hé<b>\n".encode().hex()}
    assert ask("/logdata/new/one/1/stdout?offset=0&length=2") == {"offset": 0, "length": 1, "data": "h", **file}
    assert ask("/logdata/new/one/1/stdout?offset=1&length=100") == {"offset": 1, "length": 6, "data": "é<b>\n", **file}
    assert ask("/filedata/new/.logs/one/1/stdout?offset=7") == {"offset": 7, "length": 0, "data": "", **file}
    assert ask("/download/new/.logs/one/1/stdout") == ask("/file/new/.logs/one/1/stdout") == "hé<b>\n"
    assert "/logparts/" in ask("/logs/new/one/1/stdout", Accept="text/html")
    assert "stdout" in ask("/browse/new/.logs/one/1")
    for path in ("/logs/new/one/2/stdout", "/logs/new/one/1/other", "/download/new/.logs", "/filedata/new/.logs"):
        ask(path, 404)


def test_a_rotated_log_is_read_and_downloaded_as_a_whole(ask, tmp_path):
    logs = write_ours(tmp_path, "new") / "sandbox/.logs/one/0"
    logs.mkdir(parents=True)
    pieces = {"stdout.3": "a\n\x1b[3", "stdout.1": "1m<b>\x1b(B\x1b[m\n", "stdout": "c\n\x1b[0"}
    for name, text in pieces.items():
        (logs / name).write_text(text)
    (logs / "stdout.4").symlink_to(logs / "stdout")
    assert ask("/wholelog/new/one/0/stdout") == "".join(pieces.values())
    ask("/wholelog/new/one/0/stderr", 404)
    answer = ask("/logparts/new/one/0/stdout?start=1")
    assert answer["parts"] == [{"text": "a\n<b>\nc\n"}]
    (logs / "stdout").write_text("c\n\x1b[0md")
    assert ask(f"/logparts/new/one/0/stdout?{urllib.parse.urlencode(answer['position'])}")["parts"] == [{"text": "d"}]
    assert ">1m&lt;b&gt;\n<" in ask("/file/new/.logs/one/0/stdout.1", Accept="text/html")


def test_a_log_ends_with_a_line_about_its_run(ask, tmp_path):
    write_ours(tmp_path, "new")
    text = "The process ended with exit code 3 at 1970-01-01 00:16:41 UTC. It has started again:"
    assert ask("/logparts/new/one/0/stdout")["end"] == {"text": text, "link": "run 1", "url": "../1/stdout"}
    assert ask("/logparts/new/one/1/stdout")["end"]["text"].endswith("Its task has ended too.")
    assert ask("/logparts/new/one/2/stdout")["end"] is None


def test_the_page_of_a_task_has_its_last_check_and_its_limits(ask, tmp_path):
    run = write_ours(tmp_path, "new", disk=3 * 2**19, task={"resources": {"ram": 2**26, "disk": 2**31}})
    check = {"state": "failing", "since": 60, "checked": 120, "result": "\x1b[31m<locked>", "expires": 0}
    (run / "checkpoints/health.json").write_text(json.dumps(check))
    page = ask("/task/new")
    for text in ("failing</span> since <time>1970-01-01 00:01:00", ">&lt;locked&gt;<", "limit 64 MB", "1.5 MB of 2 GB"):
        assert text in page


def test_program_gets_a_whole_file_from_each_of_its_links(ask, tmp_path):
    logs = write_ours(tmp_path, "new") / "sandbox/.logs/one/1"
    logs.mkdir(parents=True)
    (logs / "stdout").write_text(text := "".join(f"line {number}\n" for number in range(150_000)))
    for link in ("/file/new/.logs/one/1/stdout", "/browse/new/.logs/one/1/stdout", "/logs/new/one/1/stdout"):
        assert ask(link) == text
    assert 'none">line ' in ask("/file/new/.logs/one/1/stdout", Accept="text/html")
    ask("/logparts/new/one/1/stdout?offset=x", 400)


def test_process_of_an_ended_task_does_not_run(ask, tmp_path):
    run = {"state": "RUNNING", "code": None, "pid": 11, "started": 1000, "ended": None}
    process = {**PROCESS, "state": "RUNNING", "code": None, "runs": [run]}
    (write_ours(tmp_path, "killed", state="RUNNING", processes=[process]) / "checkpoints/alive").touch()
    for path in ("/task/killed", "/process/killed/one"):
        assert '<span class="bad">LOST' in ask(path)
        assert "RUNNING" not in ask(path)


def test_link_to_the_job_takes_the_proxy(ask, tmp_path, monkeypatch):
    write_ours(tmp_path, "new", scheduler="http://one:8081")
    write_former(tmp_path, "former")
    assert 'href="http://one:8081/scheduler/www/prod/web"' in ask("/task/new")
    monkeypatch.setenv("OBSERVER_SCHEDULER_TLS_PORT", "8443")
    assert 'href="https://one:8443/scheduler/www/prod/web"' in ask("/task/new")
    assert "/scheduler/" not in ask("/task/former")


def test_letter_that_is_never_whole_is_no_end(tmp_path):
    (tmp_path / "latin").write_bytes(b"caf\xe9")
    found = files.chunk(open_below(tmp_path, ["latin"]), 3, 10)
    assert (found["offset"], found["length"], found["data"]) == (3, 1, "\ufffd")


def test_no_link_is_followed(tmp_path):
    (tmp_path / "plain").write_text("ok")
    (tmp_path / "link").symlink_to("/etc/passwd")
    (tmp_path / "dir").symlink_to("/etc")
    os.mkfifo(tmp_path / "pipe")
    assert files.tail(open_below(tmp_path, ["plain"])) == (b"ok", 2)
    for parts in (["link"], ["dir", "passwd"], ["..", "x"], ["."]):
        with pytest.raises(OSError):  # noqa: PT011 - of one kind or another
            open_below(tmp_path, parts)
    with pytest.raises(OSError, match="not seekable"):
        files.tail(open_below(tmp_path, ["pipe"]))


# --- usage -----------------------------------------------------------------------------------------------------------


def test_use_counts_all_below_a_process():
    meter = usage.Meter(1, lambda: [os.getpid()])
    meter.look()
    end = time.process_time() + 0.1
    while time.process_time() < end:
        pass
    meter.look()
    mine = meter.measure([os.getpid(), 2**30])
    assert mine[2**30] == usage.Used()
    assert mine[os.getpid()].rss > 10_000_000
    assert 0 < mine[os.getpid()].cpu <= os.cpu_count() + 1


def test_running_process_says_what_it_uses(ask, tmp_path, monkeypatch):
    monkeypatch.setattr(observer.Observer, "meter", usage.Meter(1, list))
    runs = [{"state": "RUNNING", "code": None, "pid": os.getpid(), "started": 1000, "ended": None}]
    write_ours(tmp_path, "new", state="RUNNING", processes=[{**PROCESS, "state": "RUNNING", "runs": runs}])
    for found in (ask("/j/process/new/one"), ask("/j/processes?task_id=new")["new"]["one"]):
        assert found["used"]["ram"] == found["used"]["rss"] > 10_000_000
        assert (found["used"]["cpu"], found["used"]["threads"] > 0) == (0, True)


def test_metrics_of_earlier_releases_are_there(ask):
    assert {"tasks_known", "tasks_active", "version", "uptime_secs", "http_500_responses_events"} <= {
        *ask("/vars.json")
    }


@pytest.mark.parametrize(("flags", "measures"), [([], True), (["=true"], False), (["=false"], True), ([""], False)])
def test_measuring_can_be_switched_off(monkeypatch, flags, measures):
    """The role writes --name=true, with which the observer did not start."""
    made = []

    class Server:
        server_port = 1

        def __init__(self, _address, handler):
            made.append(handler.meter is not None)

        def serve_forever(self):
            pass

    monkeypatch.setattr(observer.web, "Server", Server)
    monkeypatch.setattr(observer.Meter, "start", lambda _self: None)
    monkeypatch.setattr("sys.argv", ["observer", *(f"--disable_task_resource_collection{end}" for end in flags)])
    observer.main()
    assert made == [measures]
