# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster under test: commands on its machines, the operator's commands, and the log of both."""

from __future__ import annotations

import shlex
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from run_ansible import link_stand_in
from scenario import PLAIN, ROOT, Scenario

PATIENCE, LONGEST_RUN = 300, 2400  # seconds
ENSEMBLES = ("zookeeper", "mesos_master", "aurora_scheduler")  # each needs those before it
UNITS = {
    "zookeeper": "zookeeper",
    "mesos_master": "mesos-master",
    "aurora_scheduler": "aurora-scheduler",
    "mesos_slave": "mesos-agent",
}


class Failed(AssertionError):
    """The round cannot go on."""


@dataclass(frozen=True)
class Outcome:
    status: int
    said: str


def wait_until_right(find_problem: Callable[[], str], seconds: float = PATIENCE) -> str:
    """Return the problem that is left after that time, or an empty text."""
    deadline = time.monotonic() + seconds
    while (problem := find_problem()) and time.monotonic() < deadline:
        time.sleep(3)
    return problem


def require(find_problem: Callable[[], str], when: str) -> None:
    if problem := wait_until_right(find_problem):
        raise Failed(f"{when}: {problem}")


@dataclass
class Cluster:
    scenario: Scenario
    secrets: Path
    log: Path
    clients: tuple[str, ...]
    balancers: tuple[str, ...]
    monitors: tuple[str, ...]

    @property
    def machines(self) -> list[str]:
        return list(self.scenario.addresses)

    def read_password(self) -> str:
        return (self.secrets / "operator").read_text().strip()

    def note(self, text: str) -> None:
        with self.log.open("a") as log:
            log.write(f"{time.strftime('%T')} {text}\n")

    def try_on(self, machine: str, script: str, given: str = "") -> Outcome:
        state, name = self.scenario.state, machine.partition(".")[0].lower()
        (state / "control").mkdir(mode=0o700, exist_ok=True)
        options = ["-oControlMaster=auto", "-oControlPersist=600", f"-oControlPath={state}/control/outages-{name}"]
        command = [
            "ssh",
            "-F",
            f"{state}/ssh_config",
            *options,
            name,
            f"timeout {PATIENCE} bash -ec {shlex.quote(script)}",
        ]
        done = subprocess.run(command, input=given, capture_output=True, text=True, errors="replace", check=False)
        return Outcome(done.returncode, done.stdout + (done.stderr if done.returncode else ""))

    def run_on(self, machine: str, script: str, given: str = "") -> str:
        outcome = self.try_on(machine, script, given)
        if outcome.status:
            raise Failed(f"{machine}: `{script}` ended with status {outcome.status}: {outcome.said}")
        return outcome.said

    def start_shell(self, text: str) -> subprocess.Popen:
        return subprocess.Popen(
            ["sh", "-c", text],
            cwd=ROOT,
            env={
                **PLAIN,
                "ANSIBLE_STDOUT_CALLBACK": "aurora.cluster.brief",
                "PATH": f"{link_stand_in()}:{PLAIN['PATH']}",
                "RUN_ANSIBLE_TIMEOUT": str(LONGEST_RUN),
            },
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    def run(self, text: str) -> Outcome:
        """Run a command as the operator's shell does."""
        self.note(f"$ {text}")
        lines = []
        with self.start_shell(text) as process:
            for line in process.stdout:
                lines.append(line)
                self.note(f"  | {line.rstrip()}")
        return Outcome(process.returncode, "".join(lines))

    def try_play(self, playbook: str, **variables: object) -> Outcome:
        return self.run(shlex.join(self.scenario.command((f"aurora.cluster.{playbook}",), variables)))

    def play(self, playbook: str, **variables: object) -> None:
        outcome = self.try_play(playbook, **variables)
        if outcome.status:
            raise Failed(f"{playbook} failed: {outcome.said[-600:]}")
