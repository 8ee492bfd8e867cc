# SPDX-License-Identifier: GPL-3.0-or-later
"""The embedded scheduler's cron jobs, quotas and last ten updates, through a failover, a restore and an import. The tests build on each other."""

from __future__ import annotations

import pytest
from conftest import CLUSTER, ONE, SCHEDULERS, ask
from kept_state import CREATED, ROLE, create_cron_and_quota, list_updates, read_cron_and_quota, spoil_cron_and_quota

pytestmark = pytest.mark.operation

KEY = "example/www-data/prod/often"
JOB = """
jobs = [Service(
    cluster='example', role='www-data', environment='prod', name='often', update_config=UpdateConfig(watch_secs=1),
    task=Task(processes=[Process(name='main', cmdline='exec sleep 8640%d')], resources=Resources(cpu=0.1, ram=16*MB, disk=16*MB)))]
"""
CLIENTS = CLUSTER.machine(ONE)


def play(name: str, **variables) -> None:
    run = CLUSTER.play(f"aurora.cluster.{name}", variables=variables, timeout=1800)
    assert run.status == 0, run.said


def release(version: int) -> None:
    CLIENTS.check_output(f"printf %%s %s >often.aurora && aurora update start --wait {KEY} often.aurora", JOB % version)


def find_leader() -> str:
    [name] = [name for name in SCHEDULERS if ask(name, 8443, "/leaderhealth")[0] == 200]
    return name


@pytest.fixture(scope="module")
def updates():
    create_cron_and_quota(CLIENTS)
    for version in range(11):
        release(version)
    yield list_updates(CLIENTS, KEY)
    CLIENTS.check_output(f"aurora job killall --no-batching {KEY}")


def test_they_outlive_a_failover(updates):
    assert [status for _id, status in updates] == ["ROLLED_FORWARD"] * 10
    leader = CLUSTER.machine(find_leader())
    leader.check_output("systemctl kill --signal=KILL aurora-scheduler; systemctl stop aurora-scheduler")
    try:
        CLIENTS.check_output("for _attempt in 1 2 3 4 5; do aurora job list example && break; sleep 5; done")
        assert (read_cron_and_quota(CLIENTS), list_updates(CLIENTS, KEY)) == (CREATED, updates)
    finally:
        leader.check_output("systemctl start aurora-scheduler")


def test_a_restore_brings_them_back(updates, tmp_path):
    play("backup", backup_directory=str(tmp_path))
    [backup] = tmp_path.iterdir()
    spoil_cron_and_quota(CLIENTS)
    release(11)
    play("restore", restore_from=str(backup), restore_over_tasks=True, aurora_cluster_confirm="example")
    assert (read_cron_and_quota(CLIENTS), list_updates(CLIENTS, KEY)) == (CREATED, updates)


def test_an_import_brings_cron_jobs_and_quotas(updates, tmp_path):
    """A quota cannot be removed, so the backup's role gets a name that the cluster does not know."""
    CLIENTS.check_output("aurora-admin scheduler_backup_now example")
    newest = "ls /var/lib/aurora/scheduler/backups/scheduler-backup-* | tail -n 1"
    saved = CLUSTER.machine(find_leader()).check_output(f"cat $({newest})")
    (tmp_path / "backup").write_text(saved.replace(ROLE, "museum"))
    play("import_jobs", import_from=str(tmp_path / "backup"))
    assert read_cron_and_quota(CLIENTS, "museum") == CREATED
