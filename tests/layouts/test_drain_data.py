# SPDX-License-Identifier: GPL-3.0-or-later
"""Every playbook and entry point that drains refuses to move a job away from its files. The daemons are simulated."""

from __future__ import annotations

import json
import shlex

import pytest
from layouts.interruptions import kill_before
from layouts.inventories import Layout
from layouts.runs import Run

pytestmark = [
    pytest.mark.operation,
    pytest.mark.xdist_group("drain data"),
    pytest.mark.parametrize("cluster", [Layout("three of each")], indirect=True, ids=str),
]
NOTES = "/run/layouts/cluster"
TASK = {
    "status": "RUNNING",
    "taskEvents": [{"status": "RUNNING", "timestamp": 1}],
    "assignedTask": {
        "taskId": "orders",
        "slaveHost": "two",
        "task": {"job": {"role": "shop", "environment": "prod", "name": "orders"}},
    },
}
REFUSAL = "Otherwise, set files_may_stay: true in aurora_cluster_job_roles.shop."


def list_service(cluster, status):
    assigned = {**TASK["assignedTask"], "task": {**TASK["assignedTask"]["task"], "isService": True}}
    tasks = json.dumps([{**TASK, "status": status, "assignedTask": assigned}])
    cluster.run_command("two", f"echo {shlex.quote(tasks)} >{NOTES}/tasks")


@pytest.fixture
def play(cluster, monkeypatch):
    if not (cluster.home / "deployed").exists():
        assert cluster.play("site", Run()).returncode == 0
        (cluster.home / "deployed").touch()
    cluster.run_command("two", "mkdir -p /srv/shop; touch /srv/shop/orders; chown 2001 /srv/shop")
    cluster.run_command("two", f"echo {shlex.quote(json.dumps([TASK]))} >{NOTES}/tasks")
    monkeypatch.setitem(cluster.environment, "ANSIBLE_STDOUT_CALLBACK", "aurora.cluster.brief")

    def run(playbook, *words, **role):
        roles = json.dumps({"aurora_cluster_job_roles": {"shop": {"uid": 2001, "directories": ["/srv/shop"], **role}}})
        done = cluster.machines.play(cluster.inventory, playbook, "-e", roles, *words, **cluster.environment)
        return done.returncode, " ".join(f"{done.stdout} {done.stderr}".split())

    yield run
    cluster.run_command("two", f"rm -r /srv/shop {NOTES}/tasks")


@pytest.mark.parametrize(
    "command",
    [
        "drain -e machines=two",
        "remove -e machines=two",
        "update_machines -e update_machines_reboot=always --check",
        "reconfigure -e mesos_slave_port=5055",
        "secure -e aurora_cluster_security=tls",
    ],
)
def test_a_playbook_stops_before_any_change(cluster, play, command):
    status, said = play(*f"aurora.cluster.{command}".split())
    assert (status, REFUSAL in said, "Nothing has been changed" in said) == (2, True, True), said
    assert "move: shop/prod/orders/0." in said
    assert not cluster.run_command("two", f"ls {NOTES} | grep -E '^(drained|closed)=' || true")


def test_the_entry_point_stops_too(cluster, play):
    role = {"ansible.builtin.include_role": {"name": "aurora.cluster.mesos_slave", "tasks_from": "drain"}}
    (cluster.home / "own.yml").write_text(json.dumps([{"hosts": "two", "gather_facts": False, "tasks": [role]}]))
    status, said = play(cluster.home / "own.yml")
    assert (status, REFUSAL in said) == (2, True), said


def test_files_that_may_stay_only_warn_and_a_check_names_what_starts_over(play):
    status, said = play("aurora.cluster.drain", "-e", "machines=two", "--check", files_may_stay="yes")
    assert (status, "The files in two:/srv/shop stay behind" in said) == (0, True), said
    assert "(mesos_slave_drain_wait): shop/prod/orders/0 on two (" in said


@pytest.mark.parametrize(
    ("command", "first", "last_step"),
    [
        ("update_machines -e update_machines_only=two", "-e update_machines_reboot=always", "1 Reboot two"),
        (
            "reconfigure -e mesos_slave_port=5055",
            "",
            "1 aurora.cluster.mesos_slave : Wait until the services run that this run has moved",
        ),
    ],
    ids=["update_machines", "reconfigure"],
)
def test_a_second_run_stops_at_the_service_that_the_first_has_moved(cluster, play, command, first, last_step):
    playbook, *options = *command.split(), "-e", "mesos_slave_drain_timeout=25"
    list_service(cluster, "RUNNING")
    kill_before(cluster, last_step, playbook, *options, *first.split())
    list_service(cluster, "PENDING")
    status, said = play(f"aurora.cluster.{playbook}", *options, files_may_stay=True)
    assert (status, "These moved instances do not run: shop/prod/orders/0" in said) == (2, True), said
    cluster.run_command("two", f"echo [] >{NOTES}/tasks")  # somebody has killed the service
    status, said = play(f"aurora.cluster.{playbook}", *options, files_may_stay=True)
    assert status == 0, said
    for host in cluster.addresses:
        assert not cluster.run_command(host, "ls /etc/aurora-cluster | grep unfinished || true")


def test_a_second_run_finishes_the_batch_before_it_drains_another_agent(cluster, play):
    def list_changed():
        search = "grep -rlw 5056 /etc/default || true"
        return [host for host in cluster.addresses if cluster.run_command(host, search)]

    options = "-e", "mesos_slave_port=5056 mesos_slave_drain_timeout=25"
    list_service(cluster, "RUNNING")
    last_step = "1 aurora.cluster.mesos_slave : Stop the drained Mesos agent"
    kill_before(cluster, last_step, "reconfigure", *options, "-e", "mesos_slave_serial=2")  # one and three
    list_service(cluster, "PENDING")
    again = "aurora.cluster.reconfigure", *options, "-e", '{"mesos_slave_serial": [1, 2]}'
    status, said = play(*again, files_may_stay=True)
    assert (status, "These moved instances do not run" in said, list_changed()) == (2, True, ["one", "three"]), said
    cluster.run_command("two", f"echo [] >{NOTES}/tasks")
    status, said = play(*again, files_may_stay=True)
    assert (status, list_changed()) == (0, ["one", "two", "three"]), said
    for host in cluster.addresses:
        assert not cluster.run_command(host, "ls /etc/aurora-cluster | grep unfinished || true")
