# SPDX-License-Identifier: GPL-3.0-or-later
"""Playbooks and roles with data on a mount. tests/system/test_mounts.py has the kinds of mounts."""

from __future__ import annotations

import json
from subprocess import CalledProcessError

import pytest
from layouts.cluster import Cluster
from layouts.inventories import Layout
from layouts.runs import CONFIRM, Run

RECORDS = "/etc/aurora-cluster-mounts /var/lib/aurora-cluster-installed/mounts"
CHECKS = "/etc/systemd/system/*.service.d/aurora-cluster-mounts.*"
UNITS = "zookeeper mesos-master mesos-agent aurora-scheduler"
DIRECTORIES = {
    "zookeeper_data_dir": "/data/zookeeper",
    "mesos_master_work_dir": "/data/master",
    "mesos_slave_work_dir": "/data/agent",
    "aurora_scheduler_log_file_path": "/data/scheduler",
}


class WithDisks(Cluster):
    """The data of each machine is on /data, which is bound from /disk."""

    def __init__(self, places):
        super().__init__(Layout(places))
        (self.home / "disks.json").write_text(json.dumps(DIRECTORIES))
        for host in self.addresses:
            self.run_command(host, "mkdir /disk /data && mount --bind /disk /data")

    def run(self, playbook, arguments="", status=0):
        words = ["-e", f"@{self.home}/disks.json", *arguments.split()]
        if isinstance(playbook, str):
            done = self.play(playbook, Run(), *words)
        else:
            (own := self.home / "own.yml").write_text(json.dumps([{"hosts": "one", "gather_facts": False, **playbook}]))
            done = self.machines.play(self.inventory, own, *words, **self.environment)
        assert done.returncode == status, done.stdout[-3000:] + done.stderr
        return " ".join((done.stdout + done.stderr).split())


@pytest.mark.operation
def test_each_daemon_gets_the_check_without_a_restart_and_waits(empty_network, request):
    cluster = WithDisks("one machine")
    request.addfinalizer(cluster.remove)
    cluster.run("site")
    cluster.run_command("one", f"rm -r {RECORDS} {CHECKS}")  # as 1.3 has left it
    processes = cluster.run_command("one", f"systemctl show --property=MainPID {UNITS}")
    assert cluster.run("site").count("one repair will wait for /data before each start") == 4
    assert cluster.run_command("one", f"systemctl show --property=MainPID {UNITS}") == processes

    cluster.run_command("one", f"systemctl stop {UNITS} && umount /data")
    for unit in UNITS.split():
        with pytest.raises(CalledProcessError):
            cluster.run_command("one", f"systemctl start {unit}")
    said = cluster.run("status", status=2)
    assert "is unhealthy: one: /data is not mounted" in said
    assert "restore" not in said
    configure = {"name": "aurora.cluster.aurora_scheduler", "tasks_from": "configure"}
    for playbook, arguments in [
        ("site", ""),
        ("backup", ""),
        ("reset", f"{CONFIRM} -e reset_data=true"),
        ({"roles": ["aurora.cluster.mesos_slave"]}, ""),
        ({"tasks": [{"ansible.builtin.include_role": configure}]}, ""),
    ]:
        assert "/data is not mounted" in cluster.run(playbook, arguments, status=2)
    assert not cluster.run_command("one", "ls -A /data")

    cluster.run_command("one", f"mount --bind /disk /data && systemctl start {UNITS}")
    cluster.run("plan", "-e plan_detailed_exitcode=true")


@pytest.mark.operation
def test_the_others_are_repaired_meanwhile_and_an_empty_disk_is_filled(empty_network, request):
    cluster = WithDisks("only ZooKeeper")
    request.addfinalizer(cluster.remove)
    reinit = "-e restart_components=zookeeper -e restart_reinit=zk3"
    cluster.run("site")
    cluster.run_command("zk3", "systemctl stop zookeeper && umount /data")
    assert "/data is not mounted" in cluster.run("restart", reinit, status=2)
    assert not cluster.run_command("zk3", "ls -A /data")

    cluster.run_command("zk2", "systemctl stop zookeeper && chown -R zookeeper /data/zookeeper")  # it ran as root
    cluster.run_command("zk1", f"rm -r {RECORDS} {CHECKS}")
    cluster.run("site", "--limit !zk3 --skip-tags verify")  # the last check would wait for zk3
    cluster.run_command("zk2", "systemctl is-active zookeeper")
    cluster.run_command("zk1", f"for records in {RECORDS}; do test -s $records/zookeeper || exit; done")

    cluster.run_command("zk3", "mount -t tmpfs tmpfs /data")
    cluster.run("restart", reinit)
    cluster.run_command("zk3", "test -s /data/zookeeper/myid")
