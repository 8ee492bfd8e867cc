# SPDX-License-Identifier: GPL-3.0-or-later
"""restore unpacks the backup while the cluster serves."""

from __future__ import annotations

import pytest
from layouts import interruptions
from layouts.cluster import Cluster
from layouts.interruptions import check_success
from layouts.inventories import Layout
from layouts.runs import Run

DATA = "/var/lib/zookeeper"
UNITS = "zookeeper mesos-master mesos-agent aurora-scheduler"


def describe(cluster):
    script = f"systemctl show --property=MainPID {UNITS}; find /var/lib -name 'replaced-*'; ls /etc/aurora-cluster"
    return [cluster.run_command(host, script) for host in cluster.addresses]


@pytest.mark.operation
def test_a_disk_without_room_ends_the_run_before_the_stop(empty_network, request):
    cluster = Cluster(Layout("three of each", security="tls"))
    request.addfinalizer(cluster.remove)
    cluster.run_command("two", f"mkdir -p {DATA} && mount -t tmpfs -o size=210M tmpfs {DATA}")
    check_success(cluster.play("site", Run()))
    for host in cluster.addresses:
        cluster.run_command(host, f"yes | head -c 100M >{DATA}/version-2/large")
    options = interruptions.take_backup(cluster)
    interruptions.write_state(cluster, "later")
    before = describe(cluster)

    check_success(cluster.play("restore", Run(), *options, "--check"))
    done = cluster.play("restore", Run(), *options)
    assert done.returncode == 2
    assert f"two: {DATA} has 109 MiB free, and the saved state needs 117 MiB." in done.stdout, done.stdout[-4000:]
    assert "No daemon was stopped" in done.stdout
    assert describe(cluster) == before
    assert interruptions.read_state(cluster) == {"later"}

    cluster.run_command("two", f"rm {DATA}/version-2/large")
    check_success(cluster.play("restore", Run(), *options))
    assert interruptions.read_state(cluster) == {"saved"}
    assert "replaced-by" not in "".join(describe(cluster))
    started = [event.split()[1] for event in interruptions.read_journal(cluster)[-12:]]
    assert sorted(started[:6]) == ["mesos-agent"] * 3 + ["zookeeper"] * 3
