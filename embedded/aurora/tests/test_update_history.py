# SPDX-License-Identifier: GPL-3.0-or-later
"""The earlier updates of a job, and what an update says when it fails."""

from served import refusal
from test_scheduler import offer, report
from test_update_calls import WEB, request, statuses, web  # noqa: F401 - a fixture


def roll(server, command):
    key = server.result("startJobUpdate", request=request(command))["key"]
    server.turn(20)
    return key


def list_keys(server):
    found = server.result("getJobUpdateSummaries", jobUpdateQuery={"jobKey": WEB})["updateSummaries"]
    return [update["key"] for update in found]


def fail(server, message, **settings):
    """The key of an update whose new tasks fail."""
    key = server.result("startJobUpdate", request=request("false", **settings))["key"]
    while statuses(server, key=key) == ["ROLLING_FORWARD"]:
        server.scheduler.place([offer(cpus=8.0, ports=(31000, 31099))])
        for task in server.scheduler.tasks("ASSIGNED"):
            status = {"task_id": {"value": task["assignedTask"]["taskId"]}, "state": "TASK_FAILED"}
            server.scheduler.update({**status, "message": message})
        report(server.scheduler, "TASK_KILLED", "KILLING")
        server.scheduler.tick()
    return key


def test_ten_ended_updates_are_kept_beside_an_active_one(web):  # noqa: F811
    keys = [roll(web, f"echo {number}") for number in range(12)]
    assert list_keys(web) == keys[:1:-1]
    assert "not found" in refusal(web.call("getJobUpdateDetails", key=keys[1]))
    instructions = web.result("getJobUpdateDetails", key=keys[5])["details"]["update"]["instructions"]
    assert "echo 4" in instructions["initialState"][0]["task"]["executorConfig"]["data"]
    assert "echo 5" in instructions["desiredState"]["task"]["executorConfig"]["data"]
    active = web.result("startJobUpdate", request=request("echo last"))["key"]
    web.scheduler.prune()
    assert list_keys(web) == [active, *keys[:1:-1]]


def test_call_for_an_earlier_update_leaves_the_active_one_alone(web):  # noqa: F811
    earlier = roll(web, "echo one")
    web.result("startJobUpdate", request=request("echo two"))
    for verb in ("pause", "resume", "rollback"):
        assert "is ROLLED_FORWARD" in refusal(web.call(f"{verb}JobUpdate", key=earlier))
    assert web.call("abortJobUpdate", key=earlier)["details"] == [{"message": "The update is already ROLLED_FORWARD."}]
    assert statuses(web) == ["ROLLING_FORWARD", "ROLLED_FORWARD"]


def test_updates_go_after_thirty_days_but_for_the_latest(web):  # noqa: F811
    keys = [roll(web, f"echo {number}") for number in range(3)]
    for expected in (keys[::-1], keys[-1:]):
        for update in web.scheduler.updates.find({}, earlier=True):
            update["events"][0]["timestampMs"] -= 29 * 86400 * 1000
        web.scheduler.prune()
        assert list_keys(web) == expected


def test_failed_update_names_the_instance_and_its_reason(web):  # noqa: F811
    key = fail(web, "Failed processes: hello\nand many more lines")
    assert web.result("getJobUpdateDetails", key=key)["details"]["updateEvents"][1]["message"] == (
        "instance 0 failed: Failed processes: hello. See `aurora task logs --previous --stderr example/www-data/prod/web/0`"
    )


def test_failed_update_counts_several_instances(web):  # noqa: F811
    key = fail(web, "no", maxFailedInstances=1)
    said = web.result("getJobUpdateDetails", key=key)["details"]["updateEvents"][1]["message"]
    assert said.startswith("instance 0 and 1 more failed: no. See")
