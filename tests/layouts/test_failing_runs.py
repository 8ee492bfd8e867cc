# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbooks do after a failure. The daemons are simulated; tests/outages has real daemons, and takes hours."""

from __future__ import annotations

import json

import pytest
from layouts.cluster import crashes
from layouts.inventories import Layout
from layouts.runs import CONFIRM, Run

LAYOUT = Layout("three of each")
pytestmark = [
    pytest.mark.operation,
    pytest.mark.xdist_group("failing runs"),
    pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str),
]
REGISTRY = "/var/lib/mesos/master/replicated_log"
EXECUTOR = "/var/lib/mesos/agent/meta/slaves/latest/frameworks/f/executors/e/runs/latest"


def play(cluster, playbook, arguments="", fails=False):
    done = cluster.play(playbook, Run(arguments))
    said = done.stdout + done.stderr
    assert (done.returncode != 0, crashes(said)) == (fails, []), said[-6000:]
    return " ".join(said.split())


def run_on(cluster, hosts, script):
    playbook = cluster.home / "script.yml"
    playbook.write_text(json.dumps([{"hosts": hosts, "gather_facts": False, "tasks": [{"shell": script}]}]))
    done = cluster.machines.play(cluster.inventory, playbook)
    assert done.returncode == 0, done.stdout


@pytest.fixture(autouse=True)
def deploy(cluster):
    if not (cluster.home / "deployed").exists():
        play(cluster, "site")
        (cluster.home / "deployed").touch()


def test_a_drain_fails_while_tasks_outlive_their_agent(cluster):
    task = f"mkdir -p {EXECUTOR}/tasks/web {EXECUTOR}/pids; echo 1 >{EXECUTOR}/pids/forked.pid"
    run_on(cluster, "two", f"systemctl stop mesos-agent; {task}")
    said = play(cluster, "drain", "-e machines=two", fails=True)
    run_on(cluster, "two", f"rm -r {EXECUTOR}; systemctl start mesos-agent")
    assert "Tasks still run on two: web." in said
    assert "- two: mesos-agent is stopped" in said
    play(cluster, "drain", "-e machines=two")


def test_a_balancer_goes_back_after_a_failed_reload(cluster):
    lines = '{"cluster_balancer_frontend_lines":["disabled"]}'
    run_on(cluster, "all", "sha256sum /etc/cluster-balancer/* >/root/before")
    said = play(cluster, "site", f"--tags cluster_balancer -e {lines}", fails=True)
    assert "The previous configuration was restored, and the load balancer runs with it." in said
    assert "one: failed to update cluster_balancer" in said
    run_on(cluster, "all", "sha256sum --check /root/before /run/aurora-cluster/cluster-balancer.service.sha256")


def test_a_lost_majority_is_named_and_its_restore_can_be_repeated(cluster):
    run_on(cluster, "all", "systemctl stop mesos-master")
    run_on(cluster, "one,three", f"rm -r {REGISTRY}")
    run_on(cluster, "two", f"chown -R mesos {REGISTRY}")  # the simulated daemons write as root
    assert "three has lost its state" in play(cluster, "drain", "-e machines=two", fails=True)
    assert "three: mesos-master has lost its state" in play(cluster, "backup", fails=True)
    restore = f"-e restore_from=two {CONFIRM}"
    assert "RESTORED: the state of mesos_master from two" in play(cluster, "restore", restore)
    processes = "systemctl show --property=MainPID zookeeper mesos-master mesos-agent aurora-scheduler"
    run_on(cluster, "all", f"{processes} >/root/processes")
    assert "RESTORED: the members' own state" in play(cluster, "restore", restore)
    run_on(cluster, "all", f"{processes} | cmp /root/processes")
