# SPDX-License-Identifier: GPL-3.0-or-later
"""What the observer says about the use of tasks. The cgroups here are files as the kernel writes them."""

import json
import os

import pytest
from aurora.common import cgroups, web
from aurora.observer import consumption
from aurora.observer.access import Viewer
from aurora.observer.index import Index
from aurora.observer.usage import Meter

MB = 2**20


def write_task(root, name, role="shop", state="RUNNING", started=1):
    place = f"slaves/s/frameworks/f/executors/thermos-{name}/runs/r"
    task = {"taskId": name, "job": f"{role}/prod/web", "instance": 3, "state": state, "user": role, "disk": 5 * MB}
    task |= {"started": started, "processes": [], "task": {"resources": {"cpu": 0.5, "ram": 64 * MB, "disk": 9 * MB}}}
    write_files(root / place / "checkpoints", {"task.json": json.dumps(task)})
    write_files(root / "meta" / place / "pids", {"forked.pid": os.getpid()})


def write_files(directory, files):
    directory.mkdir(parents=True)
    for name, text in files.items():
        (directory / name).write_text(f"{text}\n")


def test_with_version_2_caches_do_not_count(tmp_path, monkeypatch):
    monkeypatch.setattr(cgroups, "ROOT", tmp_path / "cgroup")
    counters = {"anon": 20, "file": 65, "shmem": 5, "active_file": 40, "inactive_file": 20, "slab_reclaimable": 9}
    files = {"memory.stat": "\n".join(f"{name} {size * MB}" for name, size in counters.items())}
    files |= {"memory.current": 95 * MB, "memory.max": 96 * MB, "cpu.stat": "usage_usec 2500000\nuser_usec 1"}
    write_files(tmp_path / "cgroup/mesos.slice/thermos-a_b.scope", files)
    write_task(tmp_path, "a+b")
    assert consumption.report(Index(tmp_path), None, None)["tasks"] == [
        {
            "task_id": "a+b",
            "job": "shop/prod/web",
            "instance": 3,
            "cpu_seconds": 2.5,
            "cpu_limit": 0.5,
            "memory_bytes": 26 * MB,
            "memory_limit_bytes": 96 * MB,
            "memory_limited": True,
            "disk_bytes": 5 * MB,
            "disk_limit_bytes": 9 * MB,
        }
    ]


def test_without_a_cgroup_of_its_own_the_processes_count(tmp_path):
    write_task(tmp_path, "a")
    (task,) = consumption.report(Index(tmp_path), Meter(1, list), None)["tasks"]
    assert (task["memory_limited"], task["memory_limit_bytes"]) == (False, 64 * MB)
    assert task["memory_bytes"] > MB
    assert task["cpu_seconds"] >= sum(os.times()[:2]) - 1
    (task,) = consumption.report(Index(tmp_path), None, None)["tasks"]
    assert (task["memory_bytes"], task["cpu_seconds"]) == (None, None)


def test_a_login_sees_the_running_tasks_of_its_roles(tmp_path):
    write_task(tmp_path, "old")
    write_task(tmp_path, "new", started=2)
    write_task(tmp_path, "ended", state="FAILED")
    write_task(tmp_path, "theirs", role="bank", started=0)
    ann = Viewer(frozenset({"shop"}), "ann")

    def list_ids(*asking):
        return [task["task_id"] for task in consumption.report(Index(tmp_path), None, *asking)["tasks"]]

    assert list_ids(None) == ["new", "old", "theirs"]
    assert list_ids(None, "bank") == ["theirs"]
    assert list_ids(ann) == list_ids(ann, "shop") == ["new", "old"]
    with pytest.raises(web.Problem, match="ann is not a member"):
        list_ids(ann, "bank")
