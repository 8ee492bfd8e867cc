# SPDX-License-Identifier: GPL-3.0-or-later
"""An agent has the settings of another agent, as after a clone of its disk. No playbook selects the original, and the advice works."""

from __future__ import annotations

import re

import pytest
from layouts.inventories import Layout
from layouts.runs import Run

SETTINGS = "/etc/default/mesos-agent-cluster"


@pytest.mark.beyond_core
@pytest.mark.operation
@pytest.mark.xdist_group("a cloned agent")
@pytest.mark.parametrize("cluster", [Layout("three of each", security="none")], indirect=True, ids=str)
def test_a_clone_is_refused_until_it_is_a_new_agent(cluster, tmp_path):
    assert cluster.play("site", Run()).returncode == 0
    cluster.run_command("one", f"sed -i /^MESOS_HOSTNAME=/s/one/three/ {SETTINGS}")
    done = cluster.play("backup", Run(), "-e", f"backup_directory={tmp_path}")  # it selects no agent
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    cluster.run_command("one", f"sed -i /^MESOS_HOSTNAME=/s/three/one/ {SETTINGS}")
    cluster.run_command("three", f"sed -i /^MESOS_HOSTNAME=/s/three/one/ {SETTINGS}")
    for playbook, *options in (["remove", "-e", "machines=three"], ["reconfigure"], ["site"]):
        done = cluster.play(playbook, Run(), *options)
        said = " ".join((done.stdout + done.stderr).split())
        assert (done.returncode, "belongs to the agent on one" in said) == (2, True), said[-3000:]
    cluster.run_command("three", re.search("run `(.*?)` on three", said)[1])
    done = cluster.play("site", Run())
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr
    assert "three" in cluster.run_command("three", f"grep ^MESOS_HOSTNAME= {SETTINGS}")
