# SPDX-License-Identifier: GPL-3.0-or-later
"""A component's card agrees with its role and with the playbooks. Each failure says what a new component lacks (docs/architecture.md)."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS, DAEMONS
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
    imports = [play["ansible.builtin.import_playbook"] for play in load("playbooks/plays/deploy_daemons.yml")]
    reached = [role for file in imports for play in load(f"playbooks/plays/{file}") for role in play.get("roles", [])]
    assert f"aurora.cluster.{component}" in reached, "import a play with its role in plays/deploy_daemons.yml"


@pytest.mark.parametrize("component", COMPONENTS)
def test_a_components_tag_also_writes_hosts_files_and_installs(component):
    tagged = [play for play in load("playbooks/site.yml") if component in play.get("tags", [])]
    assert [play.get("ansible.builtin.import_playbook") for play in tagged[:2]] == ["hosts.yml", "plays/install.yml"]
    assert len(tagged) > 2, "site.yml has no play with this tag"


def list_plays(component, pattern):
    plays = [play for path in sorted(ROOT.glob(pattern)) for play in load(path)]
    hosts = f"{{{{ query('aurora.cluster.plan', '{component}') }}}}"
    return [{key: play[key] for key in play if key != "tags"} for play in plays if play.get("hosts") == hosts]


@pytest.mark.parametrize("component", COMPONENTS)
def test_all_playbooks_apply_a_role_with_the_same_play(component):
    """site.yml and the component's playbook spell the play out, and the operations import it."""
    [shared] = list_plays(component, "playbooks/plays/*.yml")
    assert shared["roles"] == [f"aurora.cluster.{component}"]
    assert not {"pre_tasks", "tasks", "post_tasks"} & shared.keys()
    if component == "cluster_balancer":  # site.yml starts some before the agents
        for selection in ("early_balancers", "late_balancers"):
            [play] = list_plays(selection, "playbooks/site.yml")
            assert {**play, "name": shared["name"], "hosts": shared["hosts"]} == shared
    copies = {"cluster_balancer": 0, "cluster_monitoring": 0}.get(component, 2)
    assert list_plays(component, "playbooks/*.yml") == [shared] * copies
