# SPDX-License-Identifier: GPL-3.0-or-later
"""An inventory beside that of another cluster, whose machines have the same names."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.verification import certificate_names
from cryptography import x509
from layouts.inventories import Layout
from layouts.runs import Run

LAYOUT = Layout("some together", security="tls")


@pytest.mark.beyond_core
@pytest.mark.xdist_group("two inventories")
@pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str)
def test_a_new_cluster_gets_another_s_secrets_only_by_name(cluster):
    def play(playbook, *options):
        done = cluster.play(playbook, Run(), "-e", "hosts_domain=example.net", *options)
        return done.returncode, " ".join(done.stdout.split() + done.stderr.split())

    directory = cluster.home / ".secrets"
    store = Secrets(str(directory))
    store.identity()
    store.certificate("one", ["one", "198.51.100.1"])
    store.record_owner("production.yml")
    before = {path: path.read_bytes() for path in directory.iterdir()}
    status, said = play("site")
    assert (status != 0, "has the secrets of the inventory production.yml" in said) == (True, True), said[-3000:]
    assert {path: path.read_bytes() for path in directory.iterdir()} == before

    status, said = play("site", "-e", f"aurora_cluster_secrets_directory={directory}")
    assert status == 0, said[-3000:]
    deployed = cluster.run_command("one", "cat /etc/aurora-cluster/mesos-master.pem")
    assert "one.example.net" in certificate_names(x509.load_pem_x509_certificate(deployed.encode()))

    status, said = play("plan")  # it runs with these secrets now
    assert status == 0, said[-3000:]
    (directory / ".inventory").unlink()  # as release 1.5.0 left it
    status, said = play("site", "--check", "-e", "zookeeper_tick_time=3000")
    assert (status, store.read(".inventory")) == (0, None), said[-3000:]
    status, said = play("site", "-e", "zookeeper_tick_time=3000")
    assert (status, store.read(".inventory")) == (0, "inventory.yml\nexample\n"), said[-3000:]
