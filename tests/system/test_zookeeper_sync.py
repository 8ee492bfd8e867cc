# SPDX-License-Identifier: GPL-3.0-or-later
"""A ZooKeeper server that is behind catches up with all data. Three servers run on 127.0.0.1, with the role's fixed settings."""

from __future__ import annotations

import shutil
import signal

import pytest
from balancer import until
from zookeeper_ensemble import SERVERS, Ensemble

BEHIND, NEXT_LEADER, FIRST_LEADER = SERVERS  # of equal servers, the highest id wins


@pytest.fixture
def ensemble(tmp_path):
    started = Ensemble(tmp_path)
    yield started
    for server in list(started.processes):
        started.kill(server)


def test_a_gap_in_the_leaders_log_does_not_reach_a_follower(ensemble, tmp_path):
    # Without the option, only some followers get a snapshot, such as a former leader.
    ensemble.start(FIRST_LEADER, "-Dzookeeper.forceSnapshotSync=true", "-Dzookeeper.4lw.commands.whitelist=mntr")
    ensemble.start(NEXT_LEADER)
    ensemble.wait_for(FIRST_LEADER, "leader")
    ensemble.start(BEHIND)
    ensemble.wait_for(BEHIND, "follower")
    ensemble.create(NEXT_LEADER, "/before")
    assert ensemble.list_nodes(BEHIND) == {"before"}
    shutil.copytree(tmp_path / str(BEHIND), tmp_path / "readable")

    # The next leader gets /between only in a snapshot, so its log has a gap.
    ensemble.processes[NEXT_LEADER].send_signal(signal.SIGSTOP)
    until("the leader drops it", lambda: "zk_learners\t1\n" in ensemble.ask(FIRST_LEADER, b"mntr"), 200)
    ensemble.create(FIRST_LEADER, "/between")
    ensemble.processes[NEXT_LEADER].send_signal(signal.SIGCONT)
    until("it follows again", lambda: "zk_synced_followers\t2\n" in ensemble.ask(FIRST_LEADER, b"mntr"), 200)
    ensemble.wait_for(NEXT_LEADER, "follower")
    ensemble.create(NEXT_LEADER, "/after")

    # After a full disk, a server cannot read what it has written since.
    ensemble.kill(BEHIND)
    ensemble.kill(FIRST_LEADER)
    shutil.rmtree(tmp_path / str(BEHIND))
    (tmp_path / "readable").rename(tmp_path / str(BEHIND))
    ensemble.start(BEHIND)
    ensemble.wait_for(NEXT_LEADER, "leader")
    ensemble.wait_for(BEHIND, "follower")
    assert ensemble.list_nodes(BEHIND) == ensemble.list_nodes(NEXT_LEADER) == {"before", "between", "after"}
