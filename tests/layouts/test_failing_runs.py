# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbooks do after a failure. The daemons are simulated; tests/outages has real daemons, and takes hours."""

from __future__ import annotations

import json
import shlex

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
# A tiny disk for each place where Python or Ansible keeps temporary files.
TINY_DISK = """mkdir -p /tiny; mount -t tmpfs -o size=16m,nr_inodes=200 tmpfs /tiny; mkdir /tiny/tmp; cp -a /root /tiny/root
mkdir -p /tiny/root/.ansible/tmp; mount --bind /tiny/tmp /tmp; mount --bind /tiny/tmp /var/tmp; mount --bind /tiny/root /root"""
FILL = {"blocks": "head -c 17m /dev/zero >/tiny/filler", "inodes": "seq -f /tiny/%g 200 | xargs touch"}
REAL_PYTHON = "/usr/libexec/layouts/python3"  # the simulated one prints no traceback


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


@pytest.fixture
def brief(cluster, monkeypatch):
    monkeypatch.setitem(cluster.environment, "ANSIBLE_STDOUT_CALLBACK", "aurora.cluster.brief")


@pytest.fixture
def tiny_disk(cluster):
    cluster.run_command("two", f"set -e; {TINY_DISK}")
    yield
    cluster.run_command("two", "umount --lazy /tmp /var/tmp /root /tiny")


def set_variables(cluster, line):
    """Return the arguments that add a line to the inventory."""
    (cluster.home / "more.ini").write_text(f"{line}\n")
    return f"-i {cluster.home}/more.ini"


@pytest.mark.usefixtures("brief")
def test_client_settings_are_written_while_the_first_scheduler_is_down(cluster):
    down = set_variables(cluster, "one ansible_host=192.0.2.9 cluster_address=192.0.2.1")
    leader = "/run/layouts/cluster/aurora-scheduler@one"
    cluster.run_command("two", f"mv {leader} /etc/leader")
    try:
        play(cluster, "client_settings", down)
    finally:
        cluster.run_command("two", f"mv /etc/leader {leader}")
    [settings] = json.loads((cluster.home / "client-settings/everybody/example.json").read_text())
    assert len(settings["scheduler_uris"]) == 3


@pytest.mark.usefixtures("brief")
def test_a_drain_that_times_out_shows_its_error(cluster):
    cluster.run_command("two", "touch /run/layouts/cluster/stuck=two")
    try:
        said = play(cluster, "drain", "-e machines=two -e mesos_slave_drain_timeout=1", fails=True)
    finally:
        cluster.run_command("two", "rm /run/layouts/cluster/stuck=two")
    play(cluster, "undrain", "-e machines=two")
    assert "Timed out after 1 s waiting for the drain" in said.partition("The drain failed; see the error above")[0], (
        said
    )


@pytest.mark.usefixtures("brief", "tiny_disk")
@pytest.mark.parametrize("pipelining", [True, False])
@pytest.mark.parametrize("resource", FILL)
def test_a_full_root_disk_is_named(cluster, resource, pipelining):
    cluster.run_command("two", f"{FILL[resource]} 2>/dev/null; true")
    two = set_variables(cluster, f"two ansible_python_interpreter={REAL_PYTHON} ansible_pipelining={pipelining}")
    said = play(cluster, "status", two, fails=True)
    assert ("- two: a disk is full" in said, "unreachable (" in said) == (True, False), said
    assert ("`df -h`" in said, "`df -i`" in said) == (True, True), said


@pytest.mark.usefixtures("brief", "tiny_disk")
def test_site_names_a_disk_that_fills_after_the_plan(cluster):
    script = f"""#!/bin/sh
module=$(cat)
case "$module" in *modules.cluster_lock*) {FILL["blocks"]} 2>/dev/null; python={REAL_PYTHON} ;; esac
printf '%s\\n' "$module" | exec ${{python:-/usr/bin/python3}}
"""
    cluster.run_command("two", f"printf %s {shlex.quote(script)} >/etc/python; chmod +x /etc/python")
    cluster.run_command("two", "systemctl stop mesos-agent")
    said = play(cluster, "site", set_variables(cluster, "two ansible_python_interpreter=/etc/python"), fails=True)
    cluster.run_command("two", "systemctl start mesos-agent")
    assert ("a disk is full" in said, "Traceback" in said) == (True, False), said
    # The warnings are from the standard error.
    assert said.partition(" [WARNING]")[0].endswith("`df -h` shows the free space, and `df -i` the free inodes."), said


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
