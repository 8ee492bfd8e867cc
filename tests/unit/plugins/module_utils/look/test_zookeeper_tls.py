# SPDX-License-Identifier: GPL-3.0-or-later
"""When a machine switches to ZooKeeper's TLS port. The first server has a real front."""

from __future__ import annotations

import json
import socket

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import znodes, zookeeper_tls
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.zookeeper_tls import choose_tls
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import difference, member_steps, states
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.recovery_terms import Request
from members import GROUP, member
from ports import free_port
from zookeeper_tls import Machine, serve_echo

PORT, DOWN = free_port(), "127.0.0.9:1"


@pytest.fixture(scope="module")
def running(tmp_path_factory):
    machine = Machine(tmp_path_factory.mktemp("machine"))
    # pylint: disable-next=used-before-assignment  # the first item binds it
    with serve_echo() as (server, _senders), machine.front(server, PORT):
        yield machine, server


@pytest.fixture
def place(running, monkeypatch, tmp_path):
    running[0].file.unlink(missing_ok=True)
    monkeypatch.setattr(znodes, "TLS_FILE", str(running[0].file))
    monkeypatch.setattr(znodes, "AUTHORITY", str(running[0].authority))
    monkeypatch.setattr(zookeeper_tls, "SETTINGS", {name: tmp_path / name for name in zookeeper_tls.SETTINGS})
    return running


def test_a_running_machine_waits_for_every_server_and_a_new_one_does_not(place):
    _machine, server = place
    assert zookeeper_tls.judge_switch({"ports": [PORT], "servers": [server]}, False) == (True, "")
    for at_once in (False, True):
        allowed, warning = zookeeper_tls.judge_switch({"ports": [PORT], "servers": [server, DOWN]}, at_once)
        assert allowed == at_once
        assert f"127.0.0.9:{PORT}: Connection refused" in warning
        assert f"Open port {PORT} (zookeeper_tls_port)" in warning


def test_a_certificate_for_another_name_is_no_handshake(place):
    wanted = {"ports": [PORT], "servers": [place[1].replace("localhost", "127.0.0.1")]}
    assert zookeeper_tls.judge_switch(wanted, False)[0] is False


@pytest.mark.parametrize(
    ("before", "after", "allowed"),
    [([PORT], [PORT], True), ([PORT], [], True), ([PORT], [2, PORT], True), ([PORT, 2], [PORT], False)],
)
def test_with_a_server_down_a_switched_machine_only_keeps_its_old_port(place, before, after, allowed):
    machine, server = place
    machine.switch([server], *before)
    assert zookeeper_tls.judge_switch({"ports": after, "servers": [server, DOWN]}, False)[0] == allowed


@pytest.mark.parametrize(("told", "ports"), [([4, 3], [4, 3, 2]), ([2, 3], [2, 3]), ([], [])])
def test_a_machine_learns_a_new_port_after_an_unfinished_change(place, told, ports):
    machine, server = place
    machine.switch([server], 3, 2)
    wanted = json.loads(
        zookeeper_tls.keep_ports({"content": json.dumps({"ports": told, "servers": [server]})})["content"]
    )
    assert (wanted["ports"], zookeeper_tls.judge_switch(wanted, False)) == (ports, (True, ""))


def test_a_login_never_falls_back(place):
    machine, server = place
    machine.switch([server.upper()], 2)
    with pytest.raises(OSError, match="localhost:2: Connection refused"):
        znodes.connect(server, ("mesos:secret",))
    machine.file.write_text("")
    with pytest.raises(OSError, match="is damaged"):
        znodes.connect(server, ("mesos:secret",))


def test_a_frozen_machine_has_no_fault_of_its_tls_port(place, monkeypatch):
    monkeypatch.setattr(zookeeper_tls, "ANSWER", 0.1)
    with socket.create_server(("127.0.0.1", 0)) as frozen:
        assert zookeeper_tls.find_fault(f"localhost:{frozen.getsockname()[1]}", [2]) == ""


def test_only_a_server_that_answers_has_a_fault(place, monkeypatch):
    monkeypatch.setattr(zookeeper_tls, "ANSWER", 60)
    machine, server = place
    machine.switch([server, DOWN], 2)
    assert zookeeper_tls.describe_machine(with_faults=True)["faults"] == {
        "localhost": "localhost:2: Connection refused"
    }


def test_audit_wants_the_switch_the_tunnel_and_a_handshake(place, tmp_path):
    machine, server = place
    wanted = {"ports": [PORT], "servers": [server], "reason": ""}
    plain = [f"logins go to ZooKeeper without TLS. Open port {PORT} between the machines, and run aurora.cluster.site"]
    assert zookeeper_tls.audit_logins(wanted) == (plain, [])
    machine.switch([server], 2)
    assert zookeeper_tls.audit_logins(wanted)[0] == [
        "no TLS handshake with ZooKeeper at localhost:2: Connection refused"
    ]
    machine.switch([server], PORT)
    assert zookeeper_tls.audit_logins(wanted) == ([], [])
    (tmp_path / "mesos_master").write_text("#\nMESOS_PORT=5050\n")
    assert zookeeper_tls.audit_logins(wanted) == (plain, [])


@pytest.mark.parametrize(
    ("variables", "reason"),
    [
        ({"zookeeper_tls_port": "0"}, "zookeeper_tls_port is 0"),
        ({"zookeeper_options": {"maxClientCnxns": 60}}, "maxClientCnxns"),
    ],
)
def test_audit_says_why_it_is_off(variables, reason):
    wanted = choose_tls({"a": variables}, {"zookeeper": ["a"], "mesos_master": ["a"]})
    problems, [remark] = zookeeper_tls.audit_logins(wanted)
    assert (wanted["ports"], problems, reason in remark) == ([], [], True)


def test_it_needs_both_groups():
    hostvars = {"a": {"zookeeper_options": {"maxClientCnxns": 0}}}
    assert choose_tls(hostvars, {"zookeeper": ["a"]}) == choose_tls(hostvars, {"mesos_master": ["a"]}) == {}
    found = choose_tls(hostvars, {"zookeeper": ["a"], "mesos_master": ["a"]})
    assert (found["ports"], found["servers"]) == ([2191], ["a:2181"])


@pytest.mark.parametrize(("is_active", "state"), [(False, "start"), (True, "repair")])
def test_the_front_changes_without_a_restart_or_a_quorum(is_active, state):
    seen = member("zookeeper")
    front = {**seen["daemons"]["zookeeper.service"], "active": is_active, "differs": {"/a.pem": "content"}}
    seen["daemons"][zookeeper_tls.FRONT] = front
    looks, groups = {"zookeeper": {"a": seen}}, {"zookeeper": GROUP}
    [row] = states.plan(looks, groups)
    member_steps.finish_plan([row], looks, groups, Request())
    assert (row.state, row.steps.entry, row.steps.quorum_check) == (state, "_deploy", None)
    assert ("zookeeper-tls.service will restart" in row.reason) == is_active


def test_a_stopped_server_is_down_although_its_front_runs():
    seen = member("zookeeper", unit_active=False)
    seen["daemons"][zookeeper_tls.FRONT] = {"active": True}
    assert not difference.is_running(seen)
