# SPDX-License-Identifier: GPL-3.0-or-later
"""The scenario's machines, the operator's playbooks, and the member's shell."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest
from scenario import ROOT, Run, Scenario

sys.path.append(str(ROOT / "molecule/default/tests"))  # for test_shop.py


class Installed(Scenario):
    def play(self, playbook: str, **options) -> Run:
        """Run the installed copy of a playbook of the checkout."""
        return super().play(f"aurora.cluster.{Path(playbook).stem}", cwd=PROJECT, timeout=1800, **options)


CLUSTER = Installed("mol-shop")
PROJECT = CLUSTER.state / "project"
SHELL = ["ssh", "-F", str(CLUSTER.state / "ssh_config"), "ann@devtools1"]


@pytest.fixture
def play():
    def play_shop(playbook: str, status: int = 0, **variables: str) -> str:
        done = CLUSTER.play(playbook, variables=variables)
        assert done.status == status, done.said
        return done.words

    return play_shop
