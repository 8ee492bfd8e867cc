# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports Ansible once, and forks for each run that ansible_client.py asks for. It ends when its standard input is closed.

ansible_server.py NUMBER   the file number of a socket that listens
"""

from __future__ import annotations

import contextlib
import ctypes
import gc
import importlib
import json
import os
import select
import signal
import socket
import subprocess
import sys
import warnings
from pathlib import Path

import variable_reads

CLONE_NEWNS = 0x20000
SYS_PIDFD_OPEN = 434


def preload() -> None:
    """Import what every run needs, and read what `preloaded` reads of the roles."""
    from ansible.parsing.dataloader import DataLoader
    from ansible.plugins import loader
    from ansible.template import Templar, trust_as_template
    from ansible_cache import keep

    keep()
    for program in ("adhoc", "inventory", "playbook"):
        importlib.import_module(f"ansible.cli.{program}")
    loader.init_plugin_loader([])
    for kind in ("become", "callback", "connection", "inventory", "shell", "strategy"):
        list(getattr(loader, f"{kind}_loader").all(class_only=True))
    Templar(DataLoader()).template(trust_as_template("{{ 'all' | aurora.cluster.preloaded }}"))


def open_pidfd(pid: int) -> int:
    """Replace os.pidfd_open, which conda-forge's Python lacks."""
    if (file := ctypes.CDLL(None, use_errno=True).syscall(SYS_PIDFD_OPEN, pid, 0)) < 0:
        raise OSError(ctypes.get_errno(), f"cannot watch process {pid}")
    return file


def serve(listener: socket.socket) -> socket.socket | None:
    """Fork for each client, and send the client its fork's exit status. A fork returns its connection, and the server returns None at its end."""
    runs: dict[int, tuple[int, socket.socket]] = {}  # by a file that is readable when the fork has ended
    while True:
        ready = select.select([0, listener, *runs], [], [])[0][0]
        if ready == 0:
            return None
        if ready is listener:
            connection = listener.accept()[0]
            if not (child := os.fork()):
                return connection
            runs[open_pidfd(child)] = child, connection
            continue
        child, connection = runs.pop(ready)
        os.close(ready)
        with connection, contextlib.suppress(BrokenPipeError):
            connection.sendall(b"%d" % os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))


def become(connection: socket.socket) -> list[str]:
    """Give this process the files, the directory and the environment that the client asks for, and return the command."""
    with connection, connection.makefile() as lines:
        for number, file in enumerate(socket.recv_fds(connection, 1, 3)[1]):
            os.dup2(file, number)
            os.close(file)
        wanted = json.loads(lines.readline())
    signal.alarm(wanted.get("timeout", 0))
    os.chdir(wanted["cwd"])
    os.environ.clear()
    os.environ.update(wanted["env"])
    os.environ.pop("PYTHONUNBUFFERED", None)  # a local module would be read from its pipe one byte at a time
    # Ansible's default adds -C, and compressing a module takes longer than sending it within one computer.
    os.environ.setdefault("ANSIBLE_SSH_ARGS", "-o ControlMaster=auto -o ControlPersist=60s")
    if wanted.get("umask", -1) >= 0:
        os.umask(wanted["umask"])
    mounts = [["--bind", wanted["etc_hosts"], "/etc/hosts"]] if wanted.get("etc_hosts") else []
    mounts += [["--types", "tmpfs", "tmpfs", "/run"]] if wanted.get("own_run") else []
    if mounts:
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS):
            raise OSError(ctypes.get_errno(), "cannot create a mount namespace")
        for mount in (["--make-rprivate", "/"], *mounts):
            subprocess.run(["mount", *mount], check=True)
    return wanted["command"]


def run(command: list[str]) -> None:
    """Run a command to its end, which is an exit of this process."""
    from ansible.cli.adhoc import AdHocCLI
    from ansible.cli.inventory import InventoryCLI
    from ansible.cli.playbook import PlaybookCLI
    from ansible_cache import read_settings

    programs = {"ansible": AdHocCLI, "ansible-inventory": InventoryCLI, "ansible-playbook": PlaybookCLI}

    warnings.filterwarnings("ignore", message="AnsibleCollectionFinder has already been configured")
    read_settings()
    if notes := os.environ.get(variable_reads.VARIABLE):
        variable_reads.note_reads(notes)
    sys.argv = command
    programs[Path(command[0]).name].cli_executor(command)


if __name__ == "__main__":
    # A collection touches every object, so each fork would copy all pages of its parent.
    gc.set_threshold(100_000, 50, 100)
    os.register_at_fork(before=gc.freeze)
    preload()
    with socket.socket(fileno=int(sys.argv[1])) as listening:
        client = serve(listening)
    if client:
        run(become(client))
