# SPDX-License-Identifier: GPL-3.0-or-later
"""Cron jobs, quotas and earlier updates reach the next leader, a restored cluster and an import. So does the state of 1.0.0.

state_1.0.0.json has the znodes and a backup that release 1.0.0 wrote: a job with an ended update, and one whose update is paused.
"""

import json
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._jobs import saved
from ansible_collections.aurora.cluster.plugins.modules import aurora_import
from aurora.scheduler import calls
from test_quotas import make_cron, make_job, ok
from test_scheduler import KEY, offer
from test_store import ROOT, lead, place, report, zk  # noqa: F401 - fixtures
from test_update_calls import request

FORMER = json.loads(Path(__file__).with_name("state_1.0.0.json").read_text())
QUOTA = {"resources": [{"numCpus": 2.0}, {"ramMb": 512}, {"diskMb": 256}]}


def call(scheduler, name, **arguments):
    return ok(calls.answer(scheduler, name, arguments))


def turn(scheduler, times=12):
    for _turn in range(times):
        with scheduler.changing():
            scheduler.tick()
        place(scheduler, offer(cpus=8.0, ports=(31000, 31099)))
        report(scheduler, "TASK_RUNNING", "ASSIGNED")
        report(scheduler, "TASK_KILLED", "KILLING")


def list_updates(scheduler):
    return [(update["job"]["name"], update["status"]) for update in scheduler.updates.find({}, earlier=True)]


@pytest.fixture
def busy(lead):  # noqa: F811
    """A leader with a quota, a cron job, three updates of a job, and a production job of a role without a quota."""
    scheduler = lead()
    call(scheduler, "setQuota", ownerRole="www-data", quota=QUOTA)
    call(scheduler, "scheduleCronJob", description=make_cron(instances=2, policy="CANCEL_NEW"))
    call(scheduler, "createJob", description=make_job(job={**KEY, "role": "shop"}))
    for number in range(3):
        call(scheduler, "startJobUpdate", request=request(f"echo {number}", 1))
        turn(scheduler, 4)
    return scheduler


@pytest.fixture
def restore(aurora, zookeeper, monkeypatch):
    from aurora.scheduler import recovery

    monkeypatch.setattr(recovery.main, "check_log", lambda _path: None)  # which has no state
    options = {"from": "BACKUP", "to": "LOG", "native_log_file_path": "", "native_log_zk_group_path": ROOT}
    options |= {"zk_endpoints": zookeeper.zk, "zk_chroot_path": None, "zk_digest_credentials": None}
    return lambda path: recovery.restore(SimpleNamespace(**options, backup=path))


def test_next_leader_goes_on(busy, lead):  # noqa: F811
    following = lead()
    assert following.store.tables == busy.store.tables
    assert list_updates(following) == [("web", "ROLLED_FORWARD")] * 3
    assert calls.answer(following, "createJob", {"description": make_job("more")})["responseCode"] == "INVALID_REQUEST"
    assert following.crons.due == busy.crons.due
    following.crons.due["www-data/prod/night"] = 0
    turn(following, 1)
    assert len(lead().tasks("RUNNING", job=make_cron()["key"])) == 2


def test_backup_is_restored_whole(busy, zk, lead, restore, tmp_path):  # noqa: F811
    name = busy.store.backup(tmp_path, 1)
    zk.delete(ROOT, recursive=True)
    restore(tmp_path / name)
    assert lead().store.tables == busy.store.tables


@pytest.mark.parametrize("cause", ["due", "waiting"])
def test_a_restored_backup_repeats_no_cron_run(busy, lead, restore, zk, tmp_path, cause):  # noqa: F811
    call(busy, "scheduleCronJob", description={**make_cron(policy="CANCEL_NEW"), "cronSchedule": "* * * * *"})
    path = tmp_path / busy.store.backup(tmp_path, 1)
    backup = json.loads(path.read_text())
    run = backup["runs"]["www-data/prod/night"]
    run |= {"due": run["due"] - 60} if cause == "due" else {"waiting": backup["crons"]["www-data/prod/night"]}
    path.write_text(json.dumps(backup))
    zk.delete(ROOT, recursive=True)
    restored_at = time.time()
    restore(path)
    crons = lead().crons
    assert (crons.waiting, crons.due["www-data/prod/night"] > restored_at) == ({}, True)


def test_backup_is_imported_once_and_gives_no_role_a_new_limit(busy, server, tmp_path):
    path = tmp_path / busy.store.backup(tmp_path, 1)
    assert [*saved.read(path.read_bytes()).needed] == ["shop"]  # by the upstream scheduler
    schedulers = [{"host": "127.0.0.1", "ports": [server.server.server_port]}]
    wanted = {"path": str(path), "schedulers": schedulers, "masters": [], "timeout": 0}
    done = aurora_import.carry(wanted, only_look=False)
    assert (done["quotas"], done["refused"], done["remarks"]) == (["www-data"], {}, [])
    assert done["new"] == {"shop/prod/hello": 1, "www-data/prod/night": 0, "www-data/prod/web": 1}
    for table in ("crons", "quotas"):
        assert server.scheduler.store.tables[table] == busy.store.tables[table]
    assert not aurora_import.carry(wanted, only_look=False)["changed"]


@pytest.mark.parametrize(
    ("node", "change"),
    [("crons/www-data%2Fprod%2Fnight", {"cronSchedule": "never"}), ("quotas/www-data", {"ramMb": "1"})],
)
def test_unreadable_entry_is_named_and_left_out(busy, zk, lead, caplog, node, change):  # noqa: F811
    zk.set(f"{ROOT}/{node}", json.dumps(json.loads(zk.get(f"{ROOT}/{node}")[0]) | change).encode())
    following = lead()
    turn(following, 1)
    assert (following.store.tables[node.partition("/")[0]], "ignoring unreadable znode" in caplog.text) == ({}, True)


@pytest.mark.parametrize("source", ["znodes", "backup"])
def test_state_of_1_0_0_opens_whole(zk, lead, restore, tmp_path, source):  # noqa: F811
    if source == "znodes":
        for node, text in FORMER["znodes"].items():
            zk.create(f"{ROOT}/{node}", text.encode(), makepath=True)
    else:
        (tmp_path / "backup").write_text(FORMER["backup"])
        restore(tmp_path / "backup")
    scheduler = lead()
    later_tables = {"history": {}, "crons": {}, "runs": {}, "quotas": {}}
    assert scheduler.store.dump() == {**json.loads(FORMER["backup"]), **later_tables}
    paused = scheduler.updates.known["www-data/prod/paused"]
    call(scheduler, "resumeJobUpdate", key={"job": paused["job"], "id": paused["id"]})
    production = {"job": {**KEY, "name": "done"}, "tier": "preferred"}  # of a role without a quota
    call(scheduler, "startJobUpdate", request=request(count=2, config=production))
    turn(scheduler)
    assert list_updates(lead()) == [(name, "ROLLED_FORWARD") for name in ("done", "paused", "done")]


def test_backup_of_1_0_0_is_imported():
    found = saved.read(FORMER["backup"].encode())
    assert [(job.path, job.instances) for job in found.jobs] == [
        ("www-data/prod/done", [0]),
        ("www-data/prod/paused", [0, 1]),  # the update had killed the task of instance 1
    ]
    assert (found.quotas, found.needed) == ({}, {"www-data": [{"numCpus": 0.1}, {"ramMb": 32}, {"diskMb": 16}]})
