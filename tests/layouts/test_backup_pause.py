# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster whose state takes long to copy gets a backup if the user allows a longer pause."""

from __future__ import annotations

import pytest
from layouts.inventories import Layout
from layouts.runs import Run

SLOW_TAR = (
    r"printf '#!/bin/sh\nsleep 6\nexec /usr/bin/tar \042$@\042\n' >/usr/local/bin/tar; chmod +x /usr/local/bin/tar"
)


@pytest.mark.operation
@pytest.mark.xdist_group("backup pause")
@pytest.mark.parametrize("cluster", [Layout("one machine")], indirect=True, ids=str)
def test_a_slow_copy_needs_a_longer_pause(cluster):
    assert cluster.play("site", Run()).returncode == 0
    cluster.run_command("one", SLOW_TAR)
    said = cluster.play("backup", Run()).stdout
    assert "within 5 s" in said, said[-3000:]
    assert "A longer pause can cause an election" in said
    assert "from 1 to" in cluster.play("backup", Run("-e backup_pause_timeout=0")).stdout
    assert not [*cluster.home.glob("backups/*")]
    done = cluster.play("backup", Run("-e backup_pause_timeout=600"))
    assert (done.returncode, len([*cluster.home.glob("backups/*/manifest.json")])) == (0, 1), done.stdout[-3000:]
