# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster is taken off its machines with all that it holds, deployed anew, and has its jobs again from a backup."""

from __future__ import annotations

import json
import shlex
import subprocess
import time
from pathlib import Path

import pytest
from conftest import CLUSTER, NAMES, agents, task, znode
from finished_work import check_restore_of_batch
from scenario import PLAIN, ROOT

pytestmark = pytest.mark.operation

HOSTS = "/etc/hosts"


@pytest.fixture(scope="module")
def backup(tmp_path_factory) -> Path:
    """The second of two backups, of which one is kept."""
    directory = tmp_path_factory.mktemp("backups")
    znode("create /kept by-the-backup")
    starts = CLUSTER.machine("one").check_output(
        "systemctl show --property=ExecMainStartTimestamp zookeeper mesos-master"
    )
    for _time in range(2):
        run = CLUSTER.play("playbooks/backup.yml", variables={"backup_directory": str(directory), "backup_keep": 1})
        assert run.status == 0, run.said
    assert (
        CLUSTER.machine("one").check_output("systemctl show --property=ExecMainStartTimestamp zookeeper mesos-master")
        == starts
    )
    [made] = directory.iterdir()
    return made


def restore(backup: Path, **variables: object):
    return CLUSTER.play("playbooks/restore.yml", variables={"restore_from": str(backup), **variables})


def test_a_backup_says_what_is_in_it_and_is_its_owners_alone(backup):
    manifest = json.loads((backup / "manifest.json").read_text())
    assert (manifest["cluster"], sorted(manifest["components"])) == (
        "example",
        ["aurora_scheduler", "mesos_master", "zookeeper"],
    )
    assert sorted(manifest["files"]) == sorted(path.name for path in backup.glob("*.tar.gz"))
    assert backup.stat().st_mode & 0o077 == 0


def test_a_place_that_has_no_room_or_is_none_is_told_and_nothing_stays(tmp_path):
    run = CLUSTER.play("playbooks/backup.yml", variables={"backup_directory": "/proc/none"})
    assert (run.status != 0, run.changes) == (True, {}), run.said
    assert "specify one with -e backup_directory=" in run.words

    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=8k", "tmpfs", tmp_path], check=True)
    try:
        (tmp_path / "full").write_bytes(b"x" * 4096)
        run = CLUSTER.play("playbooks/backup.yml", variables={"backup_directory": str(tmp_path)})
        assert (run.status != 0, "No space left on device" in run.words) == (True, True), run.said
        assert f"could not be written to {tmp_path}/" in run.words
        assert [path.name for path in tmp_path.iterdir()] == ["full"]
    finally:
        subprocess.run(["umount", tmp_path], check=True)
    machine = CLUSTER.machine("one")
    assert machine.run("ls -d /root/.aurora-cluster-*").stdout == ""
    assert machine.run("ps -eo stat= | grep T").stdout == ""  # nothing stands still


def test_a_timer_makes_backups(tmp_path):
    """The timer runs on a machine, in place of the controller, which may be without systemd; its command runs here."""
    there = {
        "ansible_connection": "ssh",
        "ansible_user": "root",
        "ansible_host": "one",
        "ansible_python_interpreter": "/usr/bin/python3",
    }
    there["ansible_ssh_common_args"] = f"-F {CLUSTER.state}/ssh_config"
    unit, machine = "aurora-cluster-backup-example", CLUSTER.machine("one")
    run = CLUSTER.play(
        "playbooks/backup_schedule.yml",
        variables={**there, "backup_schedule": "daily", "backup_directory": str(tmp_path)},
    )
    assert run.status == 0, run.said
    assert machine.check_output(f"systemctl list-timers --no-legend {unit}.timer") != ""
    machine.check_output(f"systemd-analyze verify /etc/systemd/system/{unit}.timer")
    [command] = [
        line
        for line in machine.file(f"/etc/systemd/system/{unit}.service").content_string.splitlines()
        if "ExecStart" in line
    ]
    subprocess.run(shlex.split(command.partition("=")[2]), cwd=ROOT, env=PLAIN, check=True, capture_output=True)
    assert [path.name.partition("-")[0] for path in tmp_path.iterdir()] == ["example"]

    run = CLUSTER.play("playbooks/backup_schedule.yml", variables={**there, "backup_schedule": "never"})
    assert run.status == 0, run.said
    assert machine.run(f"ls /etc/systemd/system | grep {unit}").stdout == ""


def test_a_backup_is_refused_over_live_jobs_if_it_is_damaged_and_without_the_clusters_name(backup, tmp_path):
    run = restore(backup)
    assert (run.status != 0, run.changes) == (True, {}), run.said
    assert "Tasks are running. The backup has all their jobs" in run.words

    damaged = tmp_path / "damaged"
    damaged.mkdir()
    for file in backup.iterdir():
        (damaged / file.name).write_bytes(file.read_bytes())
    with (damaged / "zookeeper-0.tar.gz").open("ab") as file:
        file.write(b"more")
    run = restore(damaged, restore_over_tasks=True)
    assert (run.status != 0, run.changes) == (True, {}), run.said
    assert "zookeeper-0.tar.gz is corrupt" in run.words

    run = restore(backup, restore_over_tasks=True)
    assert (run.status != 0, run.changes) == (True, {}), run.said
    assert "run the same command again with -e aurora_cluster_confirm=example" in run.words


def test_what_was_taken_off_the_machines_comes_back_from_the_backup(backup):
    [status, was] = task()
    assert status == "RUNNING"
    for name in NAMES:  # a task outlives its stopped agent
        CLUSTER.machine(name).check_output("! pgrep -f '[t]hermos_executor' || systemctl stop mesos-agent")
    run = CLUSTER.play("playbooks/reset.yml", variables={"reset_data": True, "aurora_cluster_confirm": "example"})
    assert run.status == 0, run.said
    for name in NAMES:
        machine = CLUSTER.machine(name)
        left = "/etc/systemd/system/*{mesos,aurora,zookeeper,thermos}* /etc/aurora-cluster"
        assert machine.run(f"bash -c 'ls -d {left} 2>/dev/null'").stdout == ""
        assert machine.run("pgrep -f 'mesos|aurora|thermos|QuorumPeer'").stdout == ""
        assert "mol-grow" not in machine.file(HOSTS).content_string
    held = "/var/lib/{mesos/master,mesos/agent,aurora/scheduler/db,zookeeper}/*"
    assert CLUSTER.machine("one").run(f"bash -c 'ls -d {held} 2>/dev/null'").stdout == ""

    run = CLUSTER.play("site.yml")
    assert run.status == 0, run.said
    confirmed = {"restore_from": str(backup), "aurora_cluster_confirm": "example"}
    CLUSTER.cut("Replace the current state with the saved state:", "playbooks/restore.yml", variables=confirmed)
    run = CLUSTER.play("playbooks/restore.yml", variables=confirmed)
    assert run.status == 0, run.said
    assert "1 job (www-data: 1)" in run.words.partition("RESTORED: the backup from 2")[2]
    assert znode("get /kept") == "by-the-backup"
    assert sorted(agents()) == sorted(NAMES)
    deadline = time.monotonic() + 60
    while (now := task())[0] != "RUNNING" or now[1] == was:
        assert time.monotonic() < deadline, now
        time.sleep(1)


def test_a_restore_starts_no_finished_work_again(tmp_path):
    check_restore_of_batch(CLUSTER, tmp_path)
