# SPDX-License-Identifier: GPL-3.0-or-later
"""The switch to ZooKeeper's TLS port, with a machine for each component. The tests build on each other."""

from __future__ import annotations

import json

import pytest
from layouts.inventories import Layout
from layouts.runs import Run

LAYOUT = Layout(security="tls")
pytestmark = [pytest.mark.operation, pytest.mark.xdist_group("ZooKeeper's TLS")]
SECURED = pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str)
FILE = "/etc/aurora-cluster/zookeeper-tls.json"


def run_site(cluster, port, *options):
    done = cluster.play("site", Run(), "-e", f"zookeeper_tls_port={port}", *options)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    return " ".join((done.stdout + done.stderr).split())


def read_ports(cluster):
    return [json.loads(cluster.run_command(host, f"cat {FILE}"))["ports"] for host in ("master1", "agent1")]


@SECURED
def test_a_new_cluster_has_switched_after_one_run(cluster):
    run_site(cluster, 2191)
    assert read_ports(cluster) == [[2191], [2191]]


@SECURED
def test_machines_outside_the_limit_learn_a_new_port_before_the_server_moves(cluster):
    run_site(cluster, 2192, "--limit", "zk1,master1")
    assert read_ports(cluster) == [[2192], [2192, 2191]]


@SECURED
def test_a_new_machine_uses_tls_without_a_handshake(cluster):
    cluster.run_command("zk1", "systemctl stop zookeeper-tls.service")
    cluster.run_command("agent1", f"rm {FILE} /etc/aurora-cluster/credentials.json")
    assert "New machines use only TLS" in run_site(cluster, 2192, "--limit", "agent1")
    assert read_ports(cluster) == [[2192], [2192]]


@SECURED
def test_machines_outside_the_limit_stop_using_tls_before_the_server_does(cluster):
    left = cluster.run_command("agent1", f"cat {FILE}")
    cluster.run_command("zk1", f"echo '{left}' > {FILE}")  # as if a master or an agent had been there
    run_site(cluster, 0, "--limit", "zk1")
    assert read_ports(cluster) == [[], []]


@SECURED
def test_only_the_switch_waits_for_the_server(cluster):
    assert "Open port 2191" in run_site(cluster, 2191, "--limit", "agent1")
    assert read_ports(cluster) == [[], []]


@pytest.mark.parametrize("cluster", [Layout()], indirect=True, ids=str)
def test_secure_gives_a_single_server_its_port_before_the_first_login(cluster):
    run_site(cluster, 2191)
    done = cluster.play("secure", Run(), "-e", "aurora_cluster_security=tls")
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    assert "handshake" not in done.stdout + done.stderr
    assert read_ports(cluster) == [[2191], [2191]]
