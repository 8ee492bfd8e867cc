# SPDX-License-Identifier: GPL-3.0-or-later
"""The firewall's rules fit the level at which the cluster runs, if the inventory names none. The tests build on each other."""

from __future__ import annotations

import json
import re

import pytest
import yaml
from layouts.inventories import Layout

LAYOUT = Layout("some together")
pytestmark = [
    pytest.mark.beyond_core,
    pytest.mark.xdist_group("firewall levels"),
    pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str),
]
FIREWALL = {
    "firewall_admin_cidrs": ["192.0.2.254"],
    "firewall_team_cidrs": ["198.51.100.0/24"],
    "firewall_public_ports": ["8000-9000"],
}
PUBLIC = "tcp dport 8000-9000 accept"
OPEN_RULES = {"one": [PUBLIC], "two": [PUBLIC]}
TLS_RULES = {
    "one": ["ip saddr 198.51.100.0/24 tcp dport 8443 accept", "tcp dport 8081 drop", PUBLIC],
    "two": ["ip saddr 198.51.100.0/24 tcp dport 1338 accept", PUBLIC],
}
ENABLED = ("-e", json.dumps({**FIREWALL, "firewall_enabled": True}))


def play(cluster, *arguments, status=0):
    done = cluster.machines.play(cluster.inventory, *arguments)
    assert done.returncode == status, done.stdout[-4000:] + done.stderr
    return done.stdout


def write_own_play(cluster, strategy="linear", **variables):
    playbook = cluster.home / "own.yml"
    own = {"hosts": "aurora_cluster", "gather_facts": False, "become": True, "strategy": strategy}
    playbook.write_text(json.dumps([{**own, "vars": FIREWALL | variables, "roles": ["aurora.cluster.firewall"]}]))
    return playbook


def read_rules(cluster):
    found = {}
    for machine in cluster.addresses:
        lines = cluster.run_command(machine, "nft list table inet aurora_cluster").splitlines()
        found[machine] = [line.strip() for line in lines if "tcp dport" in line]
    return found


def has_changed(said):
    return bool(re.search(r"changed=[1-9]", said))


def test_the_role_gives_new_machines_the_rules_of_the_default(cluster):
    inventory = yaml.safe_load(cluster.inventory.read_text())
    del inventory["aurora_cluster"]["vars"]["aurora_cluster_security"]
    cluster.inventory.write_text(yaml.safe_dump(inventory))
    play(cluster, write_own_play(cluster))
    assert read_rules(cluster) == TLS_RULES


def test_the_role_gives_an_open_cluster_its_own_rules(cluster):
    play(cluster, "aurora.cluster.site", "-e", "aurora_cluster_security=none")
    play(cluster, write_own_play(cluster, "free"))
    assert read_rules(cluster) == OPEN_RULES
    assert not has_changed(play(cluster, write_own_play(cluster), "--check"))


def test_a_named_level_outweighs_the_machines_but_opens_no_observer_without_a_login(cluster):
    play(cluster, write_own_play(cluster, aurora_cluster_security="tls"))
    assert read_rules(cluster) == {**TLS_RULES, "two": OPEN_RULES["two"]}
    play(cluster, "aurora.cluster.firewall", *ENABLED, "-e", "aurora_cluster_security=tls")
    assert read_rules(cluster)["two"] == OPEN_RULES["two"]
    play(cluster, write_own_play(cluster, aurora_cluster_security="none"))
    assert read_rules(cluster) == OPEN_RULES


def test_secure_changes_no_rules_in_check_mode(cluster):
    play(cluster, "aurora.cluster.secure", *ENABLED, "--check")
    assert read_rules(cluster) == OPEN_RULES


def test_secure_ends_with_the_rules_of_the_new_level(cluster):
    said = play(cluster, write_own_play(cluster), "aurora.cluster.secure", *ENABLED)
    assert read_rules(cluster) == TLS_RULES
    assert said.index("Require TLS for passwords again") < said.index("load the new rules")
    assert not has_changed(play(cluster, "aurora.cluster.site", *ENABLED))


def test_secure_completes_a_run_that_ended_before_the_rules(cluster):
    play(cluster, write_own_play(cluster, aurora_cluster_security="none"))
    play(cluster, "aurora.cluster.secure", *ENABLED)
    assert read_rules(cluster) == TLS_RULES


def test_the_role_needs_no_secrets_for_a_secured_cluster(cluster):
    elsewhere = cluster.home / "no-secrets"
    assert not has_changed(play(cluster, write_own_play(cluster, aurora_cluster_secrets_directory=str(elsewhere))))
    assert not elsewhere.exists()
