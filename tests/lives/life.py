# SPDX-License-Identifier: GPL-3.0-or-later
"""The one machine of a life, and the operator's installed collection."""

from __future__ import annotations

import subprocess
from dataclasses import dataclass
from pathlib import Path

from outages import machines, settings
from outages.cluster import Cluster, require
from scenario import PLAIN

from .releases import Release

MACHINE = "node1"
HERE = Path(__file__).parent


@dataclass
class Life(Cluster):
    today: Release | None = None  # the code under test
    installed: Release | None = None  # on the controller
    agent: str = ""

    def start_shell(self, text: str) -> subprocess.Popen:
        return subprocess.Popen(
            ["sh", "-c", text],
            cwd=self.log.parent,
            env={
                **PLAIN,
                "ANSIBLE_CONFIG": str(HERE / "ansible.cfg"),
                "ANSIBLE_COLLECTIONS_PATH": str(self.installed.collections),
                "ANSIBLE_STDOUT_CALLBACK": "aurora.cluster.brief",
            },
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def install(self, release: Release) -> None:
        self.installed = release
        self.set_variables(aurora_cluster_packages={"directory": str(release.packages)})

    def set_variables(self, **variables: object) -> None:
        settings.write_variables(self, {**settings.read_variables(self), **variables})

    def deploy(self) -> None:
        self.play("site")

    def shell(self, script: str, given: str = "") -> str:
        self.note(f"{MACHINE}# {script}")
        return self.run_on(MACHINE, script, given)

    def write(self, path: str, text: str, mode: str = "644") -> None:
        self.shell(f"install -D -m {mode} /dev/stdin {path}", text)

    def find_failure(self, script: str) -> str:
        outcome = self.try_on(MACHINE, script)
        return f"`{script}` ends with {outcome.status}: {outcome.said}" if outcome.status else ""

    def wait_for(self, script: str, when: str) -> None:
        require(lambda: self.find_failure(script), when)

    def reboot(self) -> None:
        self.note("reboot")
        machines.reboot(self, MACHINE)
