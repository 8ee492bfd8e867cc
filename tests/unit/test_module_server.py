# SPDX-License-Identifier: GPL-3.0-or-later
"""A module that runs in tests/module_server.py behaves like a module in its own process."""

from __future__ import annotations

import json
import os
import re
import sys
import tempfile
import time
from pathlib import Path

import pytest
from run_ansible import run_ansible

pytestmark = [pytest.mark.ansible, pytest.mark.skipif(os.geteuid() != 0, reason="only root uses the server")]

HERE = ("-i", "localhost,", "-c", "local", "-e", f"ansible_python_interpreter={sys.executable}")


def shell(line, **arguments):
    """Return the run's exit status and the shell's output. The module is the parent of the shell."""
    with tempfile.NamedTemporaryFile("r") as output:
        task = ("-m", "shell", "-a", f"{line} >{output.name}")
        done = run_ansible(["ansible", "localhost", *HERE, *task], **arguments)
        return done.returncode, output.read().splitlines()


@pytest.fixture(autouse=True)
def server():
    """Run modules until one runs in a server. Its forks ignore no signal, but the server itself ignores SIGCHLD."""
    for _attempt in range(20):
        [ignored] = shell("awk '/^SigIgn/ {print $2}' /proc/$(awk '/^PPid/ {print $2}' /proc/$PPID/status)/status")[1]
        if int(ignored, 16) >> 16 & 1:
            return
    pytest.fail("no module ran in a server")


def test_each_module_has_the_environment_directory_and_umask_of_its_run(tmp_path):
    line = 'echo "${COLOUR-none}" "$(pwd)" "$(umask)"'
    blue = {**os.environ, "COLOUR": "blue"}
    assert shell(line, cwd=tmp_path, env=blue, umask=0o077) == (0, [f"blue {tmp_path} 0077"])
    assert shell(line, umask=0o022) == (0, [f"none {os.getcwd()} 0022"])


def test_a_failed_module_fails_its_task():
    assert shell("exit 3")[0] == 2


def test_a_killed_module_fails_its_task():
    assert shell("kill -9 $PPID")[0] == 2


def test_a_module_ends_with_its_client(tmp_path):
    task = {"shell": f"echo $PPID >{tmp_path}/pid; sleep 40", "async": 10, "poll": 1}
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": [task]}]))
    done = run_ansible(["ansible-playbook", *HERE, tmp_path / "play.yml"])
    # Either the controller or the machine reports it first.
    assert re.search("did not complete within the requested time|Timeout exceeded", done.stdout), done.stdout
    module = Path("/proc", (tmp_path / "pid").read_text().strip())
    end = time.monotonic() + 10
    while module.exists():
        assert time.monotonic() < end
        time.sleep(0.1)
