# SPDX-License-Identifier: GPL-3.0-or-later
"""The project's repository and machines, and runners that keep nothing."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tempfile
import uuid
from pathlib import Path

import yaml
from installed import NETWORK

ROOT = Path(__file__).parents[2]
NAME = os.environ.get("CLUSTER") or "mol-ci"
DIRECTORY = Path("/var/lib/aurora-cluster", NAME)  # destroy removes it
ORIGIN = DIRECTORY / "project.git"
WORK = Path(tempfile.mkdtemp(prefix="long-ci-"))  # not in the checkout, because the path of ssh's sockets must be short
INSTALLED = WORK / "installed"
MEMORY = {"node1": "2048M", "node2": "1024M"}
# The lock distinguishes computers by their boot id and their processes.
OTHER_COMPUTER = 'hostname "$1" && mount --bind "$2" /proc/sys/kernel/random/boot_id && bash -eo pipefail -c "$3"'
GIT = "git -c user.name=operator -c user.email=operator@example.org"


def run_provider(playbook: str, machines: list[str]) -> None:
    """The project does not know that its machines are local, because those may write secrets in CI."""
    settings = {
        "aurora_cluster_provider": "local",
        "instances_local_cluster": NAME,
        "instances_local_subnet": "{{ instances_local_cluster | aurora.cluster.local_subnet }}",
    }
    hosts = {}
    for number, name in enumerate(machines, start=2):
        hosts[name] = {"instances_local_number": number, "instances_local_memory": MEMORY[name]}
    address = {"ansible_host": "{{ instances_local_subnet }}.{{ instances_local_number }}"}
    inventory = {"all": {"vars": settings}, "aurora_cluster": {"hosts": hosts, "vars": address}}
    (WORK / "machines.json").write_text(json.dumps(inventory))
    command = ["ansible-playbook", "-i", WORK / "machines.json", f"playbooks/{playbook}.yml"]
    subprocess.run(command, cwd=ROOT, check=True, stdin=subprocess.DEVNULL)


def ssh(*words: str) -> str:
    return subprocess.check_output(["ssh", "-F", DIRECTORY / "ssh_config", *words], text=True, stdin=subprocess.DEVNULL)


def find_address(machine: str) -> str:
    return dict(line.split(" ", 1) for line in ssh("-TG", machine).splitlines())["hostname"]


def find_archive() -> Path:
    [archive] = WORK.glob("*.tar.gz")
    return archive


class Runner:
    """A computer with an empty home directory and a fresh clone."""

    def __init__(self, is_ci: bool = True) -> None:
        boot_id = str(uuid.uuid4())
        self.name = f"runner-{boot_id[:8]}"
        self.top = WORK / "runners" / self.name
        self.project = self.top / "project"
        for directory in ("home", "temp"):
            (self.top / directory).mkdir(parents=True)
        (self.top / "boot_id").write_text(f"{boot_id}\n")
        (self.top / "environment").touch()
        self.environment = {
            "HOME": str(self.top / "home"),
            "PATH": f"{Path(sys.executable).parent}:/usr/sbin:/usr/bin:/sbin:/bin",
            "LANG": "C.UTF-8",
            "PYTHONWARNINGS": os.environ.get("PYTHONWARNINGS", ""),
            "RUNNER_TEMP": str(self.top / "temp"),
            "GITHUB_ENV": str(self.top / "environment"),
            **NETWORK,
            **({"CI": "true"} if is_ci else {}),
        }

    def clone(self) -> Runner:
        subprocess.run(["git", "clone", "--quiet", ORIGIN, self.project], check=True)
        return self

    def copy_sample(self) -> Runner:
        """Begin a project as docs/ci.md says: with the sample from the installed archive."""
        self.project.mkdir()
        shutil.copy(find_archive(), self.project / "aurora-cluster.tar.gz")
        self.run("git init --quiet && ansible-galaxy collection install aurora-cluster.tar.gz")
        self.run("cp -r ~/.ansible/collections/ansible_collections/aurora/cluster/examples/project/. .")
        return self

    def prepare(self) -> Runner:
        """Run the workflow's first steps."""
        self.clone()
        # Later runners get links to the first installation, because compiling its plugins again would take as long as a run.
        collections = self.top / "home/.ansible/collections"
        if INSTALLED.exists():
            shutil.copytree(INSTALLED, collections, symlinks=True, copy_function=os.link)
        else:
            self.run_step("Install")
            self.run("python -m compileall -q ~/.ansible/collections/ansible_collections/aurora/cluster/plugins")
            shutil.copytree(collections, INSTALLED, symlinks=True, copy_function=os.link)
        self.run_step("Provide the credentials")
        # In place of the step that builds them, which needs a minute. The scenario runs that playbook.
        shutil.copytree(ROOT / ".cache/packages", self.project / "packages")
        return self

    def run(self, script: str, status: int = 0, is_isolated: bool = True, **environment: str) -> str:
        """Run a script in the project, check its exit status, and return its output."""
        command = ["bash", "-eo", "pipefail", "-c", script]
        if is_isolated:
            command = ["unshare", "--uts", "--pid", "--kill-child", "--mount-proc", "sh", "-c", OTHER_COMPUTER]
            command += ["sh", self.name, str(self.top / "boot_id"), script]
        exported = dict(line.split("=", 1) for line in (self.top / "environment").read_text().splitlines())
        # Into a file, because processes that stay, such as a shared ssh connection, would keep a pipe open.
        with (self.top / "output").open("w") as output:
            done = subprocess.run(
                command,
                cwd=self.project,
                env=self.environment | exported | environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                check=False,
            )
        said = (self.top / "output").read_text()
        print(f"{self.name}$ {script.strip()}\n{said}", flush=True)
        assert done.returncode == status, f"{self.name} ended with {done.returncode}"
        return said

    def run_step(self, name: str, status: int = 0, playbook: str = "site") -> str:
        """Run a step of the project's workflow."""
        steps = self.read(".github/workflows/cluster.yml")["jobs"]["cluster"]["steps"]
        [step] = [step for step in steps if step.get("name") == name]
        values = {
            "${{ secrets.SSH_KEY }}": (DIRECTORY / "ssh_key").read_text(),
            "${{ secrets.VAULT_PASSWORD }}": "open sesame",
            "${{ inputs.playbook || 'site' }}": playbook,
        }
        return self.run(step["run"], status, **{key: values[value] for key, value in step.get("env", {}).items()})

    def push(self) -> None:
        self.run(f"git add --all && {GIT} commit --quiet --allow-empty -m change && git push --quiet origin HEAD:main")

    def read(self, name: str) -> dict:
        return yaml.safe_load((self.project / name).read_text())

    def write(self, name: str, content: dict) -> None:
        (self.project / name).write_text(yaml.safe_dump(content, sort_keys=False))
