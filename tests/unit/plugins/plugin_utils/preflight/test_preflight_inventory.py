# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import inventory as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from clusters import cluster

DEFAULTS = {"mesos_master_port": 5050, "mesos_slave_port": 5051, "zookeeper_client_port": 2181}


def problems_of(hosts, groups):
    problems = Problems(hosts)
    preflight.check_inventory(hosts, groups, DEFAULTS, problems)
    return problems.lines()


@pytest.mark.parametrize("size", [1, 3, 5])
def test_a_sound_inventory_has_no_problem(size):
    assert problems_of(*cluster(zookeeper=size, mesos_master=size, aurora_scheduler=size, mesos_slave=2)) == []


@pytest.mark.parametrize(("limit", "count"), [(64, 0), ("64", 0), ("64MB", 1), (0, 1), (1.5, 1)])
def test_the_limit_of_all_jobs_is_a_whole_number(limit, count):
    hosts, groups = cluster(aurora_scheduler=1)
    hosts[groups["aurora_scheduler"][0]]["aurora_scheduler_environment"] = {"AURORA_JOBS_LIMIT_MB": limit}
    assert ["AURORA_JOBS_LIMIT_MB" in line for line in problems_of(hosts, groups)] == [True] * count


def test_all_machines_may_be_one():
    hosts = {"one": {"ansible_host": "10.0.0.1"}}
    groups = {group: ["one"] for group in ("aurora_cluster", *preflight.COMPONENTS)}
    assert problems_of(hosts, groups) == []


@pytest.mark.parametrize(
    ("group", "needy", "instead"),
    [
        ("zookeeper", "mesos_master, aurora_scheduler, devtools", "aurora_cluster_zookeeper"),
        (
            "mesos_master",
            "mesos_slave, aurora_scheduler",
            "mesos_slave_master and aurora_scheduler_mesos_master_address",
        ),
        ("aurora_scheduler", "devtools", "aurora_cluster_zookeeper"),
    ],
)
def test_a_group_that_others_need(group, needy, instead):
    hosts, groups = cluster(**{group: 0})
    (line,) = problems_of(hosts, groups)
    assert line == (
        f"group {group} is empty, but is required by {needy}: add a host to the group, or set {instead} to use servers outside this inventory"
    )
    del groups[group]
    assert problems_of(hosts, groups) == [line.replace("empty", "missing")]


@pytest.mark.parametrize(
    "wanted", [["zookeeper"], ["zookeeper", "mesos_master"], ["zookeeper", "mesos_master", "mesos_slave"]]
)
def test_parts_of_a_cluster(wanted):
    absent = {group: 0 for group in preflight.COMPONENTS if group not in wanted}
    assert problems_of(*cluster(**absent)) == []


@pytest.mark.parametrize(
    ("group", "variable"), [("mesos_slave", "mesos_slave_master"), ("mesos_master", "mesos_master_zk")]
)
def test_a_component_alone_that_is_told_where_the_others_are(group, variable):
    hosts, groups = cluster(**{other: 0 for other in preflight.COMPONENTS if other != group})
    assert len(problems_of(hosts, groups)) == 1
    hosts[groups[group][0]][variable] = "zk://zk1.example.org:2181/mesos"
    assert problems_of(hosts, groups) == []


def test_no_component_at_all():
    (line,) = problems_of({}, {"aurora_cluster": []})
    assert line.startswith("all component groups are empty or missing: add hosts to the groups zookeeper, mesos_master")


def test_a_zookeeper_of_others():
    hosts, groups = cluster(zookeeper=0)
    for variables in hosts.values():
        variables["aurora_cluster_zookeeper"] = "zk1.example.org:2181,zk2.example.org:2181"
    assert problems_of(hosts, groups) == []
    hosts["mesos-master1"]["aurora_cluster_zookeeper"] = "zk3.example.org:2181"
    (line,) = problems_of(hosts, groups)
    assert line.endswith(" and zk3.example.org:2181): set one value for the whole cluster")
    hosts, groups = cluster()
    hosts["mesos-master1"]["aurora_cluster_zookeeper"] = "zk1.example.org:2181"
    assert problems_of(hosts, groups) == [
        "aurora_cluster_zookeeper specifies an external ZooKeeper, but group zookeeper also has hosts: use one or the other"
    ]


@pytest.mark.parametrize("group", preflight.ENSEMBLES)
@pytest.mark.parametrize("size", [2, 4])
def test_an_even_ensemble(group, size):
    (line,) = problems_of(*cluster(**{group: size}))
    assert f"group {group} has {size} members" in line
    assert f"{group.replace('_', '-')}{size}" in line


@pytest.mark.parametrize(("group", "host"), [("mesos_slave", "mesos-slave1"), ("aurora_cluster_leaving", "old")])
def test_a_group_outside_the_cluster(group, host):
    hosts, groups = cluster()
    groups["aurora_cluster_leaving"] = ["old"]
    groups["aurora_cluster"] = [name for name in (*hosts, "old") if name != host]
    hosts["old"] = {"ansible_host": "10.0.0.99"}
    (line,) = problems_of(hosts, groups)
    assert line == f"group {group}: {host} is not in group aurora_cluster: add {group} as a child group"


def test_a_cluster_whose_top_group_is_missing():
    hosts, groups = cluster(devtools=0)
    del groups["aurora_cluster"]
    assert problems_of(hosts, groups) == [
        "group aurora_cluster is missing: create it with these child groups: zookeeper, mesos_master, mesos_slave, aurora_scheduler"
    ]


@pytest.mark.parametrize(
    ("wanted", "written"),
    [
        ("mesos_slave", "mesos_agent"),
        ("mesos_slave", "mesos_slaves"),
        ("mesos_master", "mesos-master"),
        ("zookeeper", "Zookeeper"),
        ("devtools", "devtool"),
        ("aurora_cluster", "aurora-cluster"),
    ],
)
def test_a_slip_in_the_name_of_a_group(wanted, written):
    _hosts, groups = cluster()
    assert preflight.misspelt_groups(groups) == {}
    groups[written] = groups.pop(wanted)
    assert preflight.misspelt_groups(groups) == {written: wanted}


def test_a_slip_in_the_name_of_a_group_whose_machines_have_others():
    groups = {
        name: ["n1"] for name in ("aurora_cluster", "zookeeper", "mesos_master", "aurora_scheduler", "mesos-slave")
    }
    assert preflight.misspelt_groups(groups) == {"mesos-slave": "mesos_slave"}


def test_a_group_of_other_machines_is_no_slip():
    _hosts, groups = cluster(zookeeper=0)
    groups["zookeepers"] = ["zk1.example.org"]
    groups["mesos_masters"] = groups["mesos_master"]
    assert preflight.misspelt_groups(groups) == {}


def test_a_machine_without_a_component():
    hosts, groups = cluster()
    hosts["spare"] = {"ansible_host": "10.0.0.99"}
    groups["aurora_cluster"].append("spare")
    (line,) = problems_of(hosts, groups)
    assert line.startswith("host spare: listed in group aurora_cluster but not in any component group")


def test_two_machines_with_one_address():
    hosts, groups = cluster()
    hosts["mesos-slave1"]["cluster_address"] = hosts["mesos-master1"]["ansible_host"]
    (line,) = problems_of(hosts, groups)
    assert line.startswith("hosts mesos-master1 and mesos-slave1 have the same address (10.0.0.2)")
    assert "cluster_address" in line


def test_two_machines_behind_one_door():
    hosts, groups = cluster(mesos_slave=2)
    for number, host in enumerate(groups["mesos_slave"], start=1):
        hosts[host] = {"ansible_host": "192.0.2.1", "cluster_address": f"10.1.0.{number}"}
    (line,) = problems_of(hosts, groups)
    assert line.startswith("hosts mesos-slave1 and mesos-slave2 have the same connection address (192.0.2.1 port 22)")
    hosts["mesos-slave2"]["ansible_port"] = 2222
    assert problems_of(hosts, groups) == []


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        ({}, "no address is configured: set ansible_host"),
        (
            {"ansible_ssh_host": "10.0.0.77"},
            "no address is configured: rename the obsolete variable ansible_ssh_host to ansible_host",
        ),
        ({"ansible_host": "node.example.org"}, "ansible_host: 'node.example.org' is not an IPv4 or IPv6 address"),
        ({"ansible_host": "10.0.0.77", "cluster_address": "10.0.0.999"}, "cluster_address: '10.0.0.999' is not"),
        ({"ansible_host": "10.0.0.77", "cluster_address": ["10.0.0.7", "x"]}, "cluster_address: 'x' is not an IPv4"),
        ({"ansible_host": "10.0.0.77", "cluster_address": []}, "no address is configured"),
        (
            {"ansible_host": ["10.0.0.77"]},
            "ansible_host cannot be a list: set it to the address that Ansible connects to",
        ),
        (
            {"ansible_host": "fd00::1"},
            "ansible_host (fd00::1) has no IPv4 address, but Mesos and Aurora support only IPv4: set cluster_address",
        ),
        (
            {"ansible_host": "10.0.0.77", "cluster_address": ["fd00::1", "fd00::2"]},
            "cluster_address (fd00::1 and fd00::2) has no IPv4 address, but Mesos and Aurora support only IPv4",
        ),
        (
            {"ansible_host": "127.0.1.1"},
            "ansible_host: cannot use 127.0.1.1: other machines cannot reach a loopback address",
        ),
        ({"ansible_host": "::1"}, "ansible_host: cannot use ::1: other machines cannot reach a loopback address"),
        ({"cluster_address": "0.0.0.0"}, "cluster_address: cannot use 0.0.0.0: not a unicast address"),
        (
            {"cluster_address": Unresolved("no x")},
            "cannot evaluate cluster_address (no x)",
        ),
    ],
)
def test_an_address_that_is_none(variables, said):
    hosts, groups = cluster()
    hosts["mesos-slave1"] = variables
    (line,) = problems_of(hosts, groups)
    assert line.startswith(f"host mesos-slave1: {said}")


@pytest.mark.parametrize(
    "addresses", [["10.1.0.1", "fd00::1"], ["fd00::1", "10.1.0.1"], ["10.1.0.1"], ["10.1.0.1", "10.1.0.1"]]
)
def test_a_machine_may_have_several_addresses(addresses):
    hosts, groups = cluster()
    hosts["mesos-slave1"]["cluster_address"] = addresses
    assert problems_of(hosts, groups) == []


def test_a_name_has_one_address_of_each_family():
    hosts, groups = cluster()
    hosts["mesos-slave1"]["cluster_address"] = ["10.1.0.1", "fd00::1", "10.2.0.1"]
    (line,) = problems_of(hosts, groups)
    assert line.startswith(
        "host mesos-slave1: cluster_address has 2 IPv4 addresses (10.1.0.1, 10.2.0.1): keep only the address"
    )
    hosts["mesos-slave1"]["hosts_duplicates"] = "warn"
    assert problems_of(hosts, groups) == []


def test_one_of_several_addresses_is_shared():
    hosts, groups = cluster()
    hosts["mesos-slave1"]["cluster_address"] = ["10.1.0.1", "fd00::1"]
    hosts["mesos-master1"]["cluster_address"] = ["10.1.0.2", "fd00::1"]
    (line,) = problems_of(hosts, groups)
    assert line.startswith("hosts mesos-master1 and mesos-slave1 have the same address (fd00::1)")


def test_a_box_of_clients_may_have_ipv6_alone():
    hosts, groups = cluster()
    hosts["devtools1"]["ansible_host"] = "fd00::1"
    assert problems_of(hosts, groups) == []


def test_a_name_that_no_hosts_file_takes():
    hosts, groups = cluster()
    hosts["mesos_slave1"] = hosts.pop("mesos-slave1")
    for members in groups.values():
        members[:] = ["mesos_slave1" if host == "mesos-slave1" else host for host in members]
    (line,) = problems_of(hosts, groups)
    assert line.startswith("host mesos_slave1: ")
    assert "RFC 1123" in line


@pytest.mark.parametrize(
    ("aliases", "said"),
    [
        (["www", "Mesos-Master1"], "hosts mesos-master1 and mesos-slave1 share the name mesos-master1"),
        (["a b"], "host mesos-slave1: invalid name for the hosts files: 'a b' is not a valid host name"),
        (
            ["localhost"],
            "host mesos-slave1: invalid name for the hosts files: 'localhost' is a reserved host name",
        ),
    ],
)
def test_an_alias_that_no_hosts_file_takes(aliases, said):
    hosts, groups = cluster()
    hosts["mesos-slave1"]["hosts_aliases"] = aliases
    (line,) = problems_of(hosts, groups)
    assert line.startswith(said)


def test_an_alias_of_two_machines_may_be_wanted():
    hosts, groups = cluster(mesos_slave=2)
    for host in groups["mesos_slave"]:
        hosts[host].update(hosts_aliases=["www", "under_score"], hosts_duplicates="warn")
    assert problems_of(hosts, groups) == []


def test_a_lone_zookeeper_needs_no_id():
    hosts, groups = cluster()
    del hosts["zookeeper1"]["zookeeper_id"]
    assert problems_of(hosts, groups) == []


def test_missing_and_shared_ids():
    hosts, groups = cluster(zookeeper=5)
    del hosts["zookeeper1"]["zookeeper_id"], hosts["zookeeper5"]["zookeeper_id"]
    hosts["zookeeper3"]["zookeeper_id"] = "2"
    missing, shared = problems_of(hosts, groups)
    assert missing.startswith("hosts zookeeper1, zookeeper5: zookeeper_id is not set")
    assert missing.endswith("A server that is already running without zookeeper_id has ID 1")
    assert shared == "hosts zookeeper2, zookeeper3 have the same zookeeper_id (2): set a unique ID on each host"


def test_two_components_of_a_host_with_one_port():
    hosts, groups = cluster()
    groups["mesos_slave"] = ["mesos-master1"]
    groups["aurora_cluster"].remove("mesos-slave1")
    hosts["mesos-master1"]["mesos_slave_port"] = 5050
    (line,) = problems_of(hosts, groups)
    assert (
        line
        == "host mesos-master1: mesos_master_port and mesos_slave_port are set to the same port (5050): use a different port for each"
    )


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        (
            {"zookeeper_options": {"secureClientPort": 5050}},
            "zookeeper_options.secureClientPort and mesos_master_port are set to the same port",
        ),
        (
            {"mesos_master_port": 31005},
            "mesos_master_port (31005) is in the port range that the agent offers to tasks (31000-32000)",
        ),
        (
            {"mesos_slave_resources": {"ports": "[5000-5050, 6000-7000]"}},
            "mesos_master_port (5050) is in the port range that the agent offers to tasks (5000-5050)",
        ),
        (
            {"mesos_slave_resources": {"ports(*)": "[31000-32000]", "ports(web)": "[5000-5050]"}},
            "mesos_master_port (5050) is in the port range that the agent offers to tasks (5000-5050)",
        ),
    ],
)
def test_ports_that_no_variable_of_their_own_tells(variables, said):
    groups = {group: ["one"] for group in ("aurora_cluster", "zookeeper", "mesos_master", "mesos_slave")}
    (line,) = problems_of({"one": {"ansible_host": "10.0.0.1", **variables}}, groups)
    assert line.startswith(f"host one: {said}")


def test_a_port_out_of_range():
    hosts, groups = cluster()
    hosts["mesos-master1"]["mesos_master_port"] = 70000
    assert problems_of(hosts, groups) == [
        "host mesos-master1: mesos_master_port (70000) is not a valid port: use a number from 1 to 65535"
    ]


def test_hosts_that_share_a_problem_share_a_line():
    problems = Problems(["a", "b", "c"])
    for text, hosts in [("one", "a"), ("two", "ab"), ("all", "abc")]:
        for host in hosts:
            problems.add(text, host)
    problems.add("nobody's")
    assert problems.lines() == ["host a: one", "hosts a, b: two", "all 3 hosts: all", "nobody's"]
