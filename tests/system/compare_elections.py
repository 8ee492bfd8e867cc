# SPDX-License-Identifier: GPL-3.0-or-later
"""Real ZooKeeper servers elect and copy as the model of tests/support/ensembles says. `make long-states` runs this file."""

from __future__ import annotations

import shutil
import time

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._stored.history import read_history
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.histories import is_one_history
from balancer import until
from ensembles import truth
from zookeeper_ensemble import SERVERS, Ensemble

NO_VOTE_WITHOUT_DATA = "-Dzookeeper.db.autocreate=false"


class Twins:
    """Does each step to the servers and to the model, and compares them."""

    def __init__(self, real, *kinds):
        self.real, self.world = real, truth.make_world(truth.ZOOKEEPER, *kinds)

    def start(self, *hosts):
        for host in hosts:
            self.real.start(truth.HOSTS.index(host) + 1, NO_VOTE_WITHOUT_DATA)
        self.world = truth.change(self.world, hosts, truth.start)
        running = [
            (server, *named)
            for server, named in zip(SERVERS, self.world.named.items(), strict=False)
            if named[1].unit == "up"
        ]
        for server, host, member in running:
            if self.world.leader:
                self.real.wait_for(server, "leader" if host == self.world.leader else "follower")
                assert self.real.list_nodes(server) == set(member.memory)
            else:
                until("it waits", lambda server=server: "not currently serving" in self.real.ask(server), 200)
                time.sleep(2)  # ten times as long as an election
                assert "not currently serving" in self.real.ask(server)

    def stop(self, *hosts):
        for host in hosts:
            self.real.kill(truth.HOSTS.index(host) + 1)
        self.world = truth.change(self.world, hosts, truth.stop)


@pytest.fixture
def twins(tmp_path):
    """Server a runs with deleted logs, b has missed the last write, and c is emptied."""
    real = Ensemble(tmp_path)
    try:
        real.start(3)
        real.start(1)
        real.wait_for(3, "leader")
        real.start(2)
        real.wait_for(2, "follower")
        for write in truth.ALL[:-1]:
            real.create(2, f"/{write}")
        real.list_nodes(2)
        real.kill(2)
        real.create(1, f"/{truth.ALL[-1]}")
        real.kill(3)
        assert is_one_history(*(read_history("zookeeper", [str(tmp_path / name)]) for name in "12"))
        shutil.rmtree(tmp_path / "3/version-2")
        for log in tmp_path.glob("1/version-2/log.*"):
            log.unlink()
        yield Twins(real, "runs-unlogged", "behind", "emptied")
    finally:
        for server in list(real.processes):
            real.kill(server)


def test_data_in_memory_wins_an_election_and_reaches_the_disk(twins):
    twins.start("c")
    twins.start("b")
    twins.stop("a", "b", "c")
    twins.real.start(1)
    twins.real.start(2)
    twins.real.wait_for(1, "")  # either may lead: the clients' sessions have their own transactions
    assert twins.real.list_nodes(1) == set(twins.world.named["a"].disk) == set(truth.ALL)


def test_a_restart_before_the_election_loses_that_data(twins):
    twins.stop("a")
    twins.start("a", "b")
    assert not truth.has_copy(twins.world)
