# SPDX-License-Identifier: GPL-3.0-or-later
"""What a playbook holds back from a running cluster, and which inventories must name their level."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import lacking as look
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.security import (
    HELD_BACK,
    KEPT,
    LEVEL,
    explain_unnamed_level,
    get_level,
    may_have_proxy,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.held_back import choose_candidates, list_held_back

GROUPS = {"zookeeper": ["z"], "mesos_master": ["m"], "aurora_scheduler": ["s"], "mesos_slave": [*"abcd"]}
BOTH = ["mesos_slave", "aurora_scheduler"]


def hold(lacking, variables=None, deployed=(), holds_level=True):
    results = [{"__machine": "dead", "problem": {}}, {"__machine": "new", "lacking": None}]
    results += [{"__machine": "s", "lacking": names} for names in lacking]
    return list_held_back(results, {"s": variables or {}}, deployed, holds_level)


def test_a_written_level_outweighs_the_running_cluster():
    assert get_level({}) == "tls"
    assert get_level({HELD_BACK: ["security"]}) == "none"
    assert get_level({HELD_BACK: ["security"], LEVEL: "authentication"}) == "authentication"


def test_site_asks_nobody_and_an_operation_only_a_few():
    assert not any(choose_candidates(GROUPS, "", BOTH, False).values())
    assert not any(choose_candidates(GROUPS, "none", [], True).values())
    assert choose_candidates(GROUPS, "", [], True) == {"aurora_scheduler": [*"smz"], "mesos_slave": [*"abc"]}


def test_only_an_operation_on_a_cluster_without_a_level_keeps_it_open():
    assert hold([["security"]]) == ["security"]
    assert hold([["security"]], holds_level=False) == []
    assert hold([["security"]], {LEVEL: "tls"}) == []
    assert hold([[], ["security"]]) == []  # an agent from elsewhere
    assert hold([]) == []


@pytest.mark.parametrize(
    ("variables", "deployed", "held"),
    [
        ({}, [], ["observer_login", "proxy", "reading"]),
        ({}, ["mesos_slave"], ["proxy", "reading"]),
        ({}, BOTH, []),
        ({"aurora_scheduler_tls_port": 8443}, ["mesos_slave"], ["reading"]),
        ({LEVEL: "authentication"}, ["mesos_slave"], ["reading"]),
    ],
)
def test_a_protection_comes_only_with_its_component(variables, deployed, held):
    assert hold([["reading", "proxy"], ["observer_login"]], variables, deployed) == held


def test_a_scheduler_keeps_its_proxy_while_another_lacks_it():
    held = hold([[], ["reading", "proxy"]])
    assert not may_have_proxy({HELD_BACK: held, KEPT: []})
    assert may_have_proxy({HELD_BACK: held, KEPT: ["proxy", "reading"]})
    assert not may_have_proxy({HELD_BACK: held, KEPT: ["proxy"], LEVEL: "authentication"})


@pytest.mark.parametrize(
    ("files", "present", "lacking"),
    [
        ({"zookeeper": ""}, [], []),
        ({"aurora_scheduler": "", "observer": ""}, [], ["reading", "proxy", "observer_login"]),
        ({"aurora_scheduler": "", "proxy": ""}, ["proxy"], ["reading"]),
        ({"aurora_scheduler": "AURORA_READING=login"}, ["reading"], []),
        ({"mesos_slave": "", "observer": "OBSERVER_LOCAL_LOGIN=required"}, ["observer_login"], []),
    ],
)
def test_a_machine_tells_what_it_has_and_what_it_lacks(tmp_path, monkeypatch, files, present, lacking):
    monkeypatch.setattr(look, "SETTINGS", {name: str(tmp_path / name) for name in look.SETTINGS})
    monkeypatch.setattr(look, "PROXY_SETTINGS", str(tmp_path / "proxy"))
    monkeypatch.setattr(look, "OBSERVER_SETTINGS", str(tmp_path / "observer"))
    for name, line in files.items():
        (tmp_path / name).write_text(f"\n# Security: tls\n{line}\n")
    assert (look.list_protections(), look.list_lacking()) == (present, lacking)


@pytest.mark.parametrize(
    ("files", "port"),
    [("", None), ("scheduler config", 0), ("scheduler proxy config", 9443), ("scheduler proxy", None)],
)
def test_a_machine_tells_the_port_of_its_proxy(tmp_path, monkeypatch, files, port):
    monkeypatch.setattr(look, "SETTINGS", {"aurora_scheduler": str(tmp_path / "scheduler")})
    monkeypatch.setattr(look, "PROXY_SETTINGS", str(tmp_path / "proxy"))
    monkeypatch.setattr(look, "PROXY_CONFIG", str(tmp_path / "config"))
    for name in files.split():
        (tmp_path / name).write_text("  server {\n    listen 192.0.2.1:9443 ssl;\n")
    assert look.read_proxy_port() == port


@pytest.mark.parametrize(
    ("component", "variable"), [("mesos_slave", "mesos_slave_master"), ("mesos_master", "aurora_cluster_zookeeper")]
)
def test_an_inventory_that_joins_other_servers_must_name_its_level(component, variable):
    groups, variables = {component: ["a"]}, {variable: "other:2181"}
    assert f"{LEVEL} is not set" in explain_unnamed_level(component, groups, variables)
    assert not explain_unnamed_level(component, groups, {**variables, LEVEL: "tls"})
    assert not explain_unnamed_level(component, groups, {**variables, HELD_BACK: ["security"]})
    assert not explain_unnamed_level(component, GROUPS, variables)
