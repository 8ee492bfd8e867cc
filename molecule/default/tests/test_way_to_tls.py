# SPDX-License-Identifier: GPL-3.0-or-later
"""An open cluster meets the defaults. The last tests of the scenario, because they deploy the cluster again. They build on each other."""

from __future__ import annotations

import json

import pytest
from conftest import CLUSTER
from web_clients import lose_no_request, wait_for_both_instances

pytestmark = [pytest.mark.operation, pytest.mark.beyond_core]

JOB = "example/www-data/prod/hello"
OPEN = {"aurora_cluster_security": "none"}
CONFIRMED = {"aurora_cluster_confirm": f"example-{CLUSTER.state.name}"}


def play(*playbooks, **variables):
    run = CLUSTER.play(*(f"playbooks/{name}.yml" for name in playbooks), variables=variables, timeout=3000)
    assert run.status == 0, run.said
    return run


def check_secured_with_jobs():
    tools = CLUSTER.machine("devtools1")
    asked = "curl --silent --output /dev/null --write-out '%{http_code}' --cacert /etc/aurora-cluster/ca.crt https://mesos-master:5050/state"
    assert tools.check_output(asked) == "401"
    wait_for_both_instances(CLUSTER.addresses["devtools1"])
    [job] = json.loads(tools.check_output(f"aurora job status --write-json {JOB}"))
    assert [task["status"] for task in job["active"]] == ["RUNNING"]
    assert play("site", "audit").changes == {}


@pytest.fixture(scope="module")
def open_backup(tmp_path_factory):
    """Replace the cluster with an open one, and return its backup."""
    directory = tmp_path_factory.mktemp("backups")
    play("reset", reset_data=True, **CONFIRMED)
    play("site", "hello_world", **OPEN)
    play("backup", backup_directory=str(directory))
    [backup] = directory.glob("example-*")
    return backup


def test_site_stops_and_secure_loses_no_request(open_backup):
    stopped = CLUSTER.play("site.yml")
    assert (stopped.status, stopped.changes) == (2, {}), stopped.said
    assert "aurora.cluster.secure" in stopped.words
    with lose_no_request(CLUSTER.addresses["devtools1"]):
        play("secure")
    check_secured_with_jobs()


def test_the_backup_of_the_open_cluster_restores_onto_a_new_cluster(open_backup):
    play("reset", reset_data=True, **CONFIRMED)
    play("site")
    play("restore", restore_from=str(open_backup), **CONFIRMED)
    check_secured_with_jobs()
