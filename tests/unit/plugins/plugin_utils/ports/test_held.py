# SPDX-License-Identifier: GPL-3.0-or-later
"""Which ports an agent holds, from the roles' own descriptions."""

from __future__ import annotations

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.component_action import ComponentAction
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import RoleVariables

EVERYWHERE = "0.0.0.0"
ROUTES = {
    "private": {"job": "shop/prod/redis", "protocol": "tcp", "listen": 6379},
    "public": {"job": "shop/prod/sql", "protocol": "tcp", "listen": 5432, "networks": ["203.0.113.0/24"]},
}


def list_held(role, settings, names="a"):
    hostvars = {}
    for number, name in enumerate(names, 1):
        own = {"inventory_hostname": name, "ansible_host": f"192.0.2.{number}", "zookeeper_id": number}
        hostvars[name] = {**own, "aurora_cluster_security": "none", **settings}
    groups = {name: list(names) for name in ("aurora_cluster", *COMPONENTS)}
    machine = {"cgroup_controllers": [], "system": {"id": "debian", "version": "12"}}
    shared = {"groups": groups, "group_names": list(groups), "hostvars": hostvars, "_common_machine": machine}
    variables = RoleVariables(role, {**hostvars["a"], **shared, "ansible_facts": {}}, Templar(DataLoader()))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(RoleVariables, "lookup", lambda *_arguments, **_options: "")  # the other files do not matter
        files = ComponentAction.read_description(None, variables, role)["about"]["files"]
    return [int(line.split()[1]) for line in files[f"/etc/aurora-cluster/{role}.ports"]["content"].splitlines()]


@pytest.mark.parametrize(
    ("role", "settings", "ports"),
    [
        ("zookeeper", {"zookeeper_client_port": "2182"}, [2182]),
        ("zookeeper", {"zookeeper_options": {"clientPortAddress": "::"}}, []),
        ("zookeeper", {"zookeeper_options": {"clientPortAddress": ""}}, []),
        ("zookeeper", {"zookeeper_options": {"admin.serverPort": 8080}}, [2181]),
        ("zookeeper", {"zookeeper_options": {"admin.serverPort": 8080, "admin.serverAddress": "a"}}, [2181, 8080]),
        ("mesos_master", {}, [5050]),
        ("mesos_master", {"mesos_master_options": {"ip": "192.0.2.9", "ip_discovery_command": ""}}, [5050]),
        ("mesos_master", {"mesos_master_options": {"ip": EVERYWHERE, "ip_discovery_command": ""}}, []),
        ("mesos_master", {"mesos_master_options": {"ip_discovery_command": ""}}, []),
        ("mesos_master", {"mesos_master_options": {"ip_discovery_command": "my-address"}}, []),
        ("mesos_slave", {}, [5051, 1338]),
        ("mesos_slave", {"mesos_slave_observer": False}, [5051]),
        ("mesos_slave", {"mesos_slave_observer_options": {"ip": EVERYWHERE}}, [5051]),
        ("aurora_scheduler", {}, [8081]),
        ("aurora_scheduler", {"aurora_scheduler_options": {"ip": EVERYWHERE}}, []),
        ("aurora_scheduler", {"aurora_scheduler_release": "0.25.0"}, [8081, 8083]),
        ("cluster_balancer", {"cluster_balancer_routes": ROUTES}, [8190, 6379]),
        ("cluster_balancer", {"cluster_balancer_addresses": ["192.0.2.1"]}, [8190, 80]),
        ("cluster_monitoring", {}, [9090, 9106]),
    ],
)
def test_only_ports_in_use_at_one_address_are_held(role, settings, ports):
    assert list_held(role, settings) == ports


def test_the_ports_of_an_ensemble_are_held():
    assert list_held("zookeeper", {}, "abc") == [2181, 2888, 3888]
    assert list_held("zookeeper", {"zookeeper_options": {"quorumListenOnAllIPs": "true"}}, "abc") == [2181]
