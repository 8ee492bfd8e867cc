# SPDX-License-Identifier: GPL-3.0-or-later
"""The program that starts Java for the upstream scheduler. The scenario `aurora` runs it with the real ZooKeeper client."""

from __future__ import annotations

import json
import os
import runpy
import shutil
import signal
import socket
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
from run_ansible import run_ansible

PROGRAM = Path(__file__).parents[3] / "roles/aurora_scheduler/files/start_java.py"
NAMES = runpy.run_path(str(PROGRAM.with_name("zookeeper_correction.py")))
WATCH = runpy.run_path(str(PROGRAM.with_name("shutdown_watch.py")))


def start(home: Path, *arguments: str, **environment: str) -> list[str]:
    """Return JAVA_HOME and the arguments that Java gets."""
    (home / "bin").mkdir()
    (home / "bin/java").write_text('#!/bin/sh\nprintf "%s\\n" "$JAVA_HOME" "$@"\n')
    (home / "bin/java").chmod(0o755)
    environment = {"JAVA_HOME": "/starter", "TMPDIR": str(home), "PATH": f"{home}/bin", **environment}
    done = subprocess.run(
        [sys.executable, "-IB", PROGRAM, *arguments], env=environment, capture_output=True, text=True, check=True
    )
    return done.stdout.splitlines()


def make_jar(path: Path, code: bytes) -> Path:
    with zipfile.ZipFile(path, "w") as jar:
        jar.writestr(NAMES["CLASS"], code)
    return path


@pytest.mark.parametrize("entry", ["zookeeper-3.4.14.jar", "*"])
def test_the_corrected_class_comes_first(tmp_path, entry):
    jar = make_jar(tmp_path / "zookeeper-3.4.14.jar", b"<" + NAMES["FAULTY"] + b">")
    before, given = jar.read_bytes(), f"/a.jar:{tmp_path}/{entry}"
    home, option, class_path, main = start(tmp_path, "-classpath", given, "Main", AURORA_JAVA_HOME=str(tmp_path))
    first, rest = class_path.split(":", 1)
    assert (home, option, rest, main) == (str(tmp_path), "-classpath", given, "Main")
    assert Path(first, NAMES["CLASS"]).read_bytes() == b"<" + NAMES["CORRECTED"] + b">"
    assert jar.read_bytes() == before


def test_the_corrected_class_needs_no_room_on_the_disk(tmp_path):
    jar, memory = make_jar(tmp_path / "zookeeper-3.4.14.jar", NAMES["FAULTY"]), tmp_path / "run"
    memory.mkdir()
    class_path = start(tmp_path, "-cp", str(jar), "Main", RUNTIME_DIRECTORY=f"{memory}:/run/another")[2]
    assert Path(class_path.partition(":")[0]).parent == memory


@pytest.mark.parametrize(
    ("name", "code"), [("zookeeper-3.4.8.jar", NAMES["FAULTY"]), ("zookeeper-3.4.14.jar", b"rebuilt")]
)
def test_another_client_is_left_alone(tmp_path, name, code):
    arguments = ["-Da=b c", "-cp", str(make_jar(tmp_path / name, code)), "Main"]
    assert start(tmp_path, *arguments) == ["", *arguments]


def test_a_script_that_ignores_java_home_gets_the_correction(tmp_path):
    jar = make_jar(tmp_path / "zookeeper-3.4.14.jar", NAMES["FAULTY"])
    programs = {"starter": f"#!{sys.executable}\n{PROGRAM.read_text()}", "real": '#!/bin/sh\necho "$CLASSPATH"\n'}
    for name, text in programs.items():
        (tmp_path / name).mkdir()
        (tmp_path / name / "java").write_text(text)
        (tmp_path / name / "java").chmod(0o755)
    shutil.copytree(PROGRAM.parent, tmp_path / "starter", dirs_exist_ok=True)
    environment = {"PATH": f"{tmp_path}/starter:{tmp_path}/real", "CLASSPATH": str(jar), "TMPDIR": str(tmp_path)}
    said = subprocess.check_output(["/bin/sh", "-c", "exec java Main"], env=environment, text=True, timeout=120)
    assert Path(said.partition(":")[0], NAMES["CLASS"]).read_bytes() == NAMES["CORRECTED"]


@pytest.mark.parametrize(
    ("answers", "kills"),
    [([False] * 50, 0), ([True] * 50, 0), (([True] + [False] * 10) * 3, 0), ([False, True] + [False] * 50, 1)],
    ids=["starting", "running", "back-in-time", "shut-down"],
)
def test_only_a_scheduler_that_has_shut_down_is_killed(monkeypatch, answers, kills):
    watch, left, killed = WATCH["kill_after_shutdown"], answers[::-1], []
    monkeypatch.setitem(watch.__globals__, "PAUSE", 0)
    monkeypatch.setitem(watch.__globals__, "is_listening", lambda _port: left.pop())
    monkeypatch.setattr(os, "getppid", lambda: 77 if left else 1)
    monkeypatch.setattr(os, "kill", lambda *given: killed.append(given))
    watch(77, 8081)
    assert killed == [(77, signal.SIGKILL)] * kills


def test_a_port_counts_only_while_it_listens():
    with socket.socket() as server:
        server.bind(("127.0.0.1", 0))
        port = server.getsockname()[1]
        assert not WATCH["is_listening"](port)
        server.listen()
        assert WATCH["is_listening"](port)


@pytest.mark.ansible
@pytest.mark.system
def test_the_role_checks_a_new_archive_before_it_is_in_use(tmp_path):
    script = tmp_path / f"aurora-{'a' * 12}/bin/aurora-scheduler"
    script.parent.mkdir(parents=True)
    script.write_text(f"#!/bin/sh\nexec {tmp_path}/bin/java -cp zookeeper-3.4.14.jar\n")
    (tmp_path / "release").write_text('JAVA_VERSION="21.0.5"\n')
    given = {
        "install_method": "archive",
        "mesos_install_method": "none",
        "archive_url": "/srv/aurora.tar",
        "archive_checksum": f"sha256:{'A' * 64}",
        "archive_directory": str(tmp_path / "aurora"),
    }
    variables = {f"aurora_scheduler_{name}": value for name, value in given.items()}
    role = {"name": "aurora.cluster.aurora_scheduler", "tasks_from": "install", "rolespec_validate": False}
    play = {"hosts": "all", "gather_facts": False, "vars": variables, "tasks": [{"ansible.builtin.include_role": role}]}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    done = run_ansible(
        ["ansible-playbook", "--check", "-i", "here,", "-c", "local", tmp_path / "play.yml"],
        cwd=PROGRAM.parents[3],
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_PYTHON_INTERPRETER": sys.executable},
    )
    said = " ".join(done.stdout.split())
    assert (done.returncode, f"{script} (aurora_scheduler_program) would run Java 21" in said) == (2, True), said
