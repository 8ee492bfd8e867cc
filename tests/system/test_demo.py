# SPDX-License-Identifier: GPL-3.0-or-later
"""`make demo`. Each run has its own network, so that its ports do not disturb other tests."""

from __future__ import annotations

import contextlib
import os
import re
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
APART = ["unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
HOLD_PORTS = """
import os, socket, sys
held = [socket.create_server(("127.0.0.1", port)) for port in (1338, 2181, 5050, 5051, 8081, 31000)]
for server in held:
    server.set_inheritable(True)
os.execvp(sys.argv[1], sys.argv[1:])
"""
FETCH = """
import base64, http.client, sys, urllib.parse
login = base64.b64encode(sys.stdin.buffer.read()).decode()
for url in map(urllib.parse.urlsplit, sys.argv[1:]):
    connection = http.client.HTTPConnection(url.netloc)
    connection.request("GET", url.path, headers={"Authorization": f"Basic {login}"} if login else {})
    print(connection.getresponse().status)
"""
JOB = """
task = Task(processes=[Process(name='main', cmdline=%r)], resources=Resources(cpu=8, ram=GB, disk=GB))
jobs = [Job(cluster='mine', role='team', environment='devel', name='own', task=task)]
"""


def list_processes(place):
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "cwd").readlink().is_relative_to(place):
                found.append((process / "cmdline").read_text())
    return found


@pytest.fixture
def place(monkeypatch):
    """A directory that every user reaches. The demo must leave neither a process nor a file there."""
    with tempfile.TemporaryDirectory() as name:
        os.chmod(name, 0o1777)  # noqa: S103
        monkeypatch.setenv("TMPDIR", name)
        yield Path(name)
        assert (list_processes(name), [*Path(name).glob("aurora-demo-*")]) == ([], [])


def start_as_user(place, cmdline, *options):
    shutil.copytree(ROOT / ".cache/packages", place / "packages")
    shutil.copy(ROOT / "tools/demo.py", place)
    (place / "my job.aurora").write_text(JOB % cmdline)
    user = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "/usr/bin/python3", "-c", HOLD_PORTS]
    command = [*APART, *user, "/usr/bin/python3", "-u", "demo.py", *options, "packages", "my job.aurora"]
    return subprocess.Popen(command, cwd=place, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


@pytest.mark.usefixtures("place")
def test_root_of_a_plain_container_sees_hello_world():
    command = [*APART, "setpriv", "--bounding-set=-sys_admin,-net_admin", "make", "demo"]
    said = subprocess.check_output(command, cwd=ROOT, text=True)
    assert "Hello World from 127.0.0.1, instance 0" in said
    assert "runs no Ansible role" in said


@pytest.mark.beyond_core
def test_a_user_keeps_an_own_job_although_ports_are_busy(place):
    with start_as_user(place, "(setsid sleep 9999 &); echo port {{thermos.ports[http]}}; sleep 9999", "--keep") as demo:
        try:
            said = ""
            while "Ctrl-C" not in said and (line := demo.stdout.readline()):
                said += line
            assert re.search(r"^port 310(?!00)", said, re.MULTILINE), said
            assert list_processes(place).count("sleep\x009999\0") == 2
            file = Path(re.search(r"The password is in (.+)", said)[1])
            password = file.read_text()
            assert file.parent.stat().st_mode & 0o077 == 0
            assert password not in said + "".join(list_processes(place))
            mesos, *aurora = re.findall(r"http://\S+", said)
            command = ["nsenter", "--net", f"--target={demo.pid}", "env", "-i", "/usr/bin/python3", "-c", FETCH]
            for login, answer in (("operator:guess", "401"), (f"operator:{password}", "200"), ("", "401")):
                answers = subprocess.check_output([*command, f"{mesos}state", *aurora], input=login, text=True)
                assert answers.split() == [answer] * 3
            printed = re.search(r"^  (.* job status .*)", said, re.MULTILINE)[1]
            assert "status: RUNNING" in subprocess.check_output([*command[:5], "/bin/sh", "-c", printed], text=True)
        finally:
            demo.send_signal(signal.SIGINT)
    assert demo.returncode == 0


@pytest.mark.beyond_core
def test_a_job_that_fails_fails_the_demo_with_its_own_words(place):
    with start_as_user(place, "echo no $((6 * 7)) >&2; exit 3") as demo:
        said = demo.stdout.read()
    assert (demo.returncode, "no 42" in said, "own has failed" in said) == (1, True, True), said
