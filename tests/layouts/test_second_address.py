# SPDX-License-Identifier: GPL-3.0-or-later
"""An agent has two addresses in one subnet, and the inventory names the second."""

from __future__ import annotations

import json

import pytest
from layouts.inventories import Layout

pytestmark = [pytest.mark.beyond_core, pytest.mark.xdist_group("second address")]
REFUSAL = "its address in the cluster is 192.0.2.102, but it sends from 192.0.2.2,"
OFF = {"mesos_master_environment": {"LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH": False}}


@pytest.mark.parametrize("cluster", [Layout("some together", security="authentication")], indirect=True, ids=str)
def test_preflight_refuses_until_the_setting_is_there(cluster):
    cluster.run_command("two", "ip address add 192.0.2.102/24 dev $(ip -o route show 192.0.2.0/24 | cut -d' ' -f3)")
    (cluster.home / "second.ini").write_text("two cluster_address=192.0.2.102\n")
    command = "aurora.cluster.preflight", "-i", cluster.home / "second.ini"
    try:
        done = cluster.machines.play(cluster.inventory, *command)
        assert (done.returncode, f"host two: {REFUSAL}" in done.stdout) == (2, True), done.stdout[-3000:]
        done = cluster.machines.play(cluster.inventory, *command, "-e", json.dumps(OFF))
        assert done.returncode == 0, done.stdout[-3000:]
    finally:
        cluster.run_command("two", "ip address del 192.0.2.102/24 dev $(ip -o route show 192.0.2.0/24 | cut -d' ' -f3)")
