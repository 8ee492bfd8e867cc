# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Ansible's commands from a process that has imported Ansible already: a start takes 0.15 s of processor time instead of 0.85 s.

Tests import `run_ansible`. As a program, this file is that process. It reads a line for each run, and forks.
The runs share packed modules and compiled templates (ansible_cache.py).
"""

from __future__ import annotations

import atexit
import ctypes
import functools
import importlib
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import warnings
from collections.abc import Mapping, Sequence
from pathlib import Path

ROOT = Path(__file__).parents[1]
CLONE_NEWNS = 0x20000


@functools.cache
def _server(_pid: int) -> subprocess.Popen:
    """Start the process, one for each process that runs tests."""
    # Ansible reads some settings only on import, such as the colours that Molecule asks for.
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    server = subprocess.Popen(
        [sys.executable, __file__],
        cwd=ROOT,
        env={**inherited, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    )
    atexit.register(server.stdin.close)  # which ends it
    return server


def run_ansible(
    command: Sequence[str | Path],
    cwd: Path | str = ".",
    env: Mapping[str, str] | None = None,
    umask: int = -1,
    etc_hosts: Path | None = None,
    timeout: int = 0,
) -> subprocess.CompletedProcess:
    """Run `ansible`, `ansible-inventory` or `ansible-playbook`, and return its exit status and its output as text.

    etc_hosts: a file that the run sees as /etc/hosts.
    timeout: seconds after which the run is killed, or 0 for no limit.
    """
    sys.audit("subprocess.Popen", str(command[0]), command, cwd, env)  # as a start without this process does
    server = _server(os.getpid())
    with tempfile.TemporaryDirectory() as directory:
        wanted = {
            "command": [str(word) for word in command],
            "cwd": os.path.abspath(cwd),
            "env": dict(os.environ if env is None else env),
            "umask": umask,
            "etc_hosts": str(etc_hosts or ""),
            "timeout": timeout,
            "output": directory,
        }
        server.stdin.write(json.dumps(wanted) + "\n")
        server.stdin.flush()
        status = int(server.stdout.readline())
        said = [Path(directory, name).read_text(encoding="utf-8") for name in ("stdout", "stderr")]
    return subprocess.CompletedProcess(wanted["command"], status, *said)


def _become(wanted: dict) -> None:
    """Give this process the files, the directory and the environment of a run."""
    for number, path in enumerate((os.devnull, f"{wanted['output']}/stdout", f"{wanted['output']}/stderr")):
        file = os.open(path, os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o600)
        os.dup2(file, number)
        os.close(file)
    signal.alarm(wanted["timeout"])
    os.chdir(wanted["cwd"])
    os.environ.clear()
    os.environ.update(wanted["env"])
    if wanted["umask"] >= 0:
        os.umask(wanted["umask"])
    if wanted["etc_hosts"]:
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS):
            raise OSError(ctypes.get_errno(), "cannot create a mount namespace")
        subprocess.run(["mount", "--make-rprivate", "/"], check=True)
        subprocess.run(["mount", "--bind", wanted["etc_hosts"], "/etc/hosts"], check=True)


def _run(command: list[str], cache: Path) -> None:
    """Run a command to its end, which is an exit of this process."""
    from ansible import constants
    from ansible.cli.adhoc import AdHocCLI
    from ansible.cli.inventory import InventoryCLI
    from ansible.cli.playbook import PlaybookCLI
    from ansible.release import __version__

    programs = {"ansible": AdHocCLI, "ansible-inventory": InventoryCLI, "ansible-playbook": PlaybookCLI}

    warnings.filterwarnings("ignore", message="AnsibleCollectionFinder has already been configured")
    importlib.reload(constants)  # from the run's ansible.cfg and environment
    if __version__.startswith("2.19."):  # the cache relies on private parts of this version
        from ansible_cache import keep

        keep(cache)
    sys.argv = command
    programs[Path(command[0]).name].cli_executor(command)


def _preload() -> None:
    """Import what every run needs, and read what `preloaded` reads of the roles."""
    from ansible.parsing.dataloader import DataLoader
    from ansible.plugins.loader import callback_loader, connection_loader, init_plugin_loader, strategy_loader
    from ansible.template import Templar, trust_as_template

    for program in ("adhoc", "inventory", "playbook"):
        importlib.import_module(f"ansible.cli.{program}")
    init_plugin_loader([])
    callback_loader.get("ansible.builtin.default", class_only=True)
    connection_loader.get("ansible.builtin.local", class_only=True)
    strategy_loader.get("ansible.builtin.linear", class_only=True)
    Templar(DataLoader()).template(trust_as_template("{{ 'all' | aurora.cluster.preloaded }}"))


def _serve() -> None:
    _preload()
    answers = os.fdopen(os.dup(1), "w", encoding="utf-8")
    cache = Path(tempfile.mkdtemp(prefix="run-ansible-"))
    for line in iter(sys.stdin.readline, ""):
        wanted = json.loads(line)
        if not (child := os.fork()):
            answers.close()
            _become(wanted)
            _run(wanted["command"], cache)
            return
        print(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), file=answers, flush=True)
    shutil.rmtree(cache)


if __name__ == "__main__":
    _serve()
