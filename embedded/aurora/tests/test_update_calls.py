# SPDX-License-Identifier: GPL-3.0-or-later
"""Aurora's own calls about updates, instances and summaries, and what counts as a change of a job."""

import json

import pytest
from aurora.common.states import LAUNCHED
from aurora.scheduler import configs, update_calls, updates
from served import JOB, TASK, refusal
from test_scheduler import KEY, SERVICE, offer, report, value

WEB = TASK["job"]
SETTINGS = {  # as upstream's client sends them
    "updateGroupSize": 1,
    "maxPerInstanceFailures": 0,
    "maxFailedInstances": 0,
    "minWaitInInstanceRunningMs": 0,
    "rollbackOnFailure": True,
    "waitForBatchCompletion": False,
    "slaAware": False,
    "updateStrategy": {"queueStrategy": {"groupSize": 1}},
}
METADATA = [{"key": "org.apache.aurora.client.update_id", "value": "1"}]


def request(command="echo hello", count=3, config=None, **settings):
    text = {"task": {"processes": [{"name": "hello", "cmdline": command}]}}
    task = {**TASK, "executorConfig": {"name": "AuroraExecutor", "data": json.dumps(text)}, **(config or {})}
    return {"taskConfig": task, "instanceCount": count, "settings": {**SETTINGS, **settings}, "metadata": METADATA}


@pytest.fixture
def web(server):
    """The server, with three running instances of a job."""
    assert server.call("createJob", description=JOB)["responseCode"] == "OK"
    server.turn()
    return server


def statuses(server, **query):
    found = server.result("getJobUpdateSummaries", jobUpdateQuery=query)["updateSummaries"]
    return [update["state"]["status"] for update in found]


def test_update_from_its_diff_to_its_details(web):
    diff = web.result("getJobUpdateDiff", request=request("echo bye", 4))
    assert {name: [group["instances"] for group in groups] for name, groups in diff.items()} == {
        "add": [[{"first": 3, "last": 3}]],
        "remove": [],
        "update": [[{"first": 0, "last": 2}]],
        "unchanged": [],
    }
    started = web.result("startJobUpdate", request=request("echo bye", 4), message="because")
    key = started["key"]
    assert (key["job"], started["updateSummary"]["metadata"]) == (WEB, METADATA)
    again = web.call("startJobUpdate", request=request("echo again"))
    assert "is being updated" in again["details"][0]["message"]
    assert (again["responseCode"], again["result"]["startJobUpdateResult"]["key"]) == ("INVALID_REQUEST", key)
    for call, more in (
        ("killTasks", {"job": WEB}),
        ("addInstances", {"key": {"jobKey": WEB, "instanceId": 0}, "count": 1}),
    ):
        assert web.call(call, **more)["responseCode"] == "JOB_UPDATING_ERROR"
    for call, status in (("pauseJobUpdate", "ROLL_FORWARD_PAUSED"), ("resumeJobUpdate", "ROLLING_FORWARD")):
        assert web.call(call, key=key)["responseCode"] == "OK"
        assert statuses(web, key=key) == [status]
    web.turn(20)
    assert statuses(web, role="www-data") == ["ROLLED_FORWARD"]
    (found,) = web.result("getJobUpdateDetails", query={"key": key})["detailsList"]
    assert found == web.result("getJobUpdateDetails", key=key)["details"]
    assert found["updateEvents"][0]["message"] == "because"
    instructions = found["update"]["instructions"]
    assert instructions["initialState"][0]["instances"] == [{"first": 0, "last": 2}]
    assert instructions["desiredState"]["instances"] == [{"first": 0, "last": 3}]
    assert SETTINGS.items() <= instructions["settings"].items()
    actions = {event["instanceId"]: event["action"] for event in found["instanceEvents"]}
    assert actions == dict.fromkeys(range(4), "INSTANCE_UPDATED")
    assert web.call("startJobUpdate", request=request("echo bye", 4))["details"] == [
        {"message": "Job is unchanged by proposed update."}
    ]


def test_update_is_rolled_back_on_request_and_aborted(web):
    key = web.result("startJobUpdate", request=request("echo bye"))["key"]
    web.turn(3)
    assert web.call("rollbackJobUpdate", key=key)["responseCode"] == "OK"
    assert statuses(web, jobKey=WEB) == ["ROLLING_BACK"]
    web.turn(20)
    assert statuses(web, jobKey=WEB, updateStatuses=["ROLLED_BACK"]) == ["ROLLED_BACK"]
    assert len(web.result("getJobUpdateDiff", request=request())["unchanged"]) == 1
    events = web.result("getJobUpdateDetails", key=key)["details"]["instanceEvents"]
    assert [event["action"] for event in events][-1] == "INSTANCE_ROLLED_BACK"
    assert "is ROLLED_BACK, which does not let it pause" in refusal(web.call("pauseJobUpdate", key=key))
    key = web.result("startJobUpdate", request=request("echo bye"))["key"]
    stranger = {**key, "id": "another"}
    assert "Update another not found for job www-data/prod/web" in refusal(web.call("abortJobUpdate", key=stranger))
    for said in ([], [{"message": "The update is already ABORTED."}]):  # to who asks again, as after a lost answer
        assert web.call("abortJobUpdate", key=key)["details"] == said
    assert statuses(web, jobKey=WEB) == ["ABORTED", "ROLLED_BACK"]


def test_instances_that_an_update_ends_have_events_too(web):
    def events(key):
        found = web.result("getJobUpdateDetails", key=key)["details"]["instanceEvents"]
        return [(event["instanceId"], event["action"].removeprefix("INSTANCE_")) for event in found]

    key = web.result("startJobUpdate", request=request(count=1))["key"]
    web.turn(10)
    assert sorted(events(key)) == [(1, "UPDATED"), (1, "UPDATING"), (2, "UPDATED"), (2, "UPDATING")]
    key = web.result("startJobUpdate", request=request(count=2, minWaitInInstanceRunningMs=60000))["key"]
    web.turn(4)
    web.call("rollbackJobUpdate", key=key)
    web.turn(10)
    assert events(key)[-2:] == [(1, "ROLLING_BACK"), (1, "ROLLED_BACK")]


def test_chosen_instances_only(web):
    only = [{"first": 1, "last": 1}]
    diff = web.result("getJobUpdateDiff", request=request("echo bye", updateOnlyTheseInstances=only))
    assert [group["instances"] for group in diff["update"]] == [only]
    assert [group["instances"] for group in diff["unchanged"]] == [[{"first": 0, "last": 0}, {"first": 2, "last": 2}]]
    web.result("startJobUpdate", request=request("echo bye", updateOnlyTheseInstances=only))
    web.turn(10)
    groups = web.result("getConfigSummary", job=WEB)["summary"]["groups"]
    assert sorted(str(group["instances"]) for group in groups) == sorted(
        [str([{"first": 0, "last": 0}, {"first": 2, "last": 2}]), str(only)]
    )
    for first, last, reason in (
        (7, 7, "These instances do not exist"),
        (2, 1, "invalid range"),
        (0, 2**31 - 1, "invalid range"),
    ):
        wrong = request("echo bye", updateOnlyTheseInstances=[{"first": first, "last": last}])
        assert reason in refusal(web.call("startJobUpdate", request=wrong))


def test_chosen_instance_that_the_job_has_no_longer_is_removed(web):
    shorter = request(count=2, updateOnlyTheseInstances=[{"first": 2, "last": 2}])
    assert [g["instances"] for g in web.result("getJobUpdateDiff", request=shorter)["remove"]] == [
        [{"first": 2, "last": 2}]
    ]
    web.result("startJobUpdate", request=shorter)
    web.turn(10)
    assert len(web.tasks(jobKeys=[WEB], statuses=["RUNNING"])) == 2


@pytest.mark.parametrize(
    ("settings", "reason"),
    [
        ({"blockIfNoPulsesAfterMs": 60000}, "Not supported by the embedded scheduler: blockIfNoPulsesAfterMs"),
        ({"slaAware": True}, "slaAware"),
        ({"minWaitInInstanceRunningMs": -1}, "minWaitInInstanceRunningMs must not be negative"),
        ({"updateStrategy": {"varBatchStrategy": {"groupSizes": [1, 0]}}}, "varBatchStrategy: the group size"),
        ({"updateStrategy": {"varBatchStrategy": {"groupSizes": []}}}, "must be greater than 0"),
        ({"updateStrategy": None, "updateGroupSize": 0}, "queueStrategy: the group size must be greater than 0"),
    ],
)
def test_settings_that_cannot_be_followed_are_refused_by_name(web, settings, reason):
    assert reason in refusal(web.call("startJobUpdate", request=request("echo bye", **settings)))
    assert statuses(web) == []


@pytest.mark.parametrize(
    ("strategy", "batches"),
    [
        ({"batchStrategy": {"groupSize": 2, "autopauseAfterBatch": True}}, [2, 4, 6]),
        ({"varBatchStrategy": {"groupSizes": [1, 3], "autopauseAfterBatch": True}}, [1, 4, 6]),
        ({"varBatchStrategy": {"groupSizes": [1, 2], "autopauseAfterBatch": True}}, [1, 3, 5, 6]),
    ],
)
def test_update_pauses_after_each_batch_but_the_last(web, strategy, batches):
    key = web.result("startJobUpdate", request=request("echo bye", 6, updateStrategy=strategy))["key"]
    for count in batches:
        web.turn(12)
        last = count == batches[-1]
        assert statuses(web, key=key) == ["ROLLED_FORWARD" if last else "ROLL_FORWARD_PAUSED"]
        groups = web.result("getConfigSummary", job=WEB)["summary"]["groups"]
        texts = {group["config"]["executorConfig"]["data"]: group["instances"] for group in groups}
        assert [texts[t] for t in texts if "echo bye" in t] == [[{"first": 0, "last": count - 1}]]
        if not last:
            assert web.call("resumeJobUpdate", key=key)["responseCode"] == "OK"
    settings = web.result("getJobUpdateDetails", key=key)["details"]["update"]["instructions"]["settings"]
    assert settings["updateStrategy"] == strategy


def test_update_says_what_has_no_effect(web):
    answer = web.call("startJobUpdate", request=request("echo bye", config={"priority": 5}))
    assert answer["details"] == [{"message": "Ignored by the embedded scheduler: priority"}]
    assert "startJobUpdateResult" in answer["result"]


def test_update_of_which_everything_fails_has_failed(web):
    """However many failures its client would bear."""
    key = web.result("startJobUpdate", request=request("false", maxFailedInstances=9, rollbackOnFailure=False))["key"]
    for _turn in range(20):
        web.scheduler.place([offer(cpus=8.0, ports=(31000, 31099))])
        report(web.scheduler, "TASK_FAILED", "ASSIGNED")
        report(web.scheduler, "TASK_KILLED", "KILLING")
        web.scheduler.tick()
    assert statuses(web, key=key) == ["FAILED"]


def test_older_settings_without_a_strategy(web):
    given = request("echo bye", updateStrategy=None, updateGroupSize=2, waitForBatchCompletion=True)
    key = web.result("startJobUpdate", request=given)["key"]
    settings = web.result("getJobUpdateDetails", key=key)["details"]["update"]["instructions"]["settings"]
    assert settings["updateStrategy"] == {"batchStrategy": {"groupSize": 2, "autopauseAfterBatch": False}}


def test_stored_update_is_one_that_the_release_before_reads(web):
    """It checks what it needs and passes over the rest."""
    web.result("startJobUpdate", request=request("echo bye"))
    ((path, update),) = web.scheduler.updates.known.items()
    updates.check(json.loads(json.dumps(update)), path)
    assert {*update["settings"]} == {*updates.SETTINGS}


# --- what is a change ------------------------------------------------------------------------------------------------

LEAST = {"processes": [{"name": "hello", "cmdline": "sleep 9"}, {"name": "bye", "cmdline": "true"}]}
FULL = {  # the same job as upstream's client writes it
    "environment": "prod",
    "health_check_config": {
        "health_checker": {"http": {"expected_response_code": 0, "endpoint": "/health", "expected_response": "ok"}},
        "min_consecutive_successes": 1,
        "initial_interval_secs": 15.0,
        "max_consecutive_failures": 0,
        "timeout_secs": 1.0,
        "interval_secs": 10.0,
    },
    "name": "hello",
    "service": True,
    "max_task_failures": 1,
    "cron_collision_policy": "KILL_EXISTING",
    "enable_hooks": False,
    "cluster": "example",
    "task": {
        "processes": [
            {**process, "daemon": False, "ephemeral": False, "max_failures": 1, "min_duration": 5, "final": False}
            for process in reversed(LEAST["processes"])
        ],
        "name": "bye",
        "finalization_wait": 30,
        "max_failures": 1,
        "max_concurrency": 0,
        "resources": {"gpu": 0, "disk": 16777216, "ram": 33554432, "cpu": 0.1},
        "constraints": [{"order": ["hello"]}],
    },
    "production": False,
    "role": "www-data",
    "tier": "preemptible",
    "metadata": [],
    "lifecycle": {"http": {"graceful_shutdown_endpoint": "/quitquitquit", "port": "health"}},
    "priority": 0,
}


def with_text(text, **more):
    data = text if isinstance(text, str) else json.dumps(text)
    return {**SERVICE, "executorConfig": {"name": "AuroraExecutor", "data": data}, **more}


def ordered(*orders):
    return {"task": {**LEAST, "constraints": [{"order": [*order]} for order in orders]}}


@pytest.mark.parametrize(
    ("one", "other", "alike"),
    [
        (with_text({"task": LEAST}), with_text(FULL), True),
        (with_text({"task": LEAST}, requestedPorts=["http"]), with_text(FULL), True),  # as 0.1.0 stored it
        (with_text({"task": LEAST}), {**TASK, **with_text(FULL), "owner": {"user": "another"}}, True),
        (with_text({"task": LEAST}), with_text(FULL, resources=[*reversed(SERVICE["resources"])]), True),
        (with_text({"task": LEAST}), with_text(FULL, resources=[{"numCpus": 0.2}, *SERVICE["resources"][1:]]), False),
        (with_text({"task": LEAST}), with_text({"task": {**LEAST, "finalization_wait": 31}}), False),
        (with_text({"task": LEAST}), with_text({"task": {**LEAST, "processes": LEAST["processes"][:1]}}), False),
        (with_text({"task": LEAST}), with_text({"task": LEAST, "lifecycle": {}}), False),
        (with_text({"task": LEAST}), with_text({"task": LEAST, "lifecycle": {"http": {}}}), True),
        (with_text({"task": LEAST}), with_text({"task": LEAST, "announce": {"primary_port": "http"}}), False),
        (with_text({"task": LEAST}), with_text({"task": LEAST, "health_check_config": {"interval_secs": 3}}), True),
        (
            with_text({"task": LEAST}, resources=[*SERVICE["resources"], {"namedPort": "health"}]),
            with_text(
                {"task": LEAST, "health_check_config": {"interval_secs": 3}},
                resources=[*SERVICE["resources"], {"namedPort": "health"}],
            ),
            False,
        ),
        (with_text(ordered(["hello", "bye"])), with_text(ordered(["bye", "hello"])), False),
        (with_text(ordered("abc")), with_text(ordered("bc", "ab")), True),
        (with_text(FULL), with_text({**FULL, "container": {"image": "shop/web:7"}}), False),
        (with_text({"task": LEAST}), with_text({"task": LEAST, "container": {"volumes": []}}), True),
        (with_text("no JSON"), with_text("no JSON"), True),
        (with_text("no JSON"), with_text("no  JSON"), False),
        (with_text(FULL), with_text(FULL, constraints=[value("rack", "a")]), False),
        (
            with_text(FULL, constraints=[value("rack", "a", "b"), value("zone", "c")]),
            with_text(FULL, constraints=[value("zone", "c"), value("rack", "b", "a")]),
            True,
        ),
        (with_text(FULL), with_text(FULL, maxTaskFailures=0, tier="preferred", priority=3), True),
        (with_text(FULL), with_text(FULL, maxTaskFailures=3), False),
        (with_text(FULL), with_text(FULL, metadata=[{"key": "version", "value": "2"}]), False),
    ],
)
def test_what_means_the_same_is_not_restarted(one, other, alike):
    one, other = configs.accept(one), configs.accept(other)
    assert configs.same(one, other) == configs.same(other, one) == alike
    assert len(configs.groups({0: one, 1: other})) == 2 - alike


TOLD = {"contactEmail": "shop@example.org", "metadata": [{"key": "version", "value": "2"}]}


@pytest.mark.parametrize("name", TOLD)
def test_what_former_clients_left_out_restarts_nothing(name):
    """The next update changes it all the same, as with Aurora's own scheduler."""
    then, now = with_text(FULL), configs.accept(with_text(FULL, **{name: TOLD[name]}))
    assert configs.same(then, now)
    assert configs.same(now, then)
    assert not configs.same(then, configs.accept(with_text({"task": LEAST, "lifecycle": {}}, **{name: TOLD[name]})))
    assert not configs.same(now, configs.accept(then))
    assert not configs.same(now, with_text(FULL, contactEmail="x", metadata=[]))


def test_running_task_keeps_its_ways_until_its_next_update(server):
    """The server's own job was stored by a former release."""
    change = {"taskConfig": {**SERVICE, "contactEmail": "shop@example.org"}, "instanceCount": 1, "settings": SETTINGS}

    def as_aurora():
        (task,) = server.scheduler.tasks(*LAUNCHED, job=KEY)
        return configs.AS_AURORA in task["assignedTask"]["task"]

    server.turn()
    assert server.call("startJobUpdate", request=change)["details"][0]["message"] == update_calls.UNCHANGED
    assert server.call("restartShards", job=KEY, shardIds=[0])["responseCode"] == "OK"
    server.turn()
    assert not as_aurora()
    change["taskConfig"] = {**SERVICE, "maxTaskFailures": 7}
    assert server.call("startJobUpdate", request=change)["responseCode"] == "OK"
    server.turn()
    assert as_aurora()


def test_a_job_that_is_being_updated_is_not_created(web):
    web.result("startJobUpdate", request=request("echo bye"))
    assert web.call("createJob", description=JOB)["responseCode"] == "JOB_UPDATING_ERROR"


def test_a_diff_takes_numbers_of_instances_that_an_update_refuses(web):
    for count, verb in ((0, "remove"), (4001, "add")):
        assert web.result("getJobUpdateDiff", request=request("echo bye", count))[verb]
        assert "Invalid instance count" in refusal(web.call("startJobUpdate", request=request("echo bye", count)))
    assert "Invalid instance count" in refusal(web.call("getJobUpdateDiff", request=request("echo bye", 2**31 - 1)))
