# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventories and playbooks of the releases' pages deploy what these pages say."""

from __future__ import annotations

import json
import re

import pytest
import yaml
from layouts.sample_project import Project
from released_samples import RELEASED, load_sample

SITE = "aurora.cluster.site"
MASTERS = {"zookeeper", "zookeeper-tls", "mesos-master", "aurora-scheduler"}
AGENT = {"mesos-agent", "thermos"}
PROXY, BALANCER = "aurora-proxy", "cluster-balancer"
# An inventory that joins other servers must name their level, and use their secrets.
JOINING = json.dumps(
    {"aurora_cluster_security": "tls", "aurora_cluster_secrets_directory": "{{ inventory_dir }}/.secrets"}
)
NODES = {"node1": 11, "node2": 12, "node3": 13}
# The pages leave these to the reader.
PACKAGES = json.dumps({"aurora_cluster_packages": {"directory": "{{ inventory_dir }}/packages"}})


@pytest.fixture
def make_project(empty_network, request):
    def make(**numbers):
        project = Project(**numbers)
        request.addfinalizer(project.machines.remove)
        return project

    return make


def count_changes(said):
    return {host: int(count) for host, count in re.findall(r"(?m)^(\S+) +: ok=\d+ +changed=(\d+)", said)}


def read_setting(project, machine, name):
    """Return the values that Mesos' daemons on a machine have for a variable."""
    found = project.run_command(machine, f"grep -rh '^{name}=' /etc/default /etc/mesos* 2>/dev/null || true")
    return {line.partition("=")[2].strip("\"'") for line in found.splitlines()}


def list_servers(project, machine):
    settings = project.run_command(machine, "find /etc -name zoo.cfg -exec cat {} +")
    return dict(re.findall(r"(?m)^server\.(\d+)=([^:]+):", settings))


def test_the_inventory_and_the_settings_of_the_readme(make_project):
    project = make_project(node1=11, node2=12)
    project.add_packages("readme/packages")
    del project.environment["ANSIBLE_CONFIG"], project.environment["ANSIBLE_STDOUT_CALLBACK"]
    said = project.run("ansible-playbook", SITE, directory="readme")
    assert project.list_daemons() == {"node1": {*MASTERS, *AGENT, PROXY, BALANCER}, "node2": AGENT}
    assert "https://192.0.2.11:8443/" in said
    assert "TASK [" not in said, "the callback is not the brief one"
    assert project.run_command("node1", "dpkg-query -Wf '${Version}' aurora-scheduler") == "0.25.0"
    assert "www-data/prod/hello_web" in project.run_command("node1", "grep -rh hello_web /etc/cluster-balancer")
    assert read_setting(project, "node2", "LIBPROCESS_SSL_ENABLED") == {"true"}
    assert re.search(r"(?m)^192\.0\.2\.11\s+node1$", project.run_command("node2", "cat /etc/hosts"))


@pytest.mark.beyond_core
def test_the_play_of_plain_roles_and_then_the_imported_playbook(make_project):
    project = make_project(**NODES)
    project.add_packages("inventories/packages")
    project.play("inventories/nodes.yml", "playbooks/plain_roles.yml")
    assert project.list_daemons() == dict.fromkeys(NODES, MASTERS | AGENT | {PROXY})
    for node in NODES:
        assert list_servers(project, node) == {"1": "node1", "2": "node2", "3": "node3"}
        assert read_setting(project, node, "MESOS_QUORUM") == {"2"}
        assert "node1" in project.run_command(node, "cat /etc/aurora/clusters.json")

    # The page no longer has the line on security.
    inventory = project.home / "inventories/nodes.yml"
    project.write("inventories/plain.yml", inventory.read_text().replace("    aurora_cluster_security: tls\n", ""))
    assert not any(count_changes(project.play("inventories/plain.yml", "playbooks/plain_roles.yml")).values())

    project.run_command("node2", "systemctl stop thermos")
    said = project.play("inventories/nodes.yml", "playbooks/import.yml")
    assert project.list_daemons() == dict.fromkeys(NODES, MASTERS | AGENT | {PROXY})
    assert [host for host, count in count_changes(said).items() if count] == ["node2"]


@pytest.mark.beyond_core
def test_the_plays_of_the_roles_one_after_the_other(make_project):
    """With the routes of docs/services.md. Then the agent is drained as in docs/operations/agents.md."""
    project = make_project(node1=11)
    project.add_packages("inventories/packages")
    groups = ("mesos_master", "mesos_slave", "aurora_scheduler", "devtools", "cluster_monitoring", "rack_a")
    children = {group: {"hosts": {"node1": None}} for group in groups}
    project.write("inventories/more.json", json.dumps({"aurora_cluster": {"children": children}}))
    more = ["-i", "inventories/balancer.yml", "-i", "inventories/more.json", "-e", PACKAGES]
    running = set()
    for role, daemons in {
        "zookeeper": {"zookeeper", "zookeeper-tls"},
        "mesos_master": {"mesos-master"},
        "mesos_slave": AGENT,
        "aurora_scheduler": {"aurora-scheduler", PROXY},
        "devtools": set(),
        "cluster_balancer": {BALANCER},
        "cluster_monitoring": {"cluster-prometheus", "cluster-exporter"},
    }.items():
        project.play("inventories/only_zookeeper.yml", *more, f"roles/{role}.yml")
        running |= daemons
        assert project.list_daemons() == {"node1": running}, role
    assert "node1" in project.run_command("node1", "cat /etc/aurora/clusters.json")
    routes = project.run_command("node1", "grep -rh www-data /etc/cluster-balancer")
    assert {*re.findall(r"www-data/prod/(\w+)", routes)} == {"shop", "api", "hello_web"}

    # A simulated machine cannot reboot. In that place, it notes whether the scheduler has closed it to tasks.
    note = "ansible.builtin.shell: ls /run/layouts/cluster >/root/at-reboot"
    project.write("drain.yml", yaml.safe_dump(load_sample("playbooks/drain.yml", {"ansible.builtin.reboot:": note})))
    project.play("inventories/only_zookeeper.yml", *more, "drain.yml")
    assert "closed=node1" in project.run_command("node1", "cat /root/at-reboot").split()
    assert not re.search("closed=|drained=", project.run_command("node1", "ls /run/layouts/cluster"))


@pytest.mark.beyond_core
def test_the_local_balancers(make_project):
    project = make_project(**NODES)
    project.add_packages("inventories/packages")
    project.play("inventories/nodes.yml", "-i", RELEASED / "2.0.0/inventories/local_balancers.yml", SITE)
    assert project.list_daemons() == dict.fromkeys(NODES, MASTERS | AGENT | {PROXY, BALANCER})
    listening = {}
    for node in NODES:
        settings = project.run_command(node, "cat /etc/cluster-balancer/haproxy.cfg")
        listening[node] = {*re.findall(r"(?m)^ +bind (\S+:\d+)", settings)}
    assert listening == {
        "node1": {"127.0.0.100:6379", "192.0.2.11:8190", "192.0.2.11:6379", "0.0.0.0:80"},
        "node2": {"127.0.0.100:6379", "192.0.2.12:8190"},
        "node3": {"127.0.0.100:6379", "192.0.2.13:8190"},
    }


@pytest.mark.beyond_core
def test_the_partial_clusters_build_on_each_other(make_project):
    project = make_project(node1=11, node2=12)
    project.add_packages("inventories/packages")
    project.play("inventories/only_zookeeper.yml", SITE)
    assert project.list_daemons() == {"node1": {"zookeeper"}, "node2": set()}
    project.play("inventories/only_mesos.yml", SITE, "-e", PACKAGES, "-e", JOINING)
    assert project.list_daemons() == {"node1": {"zookeeper"}, "node2": {"mesos-master", "mesos-agent"}}
    assert "@192.0.2.11:2181/mesos" in project.run_command("node2", "cat /etc/aurora-cluster/mesos-master-zk")
    project.play("inventories/only_agents.yml", SITE, "-e", PACKAGES, "-e", JOINING)
    assert project.list_daemons()["node1"] == {"zookeeper", "mesos-agent"}
    assert read_setting(project, "node1", "MESOS_MASTER") == {"zk://192.0.2.11:2181/mesos"}


@pytest.mark.beyond_core
def test_zookeeper_for_kafka(make_project):
    project = make_project(**NODES)
    project.play("inventories/kafka.ini", "roles/zookeeper.yml")
    assert project.list_daemons() == {node: {"zookeeper"} for node in NODES}
    assert list_servers(project, "node3") == {"1": "node1", "2": "node2", "3": "node3"}
    assert [project.run_command(node, "cat /var/lib/zookeeper/myid").strip() for node in NODES] == ["1", "2", "3"]


@pytest.mark.beyond_core
def test_the_production_inventory(make_project):
    project = make_project(control1=11, control2=12, control3=13, worker1=21, worker2=22)
    project.add_packages("inventory/packages")
    project.play("inventory/production", SITE)
    assert project.list_daemons() == {
        "control1": {*MASTERS, PROXY},
        "control2": {*MASTERS, PROXY, BALANCER},
        "control3": {*MASTERS, PROXY, BALANCER},
        "worker1": AGENT,
        "worker2": AGENT,
    }
    assert list_servers(project, "control1") == {"1": "control1", "2": "control2", "3": "control3"}
    assert project.run_command("control2", "grep -rlF -e -Xmx512m /etc/default /etc/zookeeper /etc/systemd || true")
    [cluster] = json.loads(project.run_command("control1", "cat /etc/aurora/clusters.json"))
    assert cluster["name"] == "production"
    assert (project.home / "inventory/production/.secrets/ca.crt").exists()


SIX = {
    "zookeeper1": {"zookeeper", "zookeeper-tls"},
    "mesos-master": {"mesos-master"},
    "mesos-slave1": AGENT,
    "mesos-slave2": AGENT,
    "aurora-scheduler": {"aurora-scheduler", PROXY},
    "devtools1": {BALANCER},
}


@pytest.mark.beyond_core
@pytest.mark.parametrize(
    ("name", "daemons", "agent", "memory"),
    [("local", SIX, "mesos-slave1", 768), ("one", {"one": {*MASTERS, *AGENT, PROXY}}, "one", 512)],
    ids=["local", "one"],
)
def test_the_inventories_for_this_computer(make_project, name, daemons, agent, memory):
    """The simulated machines replace the containers of `provision`."""
    project = make_project(**{machine: number for number, machine in enumerate(daemons, start=2)})
    project.add_packages(".cache/packages")
    place = {"instances_local_subnet": "192.0.2", "instances_local_directory": str(project.home / "machines")}
    project.play(f"inventory/{name}.yml", SITE, "-e", json.dumps(place))
    assert project.list_daemons() == daemons
    [resources] = read_setting(project, agent, "MESOS_RESOURCES")
    assert f"mem:{memory}" in resources
