# SPDX-License-Identifier: GPL-3.0-or-later
"""A component's card agrees with its role and with the playbooks. Each failure says what a new component lacks (docs/architecture.md)."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, DAEMONS, SERVICES
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import read_role_files

ROOT = Path(__file__).parents[3]
ENTRY_POINTS = {"main", "look", "install", "configure", "uninstall"}


def load(path):
    return yaml.safe_load((ROOT / path).read_text())


@pytest.mark.parametrize("component", COMPONENTS)
def test_a_role_has_the_entry_points_that_playbooks_call(component):
    wanted = ENTRY_POINTS | ({"service", "health", "restart"} if component in DAEMONS else set())
    assert wanted - {path.stem for path in ROOT.glob(f"roles/{component}/tasks/*.yml")} == set()


@pytest.mark.parametrize("component", DAEMONS)
def test_the_plan_can_see_whether_a_daemon_is_deployed(component):
    about = read_role_files(component, "vars")[f"__{component}_about"]
    assert COMPONENTS[component].port_setting, "a card with units needs port_setting"
    assert {"settings", "ask"} <= about.keys(), f"__{component}_about needs settings and ask"


@pytest.mark.parametrize("component", DAEMONS)
def test_operations_reach_every_daemon(component):
    """Otherwise `restart` and `upgrade` would plan a change, skip it, and report success."""
    played = {"agents.yml": ["mesos_slave"], "services.yml": SERVICES}
    reached = [
        name
        for play in load("playbooks/_parts/in_order.yml")
        for name in played.get(play["ansible.builtin.import_playbook"], [play.get("vars", {}).get("_run_component")])
    ]
    assert component in reached, "give its card a health page, or import its own play in _parts/in_order.yml"


@pytest.mark.parametrize("component", [name for name in COMPONENTS if name not in SERVICES])
def test_a_components_tag_also_writes_hosts_files_and_installs(component):
    tagged = [
        play["ansible.builtin.import_playbook"]
        for play in load("playbooks/site.yml")
        if component in play.get("tags", [])
    ]
    assert tagged[:2] == ["hosts.yml", "_parts/programs.yml"]
    assert len(tagged) > 2, "site.yml has no play with this tag"
