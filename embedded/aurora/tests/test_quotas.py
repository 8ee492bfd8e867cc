# SPDX-License-Identifier: GPL-3.0-or-later
"""Quotas of the embedded scheduler, through Aurora's calls."""

from unittest import mock

import pytest
from aurora.scheduler import pages, quota
from served import JOB, TASK, refusal
from test_scheduler import report, value
from test_update_calls import WEB, request, statuses

DEDICATED = {"constraints": [value("dedicated", "www-data/db")]}


def make_config(name="web", cpus=1.0, ram=32, **more):
    resources = [{"numCpus": cpus}, {"ramMb": ram}, {"diskMb": 16}]
    return {"job": {**WEB, "name": name}, "tier": "preferred", "resources": resources, **more}


def make_job(name="web", instances=1, **more):
    config = {**TASK, **make_config(name, **more)}
    return {**JOB, "key": config["job"], "taskConfig": config, "instanceCount": instances}


def make_cron(name="night", instances=1, schedule="0 3 29 2 *", policy=None, **more):
    job = make_job(name, instances, **{"isService": False, **more})
    return {**job, "cronSchedule": schedule, "cronCollisionPolicy": policy}


def ok(answer):
    assert answer["responseCode"] == "OK", answer
    return [detail["message"] for detail in answer["details"]]


def set_quota(server, cpus, ram=1024, role="www-data"):
    resources = [{"numCpus": float(cpus)}, {"ramMb": ram}, {"diskMb": 1024}]
    return server.call("setQuota", ownerRole=role, quota={"resources": resources})


def read_use(server, pool="prodShared"):
    """(processors, memory)"""
    cpus, ram, _disk = server.result("getQuota", ownerRole="www-data")[f"{pool}Consumption"]["resources"]
    return cpus["numCpus"], ram["ramMb"]


def test_front_page_does_not_read_all_tasks_for_each_role(server, monkeypatch):
    ok(server.call("createJob", description=make_job(instances=3)))
    for role in ("www-data", *"abcdefgh"):
        ok(set_quota(server, 4, role=role))
    monkeypatch.setattr(quota, "job_of", counter := mock.Mock(wraps=quota.job_of))
    shown = pages.list_quotas(server.scheduler, [])
    assert (shown["www-data"][0][1], shown["a"][0][1]) == (3, 0)
    assert counter.call_count <= 3 * len(server.scheduler.store.tasks)


def test_role_has_no_limit_until_it_has_a_quota(server):
    ok(set_quota(server, 0, role="other"))
    ok(server.call("createJob", description=make_job(instances=3)))
    assert "has no quota" in ok(server.call("getQuota", ownerRole="www-data"))[0]
    assert "less than what the production jobs of www-data use: CPU 3.0 of 2.5" in refusal(set_quota(server, 2.5))
    ok(set_quota(server, 3))
    assert ok(server.call("getQuota", ownerRole="www-data")) == ok(server.call("getQuota", ownerRole="other")) == []
    assert server.result("getQuota", ownerRole="www-data")["quota"]["resources"][0] == {"numCpus": 3.0}
    assert "would use CPU 4.0 of 3.0 core(s)." in refusal(server.call("createJob", description=make_job("more")))


@pytest.mark.parametrize(
    ("role", "resources", "said"),
    [
        ("shop", [], "exactly these resources"),
        ("shop", [{"numCpus": 1.0}, {"ramMb": 1}, {"diskMb": 1}, {"numGpus": 1}], "exactly these resources"),
        ("shop", [{"numCpus": 1.0}, {"ramMb": -1}, {"diskMb": 1}], "not negative"),
        ("a/b", [{"numCpus": 1.0}, {"ramMb": 1}, {"diskMb": 1}], "Invalid role"),
        ("..", [{"numCpus": 1.0}, {"ramMb": 1}, {"diskMb": 1}], "Invalid role"),
    ],
)
def test_wrong_quota_is_refused(server, role, resources, said):
    assert said in refusal(server.call("setQuota", ownerRole=role, quota={"resources": resources}))


def test_only_production_tasks_on_shared_agents_count(server):
    ok(set_quota(server, 0))
    ok(server.call("createJob", description=make_job("db", 2, **DEDICATED)))
    ok(server.call("createJob", description=make_job("trial", 3, tier="preemptible", **DEDICATED)))
    pools = ("prodShared", "prodDedicated", "nonProdShared", "nonProdDedicated")
    assert [read_use(server, pool)[0] for pool in pools] == [0, 2, 0.1, 3]
    assert "quota" in refusal(server.call("createJob", description=make_job()))


def test_dying_tasks_count_and_nothing_is_rounded(server):
    ok(set_quota(server, 0.3))
    ok(server.call("createJob", description=make_job(instances=2, cpus=0.1)))
    more = {"key": {"jobKey": WEB, "instanceId": 0}, "count": 1}
    assert "CPU 0.30000000000000004 of 0.3" in refusal(server.call("addInstances", **more))
    server.turn()
    ok(server.call("killTasks", job=WEB, instances=[1]))
    assert "quota" in refusal(server.call("addInstances", **more))
    report(server.scheduler, "TASK_KILLED", "KILLING")
    ok(server.call("addInstances", **more))


def test_job_that_is_still_being_written_counts(server):
    store, answers = server.scheduler.store, []
    add = store.add

    def add_slowly(tasks, lock):
        store.add = add
        answers.append(server.call("createJob", description=make_job("second")))
        add(tasks, lock)
        answers.append(read_use(server))

    store.add = add_slowly
    ok(set_quota(server, 1))
    ok(server.call("createJob", description=make_job()))
    assert ("quota" in refusal(answers[0]), answers[1]) == (True, (1, 32))


def test_update_counts_with_the_larger_of_old_and_new(server):
    ok(set_quota(server, 4))
    ok(server.call("createJob", description=make_job(instances=3, ram=100)))
    server.turn()
    assert "CPU 6.0 of 4.0" in refusal(server.call("startJobUpdate", request=request(config=make_config(cpus=2.0))))
    assert statuses(server) == []
    key = server.result("startJobUpdate", request=request(count=2, config=make_config(cpus=2.0, ram=50)))["key"]
    server.turn(2)
    ok(server.call("pauseJobUpdate", key=key))
    assert read_use(server) == (4, 300)
    ok(server.call("resumeJobUpdate", key=key))
    server.turn(20)
    assert (statuses(server), read_use(server)) == (["ROLLED_FORWARD"], (4, 100))


def test_change_of_tier_is_an_update_where_a_quota_gives_it_an_effect(server):
    ok(server.call("createJob", description=make_job(instances=3, tier="preemptible")))
    server.turn()
    change = request(config=make_config())
    assert ok(server.call("startJobUpdate", request=change)) == ["Job is unchanged by proposed update."]
    ok(set_quota(server, 2))
    assert "quota" in refusal(server.call("startJobUpdate", request=change))
    ok(set_quota(server, 3))
    ok(server.call("startJobUpdate", request=change))
    server.turn(20)
    assert (statuses(server), read_use(server)) == (["ROLLED_FORWARD"], (3, 96))


def test_cron_job_counts_with_the_larger_of_template_and_run(server):
    ok(set_quota(server, 3))
    ok(server.call("scheduleCronJob", description=make_cron(instances=2)))
    assert read_use(server) == (2, 64)
    assert "CPU 4.0 of 3.0" in refusal(server.call("replaceCronTemplate", config=make_cron(instances=4)))
    assert "quota" in refusal(server.call("scheduleCronJob", description=make_cron("db", 2, **DEDICATED)))
    ok(server.call("replaceCronTemplate", config=make_cron(instances=3)))
    ok(server.call("startCronJob", job=make_cron()["key"]))
    ok(server.call("replaceCronTemplate", config=make_cron(ram=500)))
    assert read_use(server) == (3, 500)
