# SPDX-License-Identifier: GPL-3.0-or-later
"""plan and status tell when site would install, change or start the firewall, and only then."""

from __future__ import annotations

import re

import pytest
import yaml
from layouts.inventories import Layout
from layouts.runs import Run

LAYOUT = Layout("some together", user="sudo with a password", security="tls")
REDIS = {"job": "www-data/prod/redis", "protocol": "tcp", "listen": 6379, "networks": ["203.0.113.0/24"]}
DETAILED = ("-e", "plan_detailed_exitcode=true")


@pytest.mark.operation
@pytest.mark.xdist_group(str(LAYOUT))
@pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str)
def test_the_plan_agrees_with_the_role(cluster):
    def play(playbook, *options, status=0):
        """Return the state of each firewall that the run shows, and the whole output."""
        done = cluster.play(playbook, Run(), *options)
        assert done.returncode == status, done.stdout[-3000:] + done.stderr
        return dict(re.findall(r"^firewall +(\w+) +(\w+)", done.stdout, re.MULTILINE)), done.stdout

    inventory = yaml.safe_load(cluster.inventory.read_text())
    inventory["cluster_balancer"] = {"hosts": {"two": None}}
    inventory["aurora_cluster"]["children"]["cluster_balancer"] = None
    inventory["aurora_cluster"]["vars"].update(
        firewall_enabled=True,
        firewall_admin_cidrs=["{{ '192.0.2' }}.254"],
        cluster_balancer_routes={"redis": REDIS},
    )
    cluster.inventory.write_text(yaml.safe_dump(inventory))
    assert play("site")[0] == {"one": "install", "two": "install"}
    assert play("plan", *DETAILED)[0] == {}
    assert "site would make no changes" in play("status")[1]
    other_ports = ("-e", '{"firewall_public_ports": [31999]}')
    assert play("plan", *DETAILED, *other_ports, "--limit", "one", status=2)[0] == {"one": "repair"}

    stop = cluster.home / "stop.yml"
    task = {"command": "systemctl stop aurora-cluster-firewall", "become": True}
    stop.write_text(yaml.safe_dump([{"hosts": "two", "gather_facts": False, "tasks": [task]}]))
    assert cluster.machines.play(cluster.inventory, stop).returncode == 0
    assert play("plan", *DETAILED, "--limit", "one")[0] == {}
    firewalls, said = play("status")
    assert firewalls == {"two": "start"}
    assert "would make no changes" not in said

    teams = ("-e", '{"firewall_team_cidrs": ["198.51.100.0/24"], "aurora_scheduler_tls_port": 8443}')
    play("firewall", *teams)
    assert play("plan", *teams)[0] == {}


@pytest.mark.operation
@pytest.mark.xdist_group("no names")
@pytest.mark.parametrize("cluster", [Layout("one machine")], indirect=True, ids=str)
def test_the_firewall_stays_when_the_names_go(cluster):
    def play(playbook, *options):
        done = cluster.play(playbook, Run(), *options)
        assert done.returncode == 0, done.stdout[-3000:] + done.stderr
        return done.stdout

    inventory = yaml.safe_load(cluster.inventory.read_text())
    inventory["all"]["vars"].update(firewall_enabled=True, firewall_admin_cidrs=["192.0.2.254"])
    cluster.inventory.write_text(yaml.safe_dump(inventory))
    play("hosts")
    assert "changed=1" in play("hosts_absent")
    assert "changed=0" in play("firewall")
    assert re.search(r"Remove the firewall files\] \*+\nchanged", play("firewall", "-e", "firewall_enabled=false"))
