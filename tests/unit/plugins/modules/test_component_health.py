# SPDX-License-Identifier: GPL-3.0-or-later
"""How long the module component_health waits."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look.ask import READS_REGISTRY
from ansible_collections.aurora.cluster.plugins.modules import component_health
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.plan import copied_agents


def test_nobody_waits_for_the_former_id_of_an_agent_that_has_another(monkeypatch):
    """As after a machine was copied. Mesos gives its agent another id, and never the former one again."""
    answer = {"healthy": True, "mode": "registered", "message": "", "agent_id": "S1"}
    monkeypatch.setattr(component_health, "ask_member", lambda *_arguments, **_more: answer)
    monkeypatch.setattr(component_health.time, "sleep", lambda _seconds: pytest.fail("it waits"))
    members = [{"host": "agent2", "ports": [5051], "library_port": None}]
    wanted = {
        "daemon": "mesos_slave",
        "members": members,
        "need": None,
        "one_leader": False,
        "unit": "",
        "timeout": 120,
    }
    module = SimpleNamespace(params={**wanted, "agent_id": "S0"})
    assert component_health.wait(module)[1].startswith(
        "the agent registered as S1 instead of its previous ID S0. This is expected if the machine was cloned"
    )
    module.params["agent_id"] = "S1"
    assert component_health.wait(module)[1] == ""


def test_the_plan_knows_agents_whose_machine_was_copied():
    looks = {"mesos_slave": {"a": {"member": "S0"}, "b": {"member": "S0"}, "c": {"member": "S2"}, "d": {"member": ""}}}
    assert copied_agents(looks) == ["S0"]
    assert copied_agents({}) == []


@pytest.mark.parametrize(
    ("units", "said"),
    [
        (["kafka-zk.service"], "port 2181 belongs to kafka-zk.service: stop that unit, or choose another port"),
        (["kafka-zk.service", "zookeeper.service"], ""),  # on two addresses
        ([None], ""),
    ],
)
def test_the_answer_of_another_unit_is_not_taken_for_ours(monkeypatch, units, said):
    answer = {"healthy": True, "mode": "standalone", "message": ""}
    holders = [{"port": 22, "unit": "ssh.service"}, *({"port": 2181, "unit": unit} for unit in units)]
    monkeypatch.setattr(component_health, "ask_member", lambda *_arguments, **_more: answer)
    monkeypatch.setattr(component_health, "listening", lambda: holders)
    members = [{"host": "zk", "ports": [2181], "library_port": None}]
    wanted = {"daemon": "zookeeper", "members": members, "need": None, "one_leader": False, "agent_id": ""}
    module = SimpleNamespace(params={**wanted, "unit": "zookeeper.service"}, run_command=lambda _words: (0, "", ""))
    assert component_health.wait(module)[1] == said


SERVES = {"healthy": True, "mode": "follower", "message": ""}
READS = {"healthy": False, "mode": "leader", "message": READS_REGISTRY}
DOWN = {"healthy": False, "mode": "down", "message": "Connection refused"}


@pytest.mark.parametrize(
    ("phases", "other", "passes", "seconds"),
    [
        ({0: READS, 60: DOWN, 65: SERVES}, SERVES, True, 65),
        ({0: READS}, SERVES, False, 120),
        ({0: READS}, DOWN, False, 30),
        ({0: DOWN}, SERVES, False, 30),
    ],
)
def test_only_a_leader_without_its_registry_gets_more_time(monkeypatch, phases, other, passes, seconds):
    slept = []

    def ask_member(_daemon, member):
        return other if member["host"] == "b" else phases[max(start for start in phases if start <= sum(slept))]

    monkeypatch.setattr(component_health, "ask_member", ask_member)
    monkeypatch.setattr(component_health, "time", SimpleNamespace(sleep=slept.append, monotonic=lambda: sum(slept)))
    wanted = {"daemon": "mesos_master", "need": 2, "one_leader": False, "agent_id": "", "unit": ""}
    params = {**wanted, "members": [{"host": "a"}, {"host": "b"}], "timeout": 30, "registry_timeout": 120}
    _answers, lacking, waited = component_health.wait(SimpleNamespace(params=params))
    assert (not lacking, waited) == (passes, seconds)
