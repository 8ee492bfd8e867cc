# SPDX-License-Identifier: GPL-3.0-or-later
"""The source with an agent cannot be read. No playbook that knows of the agent's tasks shuts it out, unless the operator asks for that."""

from __future__ import annotations

import pytest
import yaml
from layouts.daemons import CLUSTER
from layouts.inventories import Layout
from layouts.runs import Run

REFUSAL = "mesos_slave on two: the agent runs tasks"


@pytest.mark.operation
@pytest.mark.xdist_group("a missing agent")
@pytest.mark.parametrize("cluster", [Layout("some together", security="tls")], indirect=True, ids=str)
def test_a_failed_source_cuts_off_no_agent_with_tasks(cluster):
    def is_refused(playbook, *options):
        done = cluster.play(playbook, Run(), "-i", str(source), *options)
        assert done.returncode == (2 if REFUSAL in done.stdout else 0), done.stdout[-3000:] + done.stderr
        return REFUSAL in done.stdout

    def read_files():
        return cluster.run_command("one", "cat /etc/hosts /etc/aurora-cluster/firewall.nft")

    inventory = yaml.safe_load(cluster.inventory.read_text())
    source = cluster.home / "agents.yml"
    source.write_text(yaml.safe_dump({"mesos_slave": inventory["mesos_slave"]}))
    inventory["mesos_slave"] = inventory["devtools"] = {"hosts": {"one": None}}
    inventory["aurora_cluster"]["vars"].update(firewall_enabled=True, firewall_admin_cidrs=["192.0.2.254"])
    cluster.inventory.write_text(yaml.safe_dump(inventory))
    assert not is_refused("site")
    deployed = read_files()

    source.write_text("mesos_slave:\n\thosts:\n")
    assert not is_refused("plan"), "an empty agent may go"
    cluster.run_command("one", f"echo {cluster.addresses['two']} >{CLUSTER}/busy=two")
    for playbook in (
        "site",
        "plan",
        "resize",
        "mesos_master",
        "mesos_slave",
        "devtools",
        "reconfigure",
        "rotate",
        "secure",
    ):
        assert is_refused(playbook), playbook
    assert is_refused("plan", "-e", "firewall_enabled=false")
    assert is_refused("plan", "-e", "hosts_manage=false")
    assert not is_refused("site", "--tags", "install")
    assert not is_refused("install")
    assert read_files() == deployed

    for playbook in ("firewall", "hosts", "site"):
        assert not is_refused(playbook), playbook
    assert cluster.addresses["two"] not in read_files().split()
