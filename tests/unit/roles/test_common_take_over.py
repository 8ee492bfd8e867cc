# SPDX-License-Identifier: GPL-3.0-or-later
"""What a member holds makes way for what was saved only when all of that is there; directories of this computer act as the member's."""

from __future__ import annotations

import json
import os
import sys
import tarfile
from pathlib import Path

import power_cut
import pytest
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]


def take_over(saved: Path, data: Path, python: str = sys.executable) -> int:
    seen = {"aurora_cluster_zookeeper": {"directories": [str(data)]}, "cacheable": True}
    roles = [{"name": "aurora.cluster._common", "tasks_from": f"state/{step}"} for step in ("unpack", "replace")]
    play = {
        "hosts": "localhost",
        "gather_facts": False,
        "vars": {
            "ansible_python_interpreter": python,
            "_common_component": "zookeeper",
            "_common_saved_in": str(saved),
        },
        "tasks": [{"ansible.builtin.set_fact": seen}, *({"ansible.builtin.include_role": role} for role in roles)],
    }
    (saved / "play.yml").write_text(json.dumps([play]))
    command = ["ansible-playbook", "-i", "localhost,", "-c", "local", saved / "play.yml"]
    return run_ansible(command, cwd=ROOT, env={**os.environ}).returncode


def held(directory: Path) -> dict[str, str]:
    return {path.name: path.read_text() for path in directory.rglob("*") if path.is_file()}


def test_nothing_is_put_aside_before_all_is_there(tmp_path):
    saved, data = tmp_path / "saved", tmp_path / "data"
    for directory in (saved, data, data / "version-2", tmp_path / "new/version-2"):
        directory.mkdir(parents=True)
    (data / "myid").write_text("3")
    (data / "version-2/log").write_text("old")
    (tmp_path / "new/version-2/snapshot").write_text("new")
    with tarfile.open(saved / "zookeeper-0.tar.gz", "w:gz") as tar:
        tar.add(tmp_path / "new", ".")
    whole = (saved / "zookeeper-0.tar.gz").read_bytes()

    (saved / "zookeeper-0.tar.gz").write_bytes(whole[:-20])
    assert take_over(saved, data) != 0
    assert held(data / "version-2") == {"log": "old"}

    (saved / "zookeeper-0.tar.gz").write_bytes(whole)
    assert take_over(saved, data) == 0
    [aside] = data.glob("replaced-*")
    assert held(aside) == {"log": "old"}
    assert (held(data / "version-2"), (data / "myid").read_text()) == ({"snapshot": "new"}, "3")


def test_new_parents_are_open_under_a_strict_umask(tmp_path):
    (tmp_path / "new").mkdir()
    with tarfile.open(tmp_path / "zookeeper-0.tar.gz", "w:gz") as tar:
        tar.add(tmp_path / "new", ".")
    (python := tmp_path / "python").write_text(f'#!/bin/sh\numask 077\nexec {sys.executable} "$@"\n')
    python.chmod(0o755)
    assert take_over(tmp_path, tmp_path / "parent/data", str(python)) == 0
    assert (tmp_path / "parent").stat().st_mode & 0o777 == 0o755


@pytest.mark.system
def test_the_new_state_survives_a_power_cut(tmp_path):
    (tmp_path / "new").mkdir()
    (tmp_path / "new/snapshot").write_text("new")
    with tarfile.open(tmp_path / "zookeeper-0.tar.gz", "w:gz") as tar:
        tar.add(tmp_path / "new", ".")
    with power_cut.mount_disk() as disk:
        assert take_over(tmp_path, disk.path / "data") == 0
        assert disk.cut_power() == {"data/snapshot": b"new"}
