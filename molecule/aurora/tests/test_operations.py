# SPDX-License-Identifier: GPL-3.0-or-later
"""What a person does with a cluster that has tasks, one operation after another. The last ones secure it, and it stays so."""

from __future__ import annotations

import gzip
import hashlib
import os
import shutil
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml
from conftest import CLUSTER, COUNT, JOB, NAMES, Operation, all_running, leader, play, tasks
from scenario import ROOT


def test_a_restart_costs_no_task():
    with Operation("restart") as operation:
        play("restart")
    assert operation.after.keys() == operation.before.keys()


def test_another_scheduler_takes_over_from_one_that_is_killed():
    leading = leader()
    with Operation("kill -9 of the leader") as operation:
        CLUSTER.machine(leading).check_output("systemctl kill --kill-who=main --signal=KILL aurora-scheduler")
        leader()
    assert operation.after.keys() == operation.before.keys()


def test_an_update_goes_on_when_the_leader_is_killed():
    """The client that waits for it goes on, too."""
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


def test_a_drained_agent_gives_its_tasks_to_the_others():
    busy = next(iter(all_running().values()))["slaveHost"]
    with Operation("drain") as operation:
        play("drain", machines=busy)
    assert busy not in {task["slaveHost"] for task in operation.after.values()}
    assert operation.lost == 0
    play("undrain", machines=busy)


def test_another_build_comes_to_one_scheduler_after_another(tmp_path):
    """AURORA_NEXT names it; without one, the same is packed in another way, which makes it another archive."""
    next_one = Path(os.environ.get("AURORA_NEXT") or tmp_path / "aurora-scheduler.tar.gz")
    if not next_one.exists():
        [built] = (ROOT / ".cache/builds/mol-aurora").glob("*/aurora-scheduler*.tar*")
        with built.open("rb") as source, gzip.open(next_one, "wb", compresslevel=1) as packed:
            shutil.copyfileobj(source, packed)
    checksum = "sha256:" + hashlib.sha256(next_one.read_bytes()).hexdigest()
    archive = {"aurora_scheduler_archive_url": str(next_one), "aurora_scheduler_archive_checksum": checksum}
    with Operation("upgrade") as operation:
        play("upgrade", backup_directory=str(tmp_path), **archive)
    assert operation.after.keys() == operation.before.keys()
    there = {CLUSTER.machine(name).check_output("realpath /opt/aurora-scheduler") for name in NAMES}
    assert len(there) == 1
    with Operation("and back") as operation:
        play("upgrade", backup_directory=str(tmp_path))
    assert operation.after.keys() == operation.before.keys()


def test_the_embedded_scheduler_takes_over_the_jobs_and_gives_them_back():
    for wish in ({"aurora_scheduler_install_method": "package"}, {}):
        play("replace_scheduler", **wish)
        assert len(all_running()) == COUNT


@pytest.fixture(scope="module")
def backup(tmp_path_factory) -> Path:
    directory = tmp_path_factory.mktemp("backups")
    with Operation("backup"):
        play("backup", backup_directory=str(directory))
    [made] = directory.iterdir()
    return made


def test_tasks_live_on_while_their_cluster_is_restored(backup):
    with Operation("restore, while the tasks go on") as operation:
        play("restore", restore_from=str(backup), restore_over_tasks=True)
    assert operation.after.keys() == operation.before.keys()


def test_a_restore_ends_when_all_tasks_run(backup):
    before = all_running()
    CLUSTER.machine("one").check_output(f"aurora job killall --no-batching {JOB}")
    said = play("restore", restore_from=str(backup))
    assert f"All {COUNT} tasks are running." in said
    assert len(tasks()[0].keys() - before.keys()) == COUNT


@pytest.mark.parametrize("way", ["authentication", "tls"])
def test_a_cluster_that_runs_is_secured(way, tmp_path_factory):
    secured = {
        "aurora_cluster_security": way,
        "aurora_cluster_secrets_directory": str(tmp_path_factory.getbasetemp() / "secrets"),
    }
    with Operation(f"secure to {way}") as operation:
        play("secure", **secured)
    assert operation.lost == 0
    again = CLUSTER.play("site.yml", variables=secured, timeout=1200)
    assert (again.status, again.changes) == (0, {}), again.said
    audit = CLUSTER.play("playbooks/audit.yml", variables=secured, timeout=600)
    assert "can stop aurora_scheduler on port 8081 without authentication" in audit.words
    assert "accepts commands without authentication" not in audit.words


def test_the_cluster_stands_failures_without_loss(tmp_path_factory):
    secured = {
        "aurora_cluster_security": "tls",
        "aurora_cluster_secrets_directory": str(tmp_path_factory.getbasetemp() / "secrets"),
    }
    with Operation("drill") as operation:
        play("drill", **secured)
    assert operation.after.keys() == operation.before.keys()
