# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Ansible's commands from a process that has imported Ansible already: a start takes 0.15 s of processor time instead of 0.85 s.

Tests import `run_ansible`. The runs share packed modules and compiled templates (ansible_cache.py).

python run_ansible.py COMMAND...   runs a program that starts ansible-playbook often, such as ansible-lint or molecule, with the same saving
"""

from __future__ import annotations

import atexit
import functools
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from ansible_client import ask

HERE = Path(__file__).resolve().parent
PREFIX = "run-ansible-"  # of a server's directory


@functools.cache
def _server(_pid: int) -> str:
    """Start a server for this process, and return the directory with its socket."""
    directory = tempfile.mkdtemp(prefix=PREFIX)
    # Ansible reads some settings only on import, such as the colours that Molecule asks for.
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    with socket.create_server(f"{directory}/socket", family=socket.AF_UNIX) as listener:
        server = subprocess.Popen(
            [sys.executable, HERE / "ansible_server.py", str(listener.fileno())],
            cwd=HERE.parents[1],
            env={**inherited, "ANSIBLE_CONFIG": str(HERE.parents[1] / "ansible.cfg")},
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            pass_fds=[listener.fileno()],
        )
    atexit.register(shutil.rmtree, directory)
    atexit.register(server.communicate)  # which ends it
    return directory


def run_ansible(
    command: Sequence[str | Path],
    cwd: Path | str = ".",
    env: Mapping[str, str] | None = None,
    umask: int = -1,
    etc_hosts: Path | None = None,
    timeout: int = 0,
    own_run: bool = False,
) -> subprocess.CompletedProcess:
    """Run `ansible`, `ansible-inventory` or `ansible-playbook`, and return its exit status and its output as text.

    etc_hosts: a file that the run sees as /etc/hosts.
    timeout: seconds after which the run is killed, or 0 for no limit.
    own_run: whether the run gets an empty /run, so that it does not take this computer's cluster lock.
    """
    sys.audit("subprocess.Popen", str(command[0]), command, cwd, env)  # as a start without the server does
    words = [str(word) for word in command]
    output = functools.partial(tempfile.TemporaryFile, "a+", encoding="utf-8")
    with open(os.devnull, "rb") as stdin, output() as stdout, output() as stderr:
        status = ask(
            _server(os.getpid()),
            [stdin.fileno(), stdout.fileno(), stderr.fileno()],
            command=words,
            cwd=os.path.abspath(cwd),
            env=dict(os.environ if env is None else env),
            umask=umask,
            etc_hosts=str(etc_hosts or ""),
            timeout=timeout,
            own_run=own_run,
        )
        stdout.seek(0)
        stderr.seek(0)
        return subprocess.CompletedProcess(words, status, stdout.read(), stderr.read())


@functools.cache
def link_stand_in() -> str:
    """Return a directory for PATH, whose ansible-playbook asks this process's server. RUN_ANSIBLE_TIMEOUT limits its seconds."""
    programs = _server(os.getpid())
    Path(programs, "ansible-playbook").symlink_to(HERE / "ansible_client.py")
    return programs


if __name__ == "__main__":
    sys.exit(subprocess.call(sys.argv[1:], env={**os.environ, "PATH": f"{link_stand_in()}:{os.environ['PATH']}"}))
