# SPDX-License-Identifier: GPL-3.0-or-later
"""A daemon on loopback, from its socket to its restart."""

from __future__ import annotations

import socket

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _listening
from ansible_collections.aurora.cluster.plugins.module_utils._look import answer
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import states
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import expect_restarts
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.restarts import list_units_to_renew
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.component_action import excuse_loopback
from members import GROUP, UNITS, member, rows

UNIT, HOME, WORDS = UNITS["zookeeper"], "192.0.2.1", "listens only on 127.0.1.1"


@pytest.fixture
def look_at(tmp_path, monkeypatch):
    def look(resolved="127.0.1.1", setting="a", address=HOME, holder=UNIT):
        seen, path = member("zookeeper", "none", unit_hangs="", unit_loopback=""), tmp_path / "zoo.cfg"
        path.write_text(f"clientPortAddress={setting}\n")
        monkeypatch.setattr(socket, "gethostbyname", lambda _name: resolved)
        monkeypatch.setattr(socket, "getaddrinfo", lambda *_: [])
        monkeypatch.setattr(_listening, "parse_unit", lambda _text: holder)
        monkeypatch.setattr(answer, "ask", lambda _daemon, host, _ports: {**seen["answer"], "asked_at": host})
        with socket.create_server(("127.0.1.1", 0)) as server:
            ask = dict.fromkeys(("library_port", "agents", "setting"))
            ask.update(host="a", address=address, port=server.getsockname()[1])
            params = {"component": "zookeeper", "ask": ask, "settings": {"path": path, "form": "properties"}}
            seen["answer"] = answer.ask_daemon(None, params, UNIT, seen)
        return seen

    return look


def test_the_restart_is_planned_at_once_and_happens_after_the_name_has_moved(look_at):
    seen = look_at()
    assert (seen["daemons"][UNIT]["loopback"], list_units_to_renew(seen, {})) == (WORDS, [])
    for variables in ({"hosts_manage": False}, {"hosts_loopback": "warn"}):
        assert not expect_restarts({"a": seen}, {"a": variables})
    assert rows("zookeeper", a=seen)["a"] == ("same", "")
    assert expect_restarts({"a": seen}, {"a": {}}) == {"a"}
    assert rows("zookeeper", a=seen)["a"] == ("restart", "start")
    assert list_units_to_renew(look_at(HOME), {}) == [UNIT]


def test_a_server_that_may_still_vote_is_asked_where_it_listens(look_at):
    assert look_at(HOME)["answer"]["asked_at"] == "127.0.1.1"


@pytest.mark.parametrize(
    "given", [{"setting": "127.0.1.1", "resolved": HOME}, {"address": "127.0.1.1"}, {"holder": "other.service"}]
)
def test_the_users_address_or_program_is_no_fault(look_at, given):
    seen = look_at(**given)
    expect_restarts({"a": seen}, {"a": {}})
    assert (seen["daemons"][UNIT]["loopback"], rows("zookeeper", a=seen)["a"][0]) == ("", "same")


@pytest.mark.parametrize(("mode", "turn"), [("none", "start"), ("follower", "roll")])
def test_only_members_without_a_vote_restart_together(mode, turn):
    groups = {"zookeeper": GROUP, "mesos_master": GROUP}
    looks = {
        name: {host: member(name, mode, unit_loopback=WORDS, unit_unread=WORDS) for host in GROUP} for name in groups
    }
    assert [row.turn for row in states.plan(looks, groups)] == [turn] * 3 + ["start"] * 3


@pytest.mark.parametrize(
    ("hosts", "mark", "is_fault"),
    [
        ("a", "", False),
        ("a", "authentication with the secrets 1a", False),
        ("a", "tls with the secrets 1a_2b", True),
        ("ab", "", True),
    ],
)
def test_only_a_single_machine_without_tls_may_listen_on_loopback(hosts, mark, is_fault):
    seen = member("zookeeper", settings={"security": mark}, unit_loopback=WORDS)
    excuse_loopback(seen, {"aurora_cluster": list(hosts), "zookeeper": list(hosts)})
    assert bool(seen["daemons"][UNIT]["loopback"]) == is_fault
