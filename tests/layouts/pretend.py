# SPDX-License-Identifier: GPL-3.0-or-later
"""Pretended machines, and a controller for them, in a network and with mounts of their own: nothing outside is reached or changed."""

from __future__ import annotations

import ctypes
import os
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

from run_ansible import run_ansible

ROOT = Path(__file__).parents[2]
HERE = Path(__file__).parent
CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
COMPUTERS_MOUNTS = os.readlink("/proc/self/ns/mnt")


def enter() -> None:
    """Give this process mounts and a network of its own. What it mounts is gone with it."""
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.unshare(CLONE_NEWNS | CLONE_NEWNET):
        raise OSError(ctypes.get_errno(), "only root can pretend machines")

    def run(*words: object) -> None:
        subprocess.run([*map(str, words)], check=True)

    run("mount", "--make-rprivate", "/")
    for words in (
        "link set lo up",
        "link add layouts type bridge",
        "link set layouts up",
        "address add 192.0.2.254/24 dev layouts",
    ):
        run("ip", *words.split())


class Machines:
    """Machines by their addresses in 192.0.2.0/24, and the directory from which they are used."""

    def __init__(self, machines: dict[str, str], names: dict[str, str]) -> None:
        """machines: address of each by its name. names: further names that the controller knows, with their addresses."""
        # Otherwise the mounts below would cover this computer's /etc.
        assert os.readlink("/proc/self/ns/mnt") != COMPUTERS_MOUNTS, "call enter() first"
        self.directory = Path(tempfile.mkdtemp(prefix="layouts-", dir="/tmp"))
        subprocess.run(["mount", "-t", "tmpfs", "tmpfs", self.directory], check=True)
        for place in ("cluster", "machines", "home", "etc", "work"):
            (self.directory / place).mkdir()
        (self.directory / "cluster/compiled").mkdir()
        (self.directory / "cluster/compiled").chmod(0o1777)  # by whoever logs in
        (self.directory / "cluster/modules").touch()
        (self.directory / "cluster/modules").chmod(0o666)
        # The controller may change its own hosts file.
        subprocess.run(
            [
                "mount",
                "-t",
                "overlay",
                "overlay",
                "-o",
                f"lowerdir=/etc,upperdir={self.directory}/etc,workdir={self.directory}/work",
                "/etc",
            ],
            check=True,
        )
        with open("/etc/hosts", "a", encoding="utf-8") as hosts:
            hosts.writelines(f"{address} {name}\n" for name, address in names.items())
        for name, address in names.items():
            (self.directory / "machines" / name).symlink_to(address)
        for name, address in machines.items():
            (self.directory / name).mkdir()
            (self.directory / "machines" / address).symlink_to(self.directory / name / "root/run/layouts/socket")
        stand_in = self.directory / "stand_in.py"
        stand_in.write_text(f"#!/usr/bin/python3 -IS\n{(HERE / 'stand_in.py').read_text()}")
        stand_in.chmod(0o755)
        command = [
            sys.executable,
            HERE / "machine.py",
            self.directory,
            *(f"{name}={address}" for name, address in machines.items()),
        ]
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        assert self.process.stdout.readline() == "ready\n"

    def make_environment(self) -> dict[str, str]:
        return {
            **os.environ,
            "ANSIBLE_CONFIG": str(HERE / "ansible.cfg"),
            "ANSIBLE_SSH_EXECUTABLE": str(self.directory / "stand_in.py"),
            "ANSIBLE_SSH_TRANSFER_METHOD": "piped",
            "MACHINES": str(self.directory / "machines"),
            "HOME": str(self.directory / "home"),
            "ANSIBLE_NOCOLOR": "1",
            "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",  # whose form does not change
        }

    def play(self, inventory: Path, *words: object, **environment: str) -> subprocess.CompletedProcess:
        """Run playbooks as a person does."""
        (self.directory / "cluster/modules").write_text("")
        command = ["ansible-playbook", "-i", inventory, *words]
        return run_ansible(command, cwd=self.directory / "home", env=self.make_environment() | environment)

    def count_module_calls(self) -> Counter[str]:
        """Return how often the last `play` has run each module, on all machines together."""
        return Counter((self.directory / "cluster/modules").read_text().split())

    def remove(self) -> None:
        self.process.communicate("")
        subprocess.run(["umount", "--lazy", "/etc", self.directory], check=True)
        shutil.rmtree(self.directory, ignore_errors=True)
