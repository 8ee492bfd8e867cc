# SPDX-License-Identifier: GPL-3.0-or-later
"""The roles in a newcomer's own playbook: what they check, which files they run, and what they show."""

from __future__ import annotations

import json
import re
import subprocess

import pytest
from layouts.cluster import Cluster
from layouts.inventories import GROUPS, Layout

pytestmark = pytest.mark.beyond_core

HOSTS, ZOOKEEPER = "aurora.cluster.hosts", "aurora.cluster.zookeeper"
BECOME_UBUNTU = (
    """rm /etc/os-release; printf 'ID=ubuntu\\nVERSION_ID="22.04"\\nPRETTY_NAME="Ubuntu 22.04"\\n' >/etc/os-release"""
)
UNSUPPORTED = "runs Ubuntu 22.04, which is not supported"
PYTHON = "/usr/libexec/layouts/python3"
DATA = "/var/lib/zookeeper"
PUBLIC = "198.51.100.7"
GIVE_DATA = f"chown -R zookeeper {DATA}; chown -R mesos /var/lib/mesos/master"  # the simulated daemons write as root


@pytest.fixture
def make_cluster(empty_network, request):
    def make(places, **more):
        cluster = Cluster(Layout(places, **more))
        request.addfinalizer(cluster.remove)
        return cluster

    return make


def play(cluster, *options, status=0, **keywords):
    """Run a play on all machines, and return its output in one line."""
    playbook = cluster.home / "own.yml"
    playbook.write_text(json.dumps([{"hosts": "aurora_cluster", "gather_facts": False, **keywords}]))
    done = cluster.machines.play(cluster.inventory, playbook, *options, **cluster.environment)
    assert (done.returncode, "unknown error" in done.stdout) == (status, False), done.stdout[-4000:] + done.stderr
    return " ".join((done.stdout + done.stderr).split())


def succeeds(cluster, host, command):
    ssh = [cluster.machines.directory / "stand_in.py", "-o", "User=root", cluster.addresses[host], command]
    return subprocess.call(ssh, env=cluster.machines.make_environment(), stdin=subprocess.DEVNULL) == 0


def call_steps(*entry_points):
    return [{"import_role": {"name": ZOOKEEPER, "tasks_from": name}} for name in entry_points]


def list_voters(cluster):
    return [host for host in cluster.addresses if succeeds(cluster, host, f"test -e {DATA}/initialize")]


@pytest.mark.operation
def test_a_second_run_skips_few_tasks_and_only_warns_of_the_machine(make_cluster):
    cluster = make_cluster("one machine")
    (cluster.home / "tasks").mkdir()
    for name in ("main", "look", "cgroups", "health", "_act"):
        (cluster.home / f"tasks/{name}.yml").write_text("- fail: {msg: a file of the user has run}")
    roles = [f"aurora.cluster.{name}" for name in GROUPS]
    play(cluster, roles=[HOSTS, *roles])
    assert succeeds(cluster, "one", BECOME_UBUNTU)
    for role in roles:
        said = play(cluster, roles=[role])
        [(changed, skipped)] = re.findall(r"changed=(\d+) .*? skipped=(\d+)", said)
        print(role, "skips", skipped)
        assert (int(changed), int(skipped) <= 10) == (0, True), said
        assert f"[WARNING]: host one: {UNSUPPORTED}" in said
        assert "/rollout/locked.yml" not in said

    # A plan without work may leave a member stopped on purpose.
    assert succeeds(cluster, "one", "systemctl stop zookeeper")
    said = play(cluster, tasks=call_steps("_verify"), vars={"zookeeper_health_timeout": 1}, status=2)
    assert "expected ZooKeeper to serve" in said
    assert not succeeds(cluster, "one", "systemctl is-active zookeeper")


def test_a_new_member_is_refused_where_preflight_refuses(make_cluster):
    cluster = make_cluster("one machine", user="sudo with a password")
    real_python = {"ansible_python_interpreter": PYTHON}  # the simulated one always runs as root
    assert "set ansible_become to true" in play(cluster, roles=[ZOOKEEPER], vars=real_python, status=2)
    assert succeeds(cluster, "one", f"{BECOME_UBUNTU}; mkdir -p /srv/work; mount -t tmpfs -o noexec tmpfs /srv/work")
    agent = {"role": "aurora.cluster.mesos_slave", "mesos_slave_work_dir": "/srv/work"}
    said = play(cluster, roles=[HOSTS, agent], become=True, status=2)
    assert f"- one: {UNSUPPORTED}" in said
    assert "/srv/work is mounted noexec" in said


@pytest.mark.operation
def test_the_keyword_check_mode_changes_nothing(make_cluster):
    cluster = make_cluster("one machine")
    assert "use --check" in play(cluster, roles=[ZOOKEEPER], check_mode=True, status=2)
    assert "use --check" in play(cluster, "--check", roles=[ZOOKEEPER], check_mode=False, status=2)
    install = {"tasks": call_steps("install"), "vars": {"zookeeper_user": "keeper"}}
    play(cluster, check_mode=True, **install)
    play(cluster, "--check", **install)
    assert not succeeds(cluster, "one", "id keeper")
    play(cluster, **install)
    assert succeeds(cluster, "one", "id keeper")


@pytest.mark.operation
def test_all_roles_pass_check_mode_before_the_first_deployment(make_cluster):
    play(make_cluster("one machine"), "--check", roles=[HOSTS, *(f"aurora.cluster.{name}" for name in GROUPS)])


@pytest.mark.operation
def test_configure_lets_a_server_vote_only_if_all_are_seen_to_be_empty(make_cluster):
    cluster = make_cluster("only ZooKeeper")
    door = cluster.machines.directory / "machines" / cluster.addresses["zk3"]
    closed = door.rename(door.with_name("closed"))
    said = play(cluster, "--limit=zk1", tasks=call_steps("install", "configure"))
    closed.rename(door)
    assert re.search("zk3 cannot be inspected.* run `configure` and `service` again", said), said
    assert list_voters(cluster) == []

    assert succeeds(cluster, "zk3", f"mkdir -p {DATA}/version-2; echo data >{DATA}/version-2/log.1")
    play(cluster, "--limit=zk1", tasks=call_steps("configure"))
    assert list_voters(cluster) == []

    assert succeeds(cluster, "zk3", f"rm -r {DATA}/version-2")
    play(cluster, "--limit=zk1,zk2", tasks=call_steps("install", "configure"), serial=1)
    assert list_voters(cluster) == ["zk1", "zk2"]


def hide_behind_nat(cluster, host):
    """Return the options with which Ansible reaches a machine at an address that none of its interfaces has."""
    (cluster.machines.directory / "machines" / PUBLIC).symlink_to(cluster.addresses[host])
    public = cluster.home / "public.ini"
    public.write_text(f"{host} ansible_host={PUBLIC}\n")
    return "--inventory", public


@pytest.mark.operation
def test_a_role_starts_a_stopped_daemon_behind_nat(make_cluster):
    cluster = make_cluster("one machine")
    roles = [ZOOKEEPER, "aurora.cluster.mesos_master"]
    play(cluster, roles=[HOSTS, *roles])
    nat = hide_behind_nat(cluster, "one")
    assert succeeds(cluster, "one", f"systemctl stop zookeeper mesos-master; {GIVE_DATA}")
    assert "any interface" not in play(cluster, *nat, roles=roles)
    assert succeeds(cluster, "one", "systemctl is-active zookeeper && systemctl is-active mesos-master")

    # The scheduler would listen on the public address, and the role hosts would lead ZooKeeper there.
    refusal = f"ansible_host ({PUBLIC}) is not assigned to any interface"
    assert refusal in play(cluster, *nat, roles=["aurora.cluster.aurora_scheduler"], status=2)
    assert succeeds(cluster, "one", f"systemctl stop zookeeper; {GIVE_DATA}")
    assert refusal in play(cluster, *nat, "--check", roles=[HOSTS, ZOOKEEPER], status=2)
