# SPDX-License-Identifier: GPL-3.0-or-later
"""playbooks/plays/hold_tasks.yml on several machines. tests/support/finished_work.py has real schedulers and tasks."""

from __future__ import annotations

import json

import pytest
from layouts import interruptions
from layouts.interruptions import check_refusal, check_success
from layouts.inventories import Layout
from layouts.runs import Run

HOLD = "1 End the tasks that must not start"
TASK = {"id": "t", "job": "a/b/c", "instance": 0, "status": "PENDING", "created": 1, "updating": False}


@pytest.mark.operation
@pytest.mark.xdist_group("hold tasks")
@pytest.mark.parametrize("cluster", [Layout("some together", security="tls")], indirect=True, ids=str)
def test_the_agents_start_after_the_tasks_are_held_back(cluster):
    check_success(cluster.play("site", Run()))
    options = interruptions.take_backup(cluster)
    [file] = cluster.home.glob("backups/*/manifest.json")
    manifest = json.loads(file.read_text())
    assert manifest["unfinished_tasks"] == []
    file.write_text(json.dumps({**manifest, "unfinished_tasks": [TASK]}))
    check_refusal(cluster.play("restore", Run(), *options), "that no agent runs: a/b/c 0.")

    interruptions.kill_before(cluster, HOLD, "restore", *options, "-e", "restore_start_unfinished=false")
    last = {tuple(event.split()[1:]): event.split()[0] for event in interruptions.read_journal(cluster)}
    assert {verb for (unit, _host), verb in last.items() if unit == "mesos-agent"} == {"stop"}
    assert {verb for (unit, _host), verb in last.items() if unit == "aurora-scheduler"} == {"start"}
    (jobs := cluster.home / "none.aurora").write_text("jobs = []\n")
    check_refusal(cluster.play("jobs", Run(), "-e", f"jobs_from={jobs}"), "restore has not finished")

    said = interruptions.follow_status(cluster, "restore")
    assert said.rindex("Add the newer records") < said.index("PLAY [Deploy the Aurora schedulers]")
    early = said.partition("PLAY [Deploy the Mesos masters]")[2].partition("PLAY [Deploy the Aurora schedulers]")[0]
    assert "changed: [" not in early.partition("PLAY [Deploy the Mesos agents]")[2]
    late = said.partition("End the tasks that must not start")[2].partition("PLAY [Deploy the Mesos agents]")[2]
    assert "changed: [" in late.partition("PLAY [")[0]
    assert "RESTORED" in late
