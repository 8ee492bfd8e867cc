# SPDX-License-Identifier: GPL-3.0-or-later
"""A running cluster is secured where each component has a machine of its own. The last test of the scenario, because the cluster stays secured."""

from __future__ import annotations

import json

import pytest
from conftest import CLUSTER
from web_clients import wait_for_both_instances

JOB = "example/www-data/prod/hello"


@pytest.mark.operation
def test_a_cluster_gets_from_nothing_to_tls(tmp_path):
    wanted = {"aurora_cluster_security": "tls", "aurora_cluster_secrets_directory": str(tmp_path)}
    run = CLUSTER.play("playbooks/secure.yml", variables=wanted, timeout=3000)
    assert run.status == 0, run.said

    asked = "curl --silent --output /dev/null --write-out '%{http_code}' --cacert /etc/aurora-cluster/ca.crt https://mesos-master:5050/state"
    assert CLUSTER.machine("devtools1").check_output(asked) == "401"
    [job] = json.loads(CLUSTER.machine("devtools1").check_output(f"aurora job status --write-json {JOB}"))
    assert [task["status"] for task in job["active"]] == ["RUNNING"]
    # The balancer finds the instances that announce themselves with a login.
    CLUSTER.machine("devtools1").check_output(f"aurora job restart --watch-secs=0 {JOB}_web")
    wait_for_both_instances(CLUSTER.addresses["devtools1"])

    again = CLUSTER.play("site.yml", "playbooks/audit.yml", variables=wanted)
    assert (again.status, again.changes) == (0, {}), again.said
