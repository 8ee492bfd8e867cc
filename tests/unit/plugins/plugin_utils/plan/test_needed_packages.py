# SPDX-License-Identifier: GPL-3.0-or-later
"""A member gets each package that it needs before it starts: immediately if it is new, and otherwise in its turn."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible.template import Templar, trust_as_template
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import plan
from members import fresh, member, reason

PLAYS = yaml.safe_load((Path(__file__).parents[5] / "playbooks/plays/install.yml").read_text(encoding="utf-8"))
FETCH_ONLY = PLAYS[0]["tasks"][0]["block"][0]["vars"]["_common_fetch_only"]


def follow_plan(monkeypatch, component, seen):
    """Return the member's state, and when its programs are installed."""
    seen["wanted"]["programs"].append({"name": "library"})
    if component == "cluster_monitoring":
        seen["daemons"] = member("zookeeper")["daemons"]
    monkeypatch.setattr(plan, "_looks", lambda *_: {component: {"a": seen}})
    monkeypatch.setattr(plan.hosts_files, "differing", lambda *_: [])
    monkeypatch.setattr(plan.logins, "describe_left_out", lambda *_: "")
    found = plan.cluster_plan({}, {component: ["a"]}, ["a"], [])
    assert (found["lacking"], found["installed"]) == ({"a": [component]}, {})
    variables = {"__aurora_cluster_plan": found, "__component": component, "inventory_hostname": "a"}
    times = [] if Templar(variables=variables).template(trust_as_template(FETCH_ONLY)) else ["at once"]
    times += [] if component in found["then_installed"].get("a", []) else ["in its turn"]
    return found["rows"][0]["state"], times


@pytest.mark.parametrize("component", COMPONENTS)
def test_a_deployed_member_that_lacks_a_package_is_not_new(monkeypatch, component):
    seen = member(component, units=list(COMPONENTS[component].ports.values()))
    if COMPONENTS[component].port_setting and seen["settings"] is None:
        seen["settings"] = {}
    assert follow_plan(monkeypatch, component, seen) == ("install", ["in its turn"])


@pytest.mark.parametrize("component", COMPONENTS)
def test_a_new_member_gets_its_programs_at_once(monkeypatch, component):
    assert follow_plan(monkeypatch, component, fresh(component)) == ("new", ["at once"])


@pytest.mark.parametrize("component", [name for name, card in COMPONENTS.items() if card.ports])
@pytest.mark.parametrize(("version", "when"), [("1.0-1", "at once"), ("0.9-1", "in its turn")])
def test_a_new_member_whose_first_package_is_there_gets_the_rest(monkeypatch, component, version, when):
    assert follow_plan(monkeypatch, component, fresh(component, packages={"prog": version})) == ("new", [when])


def test_a_package_that_several_daemons_need_is_named_once():
    seen = member("zookeeper")
    seen["wanted"]["programs"] += [{"name": "library"}] * 3
    assert reason("zookeeper", a=seen) == "missing: library"
