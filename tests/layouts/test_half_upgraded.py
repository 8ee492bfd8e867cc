# SPDX-License-Identifier: GPL-3.0-or-later
"""An upgrade from 1.5.0 has reached only some machines. The tests build on each other."""

from __future__ import annotations

import json
import re

import pytest
from layouts.inventories import Layout
from layouts.runs import Run

LAYOUT = Layout("three of each", security="tls")
pytestmark = [
    pytest.mark.beyond_core,
    pytest.mark.xdist_group("half upgraded"),
    pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str),
]
# The unit or the setting of each protection.
SIGNS = {"proxy": "aurora-proxy.service", "reading": "AURORA_READING=", "observer_login": "OBSERVER_LOCAL_LOGIN="}
ALL = [*SIGNS]


def play(cluster, playbook, *options):
    done = cluster.play(playbook, Run(), *options)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    return done.stdout


def upgrade_one(cluster, machine):
    """Leave what site leaves if it is interrupted after this machine."""
    playbook = cluster.home / "own.yml"
    roles = ["aurora.cluster.mesos_slave", "aurora.cluster.aurora_scheduler"]
    playbook.write_text(json.dumps([{"hosts": machine, "gather_facts": False, "roles": roles}]))
    done = cluster.machines.play(cluster.inventory, playbook)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr


def list_protections(cluster):
    found = {}
    for machine in cluster.addresses:
        text = cluster.run_command(machine, "ls /etc/systemd/system; cat /etc/default/*-cluster")
        found[machine] = [name for name, sign in SIGNS.items() if sign in text]
    return found


def read_client(cluster, machine):
    return cluster.run_command(machine, "cat /etc/aurora/clusters.json")


def test_the_upgrade_reaches_the_second_machine(cluster):
    play(cluster, "site", "-e", json.dumps({"_common_holds": ALL}))
    upgrade_one(cluster, "two")
    assert list_protections(cluster) == {"one": [], "two": ALL, "three": []}


@pytest.mark.parametrize("command", ["site --limit two", "upgrade"])
def test_a_machine_keeps_what_the_first_one_lacks(cluster, command):
    play(cluster, *command.split())
    assert list_protections(cluster) == {"one": [], "two": ALL, "three": []}
    assert "8443" not in read_client(cluster, "two")


def test_clients_get_no_proxy_while_the_last_scheduler_lacks_it(cluster):
    upgrade_one(cluster, "one")
    play(cluster, "site", "--limit", "one")
    assert list_protections(cluster) == {"one": ALL, "two": ALL, "three": []}
    assert "8443" not in read_client(cluster, "one")
    assert "until the next run of aurora.cluster.site" in play(cluster, "status")


def test_the_whole_site_completes_the_upgrade(cluster):
    play(cluster, "site")
    assert list_protections(cluster) == dict.fromkeys(cluster.addresses, ALL)
    assert "https://three:8443" in read_client(cluster, "one")


@pytest.mark.parametrize("port", [0, 9443])
def test_a_drain_logs_in_at_the_deployed_proxy_whatever_the_inventory_says(cluster, port):
    said = play(cluster, "drain", "--check", "-vvv", "-e", f"machines=three aurora_scheduler_tls_port={port}")
    schedulers = re.findall(r'"library_port": 8083,[^{}]*"proxy_port": (\w+)', said)
    assert set(schedulers) == {"8443"}
