# SPDX-License-Identifier: GPL-3.0-or-later
"""A role on a host outside its group, or with names that do not resolve."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import role_place


def describe(hosts, secured=False, **groups):
    return {
        "inventory_hostname": "a",
        "ansible_play_hosts_all": [*hosts],
        "groups": {"mine": [*hosts], **groups},
        "_common_secured": secured,
        "zookeeper_id": 1,
        "zookeeper_options": {},
    }


@pytest.mark.parametrize(
    ("role", "variables", "refused"),
    [
        ("zookeeper", describe("abc"), True),
        ("zookeeper", describe("abc", zookeeper=["z"]), True),
        ("zookeeper", describe("a", zookeeper=["z"]), False),
        ("mesos_master", describe("a"), True),
        ("mesos_slave", describe("ab"), False),
        ("mesos_slave", describe("ab", secured=True), True),
        ("devtools", describe("ab", secured=True), False),
        ("cluster_balancer", describe("a"), True),
    ],
)
def test_outside_its_group_a_role_runs_only_if_the_result_is_right(role, variables, refused):
    assert [f"[{role}:children]\n    mine" in error for error in role_place.check_group(role, variables)] == [
        True
    ] * refused


@pytest.mark.parametrize(
    ("names", "words"),
    [
        ({"a": ["192.0.2.1"], "b": []}, "cannot resolve b"),
        ({"a": ["127.0.1.1"], "b": ["192.0.2.2"]}, "its own name to 127.0.1.1"),
    ],
)
def test_a_wrong_name_gets_the_lines_to_add(names, words):
    [error] = role_place.check_names(
        "zookeeper", describe("ab", zookeeper=["a", "b"]), {"names": names, "addresses": None}
    )
    assert (words in error, "aurora.cluster.hosts" in error, "[aurora_cluster]" in error) == (True, True, True)


def test_only_the_servers_in_a_daemons_settings_must_resolve():
    variables = {**describe("a", zookeeper=["z", "z1"]), "mesos_slave_master": "zk://z1:2181,other:2181/mesos"}
    assert role_place.list_needed_names("mesos_slave", variables) == ["a", "z1"]
