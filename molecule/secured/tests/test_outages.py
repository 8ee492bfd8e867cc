# SPDX-License-Identifier: GPL-3.0-or-later
"""Two cheap rounds of tests/outages, with the operator's own Ansible. This cluster has no monitoring yet."""

from __future__ import annotations

import pytest
from conftest import CLUSTER, ONE, SECRETS, SECRETS_DIRECTORY, USER
from outages import workload
from outages.cluster import LONGEST_RUN, Cluster, require
from outages.draw import read_story
from outages.rounds import Round, find_problem


class OperatorsCluster(Cluster):
    def read_password(self):
        return SECRETS["operator"]

    def start_shell(self, text):
        return USER.start(
            "setsid", "timeout", str(LONGEST_RUN), "sh", "-c", text, ANSIBLE_VAULT_PASSWORD_FILE="vault_password"
        )


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    log = tmp_path_factory.mktemp("outages") / "log"
    cluster = OperatorsCluster(CLUSTER, SECRETS_DIRECTORY, log, clients=(ONE,), balancers=(ONE,), monitors=())
    workload.start_jobs(cluster)
    yield cluster
    cluster.run_on(ONE, f"aurora cron deschedule {workload.PREFIX}{workload.CRON}")
    for job in workload.SERVICES:
        cluster.run_on(ONE, f"aurora job killall --no-batching {workload.PREFIX}{job}")


@pytest.mark.parametrize(
    "words",
    [
        "stopped:mesos_master:follower killed:mesos_master:leader",
        pytest.param("paused:zookeeper:follower", marks=pytest.mark.beyond_core),
    ],
)
def test_status_names_the_fault_and_the_cluster_heals(cluster, words):
    require(lambda: find_problem(cluster), "before the round")
    assert Round(cluster, read_story(words)).play() == [], cluster.log.read_text()
