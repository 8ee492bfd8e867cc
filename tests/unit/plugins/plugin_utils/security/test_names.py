# SPDX-License-Identifier: GPL-3.0-or-later
"""A certificate has every name that the collection hands out for its machine."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import security
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.names import list_certified
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets


@pytest.mark.parametrize(
    ("host", "variables", "aliases"),
    [
        ("one", {}, []),
        ("one", {"hosts_domain": "example.org", "hosts_aliases": ["www"]}, ["one.example.org", "www"]),
        ("one.example.org", {"hosts_domain": "example.org"}, ["one"]),
        ("one", {"mesos_master_hostname": "master", "mesos_slave_hostname": "192.0.2.1"}, ["master"]),
        ("one", {"aurora_scheduler_hostname": "of-another-group"}, []),
        ("one", {"hosts_aliases": "no list", "mesos_master_hostname": Unresolved("undefined")}, []),
    ],
)
def test_the_names_of_the_hosts_file_and_of_the_machine_s_daemons_are_aliases(host, variables, aliases):
    found = list_certified(host, [["192.0.2.1", "fd00::1"], "192.0.2.1"], variables, ["mesos_master", "mesos_slave"])
    assert found == {"names": [host, "192.0.2.1", "fd00::1"], "aliases": aliases}


@pytest.mark.parametrize("has_key", [True, False])
def test_preflight_only_warns_of_an_alias_that_it_cannot_add(tmp_path, monkeypatch, has_key):
    Secrets(str(tmp_path)).certificate("one", ["one"])
    if not has_key:
        (tmp_path / "ca.key").unlink()
    monkeypatch.setattr(security, "warn", (warnings := []).append)
    given = {"aurora_cluster_security": "tls", "aurora_cluster_secrets_directory": str(tmp_path)}
    hosts, problems = {"one": {**given, "hosts_domain": "example.org"}}, Problems(["one"])
    security.check_secrets(hosts, {"aurora_cluster": ["one"]}, problems)
    assert problems.lines() == []
    assert ["lack them: one.example.org." in warning for warning in warnings] == [True] * (not has_key)
