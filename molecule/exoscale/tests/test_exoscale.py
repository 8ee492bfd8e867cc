# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks Exoscale what it made, the inventory what it found, and the machines what runs on them."""

from __future__ import annotations

import json
import os
import subprocess
import time
import urllib.request
from pathlib import Path

import pytest
import testinfra
from exoscale.api.v2 import Client

SCENARIO = Path(__file__).parents[1]
ROOT = SCENARIO.parents[1]
DOUBLE = Path("/var/lib/aurora-cluster/mol-exoscale/double")
MACHINES = {
    "control": ["zookeeper", "mesos_master", "aurora_scheduler", "cluster_member"],
    "agent": ["mesos_slave", "devtools", "cluster_member"],
}
ENVIRONMENT = {**os.environ, "MOLECULE_PROJECT_DIRECTORY": str(ROOT)}


@pytest.fixture(scope="module")
def cloud():
    return Client("alice-key", "alice-secret", url="http://127.69.88.1:8080/ch-gva-2/v2")


def rows(cloud):
    return {row["name"]: row for row in cloud.list_instances()["instances"]}


def inventory(*arguments):
    command = ["ansible-inventory", "--inventory", SCENARIO / "inventory", *arguments]
    return json.loads(
        subprocess.run(command, cwd=ROOT, env=ENVIRONMENT, check=True, capture_output=True, text=True).stdout
    )


def get(url):
    with urllib.request.urlopen(url, timeout=10) as answer:
        return json.load(answer)


def test_exoscale_has_what_was_asked_for(cloud):
    found = rows(cloud)
    assert found.keys() == MACHINES.keys()
    for name, groups in MACHINES.items():
        assert found[name]["labels"] == {"aurora_cluster": "mol-exoscale", "aurora_role": "+".join(groups)}
        assert found[name]["state"] == "running"


def test_the_security_group_is_closed_to_the_world(cloud):
    (group,) = [row for row in cloud.list_security_groups()["security-groups"] if row["name"] != "default"]
    outside = {(rule["start-port"], rule["end-port"], rule["network"]) for rule in group["rules"] if "network" in rule}
    assert outside == {(port, port, "10.0.0.0/8") for port in (22, 5050, 5051, 8081, 8443, 1338)}
    inside = {(rule["protocol"], rule["security-group"]["id"]) for rule in group["rules"] if "network" not in rule}
    assert inside == {(protocol, group["id"]) for protocol in ("tcp", "udp", "icmp")}


def test_the_machines_are_kept_apart_and_share_a_private_network(cloud):
    ids = {row["id"] for row in rows(cloud).values()}
    (group,) = cloud.list_anti_affinity_groups()["anti-affinity-groups"]
    assert {row["id"] for row in cloud.get_anti_affinity_group(id=group["id"])["instances"]} == ids
    networks = {row["name"]: row for row in cloud.list_private_networks()["private-networks"]}
    leases = cloud.get_private_network(id=networks["backend"]["id"])["leases"]
    assert {lease["instance-id"] for lease in leases} == ids


def test_the_inventory_is_what_exoscale_has(cloud):
    listed = inventory("--list")
    for name, groups in MACHINES.items():
        host = inventory("--host", name)
        assert host["ansible_host"] == rows(cloud)[name]["public-ip"]
        assert host["exoscale_nics"][1]["network"] == "backend"
        for group in groups:
            assert name in listed[group]["hosts"]


@pytest.mark.parametrize("name", MACHINES)
def test_a_machine_lets_in_the_registered_key_as_the_templates_user(cloud, name):
    options = f"-o UserKnownHostsFile={DOUBLE}/known_hosts -o StrictHostKeyChecking=yes"
    user = inventory("--host", name)["ansible_user"]
    assert user == "debian"
    way = f"ssh://{user}@{rows(cloud)[name]['public-ip']}"
    machine = testinfra.get_host(way, ssh_identity_file=f"{DOUBLE}/ssh_key", ssh_extra_args=options)
    assert machine.check_output("hostname") == name
    keys = machine.check_output("cat /root/.ssh/authorized_keys /etc/ssh/cluster_authorized_keys")
    assert keys.strip() == (DOUBLE / "ssh_key.pub").read_text().strip()


def test_the_job_runs(cloud):
    control = rows(cloud)["control"]["public-ip"]
    assert get(f"http://{control}:8081/vars.json")["framework_registered"] == 1
    frameworks = get(f"http://{control}:5050/state")["frameworks"]
    assert [task["state"] for one in frameworks for task in one["tasks"]] == ["TASK_RUNNING"]


def test_a_machine_that_was_stopped_is_started_again(cloud):
    agent = rows(cloud)["agent"]
    cloud.wait(cloud.stop_instance(id=agent["id"])["id"], max_wait_time=60)
    command = ["ansible-playbook", "--inventory", SCENARIO / "inventory", ROOT / "playbooks/provision.yml"]
    done = subprocess.run(command, cwd=ROOT, env=ENVIRONMENT, check=False, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    assert (rows(cloud)["agent"]["state"], rows(cloud)["agent"]["id"]) == ("running", agent["id"])
    # It is the same machine, with its disk, and its agent registers again.
    control = rows(cloud)["control"]["public-ip"]
    deadline = time.monotonic() + 60
    while not [row for row in get(f"http://{control}:5050/slaves")["slaves"] if row["active"]]:
        assert time.monotonic() < deadline, "the agent did not come back"
        time.sleep(1)
