# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of one role in a user's play."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.client_ports import (
    cuts_off_ensembles,
    refuse_new_ports,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.own_play import (
    Play,
    plan_play,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import Row
from members import GROUP, fresh, member

ZOOKEEPER = "zookeeper"
SAME, NEW = member(ZOOKEEPER), fresh(ZOOKEEPER)
CHANGED, WRONG_MODE = (member(ZOOKEEPER, unit_differs={"/zoo.cfg": how}) for how in ("content", "mode"))
FREE = {"unordered": ["b", "c"]}


@pytest.mark.parametrize(
    ("members", "play", "turn", "refusal"),
    [
        ([CHANGED] * 3, {}, "roll", ""),
        ([CHANGED] * 3, FREE, "", "strategy: linear"),
        ([WRONG_MODE] * 3, FREE, "roll", ""),
        ([CHANGED] * 2, {"dropped": ["c"]}, "", "c failed or was unreachable"),
        ([NEW] * 3, FREE, "start", ""),
        ([NEW] * 3, {}, "", "Remove `serial`"),
        ([member(ZOOKEEPER, unit_active=False)] * 3, {}, "", "Remove `serial`"),
        ([CHANGED] * 3, {"cuts_off": True}, "", "zookeeper_client_port"),
        ([NEW, SAME, SAME], {}, "join", ""),
        ([NEW, NEW, SAME], FREE, "", "only c has state"),
        ([NEW, SAME], {}, "", "did not inspect c"),
    ],
)
def test_a_member_gets_the_turn_that_its_play_can_give(members, play, turn, refusal):
    plan = plan_play(Play(ZOOKEEPER, ["a"], **play), dict(zip(GROUP, members, strict=False)), {ZOOKEEPER: GROUP})
    assert plan["phases"] == {ZOOKEEPER: {"a": turn}}
    assert [refusal in text for text in plan["refusals"]] == ([True] if refusal else [])


@pytest.mark.parametrize(
    ("ports", "masters", "refused"), [("222", GROUP, True), ("122", GROUP, False), ("222", ["a"], False)]
)
def test_zookeeper_keeps_a_port_that_several_masters_know(ports, masters, refused):
    looks = dict.fromkeys(GROUP, member(ZOOKEEPER, settings={"clientPort": "1"}))
    assert cuts_off_ensembles(looks, dict(zip(GROUP, ports, strict=False)), {"mesos_master": masters}) == refused


@pytest.mark.parametrize(("masters", "state"), [({}, "refused"), ({"a": member("mesos_master")}, "restart")])
def test_a_playbook_moves_all_client_ports_only_if_it_sees_the_masters(masters, state):
    servers = dict.fromkeys(GROUP, member(ZOOKEEPER, settings={"clientPort": "1"}))
    looks = {ZOOKEEPER: servers, "mesos_master": masters}
    rows = [Row(ZOOKEEPER, "a", "restart", turn="roll")]
    refuse_new_ports(rows, looks, {host: {} for host in GROUP}, dict.fromkeys(looks, GROUP))
    assert rows[0].state == state
