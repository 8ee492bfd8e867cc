# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters with the defaults of 1.5.0, whose inventories name no level or no port. The tests of each cluster build on each other."""

from __future__ import annotations

import json
import re
import shlex

import pytest
import yaml
from layouts.inventories import Layout
from layouts.runs import RUNS, Run

pytestmark = pytest.mark.beyond_core


def on(layout):
    def mark(test):
        test = pytest.mark.xdist_group(f"earlier defaults: {layout}")(test)
        return pytest.mark.parametrize("cluster", [layout], indirect=True, ids=str)(test)

    return mark


OPEN = on(Layout("some together"))
SECURED = on(Layout("one machine", security="tls"))
THREE = on(Layout("three of each", security="tls"))
CHOICE = "To keep the cluster open, write `aurora_cluster_security: none`"


def play(cluster, playbook, *options, status=0):
    """The usual arguments of rotate name a level."""
    done = cluster.play(playbook, Run() if playbook == "rotate" else RUNS.get(playbook, Run()), *options)
    assert done.returncode == status, done.stdout[-4000:] + done.stderr
    return done.stdout


def has_changed(said):
    return bool(re.search(r"changed=[1-9]", said))


def is_secured(cluster):
    return "credentials.json" in cluster.run_command("one", "ls /etc/aurora-cluster 2>/dev/null || true")


@OPEN
def test_the_inventory_of_an_open_cluster_loses_its_level(cluster):
    play(cluster, "site")
    inventory = yaml.safe_load(cluster.inventory.read_text())
    del inventory["aurora_cluster"]["vars"]["aurora_cluster_security"]
    cluster.inventory.write_text(yaml.safe_dump(inventory))
    assert not has_changed(play(cluster, "site", "-e", "aurora_cluster_security=none"))


@OPEN
@pytest.mark.parametrize(
    "command",
    [
        *("site", "mesos_slave", "devtools", "install", "upgrade", "rotate", "reconfigure", "monitoring"),
        "site --limit two",
        "plan aurora.cluster.site",
    ],
)
def test_playbooks_that_deploy_stop(cluster, command):
    said = play(cluster, *command.split(), status=2)
    assert CHOICE in said.partition("fatal:")[2]
    assert not has_changed(said)


@OPEN
@pytest.mark.parametrize("before", [[], ["aurora.cluster.verify"]], ids=["alone", "after an operation"])
def test_a_role_stops(cluster, before):
    playbook = cluster.home / "own.yml"
    playbook.write_text(json.dumps([{"hosts": "two", "gather_facts": False, "roles": ["aurora.cluster.mesos_slave"]}]))
    done = cluster.machines.play(cluster.inventory, *before, playbook)
    assert (done.returncode, CHOICE in done.stdout, has_changed(done.stdout)) == (2, True, False), done.stdout[-3000:]


@OPEN
@pytest.mark.parametrize(
    "command",
    [
        *("status", "plan", "verify", "backup", "restore", "drain", "undrain", "restart", "resize", "update_machines"),
        *("collect", "client_settings"),
        "restart --limit two",
    ],
)
def test_operations_keep_the_level(cluster, command):
    said = play(cluster, *command.split())
    assert "https://" not in said
    assert (CHOICE in said) == (command in ("status", "plan"))
    assert not is_secured(cluster)
    assert not (cluster.home / ".secrets").exists()


@OPEN
def test_the_agents_tell_the_level_if_no_ensemble_answers(cluster):
    broken = cluster.home / "broken.ini"
    broken.write_text("one ansible_python_interpreter=/no/python\n")
    assert CHOICE in play(cluster, "status", "-i", str(broken), status=2)


@OPEN
def test_the_command_of_status_repairs_the_cluster(cluster):
    cluster.run_command("two", "systemctl stop thermos.service")
    command = re.search(r"Run: .*ansible-playbook .*?(aurora\.cluster\.site .*)", play(cluster, "status", status=2))[1]
    done = cluster.machines.play(cluster.inventory, *shlex.split(command))
    assert done.returncode == 0, done.stdout[-3000:]
    play(cluster, "status")


@OPEN
def test_secure_needs_no_change_of_the_inventory(cluster):
    said = play(cluster, "backup", "aurora.cluster.secure")
    assert is_secured(cluster)
    assert "https://192.0.2.1:8443/scheduler" in said
    assert not has_changed(play(cluster, "site"))


def has_proxy(cluster):
    return "aurora-proxy" in cluster.run_command("one", "ls /etc/systemd/system")


@SECURED
def test_a_secured_cluster_is_deployed_without_the_new_protections(cluster):
    held = {"_common_holds": ["observer_login", "proxy", "reading"]}
    assert "need these secrets" in play(cluster, "site", "-e", json.dumps(held))
    assert not has_proxy(cluster)


@SECURED
@pytest.mark.parametrize(
    "command", ["status", "verify", "restart", "resize", "rotate", "devtools", "site --tags devtools"]
)
def test_other_playbooks_neither_add_nor_miss_them(cluster, command):
    said = play(cluster, *command.split())
    assert "8443" not in said + cluster.run_command("one", "cat /etc/aurora/clusters.json")
    assert ("until the next run of aurora.cluster.site" in said) == (command == "status")
    assert not has_proxy(cluster)
    assert "AURORA_READING" not in cluster.run_command("one", "cat /etc/default/aurora-scheduler-cluster")


@SECURED
def test_site_adds_them_once(cluster):
    planned, _play, verified = play(cluster, "plan", "aurora.cluster.verify").partition("Check the running cluster")
    assert "will get the proxy" in planned
    assert ("write them again" in verified, "8443" in verified) == (False, False)
    assert "write them again" in play(cluster, "status", "aurora.cluster.site")
    assert has_proxy(cluster)
    again = play(cluster, "site")
    assert not has_changed(again)
    assert "write them again" not in again
    assert "need these secrets" not in again


def list_clients_of_the_proxy(cluster):
    machines = ("one", "two", "three")
    return [name for name in machines if "8443" in cluster.run_command(name, "cat /etc/aurora/clusters.json")]


@THREE
def test_a_run_with_some_schedulers_adds_no_proxy(cluster):
    play(cluster, "site", "-e", json.dumps({"_common_holds": ["observer_login", "proxy", "reading"]}))
    play(cluster, "site", "--limit", "one")
    assert (has_proxy(cluster), list_clients_of_the_proxy(cluster)) == (False, [])


@THREE
def test_roles_point_clients_at_the_proxy_when_all_schedulers_have_it(cluster):
    playbook = cluster.home / "own.yml"
    for roles, clients in ((["devtools"], []), (["aurora_scheduler", "devtools"], ["three"])):
        own = {"hosts": "one,two,three", "serial": 1, "gather_facts": False}
        playbook.write_text(json.dumps([{**own, "roles": [f"aurora.cluster.{role}" for role in roles]}]))
        done = cluster.machines.play(cluster.inventory, playbook)
        assert done.returncode == 0, done.stdout[-3000:]
        assert list_clients_of_the_proxy(cluster) == clients
