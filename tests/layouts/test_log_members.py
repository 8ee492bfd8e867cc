# SPDX-License-Identifier: GPL-3.0-or-later
"""The masters' lists of members through a resize and a replaced master. The tests build on each other."""

from __future__ import annotations

import re

import pytest
import yaml
from layouts.inventories import Layout
from layouts.runs import Run

LAYOUT = Layout("a machine for each", security="authentication")
pytestmark = [
    pytest.mark.beyond_core,
    pytest.mark.xdist_group("log members"),
    pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str),
]
MEMBERS = "/etc/aurora-cluster/mesos-master-members"


def play(cluster, playbook, *options, fails=False):
    done = cluster.play(playbook, Run(), *options)
    assert bool(done.returncode) == fails, done.stdout[-5000:] + done.stderr
    return done.stdout


def set_masters(cluster, masters):
    inventory = yaml.safe_load(cluster.inventory.read_text())
    inventory["mesos_master"]["hosts"] = {
        name: {"ansible_host": cluster.addresses[name], **variables} for name, variables in masters.items()
    }
    cluster.inventory.write_text(yaml.safe_dump(inventory))


def list_changes(said):
    """Return task and machine of each change in the role mesos_master, in their sequence."""
    play = said.partition("PLAY [Deploy the Mesos masters]")[2].partition("PLAY [")[0]
    tasks = [task.partition("]") for task in play.split("TASK [")]
    return [
        (name.split(" : ")[-1], host) for name, _end, rest in tasks for host in re.findall(r"changed: \[(\w+)", rest)
    ]


def test_a_resize_gives_all_masters_all_names_and_advertised_addresses(cluster):
    play(cluster, "site")
    assert cluster.run_command("master1", f"cat {MEMBERS}") == "master1\n.\n"
    assert MEMBERS in cluster.run_command("master1", "cat /etc/default/mesos-master-cluster")
    set_masters(cluster, {"master1": {}, "zk1": {"mesos_master_options": {"advertise_ip": "192.0.2.1"}}, "tools1": {}})
    play(cluster, "resize")
    for host in ("master1", "zk1", "tools1"):
        assert cluster.run_command(host, f"cat {MEMBERS}") == "master1\ntools1\nzk1 192.0.2.1\n.\n"


def test_the_running_masters_know_a_replacement_before_it_starts_and_before_they_restart(cluster):
    cluster.run_command("tools1", "systemctl stop mesos-master.service; rm /etc/systemd/system/mesos-master.service")
    set_masters(
        cluster, {"master1": {}, "zk1": {"mesos_master_options": {"max_agent_ping_timeouts": 6}}, "aurora1": {}}
    )
    changes = list_changes(play(cluster, "site"))
    assert sorted(changes[:2]) == [("Write the files that need no restart", host) for host in ("master1", "zk1")]
    assert [host for _task, host in changes[2:]] == ["aurora1", "aurora1", "zk1", "zk1"]
    for host in ("master1", "zk1", "aurora1"):
        assert cluster.run_command(host, f"cat {MEMBERS}") == "aurora1\nmaster1\nzk1\n.\n"
    assert not re.search(r"changed=[1-9]", play(cluster, "site", "--limit", "zk1"))


def test_status_names_a_master_that_another_ignores(cluster):
    for host in ("master1", "zk1", "aurora1"):
        admitted = "192.0.2.1 192.0.2.2" + ("" if host == "zk1" else " 192.0.2.4")
        state = f"address {cluster.addresses[host]}\nadmits {admitted}\n"
        cluster.run_command(host, f"mkdir -p /run/cluster-master; printf '{state}' >/run/cluster-master/log-members")
    said = play(cluster, "status", fails=True)
    assert "aurora1: mesos-master is ignored by zk1, where 192.0.2.4 is no member's address" in said


def test_preflight_refuses_masters_that_dns_gives_other_addresses_than_their_own(cluster):
    masters = {"master1": {}, "zk1": {}, "aurora1": {"mesos_master_options": {"advertise_ip": "192.0.2.4"}}}
    set_masters(cluster, masters)
    for host in masters:
        lines = [f"{cluster.addresses[host] if name == host else '203.0.113.9'} {name}" for name in cluster.addresses]
        cluster.run_command(host, "printf '{}\\n' >/etc/hosts".format("\\n".join(lines)))
    said = " ".join(play(cluster, "preflight", "-e", "hosts_manage=false", fails=True).split())
    assert f"resolves zk1 to 203.0.113.9, but that master has the address {cluster.addresses['zk1']}" in said
    assert "resolves aurora1 to" not in said
