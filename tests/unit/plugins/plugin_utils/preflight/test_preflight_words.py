# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import words as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles


@pytest.mark.parametrize(
    ("one", "other", "distance"),
    [
        ("", "", 0),
        ("", "abc", 3),
        ("port", "port", 0),
        ("prot", "port", 1),
        ("por", "port", 1),
        ("poort", "port", 1),
        ("pert", "port", 1),
        ("qourum", "quorum", 1),
        ("kitten", "sitting", 3),
    ],
)
def test_slips(one, other, distance):
    for first, second in [(one, other), (other, one)]:
        assert preflight.slips(first, second) == distance


@pytest.mark.parametrize(
    ("word", "prefix", "meant"),
    [
        ("zookeeper_conf_directory", "zookeeper_", "zookeeper_config_directory"),
        ("zookeeper_idd", "zookeeper_", None),
        ("mesos_slave_atributes", "mesos_slave_", "mesos_slave_attributes"),
        ("hosts_alias", "hosts_", "hosts_aliases"),
        ("hosts_allow", "hosts_", None),
        ("hosts_deny", "hosts_", None),
        ("devtools_users", "devtools_", None),
        ("devtools_vm", "devtools_", None),
        ("zookeeper_exporter_port", "zookeeper_", None),
        ("zookeeper_jmx_port", "zookeeper_", None),
        ("zookeeper_backup_dir", "zookeeper_", None),
        ("mesos_slave_exporter_port", "mesos_slave_", None),
        ("mesos_slave_exporter_package_name", "mesos_slave_", None),
        ("zookeper_client_port", "", "zookeeper_client_port"),
        ("cluster_adress", "", "cluster_address"),
        ("aurora_packages", "", None),
        ("sources_repository", "", None),
    ],
)
def test_slips_in_names_of_the_collection(word, prefix, meant):
    assert preflight.misspelt(word, load_roles().options, prefix) == meant


def test_the_nearest_is_asked_for():
    assert preflight.did_you_mean("qourum", ["port", "quorum"]) == ": did you mean quorum?"
    assert preflight.did_you_mean("zzz", ["port", "quorum"]) == ""
