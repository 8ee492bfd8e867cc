# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup of any moment of an update has each instance that the job has before and after the update."""

import json

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire
from ansible_collections.aurora.cluster.plugins.module_utils._jobs import saved
from served import JOB
from test_scheduler import offer, report
from test_update_calls import request

PATH = "www-data/prod/web"


def read_backups(server):
    """Return the scheduler's state as its own backup, and in the structures of the upstream scheduler's backup."""
    own = json.dumps({"frameworkId": "f", **server.scheduler.store.tables}).encode()
    updates = server.result("getJobUpdateDetails", query={"jobKey": JOB["key"]})["detailsList"]
    snapshot = {"timestamp": 1, "tasks": server.result("getTasksStatus", query={})["tasks"]}
    snapshot["jobUpdateDetails"] = [{"details": update} for update in updates]
    return [saved.read(data) for data in (own, wire.pack_structure("Snapshot", snapshot))]


def walk(server, fails_from):
    """Yield after each step of an update. The new version fails on the instances from this number."""
    scheduler = server.scheduler
    while scheduler.updates.known[PATH]["status"].startswith("ROLLING"):
        yield
        with scheduler.changing():
            scheduler.tick()
        yield
        report(scheduler, "TASK_KILLED", "KILLING")
        yield
        scheduler.place([offer(cpus=8.0, ports=(31000, 31099))])
        for assigned in [task["assignedTask"] for task in scheduler.tasks("ASSIGNED")]:
            fails = "echo new" in str(assigned["task"]) and assigned["instanceId"] >= fails_from
            state = "TASK_FAILED" if fails else "TASK_RUNNING"
            scheduler.update({"task_id": {"value": assigned["taskId"]}, "state": state})


@pytest.mark.parametrize(
    ("before", "after", "fails_from"),
    [(1, 1, 9), (3, 3, 9), (2, 4, 9), (3, 1, 9), (0, 2, 9), (3, 3, 2), (2, 3, 2), (3, 2, 1)],
)
def test_no_instance_is_lost_silently(server, before, after, fails_from):
    if before:
        server.call("createJob", description={**JOB, "instanceCount": before})
        server.turn(1)
    server.result("startJobUpdate", request=request("echo new", after))
    for _step in walk(server, fails_from):
        status = server.scheduler.updates.known[PATH]["status"]
        if not status.startswith("ROLLING"):
            break
        own, upstream = read_backups(server)
        assert own.remarks == upstream.remarks
        for backup in (own, upstream):
            (instances,) = [job.instances for job in backup.jobs if job.path == PATH]
            assert {*range(min(before, after))} <= {*instances} <= {*range(max(before, after))}
            assert backup.remarks[0].startswith(f"{PATH}: the backup was made during")
            if absent := sorted({*range(after if status == "ROLLING_FORWARD" else before)} - {*instances}):
                assert f"had not added instances {', '.join(map(str, absent))} yet" in backup.remarks[0]
    server.turn(2)
    for backup in read_backups(server):
        (instances,) = [job.instances for job in backup.jobs if job.path == PATH]
        assert (instances, backup.remarks) == ([*range(after if fails_from > after else before)], [])
