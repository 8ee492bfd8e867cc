# SPDX-License-Identifier: GPL-3.0-or-later
"""status, verify and the end of site agree on whether tasks can run."""

from __future__ import annotations

import pytest
from layouts.inventories import Layout
from layouts.runs import Run

pytestmark = [
    pytest.mark.operation,
    pytest.mark.xdist_group("verdicts"),
    pytest.mark.parametrize("cluster", [Layout("one machine")], indirect=True, ids=str),
]
OWN = Run("-e aurora_scheduler_executor_path=/etc/executor")
WORK_DIR = "/var/lib/mesos/agent"


def expect(done, is_healthy, words=""):
    found = (done.returncode == 0, " is healthy\n\n" in done.stdout, words in done.stdout)
    assert found == (is_healthy, is_healthy, True), done.stdout[-4000:] + done.stderr


def test_no_playbook_calls_a_cluster_healthy_that_can_start_no_task(cluster):
    for playbook in ("site", "site", "status"):  # the second run has no changes
        expect(cluster.play(playbook, OWN), False, "the executor /etc/executor is missing")
    cluster.run_command("one", "touch /etc/executor")
    expect(cluster.play("status", OWN, "-e", '{"aurora_cluster_proxy": "{{ nothing }}"}'), True, "could not run")
    cluster.run_command("one", f"mount --bind {WORK_DIR} {WORK_DIR} && mount -o remount,bind,noexec {WORK_DIR}")
    for playbook in ("status", "verify"):
        expect(cluster.play(playbook, OWN), False, "is mounted noexec")
    expect(cluster.play("status", Run("-e ansible_python_interpreter=/gone")), False, "is unhealthy:\n- one: ")
