# SPDX-License-Identifier: GPL-3.0-or-later
"""After a member has failed or become unreachable in a rolling restart, no other member and no later play changes anything."""

from __future__ import annotations

import json
import shlex
import time

import pytest
from layouts.full_cluster import FullCluster
from layouts.inventories import Layout
from layouts.runs import Run

pytestmark = [pytest.mark.operation, pytest.mark.xdist_group("failed member")]
three_servers = pytest.mark.parametrize("cluster", [Layout("only ZooKeeper")], indirect=True, ids=str)
# Ansible takes the status 255 of ssh for a lost connection.
PYTHON = """#!/bin/sh
module=$(cat)
case "$module" in *"modules.{module}'"*) exit {status} ;; esac
printf '%s\\n' "$module" | exec /usr/bin/python3
"""
WAYS = {
    "playbook": {"import_playbook": "aurora.cluster.zookeeper"},
    "role": {"hosts": "zookeeper", "gather_facts": False, "become": True, "roles": ["aurora.cluster.zookeeper"]},
}
# On a host that the rollout does not touch, like the members of the next component.
LATER = {"hosts": "localhost", "gather_facts": False, "tasks": [{"debug": {"msg": "a later play"}}]}
WRITING = "Write the configuration and systemd units"


def change(cluster, way, *variables):
    assert cluster.play("zookeeper", Run("")).returncode == 0
    (cluster.home / "own.yml").write_text(json.dumps([WAYS[way], LATER]))
    options = [word for variable in ("zookeeper_tick_time=3000", *variables) for word in ("-e", variable)]
    done = cluster.machines.play(cluster.inventory, cluster.home / "own.yml", *options)
    print(done.stdout[-6000:], done.stderr)
    return done


def break_module(cluster, hosts, status, module="systemd_service"):
    for host in cluster.addresses:
        script = (
            PYTHON.format(status=status, module=module) if host in hosts else '#!/bin/sh\nexec /usr/bin/python3 "$@"\n'
        )
        cluster.run_command(host, f"printf %s {shlex.quote(script)} >/etc/python; chmod +x /etc/python")


@three_servers
@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("status", [1, 255], ids=["failed", "unreachable"])
def test_only_the_first_member_is_touched(cluster, status, way):
    break_module(cluster, cluster.addresses, status)
    done = change(cluster, way, "ansible_python_interpreter=/etc/python")
    assert done.returncode != 0
    assert done.stdout.count(WRITING) == 1
    assert ("The remaining members were not changed" in done.stdout) == (status == 1)
    if (way, status) != ("role", 255):  # the later plays of a user's playbook are Ansible's matter
        assert "a later play" not in done.stdout


@three_servers
def test_the_run_ends_if_the_last_member_becomes_unreachable(cluster):
    batches = change(cluster, "playbook").stdout.split(WRITING)[1:]
    last = batches[-1].partition("changed: [")[2].partition("]")[0]
    break_module(cluster, [last], 255)
    done = change(cluster, "playbook", "ansible_python_interpreter=/etc/python")
    assert done.stdout.count(WRITING) == len(cluster.addresses)
    assert f"{last} failed or became unreachable" in done.stdout
    assert "a later play" not in done.stdout


@three_servers
@pytest.mark.parametrize("way", WAYS)
def test_each_member_is_followed_by_one_pause(cluster, way):
    break_module(cluster, [], 0)  # the controller does not have this Python
    began = time.monotonic()
    done = change(cluster, way, "aurora_cluster_pause_between_members=2", "ansible_python_interpreter=/etc/python")
    assert done.returncode == 0
    pauses = [part.partition("TASK [")[0] for part in done.stdout.split("Pause before the next batch]")[1:]]
    assert [pause.count("ok: [") for pause in pauses] == [1] * len(cluster.addresses)
    assert time.monotonic() - began > 2 * len(cluster.addresses)


@pytest.fixture
def full(empty_network):
    made = FullCluster(["a", "b"])
    made.write_inventory(["a", "b"])
    assert made.machines.play(made.inventory, "aurora.cluster.site").returncode == 0
    yield made
    made.remove()


def run_site(full, **variables):
    options = json.dumps({"ansible_python_interpreter": "/etc/python", **variables})
    done = full.machines.play(full.inventory, "aurora.cluster.site", "-e", options)
    print(done.stdout[-6000:], done.stderr)
    return done


def test_a_failed_agent_stops_its_batch(full):
    break_module(full, ["a"], 1, "component_files")
    done = run_site(full, mesos_slave_options={"gc_delay": "3days"}, mesos_slave_serial=2)
    assert done.returncode != 0
    assert WRITING in done.stdout
    assert "Restart the Mesos agent" not in done.stdout
    assert "Enable and start" not in done.stdout


def test_a_failed_node_exporter_does_not_block_prometheus(full):
    full.run_command("a", "systemctl stop prometheus-node-exporter.service")
    break_module(full, ["a"], 1)
    done = run_site(full, cluster_monitoring_retention="33d")
    assert done.returncode != 0
    assert "33d" in full.run_command("core", "cat /etc/default/cluster-prometheus")
    assert "Unlock the cluster" in done.stdout
