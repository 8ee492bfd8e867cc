# SPDX-License-Identifier: GPL-3.0-or-later
"""`make up AURORA=…` chooses the scheduler of the machines on this computer until `make down`."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
from pathlib import Path

import pytest
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]


@pytest.fixture
def checkout(tmp_path):
    (tmp_path / "tools").mkdir()
    shutil.copy(ROOT / "tools/take_scheduler.sh", tmp_path / "tools")
    return tmp_path


def take(checkout: Path, what: str) -> subprocess.CompletedProcess:
    command = [checkout / "tools/take_scheduler.sh", what]
    return subprocess.run(command, env={**os.environ, "CLUSTER": "blue"}, check=False, capture_output=True, text=True)


@pytest.mark.ansible
def test_a_release_takes_the_place_of_a_build(checkout):
    kept = checkout / ".cache/builds/blue/builds.json"
    kept.parent.mkdir(parents=True)
    kept.write_text('{"aurora-scheduler": {"file": "x", "checksum": "y"}, "mesos": {"file": "z", "checksum": "y"}}')
    assert take(checkout, "0.25.0").returncode == 0
    found = json.loads(kept.read_text())
    assert found == {"aurora-scheduler": {"release": "0.25.0"}, "mesos": {"file": "z", "checksum": "y"}}
    shown = "{{ aurora_scheduler_release }} {{ aurora_scheduler_install_method }} {{ d | aurora.cluster.built('aurora-scheduler', 'url') }}."
    command = ["ansible", "aurora-scheduler", "-i", "inventory/local.yml", "-m", "debug", "-a", f"msg='{shown}'"]
    given = ["-e", f"aurora_cluster_builds={kept.parent} d={kept.parent}"]
    said = run_ansible([*command, *given], cwd=ROOT)
    assert "0.25.0 package ." in said.stdout, said.stdout + said.stderr


@pytest.mark.parametrize("what", ["0.25", "v0.25.0", "nowhere.tar"])
def test_what_is_neither_is_refused(checkout, what):
    said = take(checkout, what)
    assert said.returncode == 2
    assert f"AURORA={what} is neither a release, such as 0.25.0, nor the archive" in said.stderr
