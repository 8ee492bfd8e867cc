# SPDX-License-Identifier: GPL-3.0-or-later
"""The tag cluster_balancer leaves out verify.yml, so it checks the balancers itself."""

from __future__ import annotations

import pytest
from layouts.inventories import Layout
from layouts.runs import Run

LAYOUT = Layout("three of each")


@pytest.mark.operation
@pytest.mark.xdist_group(str(LAYOUT))
@pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str)
def test_the_tag_checks_each_unchanged_balancer(cluster):
    for arguments in ([], ["--tags", "cluster_balancer"]):
        done = cluster.play("site", Run(), *arguments)
        assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    results = done.stdout.partition("Wait until the watcher has read ZooKeeper]")[2].partition("\n\n")[0]
    assert sorted(results.splitlines()[1:]) == ["ok: [one]", "ok: [three]", "ok: [two]"], done.stdout[-3000:]
