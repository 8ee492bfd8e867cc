# SPDX-License-Identifier: GPL-3.0-or-later
"""The samples of 1.5.0 for the clouds, against their doubles. These listen in the network of the simulated machines, which has no way out."""

from __future__ import annotations

import dataclasses
import json

import pytest
from doubles import cloudstack, exoscale
from doubles.cloudstack import wishes as cloudstack_wishes
from doubles.exoscale import wishes as exoscale_wishes
from layouts.sample_project import Project
from released_samples import load_sample, read_sample

# The double has other names for its zones.
ZONE = {"zone: zone1": "zone: basic"}
PYTHON = {"ansible_python_interpreter": "{{ ansible_playbook_python }}"}
POOL = {"type": "instance-pool", "id": "00000000-0000-4000-8000-000000000000"}
SIX = {
    "zookeeper": ["zookeeper1"],
    "mesos_master": ["mesos-master"],
    "mesos_slave": ["mesos-slave1", "mesos-slave2"],
    "aurora_scheduler": ["aurora-scheduler"],
    "devtools": ["devtools1"],
}


@pytest.fixture
def project(empty_network):
    project = Project(machine=1)
    project.write(".ssh/id_ed25519.pub", cloudstack_wishes.PUBLIC_KEY)
    yield project
    project.machines.remove()


@pytest.fixture
def at_cloudstack(project):
    with cloudstack.Double() as double:
        double.cloud.may_expunge = True
        project.environment |= double.environment() | {"CLOUDSTACK_POLL_INTERVAL": "0.05"}
        yield double


@pytest.fixture
def at_exoscale(project):
    with exoscale.Double() as double:
        project.environment |= double.environment() | {"EXOSCALE_API_POLL_INTERVAL": "0.05"}
        yield double
    assert double.server.violations == []


def list_inventory(project, source):
    """Return the hosts of each group, and the variables of each host."""
    project.environment["ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED"] = "true"
    found = json.loads(project.run("ansible-inventory", "-i", source, "--list", "--export"), object_hook=unwrap)
    hosts = found.pop("_meta")["hostvars"]
    return {name: sorted(group.get("hosts", [])) for name, group in found.items()}, hosts


def unwrap(value):
    return value.get("__ansible_unsafe", value)


def list_example(project, cloud, number, changes=None):
    """Return the inventory of one of the documents in the plugin's examples."""
    examples = read_sample(f"plugins/inventory/{cloud}.yml", changes).split("\n---\n")[1:]
    project.write(f"example/{cloud}.yml", examples[number])
    return list_inventory(project, f"example/{cloud}.yml")


def run_task(project, task):
    [result] = project.run_tasks("localhost,", [task], hosts="localhost", connection="local", vars=PYTHON)
    assert result["changed"]


@pytest.mark.beyond_core
def test_the_module_cloudstack_instances(project, at_cloudstack):
    create, remove_one, remove_all = load_sample("plugins/modules/cloudstack_instances.yml", ZONE)

    def list_names():
        return [cloudstack_wishes.names(at_cloudstack, kind) for kind in ("machine", "keypair", "securitygroup")]

    empty = list_names()
    run_task(project, create)
    assert list_names() == [["mesos-master", "mesos-slave1"], ["blue"], ["blue", *empty[2]]]
    assert at_cloudstack.machine("mesos-slave1")["serviceofferingname"] == "Large"
    rules = at_cloudstack.cloud.by_name("securitygroup", "blue")["ingressrule"]
    assert {int(rule["startport"]) for rule in rules if rule.get("cidr") == "203.0.113.0/24"} == {22, 5050, 8081}
    run_task(project, remove_one)
    assert list_names()[0] == ["mesos-master"]
    run_task(project, remove_all)
    assert list_names() == empty


@pytest.mark.beyond_core
def test_the_module_exoscale_instances(project, at_exoscale):
    create, remove_one, remove_all = load_sample("plugins/modules/exoscale_instances.yml")

    def list_names():
        kinds = ("instance", "ssh-key", "security-group", "anti-affinity-group")
        return [exoscale_wishes.names(at_exoscale, kind) for kind in kinds]

    run_task(project, create)
    assert list_names()[:3] == [["master1", "master2", "master3"], ["blue"], ["blue", "default"]]
    assert [len(at_exoscale.instance(name)["anti-affinity-groups"]) for name in list_names()[0]] == [1, 1, 1]
    run_task(project, remove_one)
    assert list_names()[0] == ["master1", "master2"]
    run_task(project, remove_all)
    assert list_names() == [[], [], ["default"], []]


def test_the_inventory_plugin_cloudstack(project, at_cloudstack):
    double, cloud = at_cloudstack, at_cloudstack.cloud
    cloud.by_name("network", "storage")["name"] = "backend"
    cloud.by_name("project", "green")["name"] = "Data Science"
    cloud.users["alice-key"] = dataclasses.replace(cloud.users["alice-key"], projects=("Data Science",))
    double.add_machine("big", offering="Large", memory=16384, tags={"cluster": "blue", "fqdn": "big.example.org"})
    double.add_machine("stopped", state="Stopped", tags={"cluster": "blue"})
    small = double.add_machine("small", zone="advanced", network="backend", tags={"aurora_cluster": "aurora"})

    assert list_example(project, "cloudstack", 0)[1].keys() == {"big", "small"}

    project.write(".cloudstack.ini", "[production]\nkey = alice-key\nsecret = alice-secret\n")
    endpoint = {"https://cloud.example.org/client/api": double.endpoint}
    assert list_example(project, "cloudstack", 1, endpoint)[1].keys() == {"big", "stopped"}

    settings = {f"instances_cloudstack_{name}": value for name, value in double.options().items()}
    project.write("example/group_vars/all.yml", json.dumps(settings | {"instances_cloudstack_cluster": "aurora"}))
    assert list_example(project, "cloudstack", 2)[1].keys() == {"small"}

    assert list_example(project, "cloudstack", 3)[1]["small"]["cluster_address"] == small["nic"][0]["ipaddress"]

    groups, hosts = list_example(project, "cloudstack", 4)
    assert {name: host["ansible_user"] for name, host in hosts.items()} == {"big.example.org": "debian"}
    assert groups["big"] == groups["zone_basic"] == ["big.example.org"]
    cloud.rows["machine"].clear()
    assert list_example(project, "cloudstack", 4) == (groups, hosts), "the answer is not cached"


def test_the_inventory_plugin_exoscale(project, at_exoscale):
    double = at_exoscale
    double.add_instance("blue1", network="backend", labels={"aurora_cluster": "blue"})
    double.add_instance("stopped", state="stopped", labels={"aurora_cluster": "blue"})
    double.add_instance("far", zone="de-fra-1", labels={"aurora_cluster": "blue"})
    double.add_instance("pooled", labels={"aurora_cluster": "aurora"}, manager=POOL)

    assert list_example(project, "exoscale", 0)[1].keys() == {"blue1", "far", "pooled"}
    assert list_example(project, "exoscale", 1)[1].keys() == {"blue1", "stopped"}

    settings = {f"instances_exoscale_{name}": value for name, value in double.options().items()}
    project.write("example/group_vars/all.yml", json.dumps(settings | {"instances_exoscale_cluster": "aurora"}))
    assert list_example(project, "exoscale", 2)[1].keys() == {"pooled"}

    groups, hosts = list_example(project, "exoscale", 3)
    assert "pooled" not in hosts
    assert (hosts["blue1"]["ansible_user"], hosts["blue1"]["cluster_address"]) == ("ops", "10.42.0.10")
    assert groups["zone_ch_gva_2"] == ["blue1"]


@pytest.mark.beyond_core
@pytest.mark.parametrize(
    ("cloud", "changes", "wishes"),
    [("cloudstack", ZONE, cloudstack_wishes), ("exoscale", {}, exoscale_wishes)],
    ids=["cloudstack", "exoscale"],
)
def test_the_inventory_of_a_cloud_gets_its_machines_and_loses_them(project, request, cloud, changes, wishes):
    double, inventory = request.getfixturevalue(f"at_{cloud}"), f"inventory/{cloud}"
    settings = f"{inventory}/group_vars/all/cloud.yml"
    project.write(settings, read_sample(settings, changes | {"_cidrs: []": "_cidrs: [203.0.113.7/32]"}))
    # The double's machines do not boot, so the play that waits for them is left out.
    role = {"hosts": "localhost", "gather_facts": False, "roles": [f"aurora.cluster.instances_{cloud}"]}
    project.write("create.yml", json.dumps([role]))
    project.play(inventory, "create.yml")
    assert wishes.names(double) == sorted(name for names in SIX.values() for name in names)
    groups, _hosts = list_inventory(project, inventory)
    assert {group: groups[group] for group in SIX} == SIX
    project.play(inventory, "aurora.cluster.destroy", "-e", f"instances_{cloud}_confirm=aurora")
    assert wishes.names(double) == []
