# SPDX-License-Identifier: GPL-3.0-or-later
"""The job behind a listening socket."""

from __future__ import annotations

import json

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._listening import listening

TABLE = "header\n0: 00000000:1F91 00000000:0000 0A 0:0 0:0 0 33 0 4711\n"


def add_process(proc, pid, parent, **environment):
    place = proc / str(pid)
    (place / "fd").mkdir(parents=True)
    (place / "status").write_text(f"Pid:\t{pid}\nPPid:\t{parent}\n")
    (place / "cgroup").write_text("0::/system.slice/mesos-agent.service\n")
    (place / "environ").write_text("".join(f"{name}={value}\0" for name, value in environment.items()))


@pytest.mark.parametrize(
    ("listener", "checkpoint", "job"),
    [(40, json.dumps({"job": "shop/prod/web"}), "shop/prod/web"), (40, "{", "thermos-1"), (10, "", None)],
    ids=["a task", "no checkpoint", "the agent"],
)
def test_the_executor_tells_the_job(tmp_path, listener, checkpoint, job):
    for name, text in {"net/tcp": TABLE, "checkpoints/task.json": checkpoint}.items():
        (tmp_path / name).parent.mkdir()
        (tmp_path / name).write_text(text)
    add_process(tmp_path, 10, 1)
    add_process(tmp_path, 20, 10, MESOS_EXECUTOR_ID="thermos-1", MESOS_SANDBOX=tmp_path)
    add_process(tmp_path, 30, 20, MESOS_EXECUTOR_ID="another")
    add_process(tmp_path, 40, 30)
    (tmp_path / f"{listener}/fd/3").symlink_to("socket:[4711]")
    [entry] = listening(str(tmp_path))
    assert (entry["port"], entry.get("job")) == (8081, job)
