# SPDX-License-Identifier: GPL-3.0-or-later
"""The usual commands in a clone where make has never run."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = [pytest.mark.ansible, pytest.mark.beyond_core]

ROOT = Path(__file__).parents[3]


class Clone:
    def __init__(self, place: Path) -> None:
        self.home, self.root = place / "home", place / "my clone"
        self.home.mkdir()
        listing = ["git", "ls-files", "--cached", "--others", "--exclude-standard", "-z"]
        for name in subprocess.check_output(listing, cwd=ROOT, text=True).split("\0")[:-1]:
            if os.path.lexists(ROOT / name):
                (self.root / name).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(ROOT / name, self.root / name, follow_symlinks=False)
        self.root.chmod(0o755)
        self.run("git", "init", "--quiet")
        self.run("git", "add", "--all")

    def run(self, *command: str, status: int = 0, cwd: Path | None = None, **environment: str) -> str:
        # This computer has no set of machines with that name.
        environment |= {"HOME": str(self.home), "PATH": os.environ["PATH"], "LANG": "C.UTF-8", "CLUSTER": "unmade"}
        environment["ANSIBLE_REMOTE_TMP"] = str(self.home / ".ansible/tmp")  # the account may have no home
        done = subprocess.run(
            command, cwd=cwd or self.root, env=environment, stdin=subprocess.DEVNULL, capture_output=True, check=False
        )
        said = " ".join((done.stdout + done.stderr).decode().split())
        assert done.returncode == status, said
        return said


@pytest.fixture(scope="module")
def clone(tmp_path_factory):
    return Clone(tmp_path_factory.mktemp("clone"))


def test_site_names_the_commands_for_machines_and_packages_once(clone):
    said = clone.run("ansible-playbook", "site.yml", status=2)
    assert said.count("`env CLUSTER=unmade ansible-playbook aurora.cluster.provision`") == 1
    assert said.count("`env CLUSTER=unmade ansible-playbook aurora.cluster.packages`") == 1
    assert "WARNING" not in said


@pytest.mark.system  # ssh
def test_site_names_the_command_for_machines_once(clone):
    variables = {"aurora_cluster_packages": {}, "instances_local_directory": str(clone.home / "machines")}
    said = clone.run("ansible-playbook", "site.yml", "-e", json.dumps(variables), status=2)
    assert said.count("`env CLUSTER=unmade ansible-playbook aurora.cluster.provision`") == 1


def test_site_is_found_beside_the_collections_of_other_projects(clone):
    clone.run("ansible-playbook", "--syntax-check", "site.yml", ANSIBLE_COLLECTIONS_PATH="/mine")


def test_pytest_finds_the_collection(clone):
    assert " passed" in clone.run(sys.executable, "-m", "pytest", "tests/unit/plugins/filter/test_endpoints.py")


def test_molecule_finds_the_collection(clone):
    assert "syntax" in clone.run("molecule", "syntax")


def test_an_installation_neither_harms_nor_hides_the_checkout(clone):
    for force in ([], ["--force"]):
        assert "installed successfully" in clone.run("ansible-galaxy", "collection", "install", ".", *force)
    assert clone.run("git", "diff", "--name-only") + clone.run("git", "ls-files", "--others", "collections") == ""

    module = clone.root / "plugins/modules/hosts_file.py"
    module.write_text(module.read_text("utf-8").replace("short_description: ", "short_description: Edited "), "utf-8")
    assert "Edited" in clone.run("ansible-doc", "--snippet", "aurora.cluster.hosts_file")
    assert "Edited" not in clone.run("ansible-doc", "--snippet", "aurora.cluster.hosts_file", cwd=clone.home)
    assert (clone.home / ".ansible/collections/ansible_collections/aurora/cluster/MANIFEST.json").exists()
