# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._monitoring.monitored import (
    monitored_on,
    targets,
    without_agents,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_of_plays import hosts_to_verify
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.node_exporters import find_node_exporters
from ansible_collections.aurora.cluster.plugins.plugin_utils._ports.wanted import wanted_ports
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.machines import check_taken_ports
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from clusters import cluster


def urls(hosts, groups, tls=False):
    found = targets(groups, hosts, "devtools1", tls)
    return [group["labels"].get("__param_target", group["targets"][0]) for group in found]


def test_every_daemon_and_every_machine_is_a_target():
    assert urls(*cluster()) == [
        "telnet://zookeeper1:2181",
        "http://mesos-master1:5050/metrics/snapshot",
        "http://mesos-slave1:5051/metrics/snapshot",
        "http://mesos-slave1:1338/vars.json",
        "http://mesos-slave1:1338/j/usage",
        "http://aurora-scheduler1:8081/vars.json",
        "http://aurora-scheduler1:8081/api",
        *(f"{host}:9100" for host in ("zookeeper1", "mesos-master1", "mesos-slave1", "aurora-scheduler1", "devtools1")),
    ]


def test_targets_follow_the_inventory_s_ports_and_tls():
    hosts, groups = cluster()
    hosts["mesos-slave1"].update(
        mesos_slave_observer=False, mesos_slave_port=6000, cluster_monitoring_machine_port=9200
    )
    found = urls(hosts, groups, tls=True)
    assert "https://mesos-slave1:6000/metrics/snapshot" in found
    assert "mesos-slave1:9200" in found
    assert "http://aurora-scheduler1:8081/vars.json" in found  # Aurora speaks no TLS
    assert not [url for url in found if ":1338" in url]


@pytest.mark.parametrize(
    ("variables", "url"),
    [
        ({}, "https://aurora-scheduler1:8443/api"),
        ({"aurora_scheduler_tls_port": 9443}, "https://aurora-scheduler1:9443/api"),
        ({"aurora_scheduler_tls_port": 0}, "http://aurora-scheduler1:8081/api"),
        ({"_common_holds": ["proxy"]}, "http://aurora-scheduler1:8081/api"),
    ],
)
def test_jobs_are_read_through_the_proxy(variables, url):
    hosts, groups = cluster()
    hosts["aurora-scheduler1"].update(variables, aurora_cluster_security="tls")
    assert [found for found in urls(hosts, groups, tls=True) if found.endswith("/api")] == [url]


def test_a_balancer_with_certificates_is_asked_when_they_expire():
    hosts, groups = cluster(cluster_balancer=2)
    hosts["cluster-balancer2"]["cluster_balancer_certificates"] = {"*": "authority"}
    assert [url for url in urls(hosts, groups) if "certificate" in url] == ["http://cluster-balancer2:8190/certificate"]


def test_no_two_targets_share_their_labels():
    hosts, groups = cluster(mesos_slave=500)
    labels = [str(sorted(group["labels"].items())) for group in targets(groups, hosts, "devtools1", False)]
    assert len(labels) == 500 * 4 + 8
    assert len({*labels}) == len(labels)


@pytest.mark.parametrize(("members", "ports"), [(0, []), (1, [9100])])
def test_every_machine_of_a_monitored_cluster_needs_a_port(members, ports):
    hosts, groups = cluster(cluster_monitoring=members)
    defaults = {"cluster_monitoring_machine_port": 9100}
    assert [port for _variable, port, _unit in wanted_ports("mesos-slave1", hosts, groups, defaults)] == ports


def test_the_machine_with_the_monitoring_is_recognised():
    hosts, groups = cluster(mesos_slave=2)
    monitoring = {"aurora_cluster_devtools": {"units": ["cluster-prometheus.service"]}}
    agent = {"aurora_cluster_mesos_slave": {"units": ["mesos-agent.service"]}, "os": "x"}
    hosts["devtools1"]["_common_machine"] = {"ansible_facts": monitoring}
    hosts["mesos-slave2"]["_common_machine"] = {"ansible_facts": agent}
    hosts["mesos-slave2"]["ansible_facts"] = agent | monitoring  # from a fact cache
    assert monitored_on(hosts, groups) == ["devtools1"]


def test_monitoring_is_recognised_before_a_cluster_has_secrets():
    hosts, groups = cluster()
    hosts["devtools1"]["_common_machine"] = {"listening": [{"unit": "cluster-prometheus.service"}]}
    hosts["zookeeper1"]["_common_machine"] = {"listening": [{"unit": "cluster-exporter.service"}]}
    assert monitored_on(hosts, groups) == ["devtools1"]


def test_a_removed_agent_is_no_target():
    hosts, groups = cluster(mesos_slave=2)
    groups["mesos_slave"].append("zookeeper1")
    kept = without_agents(targets(groups, hosts, "devtools1", False), ["mesos-slave2", "zookeeper1"], groups)
    groups["mesos_slave"] = ["mesos-slave1"]
    groups["aurora_cluster"].remove("mesos-slave2")
    assert kept == targets(groups, hosts, "devtools1", False)


@pytest.mark.parametrize(
    ("command", "unit", "state"),
    [
        ("prometheus-node", "prometheus-node-exporter.service", None),
        ("node_exporter", "docker-1.scope", "theirs"),
        ("python3", "node-exporter.service", "theirs"),
        ("nginx", "nginx.service", "missing"),
    ],
)
def test_only_a_node_exporter_may_have_the_port(command, unit, state):
    hosts, groups = cluster(cluster_monitoring=1)
    listening = [{"port": 9100, "command": command, "unit": unit, "pid": 1}]
    hosts["zookeeper1"]["_common_machine"] = {"listening": listening, "our_packages": ["prometheus-node-exporter"]}
    found = find_node_exporters(hosts, groups, list(hosts))
    assert [name for name, machines in found.items() if machines] == ([state] if state else [])
    problems = Problems(hosts)
    check_taken_ports("zookeeper1", hosts, groups, {"cluster_monitoring_machine_port": 9100}, listening, problems)
    assert bool(problems.lines()) == (state == "missing")


def test_debians_node_exporter_is_the_users_unless_we_installed_it():
    hosts, groups = cluster(cluster_monitoring=1)
    listening = [{"port": 9100, "command": "prometheus-node", "unit": "prometheus-node-exporter.service", "pid": 1}]
    hosts["zookeeper1"]["_common_machine"] = {"listening": listening, "our_packages": ["zookeeper"]}
    assert find_node_exporters(hosts, groups, list(hosts)) == {"missing": [], "theirs": ["zookeeper1"]}


def test_the_units_are_checked_unless_the_run_changed_nothing():
    hosts, groups = cluster(cluster_monitoring=1)
    assert hosts_to_verify(hosts, groups, ["mesos_slave"]) == ["mesos-slave1"]
    assert sorted(hosts_to_verify(hosts, groups, ["cluster_monitoring"])) == sorted(hosts)
    hosts["zookeeper1"]["__aurora_cluster_locks"] = False
    assert hosts_to_verify(hosts, groups, ["mesos_slave"]) == []
