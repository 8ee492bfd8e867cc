# SPDX-License-Identifier: GPL-3.0-or-later
"""status and collect end, whichever of their tasks hangs on a machine. The playbooks that change something have no limit."""

from __future__ import annotations

import shlex
import tarfile

import pytest
from layouts.inventories import Layout
from layouts.runs import Run

pytestmark = [
    pytest.mark.operation,
    pytest.mark.xdist_group("silent machine"),
    pytest.mark.parametrize("cluster", [Layout("some together", security="tls")], indirect=True, ids=str),
]
LIMIT = 60
# It runs the module that /etc/hang names only after a pause, and notes that module and all later ones.
PYTHON = """#!/bin/sh
module=$(cat)
read -r name pause </etc/hang
case "$module" in *"modules.$name'"*) echo "$name" >>/etc/asked; sleep "$pause" ;; *) [ ! -s /etc/asked ] || echo later >>/etc/asked ;; esac
printf '%s\\n' "$module" | exec /usr/bin/python3
"""


def slow_down(cluster, machine, module, pause=3 * LIMIT):
    """Return the arguments for a run in which the module takes that long on the machine."""
    if not getattr(cluster, "is_deployed", False):
        assert cluster.play("site", Run()).returncode == 0
        cluster.is_deployed = True
    for host in cluster.addresses:
        hang = f"{module if host == machine else 'nothing'} {pause}"
        script = f"printf %s {shlex.quote(PYTHON)} >/etc/python; chmod +x /etc/python"
        cluster.run_command(host, f"{script}; echo {hang} >/etc/hang; : >/etc/asked")
    (cluster.home / "slow.ini").write_text(
        "[aurora_cluster]\n[aurora_cluster:vars]\nansible_python_interpreter=/etc/python\n"
    )
    return Run(f"-i {cluster.home}/slow.ini -e status_timeout={LIMIT}")


@pytest.mark.parametrize(
    ("machine", "module"),
    [("two", "machine_info"), ("two", "component_facts"), ("one", "cluster_state"), ("one", "zookeeper_acl")],
)
def test_status_names_the_machine_and_asks_it_nothing_more(cluster, machine, module):
    slow = slow_down(cluster, machine, module)
    done = cluster.play("status", slow)
    said = f"example was checked only in part:\n- {machine}: does not answer within {LIMIT} s, so its state is unknown\nWhat to do:"
    assert (done.returncode, said in done.stdout, "Run: " in done.stdout) == (2, True, False), done.stdout[-4000:]
    assert cluster.run_command(machine, "cat /etc/asked").split() == [module]


def test_a_component_that_hangs_hides_no_other(cluster):
    slow = slow_down(cluster, "one", "nothing")
    myid = "/var/lib/zookeeper/myid"
    cluster.run_command("one", f"mv {myid} /etc/myid; mkfifo {myid}; systemctl stop aurora-scheduler")
    try:
        done = cluster.play("status", slow)
    finally:
        cluster.run_command("one", f": 3<>{myid}; mv /etc/myid {myid}; systemctl start aurora-scheduler")
    said = "- one: the inspection of zookeeper hangs, so that state is unknown; aurora-scheduler is stopped"
    assert (done.returncode, said in done.stdout) == (2, True), done.stdout[-4000:]


@pytest.mark.parametrize(
    ("machine", "module", "reports"),
    [("one", "machine_info", 1), ("one", "machine_report", 1), ("one", "zookeeper_nodes", 2)],
)
def test_collect_writes_the_rest_and_fails(cluster, machine, module, reports):
    slow = slow_down(cluster, machine, module)
    done = cluster.play("collect", slow, "-e", f"collect_directory={cluster.home}/{module}")
    assert (done.returncode, f"incomplete: {machine} could not" in done.stdout) == (2, True), done.stdout[-4000:]
    assert cluster.run_command(machine, "cat /etc/asked").split() == [module]
    [archive] = (cluster.home / module).glob("*.tar.gz")
    with tarfile.open(archive) as opened:
        assert sum(name.endswith("/units.txt") for name in opened.getnames()) == reports


def test_another_failure_names_the_machine_and_its_error(cluster):
    slow = slow_down(cluster, "one", "cluster_state")
    cluster.run_command("one", """sed -i 's/sleep "$pause"/echo boom >\\&2; exit 1/' /etc/python""")
    done = cluster.play("status", slow)
    assert (done.returncode, "On one:" in done.stdout, "boom" in done.stdout) == (2, True, True), done.stdout[-4000:]


@pytest.mark.parametrize("value", ["collect_since=nonsense", "collect_directory=/dev/null/x"])
def test_collect_prints_its_error_once(cluster, monkeypatch, value):
    slow = slow_down(cluster, "one", "nothing")
    monkeypatch.setitem(cluster.environment, "ANSIBLE_STDOUT_CALLBACK", "aurora.cluster.brief")
    done = cluster.play("collect", slow, "-e", value)
    said = done.stdout + done.stderr
    assert (done.returncode, said.count("ERROR"), "above" in said) == (2, 1, False), said
    assert value.partition("=")[2] in said


def test_backup_waits_longer_than_the_limit(cluster):
    slow = slow_down(cluster, "two", "machine_info", pause=5)
    done = cluster.play("backup", slow, "-e", "status_timeout=1")
    assert (done.returncode, "Timed out" in done.stdout) == (0, False), done.stdout[-4000:]
