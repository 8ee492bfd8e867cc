# SPDX-License-Identifier: GPL-3.0-or-later
"""What a role says of a package that cannot be brought: the cause, and a remedy that helps. Scripts act as apt-get and dpkg-query."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path

import pytest
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
TAKEN = """dpkg: error processing archive mesos.deb (--unpack):
 trying to overwrite '/usr/sbin/mesos-master', which is also in package mine 1.0"""


@pytest.mark.parametrize(
    ("source", "cause", "remedy"),
    [
        (
            {},
            TAKEN.splitlines()[-1].strip(),
            "Run `apt-get remove mine` on the machine, and run the same command again.",
        ),
        (
            {"deb": "/nowhere/mesos.deb", "checksum": "sha256:12"},
            "Could not find or access '/nowhere/mesos.deb'",
            "Set mesos_master_package_source to a source that has the package",
        ),
    ],
)
def test_the_remedy_is_for_the_cause(tmp_path, source, cause, remedy):
    query = r"printf 'Package: mesos\nStatus: install ok installed\nVersion: 1\n'"
    said = install(tmp_path, query, f"cat <<'END'\n{TAKEN}\nEND\nexit 100", source)
    last = said.partition("Report the installation failure: mesos")[2]
    assert cause in last, said
    assert remedy in last
    assert ("package_source to a source" in last) == ("package_source to a source" in remedy)


@pytest.mark.system
def test_a_package_of_another_name_waits_for_the_member_s_turn(tmp_path):
    """All machines lost the programs that their daemons ran with, in the step that is to fetch."""
    apt = f'echo "$@" >>{tmp_path}/asked; echo "Need to get 3 MB of archives."'
    seen = {
        "ansible.builtin.set_fact": {
            "aurora_cluster_mesos_slave": {"settings": {"port": "5051"}, "units": []},
            "cacheable": True,
        }
    }
    said = install(tmp_path, "true", apt, {}, seen, component="mesos_slave_executor")
    assert (tmp_path / "asked").exists(), said
    assert "--download-only mesos=2" in (tmp_path / "asked").read_text()


def install(tmp_path, query: str, apt: str, source: dict, *before: dict, component: str = "mesos_master") -> str:
    """Install or fetch a package where these scripts act as dpkg-query and apt-get, and return what was said."""
    for name, script in {"dpkg-query": query, "apt-get": apt}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    given = {
        "component": component,
        "install_method": "package",
        "package_name": "mesos",
        "package_version": "2",
        "package_source": source,
        "download_directory": str(tmp_path / "downloads"),
        "fetch_only": True,
    }
    role = {"name": "aurora.cluster._common", "tasks_from": "install/main"}
    variables = {f"_common_{name}": value for name, value in given.items()}
    play = {
        "hosts": "localhost",
        "gather_facts": False,
        "vars": {"ansible_python_interpreter": sys.executable, **variables},
        "tasks": [*before, {"ansible.builtin.include_role": role}],
    }
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    result = run_ansible(
        ["ansible-playbook", "-i", "localhost,", "-c", "local", tmp_path / "play.yml"],
        cwd=ROOT,
        env={**os.environ, "PATH": f"{tmp_path}:{os.environ['PATH']}", "ANSIBLE_NOCOLOR": "1"},
    )
    return " ".join(result.stdout.split())
