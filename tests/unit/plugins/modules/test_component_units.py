# SPDX-License-Identifier: GPL-3.0-or-later
"""The check at the end of a run covers every unit that a role can deploy."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.module_utils._look import look, running

ROOT = Path(__file__).parents[4]
# From the roles, not from the cards, so that a unit which no card names fails here.
UNITS = [
    (component, unit)
    for component in COMPONENTS
    for path in sorted(ROOT.glob(f"roles/{component}/vars/**/*.yml"))
    for unit in re.findall(r"\bunit: (\S+\.service)", path.read_text())
]


@pytest.fixture
def machine(monkeypatch, tmp_path):
    monkeypatch.setattr(look, "UNITS", str(tmp_path))
    monkeypatch.setattr(running, "PAUSE", 0)
    monkeypatch.setattr(running, "listening", lambda: [{"unit": "listens.service"}])
    return tmp_path


def systemd(state, restarts=lambda: 0):
    def run(words):
        if words[0] == "journalctl":
            return 0, "field slack_config not found\n", ""
        return 0, f"ActiveState={state}\nNRestarts={restarts()}\n", ""

    return run


def test_the_search_finds_the_units_of_all_roles():
    assert {unit for card in COMPONENTS.values() for unit in card.ports.values()} <= {unit for _name, unit in UNITS}


@pytest.mark.parametrize(("component", "unit"), UNITS)
def test_every_unit_of_a_role_is_checked(machine, component, unit):
    assert running.deployed_units([component]) == []
    (machine / unit).write_text("# Written by Ansible; a change by hand is undone by the next run.\n")
    assert running.deployed_units([component]) == [unit], "name the unit on the component's card in _components.py"


def test_a_packages_unit_is_checked_only_with_our_settings(machine):
    (machine / "cluster-exporter.service").write_text("[Service]\n")
    (machine / "prometheus-node-exporter.service.d").mkdir()
    assert running.deployed_units(["cluster_monitoring"]) == []
    (machine / "prometheus-node-exporter.service.d" / running.DROP_IN).touch()
    assert running.deployed_units(["cluster_monitoring"]) == ["prometheus-node-exporter.service"]


def test_a_unit_passes_only_if_it_listens(machine):
    [problem] = running.wait_for_units(systemd("active"), ["listens.service", "silent.service"], 0)
    assert problem.startswith("silent.service does not listen on any port")


@pytest.mark.parametrize(("state", "words"), [("failed", "is not running"), ("activating", "keeps restarting")])
def test_a_dead_unit_ends_the_wait_with_its_log(machine, state, words):
    [problem] = running.wait_for_units(systemd(state, iter(range(100)).__next__), ["dead.service"], 3600)
    assert problem.startswith(f"dead.service {words}")
    assert problem.endswith("field slack_config not found")
