# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook packages on a controller without compiler and dpkg. The build machine is this computer, with its whole PATH."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages.deb_control import package_of
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]


def write_script(path: Path, text: str) -> str:
    path.write_text(f"#!/bin/sh\n{text}\n", encoding="utf-8")
    path.chmod(0o755)
    return str(path)


@pytest.fixture
def play(tmp_path):
    """Return a function that runs the playbook, and returns the exit status and the output."""
    programs = tmp_path / "bin"
    programs.mkdir()
    for name in ("sh", "chmod", "mkdir", "rm", "sleep"):
        (programs / name).symlink_to(shutil.which(name))
    shell = write_script(tmp_path / "sh", f'PATH={os.defpath} exec /bin/sh "$@"')
    hosts = {
        "builder": {"ansible_connection": "local", "ansible_shell_executable": shell, "ansible_become": False},
        "silent": {"ansible_ssh_executable": write_script(tmp_path / "ssh", "echo Connection refused >&2; exit 255")},
    }

    def run(*arguments, devtools=("builder", "silent"), **variables):
        variables = {"ansible_python_interpreter": "/usr/bin/python3", **variables}
        children = {"devtools": {"hosts": dict.fromkeys(devtools)}}
        inventory = {"aurora_cluster": {"hosts": hosts, "vars": variables, "children": children}}
        (tmp_path / "inventory.json").write_text(json.dumps(inventory), encoding="utf-8")
        settings = {
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_NOCOLOR": "1",
            "XDG_CACHE_HOME": str(tmp_path),
        }
        done = run_ansible(
            ["ansible-playbook", "-i", "inventory.json", ROOT / "playbooks/packages.yml", *arguments],
            cwd=tmp_path,
            env={**os.environ, **settings, "PATH": f"{programs}:{Path(sys.executable).parent}"},
        )
        return done.returncode, " ".join(done.stdout.split())

    return run


@pytest.mark.system  # the build machine needs root
@pytest.mark.beyond_core
def test_the_first_machine_of_devtools_builds_once(play, tmp_path):
    packages, downloads = tmp_path / "packages", Path("/var/cache/aurora-cluster/downloads")
    downloads.mkdir(parents=True, exist_ok=True)
    (tmp_path / "aurora-cluster").symlink_to(downloads)
    status, said = play("--check")
    assert (status, "Would build the packages" in said, packages.exists()) == (0, True, False), said

    status, said = play(aurora_cluster_mesos_distribution="clusterd")
    assert status == 0, said
    assert "built on builder, not on this computer (g++, gcc, nm, objdump, strip, dpkg-deb not found)" in said
    files = {package_of(str(path)).name: path for path in packages.glob("*.deb")}
    assert sorted(files) == ["aurora-executor", "aurora-scheduler", "aurora-tools", "mesos", "mesos-java"]
    subprocess.run(["dpkg-deb", "--extract", files["mesos"], tmp_path / "root"], check=True)
    assert "1.11.0" in subprocess.check_output([tmp_path / "root/usr/sbin/mesos-master", "--version"], text=True)

    status, said = play(packages_build_machine="silent")
    assert (status, "built on" in said) == (0, False), said

    files["aurora-tools"].write_bytes(b"")
    assert "Would build the packages" in play("--check")[1]


@pytest.mark.parametrize(
    ("arguments", "variables", "expected"),
    [
        ((), {"packages_build_machine": "biulder"}, "packages_build_machine (biulder) is not in the inventory"),
        ((), {"devtools": ["silent"]}, "silent cannot build the packages: - host silent: does not answer"),
        ((), {"packages_build_machine": "localhost"}, "This computer cannot build the packages: g++, "),
        (("--limit", "localhost,silent"), {}, "--limit leaves out the build machine builder"),
    ],
)
def test_a_build_that_cannot_begin_says_why(play, tmp_path, arguments, variables, expected):
    status, said = play(*arguments, **variables)
    assert (status, expected in said) == (2, True), said
    assert not (tmp_path / "packages").exists()
