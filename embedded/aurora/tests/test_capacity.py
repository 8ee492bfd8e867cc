# SPDX-License-Identifier: GPL-3.0-or-later
"""The limit of the jobs and the pruning by size, on a real ZooKeeper. With a limit of 1 MB, 17 large tasks fit."""

import json

import pytest
from aurora.common.copies import MARK
from aurora.scheduler import calls, capacity, flags, main
from conftest import words
from served import KEY, SERVICE, offer, report

ROOT, LARGE = "/capacity", 50_000
SETTINGS = {"updateGroupSize": 20, "maxPerInstanceFailures": 0, "maxFailedInstances": 0, "rollbackOnFailure": True}


@pytest.fixture
def lead(aurora, zk, monkeypatch):
    def make(megabytes=1):
        monkeypatch.setenv("AURORA_JOBS_LIMIT_MB", str(megabytes))
        return aurora.scheduler.Scheduler(flags.parse(words())[0], aurora.store.Store(zk, ROOT), None, "h", "")

    yield make
    zk.delete(ROOT, recursive=True)


def describe(name, instances, size=LARGE, letter="x", service=True):
    text = {"name": "AuroraExecutor", "data": letter * size}
    config = {**SERVICE, "job": {**KEY, "name": name}, "isService": service, "executorConfig": text}
    return {"key": config["job"], "taskConfig": config, "instanceCount": instances}


def describe_cron(name, instances, size=LARGE):
    return {**describe(name, instances, size, service=False), "cronSchedule": "0 0 1 1 *"}


def call(scheduler, name, **arguments):
    answer = calls.answer(scheduler, name, arguments)
    assert answer["responseCode"] == "OK", answer
    return answer["result"]


def refusal(scheduler, name, **arguments):
    before = json.dumps(scheduler.store.dump())
    answer = calls.answer(scheduler, name, arguments)
    assert (answer["responseCode"], json.dumps(scheduler.store.dump()) == before) == ("INVALID_REQUEST", True)
    return answer["details"][0]["message"]


def request(job, **settings):
    return {"taskConfig": job["taskConfig"], "instanceCount": job["instanceCount"], "settings": SETTINGS | settings}


def update(scheduler, job, **settings):
    return call(scheduler, "startJobUpdate", request=request(job, **settings))["startJobUpdateResult"]["key"]


def turn(scheduler, times=1, end=None):
    for _turn in range(times):
        with scheduler.changing():
            for task in scheduler.tasks("THROTTLED"):
                scheduler.set_status(task, "PENDING")
            scheduler.tick()
            scheduler.place([offer(f"h{number}", cpus=64.0, mem=65536.0, disk=65536.0) for number in range(4)])
            report(scheduler, "TASK_RUNNING", "ASSIGNED")
            report(scheduler, "TASK_KILLED", "KILLING", "RESTARTING")
            if end:
                report(scheduler, end, "RUNNING")


def list_texts(scheduler):
    return [task["assignedTask"]["task"]["executorConfig"]["data"][:1] for task in scheduler.tasks("RUNNING")]


def measure_znodes(zk):
    paths = [f"{ROOT}/{table}/{name}" for table in zk.get_children(ROOT) for name in zk.get_children(f"{ROOT}/{table}")]
    return sum(zk.exists(path).dataLength for path in paths)


def test_job_of_800_packed_instances_is_refused_with_its_size(lead):
    scheduler, job = lead(""), describe("big", 800, 110_000)
    for name in ("populateJobConfig", "createJob"):
        said = refusal(scheduler, name, description=job)
        assert "www-data/prod/big would take 90.0 MB in ZooKeeper, with 112 KB for each instance. " in said
        assert "at most 32 MB of jobs. Use fewer instances or packed files. " in said


@pytest.mark.parametrize("first", ["service", "cron job", "ended one-off job", "paused update"])
def test_each_way_to_grow_counts_the_other_jobs(lead, first):
    scheduler = lead()
    if first == "cron job":
        call(scheduler, "scheduleCronJob", description=describe_cron("first", 10))
    elif first == "paused update":
        call(scheduler, "pauseJobUpdate", key=update(scheduler, describe("first", 10)))
    else:
        call(scheduler, "createJob", description=describe("first", 12, service=first == "service"))
        turn(scheduler, end="TASK_FINISHED")
    scheduler, small = lead(), describe("small", 1)
    call(scheduler, "createJob", description=small)
    growth = {
        "createJob": {"description": describe("more", 5)},
        "scheduleCronJob": {"description": describe_cron("more", 5)},
        "addInstances": {"key": {"jobKey": small["key"], "instanceId": 0}, "count": 7},
        "startJobUpdate": {"request": request(describe("small", 1, 3 * LARGE))},
    }
    for name, arguments in growth.items():
        assert "and the other jobs take 0." in refusal(scheduler, name, **arguments)
    call(scheduler, "populateJobConfig", description=describe("more", 5))


def test_job_that_is_still_being_written_counts(lead, monkeypatch):
    scheduler, said = lead(), []
    monkeypatch.setattr(
        scheduler.store, "add", lambda *_: said.append(refusal(scheduler, "createJob", description=describe("b", 10)))
    )
    call(scheduler, "createJob", description=describe("a", 10))
    assert "the other jobs take 0.6 MB" in said[0]


def test_ended_copies_are_one_history_and_take_no_room(lead, monkeypatch):
    scheduler = lead()
    for letter in "ab":
        update(scheduler, describe("web", 1, letter=letter))
        turn(scheduler, 3)
    monkeypatch.setattr(capacity, "COPY_KEPT", 0)
    for number in range(30):
        copy = describe(f"web.run-{number}", 1, service=False)
        copy["taskConfig"]["metadata"] = [{"key": MARK, "value": "web"}]
        call(scheduler, "createJob", description=copy)
        with scheduler.changing():
            scheduler.set_status(*scheduler.tasks("PENDING"), "FINISHED")
    names = {path.rpartition("-")[2] for path in scheduler.store.tasks.by_job}
    assert ("0" in names, "29" in names, len(scheduler.updates.history)) == (False, True, 1)
    monkeypatch.setattr(capacity, "COPY_KEPT", 600)  # its client may not have seen the end yet
    assert len(scheduler.capacity.list_kept("www-data/prod/web.run-29")) == 1


def test_pace_of_writes_grows_with_the_limit(lead):
    assert [lead(megabytes).store.rate for megabytes in (1, 32, 128)] == [4e6, 4e6, 16e6]


def test_fewer_instances_make_room(lead):
    scheduler = lead()
    call(scheduler, "createJob", description=describe("first", 17))
    refusal(scheduler, "createJob", description=describe("second", 5))
    update(scheduler, describe("first", 2))
    turn(scheduler, 3)
    call(scheduler, "createJob", description=describe("second", 5))


@pytest.mark.slow
def test_service_above_the_limit_restarts_is_updated_and_goes_back(lead):
    job = describe("web", 20, letter="a")
    call(lead(2), "createJob", description=job)
    scheduler = lead()
    call(scheduler, "populateJobConfig", description=job)
    turn(scheduler)
    call(scheduler, "restartShards", job=job["key"], shardIds=[*range(20)])
    turn(scheduler, 2)
    assert list_texts(scheduler) == ["a"] * 20
    key = update(scheduler, describe("web", 20, letter="b"), minWaitInInstanceRunningMs=600_000)
    turn(scheduler, 2)
    assert list_texts(scheduler) == ["b"] * 20
    call(scheduler, "rollbackJobUpdate", key=key)
    turn(scheduler, 2)
    assert list_texts(scheduler) == ["a"] * 20
    call(scheduler, "abortJobUpdate", key=key)
    update(scheduler, describe("web", 2, size=10, letter="c"))
    turn(scheduler, 3)
    refusal(scheduler, "startJobUpdate", request=request(describe("web", 21, letter="a")))
    update(scheduler, job)  # as `job revert` does
    turn(scheduler, 3)
    assert list_texts(lead()) == ["a"] * 20


def test_cron_and_one_off_jobs_above_the_limit_run_again(lead):
    cron, once, former = describe_cron("night", 20), describe("once", 5, service=False), lead(2)
    call(former, "scheduleCronJob", description=cron)
    call(former, "createJob", description=once)
    turn(former, end="TASK_FINISHED")
    scheduler = lead()
    for _run in range(2):
        call(scheduler, "scheduleCronJob", description=cron)
        call(scheduler, "startCronJob", job=cron["key"])
        call(scheduler, "createJob", description=once)
        assert len(scheduler.tasks("PENDING")) == 25
        turn(scheduler, end="TASK_FINISHED")


def test_small_job_keeps_its_history_beside_jobs_above_the_limit(lead):
    former = lead(4)
    call(former, "scheduleCronJob", description=describe_cron("night", 1))
    for _run in range(10):
        call(former, "startCronJob", job={**KEY, "name": "night"})
        turn(former, end="TASK_FINISHED")
    for letter in "abc":  # `job revert` needs the earlier records, for example that of a canary
        update(former, describe("web", 1, size=10, letter=letter))
        turn(former, 3)
    call(former, "createJob", description=describe("big", 32))
    turn(scheduler := lead())
    assert len(scheduler.updates.find({}, earlier=True)) == 3
    assert [len(scheduler.store.tasks.by_job[f"www-data/prod/{name}"]) for name in ("web", "night")] == [3, 5]


def test_killed_service_comes_back_beside_jobs_above_the_limit(lead):
    former, job = lead(2), describe("web", 2, size=10)
    call(former, "createJob", description=job)
    turn(former)
    call(former, "createJob", description=describe("big", 32))
    scheduler = lead()
    call(scheduler, "killTasks", job=job["key"])
    turn(scheduler)
    refusal(scheduler, "createJob", description=describe("web", 3, size=10))
    refusal(scheduler, "createJob", description=describe("web", 2, size=11))
    call(scheduler, "createJob", description=job)


def test_largest_history_is_pruned_and_last_results_stay(lead, zk):
    scheduler, cron = lead(), describe_cron("night", 4)
    call(scheduler, "createJob", description=describe("once", 10, service=False))
    for _run in range(3):
        call(scheduler, "createJob", description=describe("small", 1, size=10, service=False))
        turn(scheduler, end="TASK_FINISHED")
    older = {*scheduler.store.tasks}
    call(scheduler, "scheduleCronJob", description=cron)
    for _run in range(8):
        call(scheduler, "startCronJob", job=cron["key"])
        last = {task["assignedTask"]["taskId"] for task in scheduler.tasks("PENDING")}
        turn(scheduler, end="TASK_FINISHED")
        assert measure_znodes(zk) < 1_500_000
    following = lead()
    assert older | last < {*following.store.tasks}
    assert (following.store.tables, following.store.size) == (scheduler.store.tables, scheduler.store.size)
    assert measure_znodes(zk) > 1_300_000


@pytest.mark.slow
def test_earlier_updates_are_pruned_too(lead, zk):
    scheduler = lead()
    for letter in "abcdefgh":
        update(scheduler, describe("web", 1, size=140_000, letter=letter))
        turn(scheduler, 3)
    assert measure_znodes(zk) < 1_500_000
    assert [u["config"]["executorConfig"]["data"][0] for u in lead().updates.find({}, earlier=True)] == [*"hgfe"]


@pytest.mark.parametrize("end", ["TASK_FAILED", "TASK_FINISHED"])
def test_update_rolls_back_although_its_failures_are_pruned(lead, end):
    scheduler = lead()
    call(scheduler, "createJob", description=describe("web", 15))
    update(scheduler, describe("web", 15, letter="b"), maxPerInstanceFailures=2, minWaitInInstanceRunningMs=600_000)
    statuses = []
    for _turn in range(5):
        turn(scheduler, end=end)
        statuses.append(scheduler.updates.known["www-data/prod/web"]["status"])
    assert statuses[-2:] == ["ROLLING_FORWARD", "ROLLING_BACK"]


@pytest.mark.parametrize("text", ["0", "-1", "1.5", "64MB"])
def test_scheduler_does_not_start_with_a_wrong_limit(monkeypatch, text):
    monkeypatch.setenv(capacity.VARIABLE, text)
    with pytest.raises(flags.FlagError, match=f"AURORA_JOBS_LIMIT_MB={text}: must be a whole number of megabytes"):
        main.Program(flags.parse(words())[0])
