# SPDX-License-Identifier: GPL-3.0-or-later
"""How the tests of a scenario ask: on its machines over ssh, over HTTP from the controller, by playbooks as a person runs them."""

from __future__ import annotations

import base64
import json
import os
import re
import signal
import ssl
import subprocess
import time
import urllib.request
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

import pytest
import testinfra
from run_ansible import PREFIX, run_ansible

pytest.register_assert_rewrite("finished_work", "marked_secret", "team_week")

ROOT = Path(__file__).parents[2]
# Without run_ansible.py's stand-in for ansible-playbook: killing the stand-in would not end its run.
os.environ["PATH"] = os.pathsep.join(place for place in os.get_exec_path() if not Path(place).name.startswith(PREFIX))
# Without what Molecule sets, such as colours between the words and where collections are.
PLAIN = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "MOLECULE_"))}
# Tests read what each task did, which the callback of ansible.cfg leaves out.
PLAIN["ANSIBLE_STDOUT_CALLBACK"] = "ansible.builtin.default"


class Run(NamedTuple):
    """What a run of ansible-playbook came to."""

    status: int
    changed: dict[str, int]
    said: str

    @classmethod
    def read(cls, status: int, said: str) -> Run:
        """Read the recap, which every run ends with that came as far as a machine."""
        changed = re.findall(r"^(\S+) +: ok=\d+ +changed=(\d+)", said, re.MULTILINE)
        assert changed, said
        return cls(status, {host: int(count) for host, count in changed}, said)

    @property
    def changes(self) -> dict[str, int]:
        """How much was changed, where anything was."""
        return {host: count for host, count in self.changed.items() if count}

    @property
    def words(self) -> str:
        """What it said on one line, to look for sentences that Ansible folds."""
        return " ".join(self.said.split())


class Scenario:
    """A set of local machines.

    Arguments:
      cluster: the set's name (`instances_local_cluster`).
      inventories: what its playbooks are run with.
      unchanged: whether each run starts the real ansible-playbook, instead of a fork of run_ansible.py's server.
    """

    def __init__(self, cluster: str, *inventories: Path, unchanged: bool = False) -> None:
        self.unchanged = unchanged
        self.state = Path("/var/lib/aurora-cluster") / cluster
        self.inventories = inventories
        self._machines: dict[str, object] = {}

    @cached_property
    def addresses(self) -> dict[str, str]:
        config = (self.state / "ssh_config").read_text()
        return dict(re.findall(r"^Host (\S+)\n\s+HostName (\S+)", config, re.MULTILINE))

    def machine(self, name: str):
        """The machine of that name, to run commands on."""
        if name not in self._machines:
            # One connection for all commands: each new one costs a session of its own on the machine. Ansible makes the directory, but it may not
            # have been there yet.
            (self.state / "control").mkdir(mode=0o700, exist_ok=True)
            self._machines[name] = testinfra.get_host(
                f"ssh://{name}",
                ssh_config=str(self.state / "ssh_config"),
                controlpath=str(self.state / "control" / f"tests-{name}"),
            )
        return self._machines[name]

    def get(self, name: str, port: int, path: str):
        """The JSON a machine answers with. A set with the default level has its secrets beside its machines."""
        secrets, scheme, headers, context = self.state / "secrets", "http", {}, None
        if (secrets / "operator").exists():
            login = f"operator:{(secrets / 'operator').read_text().strip()}"
            headers["Authorization"] = f"Basic {base64.b64encode(login.encode()).decode()}"
            if port != 8081:  # Aurora has no TLS of its own
                scheme, context = "https", ssl.create_default_context(cafile=secrets / "ca.crt")
        request = urllib.request.Request(f"{scheme}://{self.addresses[name]}:{port}{path}", headers=headers)
        with urllib.request.urlopen(request, timeout=60, context=context) as answer:
            return json.load(answer)

    def command(self, arguments: tuple[str | Path, ...], variables: dict | None) -> list[str | Path]:
        given = ["-e", json.dumps(variables)] if variables else []
        return ["ansible-playbook", *(f"--inventory={path}" for path in self.inventories), *arguments, *given]

    def start(
        self,
        *arguments: str | Path,
        cwd: Path = ROOT,
        variables: dict | None = None,
        **environment: str,
    ) -> subprocess.Popen:
        """Start ansible-playbook, with its output in a pipe and as the leader of its own process group."""
        return subprocess.Popen(
            self.command(arguments, variables),
            cwd=cwd,
            env={**PLAIN, **environment},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )

    def cut(
        self,
        task: str,
        *arguments: str | Path,
        variables: dict | None = None,
        times: int = 1,
        pause: float = 0,
        **environment: str,
    ) -> None:
        """Run ansible-playbook, and kill it `pause` seconds after it has come to a task so many times."""
        process = self.start(*arguments, variables=variables, **environment)
        said = []
        for line in process.stdout:
            said.append(line)
            times -= line.startswith("TASK [") and task in line
            if not times:
                break
        time.sleep(pause)
        os.killpg(process.pid, signal.SIGKILL)
        assert process.wait() == -signal.SIGKILL, "".join(said)

    def play(
        self,
        *arguments: str | Path,
        cwd: Path = ROOT,
        variables: dict | None = None,
        timeout: int = 900,
        **environment: str,
    ) -> Run:
        """Run ansible-playbook to its end. Only a run with other settings than the checkout's pays for a fresh start of Ansible."""
        if cwd == ROOT and not environment and not self.unchanged:
            done = run_ansible(self.command(arguments, variables), cwd=cwd, env=PLAIN, timeout=timeout)
            return Run.read(done.returncode, done.stdout + done.stderr)
        process = self.start(*arguments, cwd=cwd, variables=variables, **environment)
        try:
            said = process.communicate(timeout=timeout)[0]
        finally:
            process.kill()
        return Run.read(process.returncode, said)
