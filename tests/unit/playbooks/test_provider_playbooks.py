# SPDX-License-Identifier: GPL-3.0-or-later
"""playbooks/provision.yml and destroy.yml say which providers there are to somebody who named none, or another."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
PROVIDERS = sorted(path.name.removeprefix("instances_") for path in (ROOT / "roles").glob("instances_*"))


@pytest.mark.parametrize(
    ("playbook", "provider", "shown"),
    [
        ("playbooks/provision.yml", None, "is not set"),
        ("playbooks/destroy.yml", "", "is not set"),
        ("aurora.cluster.provision", "aws", "(aws) is invalid"),
    ],
)
def test_no_provider(tmp_path, playbook, provider, shown):
    (tmp_path / "inventory.yml").write_text("aurora_cluster: {hosts: {node1: {ansible_host: 192.0.2.11}}}\n")
    result = run_ansible(
        ["ansible-playbook", "-i", str(tmp_path / "inventory.yml"), playbook]
        + ([] if provider is None else ["-e", f"aurora_cluster_provider={provider}"]),
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1"},
    )
    said = " ".join(result.stdout.split())
    assert result.returncode == 2, said
    assert f"aurora_cluster_provider {shown}. To create machines, set this variable (in the inventory" in said
    assert f"one of {', '.join(PROVIDERS)}." in said
    assert "node1" not in said, "no machine was touched"


@pytest.mark.parametrize("playbook", ["provision", "destroy"])
def test_a_part_of_the_machines_is_refused(tmp_path, playbook):
    """The controller, which does the work, is no part of it: nothing was done, and that was no error."""
    (tmp_path / "inventory.yml").write_text("aurora_cluster: {hosts: {node1: {ansible_host: 192.0.2.11}}}\n")
    result = run_ansible(
        ["ansible-playbook", "-i", tmp_path / "inventory.yml", f"playbooks/{playbook}.yml", "--limit", "node1"],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1"},
    )
    assert (result.returncode, "Run the playbook without --limit." in result.stdout) == (2, True), result.stdout


def test_only_root_destroys_local_machines(tmp_path):
    (tmp_path / "id").write_text("#!/bin/sh\necho 1000\n")
    (tmp_path / "id").chmod(0o755)
    environment = {**os.environ, "CLUSTER": "unmade", "PATH": f"{tmp_path}:{os.environ['PATH']}"}
    result = run_ansible(["ansible-playbook", "playbooks/destroy.yml"], cwd=ROOT, env=environment)
    assert (result.returncode, "set unmade needs root" in result.stdout) == (2, True), result.stdout
