# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's directory with the frozen samples of tests/released, and the simulated machines that they name."""

from __future__ import annotations

import shlex
import shutil
from pathlib import Path
from subprocess import DEVNULL, check_output
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import default
from deb_files import make_deb
from layouts.inventories import PASSWORD
from layouts.pretend import Machines
from layouts.test_module_calls import PACKAGES
from released_samples import SAMPLES, run_tasks
from run_ansible import run_ansible

# It stands for the compiler of the guard, and fails for a jar that says "fork".
JAVA = """#!/bin/sh
while [ "$1" != -classpath ]; do shift; done
if grep -q fork "$2"; then echo "error: cannot find symbol" >&2; exit 1; fi
cp "$2" "$4/Guard.class"
"""


class Project:
    def __init__(self, **numbers: int) -> None:
        """numbers: the last part of each machine's address."""
        self.addresses = {name: f"192.0.2.{number}" for name, number in numbers.items()}
        self.machines = Machines(self.addresses, {})
        self.home = self.machines.directory / "home"
        shutil.copytree(SAMPLES, self.home, dirs_exist_ok=True)
        # No account of a real cloud may take part.
        foreign = ("CLUSTER", "CLOUDSTACK_", "EXOSCALE_")
        given = self.machines.make_environment()
        self.environment = {name: value for name, value in given.items() if not name.startswith(foreign)}
        self.write("sudo password", PASSWORD)
        self.environment["ANSIBLE_BECOME_PASSWORD_FILE"] = str(self.home / "sudo password")

    def write(self, name: str, text: str) -> None:
        (self.home / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home / name).write_text(text, encoding="utf-8")

    def add_packages(self, name: str) -> None:
        """Leave what `aurora.cluster.packages` builds, and the download of the upstream scheduler."""
        directory = self.home / name
        (directory / "releases").mkdir(parents=True)
        for package, variable in PACKAGES.items():
            make_deb(directory / f"{package}_{default(variable)}_all.deb", package, str(default(variable)))
        make_deb(directory / "releases/aurora-scheduler_0.25.0_amd64.deb", "aurora-scheduler", "0.25.0")
        java = "/usr/local/sbin/java"
        for machine in self.addresses:  # the pretended apt installs no files
            self.run_command(
                machine, f"echo >/usr/lib/aurora.jar; printf %s {shlex.quote(JAVA)} >{java}; chmod 755 {java}"
            )

    def run(self, *command: str | Path, directory: str = ".") -> str:
        """Run one of Ansible's commands, which must succeed, and return its output."""
        done = run_ansible(command, cwd=self.home / directory, env=self.environment)
        assert done.returncode == 0, done.stdout[-4000:] + done.stderr
        return done.stdout

    def play(self, inventory: str, *words: str | Path) -> str:
        return self.run("ansible-playbook", "-i", inventory, *words)

    def run_tasks(self, inventory: str, tasks: list[dict], **keywords: Any) -> list[dict]:
        return run_tasks(lambda playbook: self.play(inventory, playbook), self.home, tasks, **keywords)

    def run_command(self, machine: str, command: str) -> str:
        ssh = [str(self.machines.directory / "stand_in.py"), "-o", "User=root", self.addresses[machine], command]
        return check_output(ssh, env=self.environment, stdin=DEVNULL, text=True)

    def list_daemons(self) -> dict[str, set[str]]:
        """Return the daemons that run on each machine."""
        found: dict[str, set[str]] = {name: set() for name in self.addresses}
        for note in self.machines.directory.glob("cluster/*@*"):
            daemon, _at, machine = note.name.partition("@")
            found[machine].add(daemon)
        return found
