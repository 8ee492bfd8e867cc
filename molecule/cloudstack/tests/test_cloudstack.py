# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the cloud what it deployed, the inventory what it found, and the machines what runs on them."""

from __future__ import annotations

import functools
import json
import os
import socket
import subprocess
import time
import urllib.request
from pathlib import Path

import pytest
import testinfra
from cs import CloudStack, CloudStackApiException

SCENARIO = Path(__file__).parents[1]
ROOT = SCENARIO.parents[1]
DOUBLE = Path("/var/lib/aurora-cluster/mol-cloudstack/double")
ENDPOINT = "http://127.83.67.1:8080/client/api"
MACHINES = {
    "control": ["zookeeper", "mesos_master"],
    "agent": ["mesos_slave"],
    "scheduler": ["aurora_scheduler", "devtools"],
}
ENVIRONMENT = {**os.environ, "MOLECULE_PROJECT_DIRECTORY": str(ROOT)}


@pytest.fixture(scope="module")
def cloud():
    return CloudStack(ENDPOINT, "alice-key", "alice-secret", poll_interval=0.2)


@pytest.fixture
def unlimited():
    """The disks of destroyed machines count against the limit of create.yml."""
    CloudStack(ENDPOINT, "admin-key", "admin-secret").updateResourceLimit(account="alice", resourcetype=2, max=-1)


def rows(cloud):
    return {row["name"]: row for row in cloud.listVirtualMachines(fetch_list=True)}


@functools.cache
def inventory(*arguments):
    """The inventory of the first machines. Each reading starts Ansible."""
    command = ["ansible-inventory", "--inventory", SCENARIO / "inventory", *arguments]
    return subprocess.run(command, cwd=ROOT, env=ENVIRONMENT, check=True, capture_output=True, text=True).stdout


def play(playbook, *arguments):
    command = ["ansible-playbook", "--inventory", SCENARIO / "inventory", f"aurora.cluster.{playbook}", *arguments]
    done = subprocess.run(command, cwd=ROOT, env=ENVIRONMENT, check=False, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return " ".join((done.stdout + done.stderr).split())


def forwarded_ports(cloud):
    return {rule["virtualmachinename"]: rule["publicport"] for rule in cloud.listPortForwardingRules(fetch_list=True)}


def ssh(name):
    options = f"-o UserKnownHostsFile={DOUBLE}/known_hosts -o StrictHostKeyChecking=yes"
    host = json.loads(inventory("--host", name))
    way = f"{host['ansible_host']}:{host['ansible_port']}"
    return testinfra.get_host(f"ssh://root@{way}", ssh_identity_file=f"{DOUBLE}/ssh_key", ssh_extra_args=options)


def get(url):
    with urllib.request.urlopen(url, timeout=60) as answer:
        return json.load(answer)


def test_the_cloud_has_what_was_asked_for(cloud):
    found = rows(cloud)
    assert found.keys() == MACHINES.keys()
    for name, groups in MACHINES.items():
        tags = {tag["key"]: tag["value"] for tag in found[name]["tags"]}
        assert tags == {"aurora_cluster": "mol-cloudstack", "aurora_role": ",".join(groups)}
        assert found[name]["state"] == "Running"


def test_the_failed_attempts_have_used_no_volume_and_had_none_to_spare(cloud):
    assert sorted(disk["vmname"] for disk in cloud.listVolumes(fetch_list=True)) == sorted(MACHINES)
    agent = rows(cloud)["agent"]
    assert agent["serviceofferingname"] == "Medium"
    same = {field: agent[field] for field in ("zoneid", "templateid", "serviceofferingid")}
    with pytest.raises(CloudStackApiException, match="resource limit"):
        cloud.deployVirtualMachine(name="fourth", networkids=agent["nic"][0]["networkid"], **same)


def banner(source, way):
    """What a machine says to a computer of this address that connects, nothing where nobody lets it in."""
    with socket.create_connection(way, timeout=10, source_address=(source, 0)) as connection:
        try:
            return connection.recv(100)
        except ConnectionResetError:
            return b""


def test_the_way_in_is_closed_to_all_but_the_admins(cloud):
    (address,) = cloud.listPublicIpAddresses(fetch_list=True)
    assert {tag["key"]: tag["value"] for tag in address["tags"]} == {"aurora_cluster": "mol-cloudstack"}
    rules = cloud.listFirewallRules(fetch_list=True)
    assert {(rule["startport"], rule["endport"], rule["cidrlist"]) for rule in rules} == {
        (port, port, "127.0.0.1/32") for port in (2201, 2202, 2203)
    }
    for port in (2201, 2202, 2203):
        assert banner("127.0.0.1", (address["ipaddress"], port)).startswith(b"SSH-2.0")
        assert banner("127.0.0.9", (address["ipaddress"], port)) == b""


def test_the_network_lets_machines_out(cloud):
    (rule,) = cloud.listEgressFirewallRules(fetch_list=True)
    assert rule["protocol"] == "all"


def test_the_inventory_is_what_the_cloud_has(cloud):
    listed = json.loads(inventory("--list"))
    assert sorted(listed["cloudstack"]["hosts"]) == sorted(MACHINES)
    for name, groups in MACHINES.items():
        host = json.loads(inventory("--host", name))
        assert host["cluster_address"] == rows(cloud)[name]["nic"][0]["ipaddress"]
        forwards = cloud.listPortForwardingRules(fetch_list=True)
        [forward] = [rule for rule in forwards if rule["virtualmachinename"] == name]
        assert (host["ansible_host"], str(host["ansible_port"])) == (forward["ipaddress"], forward["publicport"])
        for group in groups:
            assert name in listed[group]["hosts"]


@pytest.mark.parametrize("name", MACHINES)
def test_a_machine_has_its_address_and_lets_in_the_registered_key_alone(cloud, name):
    address = rows(cloud)[name]["nic"][0]["ipaddress"]
    machine = ssh(name)
    assert f" {address}/24 " in machine.check_output("ip -oneline address show dev host0")
    assert machine.check_output("hostname") == name
    keys = machine.check_output("cat /root/.ssh/authorized_keys /etc/ssh/cluster_authorized_keys")
    assert keys.strip() == (DOUBLE / "ssh_key.pub").read_text().strip()


def test_the_job_runs(cloud):
    scheduler = rows(cloud)["scheduler"]["nic"][0]["ipaddress"]
    control = rows(cloud)["control"]["nic"][0]["ipaddress"]
    assert get(f"http://{scheduler}:8081/vars.json")["framework_registered"] == 1
    frameworks = get(f"http://{control}:5050/state")["frameworks"]
    states = [task["state"] for framework in frameworks for task in framework["tasks"]]
    assert states == ["TASK_RUNNING"]


def test_a_machine_that_was_stopped_is_started_again(cloud):
    agent = rows(cloud)["agent"]
    cloud.stopVirtualMachine(id=agent["id"], fetch_result=True)
    assert rows(cloud)["agent"]["state"] == "Stopped"
    play("provision")
    assert rows(cloud)["agent"]["state"] == "Running"
    assert rows(cloud)["agent"]["id"] == agent["id"]
    # It is the same machine, with its disk, and its agent registers again.
    control = rows(cloud)["control"]["nic"][0]["ipaddress"]
    deadline = time.monotonic() + 60
    while not [row for row in get(f"http://{control}:5050/slaves")["slaves"] if row["active"]]:
        assert time.monotonic() < deadline, "the agent did not come back"
        time.sleep(1)


@pytest.mark.usefixtures("unlimited")
def test_a_new_agent_takes_the_place_and_the_port_of_the_old_one(cloud):
    ports = forwarded_ports(cloud)
    ports["agent2"] = ports.pop("agent")
    play("provision", "-e", "agent_name=agent2", "-e", "instances_cloudstack_purge=true")
    assert forwarded_ports(cloud) == ports
    assert rows(cloud).keys() == ports.keys()
    play("site", "--limit", "agent2")
    control = rows(cloud)["control"]["nic"][0]["ipaddress"]
    assert "agent2" in [row["hostname"] for row in get(f"http://{control}:5050/slaves")["slaves"] if row["active"]]


@pytest.mark.usefixtures("unlimited")
def test_the_machines_are_destroyed_and_created_again_at_once(cloud):
    said = play("destroy", "-e", "instances_cloudstack_confirm=mol-cloudstack")
    assert (rows(cloud), forwarded_ports(cloud), cloud.listInstanceGroups(fetch_list=True)) == ({}, {}, [])
    # Nothing was expunged: three machines and the replaced one.
    disks = [disk["name"] for disk in cloud.listVolumes(fetch_list=True)]
    assert len(disks) == 4
    assert [disk for disk in disks if disk not in said] == []
    play("provision")
    assert {name: row["state"] for name, row in rows(cloud).items()} == dict.fromkeys(MACHINES, "Running")
    assert forwarded_ports(cloud) == {"control": "2201", "agent": "2202", "scheduler": "2203"}


def test_the_cluster_of_the_other_project_was_never_touched():
    def read_project(file):
        kinds = json.loads((DOUBLE / file).read_text())["rows"]
        return [row for kind in sorted(kinds) for row in kinds[kind] if row.get("project") == "green"]

    before = read_project("state-before.json")
    assert [row["name"] for row in before if row.get("state") == "Running"] == ["control", "agent"]
    assert read_project("state.json") == before
