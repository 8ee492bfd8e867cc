# SPDX-License-Identifier: GPL-3.0-or-later
"""What a person does with a cluster that has tasks, one operation after another. The last ones secure it, and it stays so."""

from __future__ import annotations

import gzip
import hashlib
import os
import shutil
import tarfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml
from conftest import (
    CLUSTER,
    COUNT,
    JOB,
    NAMES,
    WITH_POLICY,
    Operation,
    all_running,
    leader,
    load_route,
    play,
    run_job,
    tasks,
    wait_for_all_schedulers,
)
from finished_work import check_restore_of_batch
from kept_state import CREATED, create_cron_and_quota, list_updates, read_cron_and_quota, spoil_cron_and_quota
from killed_schedulers import kill_standby_and_leader
from scenario import ROOT
from team_week import Week, join_team


@pytest.fixture(scope="module")
def clients():
    """The machine with the clients. The scheduler has a cron job and a quota from now on."""
    create_cron_and_quota(CLUSTER.machine("one"))
    return CLUSTER.machine("one")


def test_a_restart_costs_no_task_and_no_request():
    with load_route("restart"), Operation("restart") as operation:
        play("restart")
    assert operation.after.keys() == operation.before.keys()


def test_an_update_goes_on_when_the_leader_is_killed():
    """The client that waits for it goes on, too."""
    wait_for_all_schedulers()
    one = CLUSTER.machine("one")
    converge = yaml.safe_load((Path(__file__).parents[1] / "converge.yml").read_text())[1]
    text = converge["tasks"][0]["aurora.cluster.aurora_job"]["content"].replace("sleep 10", "sleep 9")
    one.check_output("echo %s >six.aurora", text)
    with Operation("kill -9 in an update") as operation, ThreadPoolExecutor() as pool:
        client = pool.submit(one.run, f"aurora update start --wait {JOB} six.aurora")
        while not tasks()[0].keys() - operation.before.keys():
            assert not client.done(), client.result()
            time.sleep(1)
        CLUSTER.machine(leader()).check_output("systemctl kill --kill-who=main --signal=KILL aurora-scheduler")
        assert not client.done(), client.result()
        said = client.result()
    assert (said.rc, said.stdout.splitlines()[-1]) == (0, "Current state ROLLED_FORWARD"), said
    assert operation.lost == 0
    assert not operation.after.keys() & operation.before.keys()


def test_another_scheduler_takes_over_from_one_that_is_killed(clients):
    wait_for_all_schedulers()
    updates = list_updates(clients, JOB)
    assert updates
    with Operation("kill -9 of a standby and the leader") as operation:
        kill_standby_and_leader(CLUSTER)
    assert operation.after.keys() == operation.before.keys()
    assert (read_cron_and_quota(clients), list_updates(clients, JOB)) == (CREATED, updates)


def test_a_drained_agent_gives_its_tasks_to_the_others():
    wait_for_all_schedulers()
    busy = next(iter(all_running().values()))["slaveHost"]
    with Operation("drain") as operation:
        play("drain", machines=busy)
    assert busy not in {task["slaveHost"] for task in operation.after.values()}
    assert operation.lost == 0
    play("undrain", machines=busy)


SHOP = "example/www-data/prod/shop"


@pytest.fixture
def shop(request) -> Iterator[tuple[str, set[str]]]:
    """An agent of a job with an SLA policy, and the ids of the job's tasks. The parameter is the policy's duration."""
    with run_job("shop", WITH_POLICY % request.param, 2) as running:
        agent = running[min(running)]["slaveHost"]
        yield agent, set(running)
    play("undrain", machines=agent)


@pytest.mark.parametrize("shop", [3600], indirect=True)
def test_a_drain_waits_for_an_sla_policy_until_its_time_limit(shop):
    agent, before = shop
    named = f"www-data/prod/shop (1 of its instances must have run for 3600 s) on {agent}"
    asked = {"machines": agent, "mesos_slave_drain_timeout": 20, "mesos_slave_drain_strict_sla": "yes"}
    planned = CLUSTER.play("playbooks/drain.yml", "--check", variables=asked)
    assert f"can delay each drain by up to 20 s. After that, the run stops: {named}" in planned.words

    strict = CLUSTER.play("playbooks/drain.yml", variables=asked)
    assert strict.status != 0
    assert f"SLA policies still delay the drain: {named}" in strict.words
    deadline = time.monotonic() + 300
    while agent in {task["slaveHost"] for task in all_running().values()}:
        assert time.monotonic() < deadline, "the job without a policy did not leave"
        time.sleep(1)
    assert set(tasks(SHOP)[0]) == before

    said = play("drain", machines=agent, mesos_slave_drain_timeout=60)
    assert f"so it goes on against them: {named}" in said
    assert agent not in {task["slaveHost"] for task in all_running(SHOP, 2).values()}


@pytest.mark.parametrize("shop", [1], indirect=True)
def test_a_drain_goes_on_as_soon_as_an_sla_policy_is_met(shop):
    agent, _before = shop
    play("drain", machines=agent, mesos_slave_drain_strict_sla=True)
    assert agent not in {task["slaveHost"] for task in all_running(SHOP, 2).values()}


def test_a_stopped_scheduler_has_not_failed():
    for name in NAMES:
        state = CLUSTER.machine(name).check_output(
            "systemctl stop aurora-scheduler; systemctl is-active aurora-scheduler; systemctl start aurora-scheduler"
        )
        assert state == "inactive", name
        wait_for_all_schedulers()


def describe_archive(path: Path) -> dict[str, str]:
    checksum = "sha256:" + hashlib.sha256(path.read_bytes()).hexdigest()
    return {"aurora_scheduler_archive_url": str(path), "aurora_scheduler_archive_checksum": checksum}


def test_another_build_comes_to_one_scheduler_after_another(tmp_path):
    """AURORA_NEXT names it; without one, the same is packed in another way, which makes it another archive."""
    next_one = Path(os.environ.get("AURORA_NEXT") or tmp_path / "aurora-scheduler.tar.gz")
    if not next_one.exists():
        [built] = (ROOT / ".cache/builds/mol-aurora").glob("*/aurora-scheduler*.tar*")
        with built.open("rb") as source, gzip.open(next_one, "wb", compresslevel=1) as packed:
            shutil.copyfileobj(source, packed)
    with load_route("upgrade"), Operation("upgrade") as operation:
        # The other time-out reloads the balancer.
        play(
            "upgrade", backup_directory=str(tmp_path), cluster_balancer_client_timeout=76, **describe_archive(next_one)
        )
    assert operation.after.keys() == operation.before.keys()
    there = {CLUSTER.machine(name).check_output("realpath /opt/aurora-scheduler") for name in NAMES}
    assert len(there) == 1
    with Operation("and back") as operation:
        play("upgrade", backup_directory=str(tmp_path))
    assert operation.after.keys() == operation.before.keys()


@pytest.fixture(scope="module")
def backup(tmp_path_factory, clients) -> Path:
    directory = tmp_path_factory.mktemp("backups")
    with Operation("backup"):
        play("backup", backup_directory=str(directory))
    [made] = directory.iterdir()
    return made


def test_tasks_live_on_while_their_cluster_is_restored(backup, clients):
    updates = list_updates(clients, JOB)
    assert updates
    spoil_cron_and_quota(clients)
    with Operation("restore, while the tasks go on") as operation:
        play("restore", restore_from=str(backup), restore_over_tasks=True)
    assert operation.after.keys() == operation.before.keys()
    assert (read_cron_and_quota(clients), list_updates(clients, JOB)) == (CREATED, updates)


def test_a_restore_ends_when_all_tasks_run(backup):
    before = all_running()
    CLUSTER.machine("one").check_output(f"aurora job killall --no-batching {JOB}")
    # The restore must not wait until the scheduler notices by itself that its tasks have ended.
    said = play("restore", restore_from=str(backup), first_reconciliation="90mins")
    assert "90mins" in CLUSTER.machine("one").check_output("cat /etc/default/aurora-scheduler-cluster")
    assert f"All {COUNT} tasks are running." in said
    assert len(tasks()[0].keys() - before.keys()) == COUNT


def test_a_restore_starts_no_finished_work_again(tmp_path):
    check_restore_of_batch(CLUSTER, tmp_path)


def test_the_embedded_scheduler_takes_over_the_jobs_and_gives_them_back(clients):
    # The embedded scheduler refuses webhook_config.
    for wish in ({"aurora_scheduler_install_method": "package", "aurora_scheduler_options": {}}, {}):
        play("replace_scheduler", **wish)
        assert len(all_running()) == COUNT
        assert (read_cron_and_quota(clients), list_updates(clients, JOB)) == (CREATED, [])


@pytest.mark.parametrize("way", ["authentication", "tls"])
def test_a_cluster_that_runs_is_secured(way, secured):
    secured = {**secured, "aurora_cluster_security": way}
    with Operation(f"secure to {way}") as operation:
        play("secure", **secured)
    assert operation.lost == 0
    again = CLUSTER.play("site.yml", variables=secured, timeout=1200)
    assert (again.status, again.changes) == (0, {}), again.said
    audit = CLUSTER.play("playbooks/audit.yml", variables=secured, timeout=600)
    assert "can stop aurora_scheduler on port 8081 without authentication" not in audit.words
    assert "accepts commands without authentication" not in audit.words


@pytest.fixture(scope="class")
def team(secured, tmp_path_factory):
    with join_team(
        CLUSTER, "one", tmp_path_factory.mktemp("week"), lambda path: play("jobs", jobs_from=str(path), **secured)
    ) as joined:
        yield joined


class TestWeek(Week):
    """With the team that the last test has deployed."""


def test_the_cluster_stands_failures_without_loss(security):
    with Operation("drill") as operation:
        play("drill", **security)
    assert operation.after.keys() == operation.before.keys()


def has_faulty_client(archive: str) -> bool:
    with tarfile.open(archive) as tar:
        return any(name.endswith("/zookeeper-3.4.14.jar") for name in tar.getnames())


def test_a_start_script_with_its_own_new_java_is_refused_before_a_scheduler_stops(security, tmp_path):
    if not (next_one := os.environ.get("AURORA_NEXT")) or not has_faulty_client(next_one):
        pytest.skip("needs a build of 0.26 or 0.27 in AURORA_NEXT")
    program = "/usr/local/bin/start-scheduler"
    script = (
        '#!/bin/sh\nexport JAVA_HOME=/usr/lib/jvm/default-java\nexec /opt/aurora-scheduler/bin/aurora-scheduler "$@"\n'
    )
    for name in NAMES:
        CLUSTER.machine(name).check_output(f"printf %%s %s >{program} && chmod 755 {program}", script)
    wait_for_all_schedulers()
    asked = "realpath /opt/aurora-scheduler; systemctl show --property=MainPID aurora-scheduler"
    before = [CLUSTER.machine(name).check_output(asked) for name in NAMES]
    wish = {"aurora_scheduler_program": program, "backup_directory": str(tmp_path), **describe_archive(Path(next_one))}
    run = CLUSTER.play("playbooks/upgrade.yml", variables={**security, **wish}, timeout=3600)
    assert run.status != 0
    assert f"{program} (aurora_scheduler_program) would run Java 17" in run.words
    assert [CLUSTER.machine(name).check_output(asked) for name in NAMES] == before
