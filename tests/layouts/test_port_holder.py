# SPDX-License-Identifier: GPL-3.0-or-later
"""The unit that holds the daemons' ports comes and goes with the agent. The tests build on each other."""

from __future__ import annotations

import pytest
from layouts.inventories import Layout

pytestmark = [
    pytest.mark.beyond_core,
    pytest.mark.xdist_group("port holder"),
    pytest.mark.parametrize("cluster", [Layout("some together")], indirect=True, ids=str),
]
UNIT = "/etc/systemd/system/aurora-ports.service"
STATE = f"systemctl is-active aurora-ports; ls {UNIT} 2>/dev/null; true"


def play(cluster, playbook, *arguments):
    done = cluster.machines.play(cluster.inventory, f"aurora.cluster.{playbook}", *arguments)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr


def test_an_agent_without_it_restarts_and_is_healthy(cluster):
    play(cluster, "site")
    assert cluster.run_command("two", STATE).split() == ["active", UNIT]
    cluster.run_command("two", f"systemctl stop aurora-ports && mv {UNIT} /root")
    play(cluster, "restart", "-e", "restart_components=mesos_slave")
    play(cluster, "status")
    cluster.run_command("two", f"mv /root/aurora-ports.service {UNIT} && systemctl start aurora-ports")


def test_it_goes_with_the_agent(cluster):
    play(cluster, "remove", "-e", "machines=two", "-e", "mesos_slave_drain_overload=true")
    assert cluster.run_command("two", STATE).split() == ["inactive"]
