# SPDX-License-Identifier: GPL-3.0-or-later
"""A team's week with the embedded scheduler. inventory_additions.yml has the team."""

from __future__ import annotations

from pathlib import Path

import pytest
from conftest import CLUSTER, ONE, make_directory
from team_week import Week, join_team


def deploy(path: Path) -> None:
    run = CLUSTER.play("aurora.cluster.jobs", variables={"jobs_from": str(path)})
    assert run.status == 0, run.said


@pytest.fixture(scope="module")
def team():
    with join_team(CLUSTER, ONE, make_directory(), deploy) as joined:
        yield joined


class TestWeek(Week):
    pass
