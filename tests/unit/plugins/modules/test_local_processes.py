# SPDX-License-Identifier: GPL-3.0-or-later
"""Real processes, started, found again and ended; each lives at most a minute if a test fails."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.modules.local_processes import MARK, running_pid

ROOT = Path(__file__).parents[4]
MODULE = ROOT / "plugins/modules/local_processes.py"

# Transient units of the system need root.
pytestmark = [pytest.mark.system] if os.path.isdir("/run/systemd/system") else []


def run(processes, **options):
    arguments = {"ANSIBLE_MODULE_ARGS": {"processes": processes, **options}}
    done = subprocess.run(
        [sys.executable, MODULE],
        input=json.dumps(arguments),
        env={**os.environ, "PYTHONPATH": str(ROOT / "collections")},
        capture_output=True,
        text=True,
        check=False,
    )
    return json.loads(done.stdout)


@pytest.fixture
def wish(tmp_path):
    name = f"unit-test-{os.getpid()}-{tmp_path.name.rstrip('0').replace('_', '-')}"
    wish = {"name": name[:80], "directory": str(tmp_path / "one"), "command": ["sleep", "60"]}
    yield wish
    assert "failed" not in run([wish], state="stopped", timeout=1)


def pid_of(wish):
    return running_pid(Path(wish["directory"]))


def test_started_found_again_and_stopped(wish):
    first = run([wish])
    assert (first["changed"], first["started"]) == (True, [wish["name"]])
    pid = pid_of(wish)
    assert Path(f"/proc/{pid}/cmdline").read_bytes() == b"sleep\x0060\x00"

    again = run([wish])
    assert (again["changed"], again["started"], pid_of(wish)) == (False, [], pid)

    end = run([wish], state="stopped")
    assert (end["changed"], end["stopped"], pid_of(wish)) == (True, [wish["name"]], 0)
    assert not Path(f"/proc/{pid}/cmdline").exists() or Path(f"/proc/{pid}/cmdline").read_bytes() == b""
    assert run([wish], state="stopped")["changed"] is False


def test_runs_at_the_same_time_start_it_once(wish, tmp_path):
    # Reading this file keeps each run between its look and its start until the others have looked too.
    large = tmp_path / "large"
    with large.open("wb") as file:
        file.truncate(100_000_000)
    wish |= {"watch": [str(large)], "command": ["sh", "-c", f"echo $$ >>{tmp_path}/starts; exec sleep 60"]}
    with ThreadPoolExecutor() as pool:
        answers = list(pool.map(run, [[wish]] * 3))
    assert sorted(answer.get("changed") for answer in answers) == [False, False, True]
    assert (tmp_path / "starts").read_text().split() == [str(pid_of(wish))]


def test_check_mode_tells_and_does_nothing(wish):
    assert run([wish], _ansible_check_mode=True)["changed"] is True
    assert not Path(wish["directory"]).exists()
    run([wish])
    pid = pid_of(wish)
    assert run([wish], _ansible_check_mode=True)["changed"] is False
    assert run([{**wish, "command": ["sleep", "59"]}], _ansible_check_mode=True)["changed"] is True
    assert run([wish], state="stopped", _ansible_check_mode=True)["changed"] is True
    assert pid_of(wish) == pid


def test_one_that_died_is_started_again(wish):
    run([wish])
    os.kill(pid_of(wish), signal.SIGKILL)
    while pid_of(wish):
        time.sleep(0.01)
    assert run([wish])["started"] == [wish["name"]]
    assert pid_of(wish)


@pytest.mark.parametrize("change", ["command", "watched file"])
def test_another_definition_restarts(wish, tmp_path, change):
    watched = tmp_path / "settings"
    watched.write_text("one")
    wish["watch"] = [str(watched)]
    run([wish])
    pid = pid_of(wish)
    if change == "command":
        wish["command"] = ["sleep", "59"]
    else:
        watched.write_text("two")
    answer = run([wish])
    assert (answer["started"], answer["stopped"]) == ([wish["name"]], [wish["name"]])
    assert pid_of(wish) not in (0, pid)
    assert run([wish])["changed"] is False


def test_another_prefix_restarts_nothing(wish):
    run([{**wish, "prefix": ["env", "A=1"]}])
    pid = pid_of(wish)
    assert run([{**wish, "prefix": ["env", "A=2"]}])["changed"] is False
    assert pid_of(wish) == pid


def test_a_pid_that_is_anothers_is_left_alone(wish, tmp_path):
    other = subprocess.Popen(["sleep", "60"], env={**os.environ, MARK: str(tmp_path / "other")})
    try:
        Path(wish["directory"]).mkdir()
        Path(wish["directory"], "process.pid").write_text(f"{other.pid}\n")
        assert run([wish], state="stopped")["changed"] is False
        assert other.poll() is None
        assert run([wish])["started"] == [wish["name"]]
        assert pid_of(wish) != other.pid
    finally:
        other.kill()
        other.wait()


def test_one_that_ignores_the_request_is_killed(wish):
    wish["command"] = ["sh", "-c", "trap '' TERM; echo ready; while :; do sleep 1; done"]
    run([wish])
    while "ready" not in Path(wish["directory"], "output.log").read_text():
        time.sleep(0.01)
    assert run([wish], state="stopped", timeout=1)["stopped"] == [wish["name"]]
    assert pid_of(wish) == 0


@pytest.mark.parametrize(
    ("command", "told"),
    [
        (["sh", "-c", "echo no such setting >&2; exit 3"], "no such setting"),
        (["no-such-program"], "not found"),
        ([], "command is required"),
    ],
)
def test_one_that_cannot_run_says_why(wish, command, told):
    answer = run([{**wish, "command": command}])
    assert answer["failed"] is True
    assert wish["name"] in answer["msg"]
    assert told in answer["msg"]
    assert pid_of(wish) == 0


def test_several_end_at_once(wish, tmp_path):
    """Each process ends only after all eight were asked to."""
    marks = tmp_path / "marks"
    marks.mkdir()
    end = "touch asked.$$; until [ $(ls asked.* | wc -l) = 8 ]; do sleep 0.2; done; touch ended.$$; exit"
    slow = ["sh", "-c", f"cd {marks}; trap '{end}' TERM; touch ready.$$; while :; do sleep 0.2; done"]
    wishes = [
        {"name": f"{wish['name'][:70]}-{number}", "directory": str(tmp_path / str(number)), "command": slow}
        for number in range(8)
    ]
    assert len(run(wishes)["started"]) == 8
    deadline = time.monotonic() + 120
    while len(list(marks.glob("ready.*"))) < 8 and time.monotonic() < deadline:
        time.sleep(0.1)
    assert len(run(wishes, state="stopped")["stopped"]) == 8
    assert len(list(marks.glob("ended.*"))) == 8
