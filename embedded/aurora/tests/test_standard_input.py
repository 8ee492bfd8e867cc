# SPDX-License-Identifier: GPL-3.0-or-later
"""`job run` and `task run` pass on no input. They say so if there is some, and leave it to its owner."""

import contextlib
import os
import socket
import subprocess
import sys
import time

import pytest
from test_commands import KEY, ok, run, world  # noqa: F401 - fixtures

WARNING = "WARNING: standard input has data"


@pytest.fixture
def run_with(run, world, monkeypatch):  # noqa: F811
    """`job run` with this input. The copy fails right after `meanwhile`. Returns code, stderr and the number of copies."""
    from aurora.client.commands import runs

    ok(run("job", "create", KEY, "jobs.aurora"))
    world.turns()
    world.fate = lambda _task: "TASK_FAILED"
    monkeypatch.setattr(runs, "Output", lambda *_arguments: None)
    monkeypatch.setattr(runs.failures, "explain", lambda *_arguments: [])
    monkeypatch.setattr(runs.signal, "signal", lambda *_arguments: None)

    def call(stream, meanwhile=lambda: None):
        monkeypatch.setattr(sys, "stdin", stream)
        monkeypatch.setattr(time, "sleep", lambda _seconds: (meanwhile(), world.turn()))
        code, _out, err = run("job", "run", KEY, "--", "true")
        return code, err, sum(".run-" in name or "-run-" in name for name in world.scheduler.store.tasks)

    return call


@contextlib.contextmanager
def connect(kind):
    """Yield the reading and the writing end."""
    ends = {"pipe": os.pipe, "socket": lambda: [end.detach() for end in socket.socketpair()], "terminal": os.openpty}
    first, second = ends[kind]()
    source, target = (second, first) if kind == "terminal" else (first, second)
    with open(source, "rb", 0) as reader, open(target, "wb", 0) as writer:
        yield reader, writer


def test_an_unread_file_is_refused_before_there_is_a_copy(run_with, tmp_path):
    (tmp_path / "dump").write_text("exit 3\n")
    with open(tmp_path / "dump", "rb", 0) as file:
        code, err, copies = run_with(file)
        assert (code, "</dev/null" in err, copies, file.tell()) == (6, True, 0, 0)


@pytest.mark.parametrize(("position", "expected"), [(2, (6, 0)), (4, (4, 1))], ids=["first round", "last round"])
def test_the_list_of_a_loop_is_refused_and_stays_where_it_is(run_with, tmp_path, position, expected):
    (tmp_path / "list").write_text("a\nb\n")
    with open(tmp_path / "list", "rb", 0) as file:
        file.seek(position)
        code, _err, copies = run_with(file)
        assert ((code, copies), file.tell()) == (expected, position)


@pytest.mark.parametrize("kind", ["pipe", "socket"])
def test_a_stream_with_data_is_refused_and_keeps_its_data(run_with, kind):
    with connect(kind) as (reader, writer):
        writer.write(b"first")
        code, err, copies = run_with(reader)
        assert (code, "</dev/null" in err, copies, reader.read(5)) == (6, True, 0, b"first")


@pytest.mark.parametrize("kind", ["pipe", "socket"])
def test_data_that_comes_late_gets_one_warning_and_stays(run_with, kind):
    with connect(kind) as (reader, writer):
        _code, err, copies = run_with(reader, lambda: writer.write(b"later"))
        assert (err.count(WARNING), copies, reader.read(5)) == (1, 1, b"later")


@pytest.mark.parametrize("kind", ["pipe", "socket", "terminal"])
def test_an_idle_or_ended_stream_and_a_terminal_get_no_word(run_with, kind):
    with connect(kind) as (reader, writer):
        _code, err, copies = run_with(
            reader, lambda: writer.write(b"typed\n") if kind == "terminal" else writer.close()
        )
        assert ("input" in err, copies) == (False, 1)


@pytest.mark.parametrize(
    ("writer", "patience", "expected"),
    [("sleep 1; echo rows", 60, (6, 0)), ("sleep 0.2", 600, (4, 1)), ("exec sleep 600", 0.1, (4, 1))],
    ids=["slow", "ends without data", "idle"],
)
def test_the_command_before_a_pipe_gets_time_to_write(run_with, monkeypatch, writer, patience, expected):
    monkeypatch.setattr("aurora.client.commands.standard_input.PATIENCE", patience)
    with subprocess.Popen(["sh", "-c", writer], stdout=subprocess.PIPE) as process:
        code, _err, copies = run_with(process.stdout)
        process.kill()
    assert (code, copies) == expected


def test_no_input_gets_no_word(run_with, tmp_path):
    (tmp_path / "empty").touch()
    (tmp_path / "log").write_text("old\n")
    with open(os.devnull) as null, open(tmp_path / "empty") as empty, open(tmp_path / "log", "a") as unreadable:
        unreadable.seek(0)
        for number, stream in enumerate([None, null, empty, unreadable], 1):
            _code, err, copies = run_with(stream)
            assert ("input" in err, copies) == (False, number)


def test_task_run_warns(run, world, monkeypatch, tmp_path):  # noqa: F811
    ok(run("job", "create", KEY, "jobs.aurora"))
    world.turns()
    (tmp_path / "clusters.json").write_text('[{"name": "example", "slave_root": "/var/lib/mesos"}]')
    monkeypatch.setattr(subprocess, "run", lambda command, **_how: subprocess.CompletedProcess(command, 0, ""))
    with open(tmp_path / "jobs.aurora") as file:
        monkeypatch.setattr(sys, "stdin", file)
        code, _out, err = run("task", "run", KEY, "cat")
    assert (code, err.count(WARNING)) == (0, 1)
