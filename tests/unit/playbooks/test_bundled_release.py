# SPDX-License-Identifier: GPL-3.0-or-later
"""playbooks/bundle.yml brings the release of Aurora's scheduler, although no play before it knows the inventory's variables."""

from __future__ import annotations

import json
import os
from pathlib import Path

import pytest
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]


@pytest.mark.ansible
def test_a_release_that_cannot_be_downloaded_ends_the_bundle(tmp_path):
    settings = {
        "aurora_cluster_packages": {"directory": str(tmp_path / "packages")},
        "aurora_scheduler_release": "0.25.0",
        "aurora_scheduler_release_url": (tmp_path / "nowhere").as_uri(),
    }
    groups = {"aurora_scheduler": {"hosts": {"one": None}}}
    (tmp_path / "inventory.json").write_text(json.dumps({"aurora_cluster": {"vars": settings, "children": groups}}))
    done = run_ansible(
        ["ansible-playbook", "-i", "inventory.json", ROOT / "playbooks/bundle.yml"],
        cwd=tmp_path,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
    )
    assert done.returncode != 0
    assert "Cannot get the package for Aurora scheduler 0.25.0." in done.stdout + done.stderr
    assert not (tmp_path / "packages/python").exists()
