# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module cluster_state says about the data of ZooKeeper's servers, and about Aurora's framework."""

from __future__ import annotations

import json
from types import SimpleNamespace

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.testing import patch_module_args
from ansible_collections.aurora.cluster.plugins.module_utils._look import ask, divergence
from ansible_collections.aurora.cluster.plugins.modules import cluster_state

DIFFERENT = f"{divergence.DIVERGED}: a has 9 znodes, b has 4 znodes"
LEADER = {"a": {"mode": "leader", "healthy": True}}
LED = {"members": {"mesos_master": LEADER, "aurora_scheduler": LEADER}, "agents": [], "tasks": []}


@pytest.mark.parametrize(
    ("follower", "problems", "warned"),
    [({}, [], []), ({"nodes": 4}, [DIFFERENT], []), ({"zxid": 6}, [], [divergence.UNCOMPARED])],
    ids=["equal", "different", "never at the same transaction"],
)
def test_servers_that_cannot_be_compared_get_a_warning(follower, problems, warned, monkeypatch, capsys):
    usual = {"healthy": True, "message": "", "zxid": 7, "version": "3.8.0", "nodes": 9}
    answers = {"a": usual | {"mode": "leader"}, "b": usual | {"mode": "follower"} | follower}
    warnings = []
    monkeypatch.setitem(ask.DAEMONS, "zookeeper", lambda host, _port, _timeout: dict(answers[host]))
    monkeypatch.setattr(divergence, "PATIENCE", 1)
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, text: warnings.append(text))
    members = {"zookeeper": [{"host": host, "ports": [2181]} for host in answers]}
    with patch_module_args({"members": members, "timeout": 0}), pytest.raises(SystemExit):
        cluster_state.main()
    said = json.loads(capsys.readouterr().out)
    assert (said["problems"], said["divergence"], warnings) == (problems, "".join(problems), warned)


@pytest.mark.parametrize(("verdicts", "problems"), [(["inactive", "inactive", "active"], 0), (["removed"], 1)])
def test_a_failover_is_waited_out_even_without_a_timeout(verdicts, problems, monkeypatch, capsys):
    left = iter(verdicts)
    monkeypatch.setattr(cluster_state, "see", lambda *_: {**LED, "framework": next(left)})
    monkeypatch.setattr(cluster_state, "PAUSE", 0.01)
    with patch_module_args({"members": {}}), pytest.raises(SystemExit):
        cluster_state.main()
    said = json.loads(capsys.readouterr().out)
    assert (said["framework"], len(said["problems"])) == (verdicts[-1], problems)


@pytest.mark.parametrize(
    ("verdict", "allow_stale", "problems"),
    [("stale", False, 1), ("stale", True, 0), ("inactive", True, 1), ("removed", True, 1)],
)
def test_a_restore_may_pass_over_only_stale_tasks(verdict, allow_stale, problems, monkeypatch, capsys):
    monkeypatch.setattr(cluster_state, "see", lambda *_: {**LED, "framework": verdict})
    monkeypatch.setattr(cluster_state, "FAILOVER", 0)
    with patch_module_args({"members": {}, "allow_stale": allow_stale}), pytest.raises(SystemExit):
        cluster_state.main()
    assert len(json.loads(capsys.readouterr().out)["problems"]) == problems


FOLLOWS = {"healthy": True, "mode": "follower", "message": ""}
LEADS = FOLLOWS | {"mode": "leader"}
READS = {"healthy": False, "mode": "leader", "message": ask.READS_REGISTRY}
DOWN = {"healthy": False, "mode": "down", "message": "Connection refused"}


@pytest.mark.parametrize(
    ("phases", "other", "passes", "seconds"),
    [
        ({0: READS, 60: DOWN, 65: LEADS}, FOLLOWS, True, 65),
        ({0: READS}, FOLLOWS, False, 120),
        ({0: READS}, DOWN, False, 30),
        ({0: LEADS}, DOWN, False, 30),
    ],
)
def test_only_a_leader_without_its_registry_gets_more_time(phases, other, passes, seconds, monkeypatch, capsys):
    slept = []

    def see(_members, _timeout):
        own = phases[max(start for start in phases if start <= sum(slept))]
        return {"members": {"mesos_master": {"a": own, "b": other}}, "agents": [], "tasks": []}

    monkeypatch.setattr(cluster_state, "see", see)
    monkeypatch.setattr(cluster_state, "time", SimpleNamespace(sleep=slept.append, monotonic=lambda: sum(slept)))
    with patch_module_args({"members": {}, "timeout": 30, "registry_timeout": 120}), pytest.raises(SystemExit):
        cluster_state.main()
    said = json.loads(capsys.readouterr().out)
    assert (not said["problems"], said["waited"]) == (passes, seconds)
