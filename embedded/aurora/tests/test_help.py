# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs explain themselves: help, examples, suggestions and Bash completion."""

import argparse
import json
import os
import pkgutil
import shlex
import socket
import subprocess
import sys
import threading
from unittest import mock

import pytest
from aurora.observer import thermos
from conftest import SOURCE
from test_commands import KEY, ok, run, world  # noqa: F401 - fixtures

COMMON = ["job create", "job status", "job kill", "job restart", "task logs", "update start", "update rollback"]
COMMON = [*(f"aurora {name}" for name in COMMON), "aurora-admin host_drain", "aurora-admin set_quota", "thermos"]


def walk(parser):
    yield parser
    for action in parser._actions:
        for below in action.choices.values() if isinstance(action, argparse._SubParsersAction) else ():
            yield from walk(below)


@pytest.fixture(scope="module")
def parsers(aurora):
    """The parser of each program, group and command, by its name."""
    from aurora.client.commands import program

    with mock.patch.object(aurora.commands, "run") as started:
        aurora.commands.main()
    tops = [program.make_parser(*started.call_args.args[:2]), thermos.make_parser()]
    tops.append(program.make_parser("aurora-admin", aurora.admin.COMMANDS))
    return {parser.prog: parser for top in tops for parser in walk(top)}


def test_each_command_and_option_has_its_help(parsers):
    assert len(parsers) > 60
    for name, parser in parsers.items():
        assert len(parser.description.split()) >= 3, name
        page = parser.format_help()
        for action in parser._actions:
            if isinstance(action, argparse._SubParsersAction):
                assert all(f"\n  {command} " in page for command in action.choices), name
            else:
                assert len((action.help or "").split()) >= 2, (name, action.dest)


def test_the_examples_are_valid_command_lines(parsers):
    assert [name for name in COMMON if not parsers[name].epilog] == []
    for parser in parsers.values():
        for line in (parser.epilog or "").splitlines()[1:]:
            program, *words = shlex.split(line.strip().removeprefix("sudo"))
            parsers[program].parse_args(words)


@pytest.mark.parametrize(
    ("line", "code", "said"),
    [
        ("", 6, "  task logs  "),
        ("job", 6, "  killall  "),
        ("help task logs", 0, "--previous"),
        ("jbo status", 5, "aurora: unknown command jbo; did you mean job?"),
        ("job stauts", 5, "aurora job: unknown command stauts; did you mean status?"),
        ("logs", 5, "did you mean task logs?"),
        (f"task logs {KEY} --folow", 6, "unrecognized arguments: --folow; did you mean --follow?"),
        (f"task logs {KEY} --tail=-1", 6, "expected a number of lines, got -1"),
    ],
)
def test_overview_and_suggestions(run, line, code, said):  # noqa: F811 - imported fixtures
    ended, out, err = run(*line.split())
    assert (ended, said in out + err) == (code, True), out + err


def test_the_other_programs_suggest_too(run, aurora):  # noqa: F811 - imported fixtures
    assert run("host-drain", program=aurora.admin)[2].endswith("did you mean host_drain?\n")
    with mock.patch("signal.signal"):
        code, _out, err = run("stauts", program=thermos)
    assert (code, err.endswith("did you mean status?\n")) == (2, True)


def test_one_line_for_each_instance(run, world):  # noqa: F811 - imported fixtures
    ok(run("job", "create", KEY, "jobs.aurora", "--wait-until=RUNNING"))
    ok(run("job", "add", f"{KEY}/0", "1", "--wait-until=RUNNING"))
    ok(run("job", "kill", f"{KEY}/2"))
    crashed = next(task["assignedTask"] for task in world.scheduler.tasks("RUNNING"))
    world.scheduler.update({"task_id": {"value": crashed["taskId"]}, "state": "TASK_FAILED"})
    rows = [line.split() for line in ok(run("job", "status", KEY, "--brief")).splitlines()]
    assert [(row[0], row[1], row[3], row[5]) for row in rows] == [
        ("INSTANCE", "STATUS", "HOST", "FAILURES"),
        (f"{KEY}/0", "THROTTLED", "-", "1"),
        (f"{KEY}/1", "RUNNING", "h1", "0"),
    ]


@pytest.fixture
def settings(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("AURORA_CONFIG_ROOT", str(tmp_path))
    return lambda url: (tmp_path / "clusters.json").write_text(json.dumps([{"name": "example", "scheduler_uri": url}]))


@pytest.mark.parametrize(
    ("line", "found"),
    [
        ("ta", "task"),
        ("job ki", "kill killall"),
        ("task logs --pr", "--previous --process"),
        ("job create --wait-until R", "RUNNING"),
        ("job create --wait-until=F", "FINISHED"),
        ("job create --bind a=b ", "example/"),
        ("job status example/", "example/www-data/"),
        ("task logs -f example/www-data/prod/h", KEY),
        ("quota get example/w", "example/www-data"),
        ("task logs --tail ", ""),
        (f"job create {KEY} ", None),
        ("job create 'open", None),
    ],
)
def test_completion(run, settings, line, found):  # noqa: F811 - imported fixtures
    settings("http://127.0.0.1:1")
    ok(run("job", "create", KEY, "jobs.aurora"))
    code, out, _err = run("--complete-line", f"aurora {line}")
    assert (code, " ".join(out.split())) == ((1, "") if found is None else (0, found))


def test_bash_completes_with_the_files_of_the_packages(installed, server, settings):
    settings(server.url)
    lines = {"aurora": "job status example/www-data/prod/", "aurora-admin": "host_drain ex", "thermos": "st"}
    script = "".join(
        f". {installed}/usr/share/bash-completion/completions/{name}; COMP_LINE='{name} {line}'; COMP_POINT=99\n"
        f'read -ra spec < <(complete -p {name}); "${{spec[-2]}}" {name}; printf "<%s>" "${{COMPREPLY[@]}}"\n'
        for name, line in lines.items()
    )
    environment = {**os.environ, "PATH": f"{installed}/usr/bin:/usr/bin:/bin"}
    done = subprocess.run(["bash", "-c", script], env=environment, capture_output=True, text=True, check=True)
    assert done.stdout == f"<{KEY} ><example ><status >"


def test_a_silent_scheduler_does_not_block_the_shell(aurora, settings, monkeypatch):
    from aurora.client.commands import completion

    monkeypatch.setattr(completion, "PATIENCE", 0.1)
    monkeypatch.setattr(aurora.client, "FIND", 0)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        settings(f"http://127.0.0.1:{silent.getsockname()[1]}")
        before = {*threading.enumerate()}
        assert completion.fetch_keys("example", None) == []
        (still_asking,) = {*threading.enumerate()} - before
    still_asking.join()
    assert completion.fetch_keys("unknown", None) == []


def test_help_and_completion_load_no_job_schema_and_ask_no_server(settings):
    settings("http://127.0.0.1:1")
    script = """
import contextlib, sys
seen = []
sys.addaudithook(lambda event, details: event in ("open", "socket.connect") and seen.append(f"{event} {details[0]}"))
from aurora.client.commands import admin, main
for program, words in [(main, ["job", "create", "-h"]), (main, ["--complete-line", "aurora job status e"]), (admin, [])]:
    sys.argv[1:] = words
    with contextlib.suppress(SystemExit):
        program.main()
assert any("clusters.json" in line for line in seen)
print([line for line in seen if any(word in line for word in ("schema", "pystachio", "kazoo", "socket.connect"))])
"""
    done = subprocess.run([sys.executable, "-c", script], cwd=SOURCE, capture_output=True, text=True, check=True)
    assert done.stdout.endswith("\n[]\n")


def test_each_command_has_its_function_and_a_start_loads_no_other(aurora):
    for name in aurora.commands.COMMANDS.values():
        assert callable(pkgutil.resolve_name(f"aurora.client.commands.{name}"))
    script = "import sys, aurora.client.commands.main, aurora.client.commands.status; print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", script], cwd=SOURCE, text=True).split()
    assert not {"webbrowser", "aurora.client.commands.logs", "aurora.client.commands.updates"} & {*loaded}
