# SPDX-License-Identifier: GPL-3.0-or-later
"""Run commands, in the operator's directory and on the machines."""

from __future__ import annotations

import json
import os
import shlex
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from taking_over.releases import ROOT

CLUSTER = os.environ.get("CLUSTER") or "takeover"
MACHINES_DIRECTORY = Path("/var/lib/aurora-cluster", CLUSTER)
PATIENCE = 600  # seconds; a busy computer may take long for everything


class Failed(Exception):
    """What went wrong, in a sentence."""


class Operator:
    """A directory outside the checkout, with an inventory, an installed release, and no settings for Ansible."""

    def __init__(self, name: str) -> None:
        self.place = Path("/var/lib/aurora-takeover", f"{CLUSTER}-{name}")
        self.log = ROOT / ".cache" / f"takeover-{name}.log"
        self.inventory = self.place / "inventory.yml"
        self.secrets = self.place / ".secrets"
        self.packages = self.place / "packages"
        self.collection = self.place / "collections/ansible_collections/aurora/cluster"
        drop = ("ANSIBLE_", "MAKE", "MOLECULE_", "PYTHON", "VIRTUAL_ENV")
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(drop)}
        self.environment.update(
            PATH=f"{ROOT}/.cache/venv/bin:{os.environ['PATH']}",
            PWD=str(self.place),
            ANSIBLE_COLLECTIONS_PATH=str(self.place / "collections"),
            ANSIBLE_CONFIG=str(self.place / "empty.cfg"),  # instead of this user's and this computer's
        )

    @property
    def scheme(self) -> str:
        return "https" if (self.secrets / "operator").exists() else "http"

    def begin(self) -> None:
        shutil.rmtree(self.place, ignore_errors=True)
        self.place.mkdir(parents=True)
        (self.place / "empty.cfg").touch()
        self.log.parent.mkdir(exist_ok=True)
        self.log.unlink(missing_ok=True)

    def run(
        self,
        *command: str,
        directory: Path | None = None,
        environment: dict[str, str] | None = None,
        must_fail: bool = False,
    ) -> str:
        """Run a command, and return what it printed."""
        with self.log.open("a+", encoding="utf-8") as log:
            print(f"\n$ {shlex.join(command)}", file=log, flush=True)
            begin = log.tell()
            process = subprocess.Popen(
                command,
                cwd=directory or self.place,
                env=environment or self.environment,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
            try:
                status = process.wait()
            except BaseException:  # interrupted: nothing of it may go on while the machines are removed
                os.killpg(process.pid, signal.SIGTERM)
                process.wait()
                raise
            log.seek(begin)
            said = log.read()
        if bool(status) != must_fail:
            result = "failed" if status else "was not refused"
            raise Failed(f"`{shlex.join(command)}` {result}, see {self.log}:\n{said[-3000:]}")
        return said

    def play(self, playbook: str | Path, **variables: object) -> str:
        """Run a playbook of the collection by its name, or a file."""
        name = f"aurora.cluster.{playbook}" if isinstance(playbook, str) else str(playbook)
        given = ["-e", json.dumps(variables)] if variables else []
        return self.run("ansible-playbook", "-i", str(self.inventory), name, *given)

    def build_archive(self, commit: str) -> Path:
        """Return the collection's archive of a commit."""
        directory = self.place / "archives" / commit
        with tempfile.TemporaryDirectory(prefix="takeover-") as tree:
            self.run("git", "archive", f"--output={tree}.tar", commit, directory=ROOT)
            self.run("tar", "--extract", f"--file={tree}.tar", f"--directory={tree}")
            Path(f"{tree}.tar").unlink()
            self.run("ansible-galaxy", "collection", "build", "--force", f"--output-path={directory}", tree)
        return next(directory.glob("*.tar.gz"))


def run_on(machine: str, *command: str, given: str = "") -> str:
    line = ["ssh", "-F", str(MACHINES_DIRECTORY / "ssh_config"), machine, *command]
    done = subprocess.run(line, check=False, input=given, capture_output=True, text=True)
    if done.returncode:
        raise Failed(f"{machine}: `{' '.join(command)}` failed: {done.stdout[-1000:]}{done.stderr}")
    return done.stdout


def run_as(user: str, command: str, given: str = "") -> str:
    """Run a command on the machine that has the clients."""
    return run_on("tools", "runuser", "--login", user, "--command", shlex.quote(command), given=given)


def ask(machine: str, *arguments: str) -> Any:
    """Return an answer of takeover_look.py."""
    program = ROOT.joinpath("tools/takeover_look.py").read_text(encoding="utf-8")
    return json.loads(run_on(machine, "python3", "-", *map(shlex.quote, arguments), given=program))


def wait_until_right(find_problem: Callable[[], str]) -> None:
    """Return once there is no problem, or fail with the last one."""
    end = time.monotonic() + PATIENCE
    while problem := find_problem():
        if time.monotonic() > end:
            raise Failed(problem)
        time.sleep(3)
