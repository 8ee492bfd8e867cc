# SPDX-License-Identifier: GPL-3.0-or-later
"""Agents are emptied by Aurora first and by Mesos then, and none is drained whose tasks would wait."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _leader
from ansible_collections.aurora.cluster.plugins.module_utils._agents import maintenance, sla
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire
from ansible_collections.aurora.cluster.plugins.modules import agent_maintenance


def agent(name: str, number: str, active: bool = True, **more) -> dict:
    amounts = {"resources": {"cpus": 1}, "used_resources": {"cpus": 0}}
    return {"id": number, "hostname": name, "active": active, **amounts, **more}


def state(*agents: dict) -> dict:
    task = {"id": "1", "name": "www/prod/web", "slave_id": "S0", "executor_id": "", "resources": {"cpus": 1}}
    return {"slaves": list(agents), "frameworks": [{"tasks": [task], "executors": []}]}


class Calls:
    """Mesos and Aurora, who only note what is asked of them."""

    def __init__(self, modes: dict[str, str], policies: dict | None = None) -> None:
        self.modes, self.said, self.policies, self.hosts = modes, [], policies or {}, {}

    def find_policies(self, hosts: list[str]) -> dict[str, list[str]]:
        return {host: jobs for host, jobs in self.policies.items() if host in hosts}

    def call(self, call: str, what: dict | list[str]) -> dict[str, str]:
        if call != "maintenanceStatus":
            self.said.append(call)
            self.hosts[call] = what
        return {} if isinstance(what, dict) else self.modes


@pytest.mark.parametrize(
    ("modes", "known", "said"),
    [
        ({"a": "NONE"}, {}, ["drainHosts", "DEACTIVATE_AGENT"]),
        ({"a": "DRAINING"}, {"deactivated": True}, []),
        ({"a": "DRAINED"}, {"deactivated": True}, ["DRAIN_AGENT"]),
        ({}, {}, ["DRAIN_AGENT"]),  # there is no Aurora
        ({"a": "DRAINED"}, {"deactivated": True, "drain_info": {"state": "DRAINING"}}, []),
    ],
)
def test_each_step_goes_on_where_the_last_one_ended(modes, known, said):
    calls = Calls(modes)
    left = maintenance.drain(calls, calls, state(agent("a", "S0", **known)), ["a"])
    assert (left, calls.said) == ({"a": ["www/prod/web"]}, said)


def test_what_is_drained_is_left_alone():
    drained = agent("a", "S0", deactivated=True, drain_info={"state": "DRAINED"})
    assert maintenance.drain(None, None, state(drained), ["a"]) == {}


def test_those_that_would_wait_are_named():
    with pytest.raises(maintenance.Refused, match=r"would stay pending: www/prod/web \(cpus 1\)"):
        maintenance.refuse_overload(state(agent("a", "S0")), ["a"])
    maintenance.refuse_overload(state(agent("a", "S0"), agent("b", "S1")), ["a"])


@pytest.mark.parametrize(("recovered", "is_repeated"), [("b", True), ("a", False)])
def test_a_lack_of_room_is_not_final_while_another_agent_returns_to_a_new_master(recovered, is_repeated):
    after = {**state(agent("a", "S0")), "recovered_slaves": [{"id": "S1", "hostname": recovered}]}
    with pytest.raises(maintenance.Refused, match="would stay pending") as refusal:
        maintenance.refuse_overload(after, ["a"])
    assert isinstance(refusal.value, maintenance.Absent) is is_repeated
    assert ("not returned to the leading master yet: b." in str(refusal.value)) is is_repeated


@pytest.mark.parametrize("former_last", [False, True])
def test_of_a_machine_that_was_made_anew_the_agent_that_runs_is_meant(former_last):
    agents = [agent("a", "S0", active=False), agent("a", "S1")]
    known = maintenance.registered(state(*agents[:: -1 if former_last else 1]), ["a"])
    assert known["a"]["id"] == "S1"


def test_one_that_a_new_master_has_not_heard_of_yet_is_not_taken_for_empty():
    after = state(agent("b", "S1"))
    after["recovered_slaves"] = [{"id": "S0", "hostname": "a"}, {"id": "S1", "hostname": "b"}]
    assert maintenance.returning(after, ["a", "b", "c"]) == ["a"]


def answers(monkeypatch, *said):
    """Have schedulers answer so, one after another: status, and an envelope."""
    asked, left = [], list(said)

    def fetch(host, _port, path, _timeout, post=None):
        status, body = left.pop(0)
        asked.append((host, path))
        if path == "/api" and status == 200:
            call = wire.unpack(post, wire.JSON)
            assert call.values == {"hosts": {"hostNames": ["a"]}}
            body = wire.pack(call._replace(kind=2, values={"success": body}), wire.JSON)
        return status, body

    monkeypatch.setattr(_leader, "fetch", fetch)
    return asked


MODES = {"statuses": [{"host": "a", "mode": "DRAINING"}]}
SCHEDULERS = [{"host": "one", "ports": [8081]}, {"host": "two", "ports": [8081]}]


def test_the_leading_scheduler_is_asked_in_its_own_protocol(monkeypatch):
    envelope = {"responseCode": "OK", "result": {"drainHostsResult": MODES}}
    asked = answers(monkeypatch, (307, b""), (200, envelope))
    assert maintenance.Aurora(SCHEDULERS).call("drainHosts", ["a"]) == {"a": "DRAINING"}
    assert asked == [("one", "/api"), ("two", "/api")]


def test_a_refusal_is_told_in_the_schedulers_words(monkeypatch):
    refusal = {"responseCode": "AUTH_FAILED", "details": [{"message": "Subject look lacks permission"}]}
    answers(monkeypatch, (307, b""), (200, refusal))
    with pytest.raises(
        maintenance.Refused,
        match="one:8081 is not the leader; two: Subject look lacks permission",
    ):
        maintenance.Aurora(SCHEDULERS).call("drainHosts", ["a"])


def test_an_exception_of_the_scheduler_keeps_its_message(monkeypatch):
    reply = b'[1,"drainHosts",3,0,{"1":{"str":"Internal error processing drainHosts"},"2":{"i32":6}}]'
    monkeypatch.setattr(_leader, "fetch", lambda *_call, post: (200, reply))
    with pytest.raises(maintenance.Refused, match="one: Internal error processing drainHosts"):
        maintenance.Aurora(SCHEDULERS).call("drainHosts", ["a"])


@pytest.mark.parametrize(("second", "passes"), [((503, b""), True), ((502, b""), True), ((500, b""), False)])
def test_nobody_leads_for_a_while_only_where_nobody_refuses(monkeypatch, second, passes):
    answers(monkeypatch, (307, b""), second)
    with pytest.raises(maintenance.Refused) as refusal:
        maintenance.Aurora(SCHEDULERS).call("drainHosts", ["a"])
    assert isinstance(refusal.value, maintenance.Absent) is passes


def test_a_drain_goes_on_while_a_new_master_has_not_heard_of_the_agent():
    """It was done at once, and the agent was stopped with its tasks."""
    after = {**state(agent("b", "S1")), "recovered_slaves": [{"id": "S0", "hostname": "a"}]}
    wanted = {"agents": ["a"], "overload": False}
    calls = Calls({})
    assert agent_maintenance.drain(calls, calls, after, wanted, False) == {
        "changed": False,
        "left": {"a": []},
        "held": [],
    }
    assert calls.said == []


def test_only_agents_with_a_policy_wait_for_it():
    calls = Calls({"a": "NONE", "b": "NONE"}, {"a": ["shop"]})
    maintenance.drain(calls, calls, state(agent("a", "S0"), agent("b", "S1")), ["a", "b"])
    assert (calls.hosts["slaDrainHosts"], calls.hosts["drainHosts"]) == (["a"], ["b"])
    assert "DRAIN_AGENT" not in calls.said


@pytest.mark.parametrize(
    ("overdue", "strict", "said"), [(False, False, []), (False, True, []), (True, False, ["drainHosts"])]
)
def test_a_policy_is_overridden_only_after_the_time_limit(overdue, strict, said):
    calls = Calls({"a": "DRAINING"}, {"a": ["shop"]})
    wanted = {"agents": ["a"], "overdue": overdue, "strict_sla": strict}
    step = agent_maintenance.drain(calls, calls, state(agent("a", "S0", deactivated=True)), wanted, False)
    assert (calls.said, step["held"]) == (said, ["shop on a"])


def test_a_strict_drain_stops_instead():
    calls = Calls({"a": "DRAINING"}, {"a": ["shop"]})
    wanted = {"agents": ["a"], "overdue": True, "strict_sla": True}
    with pytest.raises(maintenance.Refused, match="still delay the drain: shop on a"):
        agent_maintenance.drain(calls, calls, state(agent("a", "S0", deactivated=True)), wanted, False)
    assert calls.said == []


def test_each_kind_of_policy_is_described():
    def task(name: str, host: str, **policy: dict) -> dict:
        job = {"role": "www", "environment": "prod", "name": name}
        return {"assignedTask": {"slaveHost": host, "task": {"job": job, **({"slaPolicy": policy} if policy else {})}}}

    tasks = [
        *(task("a", host, countSlaPolicy={"count": 2, "durationSecs": 60}) for host in ("one", "one", "two")),
        task("b", "one", percentageSlaPolicy={"percentage": 95.0, "durationSecs": 0}),
        task("c", "two", coordinatorSlaPolicy={"coordinatorUrl": "http://ann:secret@example.org"}),
        task("plain", "three"),
    ]
    assert list(sla.group_policies(tasks)) == ["one", "two"]
    assert sla.list_jobs(sla.group_policies(tasks)) == [
        "www/prod/a (2 of its instances must have run for 60 s) on one, two",
        "www/prod/b (95% of its instances must have run for 0 s) on one",
        "www/prod/c (its coordinator must agree) on two",
    ]


def test_maintenance_ends_before_mesos_offers_the_agent_again():
    calls = Calls({"a": "DRAINED"})
    assert maintenance.reopen(calls, calls, state(agent("a", "S0", deactivated=True)), ["a"], False)
    assert calls.said == ["endMaintenance", "REACTIVATE_AGENT"]


@pytest.mark.parametrize(("deactivated", "is_repeated"), [(False, True), (True, False)])
def test_a_lack_of_room_is_not_final_while_an_open_agent_is_disconnected(deactivated, is_repeated):
    other = {**agent("b", "S1"), "active": False, "deactivated": deactivated}
    with pytest.raises(maintenance.Refused, match="would stay pending") as refusal:
        maintenance.refuse_overload(state(agent("a", "S0"), other), ["a"])
    assert isinstance(refusal.value, maintenance.Absent) is is_repeated


RECOVERED = {"slaves": [], "recovered_slaves": [{"id": "S0", "hostname": "a"}, {"id": "S1", "hostname": "b"}]}


@pytest.mark.parametrize(("only_tell", "said"), [(False, ["REACTIVATE_AGENT"]), (True, [])])
def test_an_agent_is_reopened_before_it_has_returned_to_a_new_master(only_tell, said):
    mesos = Calls({})
    assert maintenance.reopen(mesos, Calls({}), RECOVERED, ["a"], only_tell) is not only_tell
    assert mesos.said == said


def test_two_refusals_for_a_returning_agent_are_no_errors():
    class Refusing:
        def __init__(self, reason):
            self.reason = reason

        def call(self, _call, _agent):
            raise ValueError(f"returned HTTP 400: {self.reason}")

    assert maintenance.reopen(Refusing("Agent is not deactivated"), Calls({}), RECOVERED, ["a"], False) is False
    assert maintenance.reopen(Refusing("Agent removed while processing the call"), Calls({}), RECOVERED, ["a"], False)
    with pytest.raises(ValueError, match="DRAINING"):
        maintenance.reopen(Refusing("Agent is still in the DRAINING state"), Calls({}), RECOVERED, ["a"], False)


def test_a_scheduler_that_hangs_does_not_hide_the_leader(monkeypatch):
    def ask(host, *_call):
        asked.append(host)
        if host == "one":
            raise OSError("timed out")
        return {"tasks": ["web"]}

    asked, aurora = [], maintenance.Aurora(SCHEDULERS)
    monkeypatch.setattr(_leader, "ask", ask)
    assert (aurora.list_tasks(), aurora.list_tasks(), asked) == (["web"], ["web"], ["one", "two", "two"])


def test_a_closed_agent_is_asked_whether_it_is_connected(monkeypatch):
    monkeypatch.setattr(maintenance, "ask", lambda _daemon, host, _ports: {"healthy": host == "closed"})
    closed = [agent(name, name, active=False, deactivated=True, port=5051) for name in ("closed", "dead")]
    agents = state(agent("open", "S0"), agent("silent", "S1", active=False), *closed)
    assert maintenance.list_connected(agents, ["open", "silent", "closed", "dead"]) == ["closed", "open"]
