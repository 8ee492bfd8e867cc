# SPDX-License-Identifier: GPL-3.0-or-later
"""What a member's files say. Mesos 1.11 and ZooKeeper 3.8 wrote samples.tar.gz; ZooKeeper's log is truncated, as after a power cut.

`compressed` is `logged` after Debian's LevelDB 1.23, which has Snappy, has opened it.
"""

from __future__ import annotations

import os
import random
import shutil
import struct
import subprocess
import zlib
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._stored import leveldb
from ansible_collections.aurora.cluster.plugins.module_utils._stored.agent import (
    find_running_tasks,
    list_finished_tasks,
)
from ansible_collections.aurora.cluster.plugins.module_utils._stored.damage import count_holes, find_missing_logs
from ansible_collections.aurora.cluster.plugins.module_utils._stored.history import (
    History,
    read_history,
)
from ensembles.facts import write_replica

COMPONENT = {**dict.fromkeys(("logged", "compacted", "compressed"), "mesos_master"), "initialised": "aurora_scheduler"}


@pytest.fixture
def samples(tmp_path):
    subprocess.run(["tar", "-xzof", Path(__file__).with_name("samples.tar.gz"), "-C", tmp_path], check=True)
    return tmp_path


def read(samples, path):
    name = Path(path).parts[0]
    return read_history(COMPONENT.get(name, name), [str(samples / name)])


@pytest.mark.parametrize(("name", "position"), [("logged", 9), ("compacted", 9), ("compressed", 9), ("initialised", 0)])
def test_a_replica_tells_its_length(samples, name, position):
    assert read(samples, name) == History(votes=True, written=position > 0, position=position)


def test_a_replica_that_has_only_created_its_files_does_not_vote(samples):
    (samples / "logged/replicated_log/000004.log").write_bytes(b"")
    assert read(samples, "logged") == History(votes=False)


def test_half_written_files_of_a_crash_are_no_damage(samples):
    (samples / "compacted/replicated_log/000012.ldb").write_bytes(b"half")
    (samples / "zookeeper/version-2/snapshot.100000099").write_bytes(b"ZKSN half")
    assert read(samples, "compacted").position == 9
    server = read(samples, "zookeeper")
    assert (server.votes, server.damaged, server.epoch, server.first[0]) == (True, "", 1, 0x100000001)
    assert server.first[0] < server.last[0] == server.position < 0x100000099


@pytest.mark.parametrize("content", [b"", b"ZKLG\0\0\0\2", b"\xff" * 100])
@pytest.mark.parametrize(
    "path",
    [
        "compacted/replicated_log/CURRENT",
        "compacted/replicated_log/MANIFEST-000006",
        "compacted/replicated_log/000011.ldb",
        "zookeeper/version-2/log.100000001",
        "zookeeper/version-2/acceptedEpoch",
        "zookeeper/version-2/snapshot.0",
    ],
)
def test_a_damaged_file_is_named(samples, path, content):
    (samples / "zookeeper/version-2/log.200000001").write_bytes(b"ZKLG".ljust(16, b"\0"))  # only the last may be empty
    (samples / path).write_bytes(content)
    assert (samples / path).match(read(samples, path).damaged)


def test_logs_that_were_deleted_under_a_running_server_are_missed(samples, monkeypatch):
    monkeypatch.setattr("time.sleep", lambda _seconds: None)
    whole, directories = read(samples, "zookeeper"), [str(samples / "zookeeper")]
    assert find_missing_logs(whole, directories, whole.position) == find_missing_logs(whole, directories, 2**33) == ""
    (samples / "zookeeper/version-2/log.100000001").unlink()
    assert find_missing_logs(read(samples, "zookeeper"), directories, whole.position).endswith("version-2/log.*")


def write_log(directory, *zxids):
    bodies = [struct.pack(">12xqq", zxid, 1) for zxid in zxids]
    records = [struct.pack(">qi", zlib.adler32(body), len(body)) + body + b"B" for body in bodies]
    (directory / f"log.{zxids[0]:x}").write_bytes(b"ZKLG".ljust(16, b"\0") + b"".join(records))


@pytest.mark.parametrize(
    ("snapshot", "logs", "has_gap"),
    [
        (0x100000002, [[0x100000003], [0x100000004]], False),
        (0x100000002, [[0x100000004]], True),
        (0x100000002, [[0x100000003, 0x100000004, 0x100000009]], True),
        (0x100000008, [[0x100000003, 0x100000004, 0x100000009]], False),
        (0x100000002, [[0x100000003, 0x300000001, 0x300000002]], False),
        (0x100000002, [[0x100000003], [0x300000002]], True),
        (0x100000002, [[0x100000003, 0x100000004, 0x100000005], [0x100000004], [0x100000006]], False),
    ],
    ids=["whole", "deleted", "snapshot lost", "snapshot received", "election", "deleted after election", "repeated"],
)
def test_logs_must_continue_the_newest_snapshot(samples, snapshot, logs, has_gap):
    directory = samples / "zookeeper/version-2"
    (directory / "log.100000001").unlink()
    (directory / "snapshot.0").rename(directory / f"snapshot.{snapshot:x}")
    for zxids in logs:
        write_log(directory, *zxids)
    server = read(samples, "zookeeper")
    assert (Path(server.damaged).name, server.has_gap) == ("log.*" if has_gap else "", has_gap)


def test_a_torn_record_is_damage_only_if_the_replica_wrote_on(samples):
    log = samples / "logged/replicated_log/000004.log"
    whole = log.read_bytes()
    log.write_bytes(whole[:-9])
    assert read(samples, "logged").damaged == ""
    log.write_bytes(whole[:-9] + whole)
    assert read(samples, "logged").damaged == str(log)


def check_logs(*directories):
    script = Path(__file__).parents[5] / "roles/zookeeper/files/check-logs.sh"
    return subprocess.run(["sh", script, *directories], check=False).returncode


def test_an_empty_last_log_is_no_damage_and_goes_before_the_start(samples):
    server = samples / "zookeeper"
    (server / "version-2/log.f.old").touch()
    history, files = read(samples, "zookeeper"), set(server.rglob("*"))
    (server / "version-2/log.1000000001").touch()
    assert read(samples, "zookeeper") == history
    for _start in range(2):
        assert (check_logs(server, server), set(server.rglob("*"))) == (0, files)


def test_only_a_new_server_starts_without_its_log_directory(samples):
    assert check_logs(samples / "new", samples / "disk") == 0
    assert check_logs(samples / "zookeeper", samples / "disk") == 1


def test_snapshots_without_their_log_directory_are_damage(samples):
    (samples / "disk").mkdir()
    directories = [str(samples / "zookeeper"), str(samples / "disk")]
    server = read_history("zookeeper", directories)
    assert (server.lacks_logs, server.damaged) == (True, str(samples / "disk/version-2"))
    (samples / "disk/version-2").mkdir()  # as on a follower that has only received a snapshot
    server = read_history("zookeeper", directories)
    assert (server.lacks_logs, server.damaged) == (False, "")


def test_no_damage_stops_the_look(samples):
    chance, found = random.Random(1), set()
    for path in sorted(path for path in samples.rglob("*") if path.is_file() and path.stat().st_size):
        whole = path.read_bytes()
        for _round in range(15):
            at = chance.randrange(len(whole))
            path.write_bytes(whole[:at] + chance.randbytes(4) + chance.choice([b"", whole[at + 4 :]]))
            found.add(bool(read(samples, path.relative_to(samples)).damaged))
        path.write_bytes(whole)
    assert found == {True, False}


def test_an_emptied_server_votes_only_in_a_new_ensemble(samples):
    shutil.rmtree(samples / "zookeeper/version-2")
    assert read(samples, "zookeeper") == History(votes=False)
    (samples / "zookeeper/initialize").touch()
    assert read(samples, "zookeeper") == History(votes=True)


def test_only_tasks_with_a_living_executor_run(tmp_path):
    for name, pid in {"a/b/runs": os.getpid(), "a/b/dead": 2**23}.items():
        run = tmp_path / f"meta/slaves/latest/frameworks/f/executors/{pid}/runs/latest"
        (run / "tasks/id").mkdir(parents=True)
        (run / "tasks/id/task.info").write_bytes(b"\x0a\0\0\0\x0a\x08" + name.encode())
        (run / "pids").mkdir()
        (run / "pids/forked.pid").write_text(str(pid))
    assert find_running_tasks(str(tmp_path)) == {"id": "a/b/runs"}
    (tmp_path / "meta/boot_id").write_text("an earlier boot")
    assert find_running_tasks(str(tmp_path)) == {}


def test_only_its_update_proves_that_a_task_has_finished(tmp_path):
    def record(state):
        return b"\x08\0\0\0" + b"\x08\0\x12\x04\x22\x02\x10" + bytes([state])

    begun = record(1) + b"\x02\0\0\0\x08\x01"  # RUNNING, and its acknowledgement
    files = {"done": begun + record(2), "other": record(2), "failed": begun + record(3), "cut": record(2)[:-1]}
    for name, data in files.items():
        task = tmp_path / f"meta/slaves/S0/frameworks/f/executors/{name}/runs/latest/tasks/{name}"
        task.mkdir(parents=True)
        (task / "task.updates").write_bytes(data)
    assert list_finished_tasks(str(tmp_path), {"done", "failed", "cut", "absent"}) == ["done"]


def test_a_slow_disk_has_not_lost_its_logs(samples, monkeypatch):
    before, seconds = read(samples, "zookeeper"), []

    def write_late(pause):
        seconds.append(pause)
        if sum(seconds) >= 8:
            write_log(samples / "zookeeper/version-2", before.position + 1)

    monkeypatch.setattr("time.sleep", write_late)
    assert find_missing_logs(before, [str(samples / "zookeeper")], before.position + 40) == ""


def test_files_that_compactions_remove_are_no_damage(samples, monkeypatch):
    removed, read_entries = ["7.ldb", "8.ldb", "9.ldb"], leveldb.read_entries

    def read_while_busy(directory, only_ends):
        if removed:
            raise ValueError(removed.pop())
        return read_entries(directory, only_ends)

    monkeypatch.setattr(leveldb, "read_entries", read_while_busy)
    assert read(samples, "compacted") == History(votes=True, written=True, position=9)


@pytest.mark.parametrize("name", ["logged", "compacted", "compressed"])
def test_a_whole_log_has_no_holes(samples, name):
    assert [count_holes(samples / name / "replicated_log", seconds) for seconds in (600, -1)] == [0, None]


@pytest.mark.parametrize(("deleted", "holes"), [([], 3), ([1, 2, 3, 4], 1)])
def test_only_holes_after_the_last_truncation_count(tmp_path, deleted, holes):
    write_replica(tmp_path, [1, 2, 5, 7], deleted)
    assert count_holes(tmp_path, 600) == holes
