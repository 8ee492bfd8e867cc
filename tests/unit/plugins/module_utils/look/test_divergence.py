# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether ZooKeeper's servers have the same data, also while clients write."""

from __future__ import annotations

import itertools
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import divergence

SAME, FEWER, BEHIND = {}, {"nodes": 4}, {"nodes": 4, "zxid": 6}
SAID = "the ZooKeeper servers have different data: a has 9 znodes, b has 9 znodes, c has 4 znodes"


@pytest.fixture(autouse=True)
def _quick_clock(monkeypatch):
    ticks = itertools.count(step=0.1)
    monkeypatch.setattr(divergence, "time", SimpleNamespace(monotonic=lambda: next(ticks), sleep=lambda _seconds: None))


def compare(*looks, known=""):
    """Each look has what the server c answers differently. The last look repeats."""
    usual = {"healthy": True, "zxid": 7, "version": "3.8.0", "nodes": 9}
    changes = itertools.chain(looks, itertools.repeat(looks[-1]))

    def ask(host):
        return usual | next(changes) if host == "c" else usual

    return divergence.find_divergence({host: ask(host) for host in "abc"}, ask, known)


@pytest.mark.parametrize(
    "looks",
    [[FEWER], [FEWER | {"zxid": 2**32}], [*[BEHIND] * 20, FEWER, *[BEHIND] * 20, FEWER]],
    ids=["idle", "after an election", "between writes"],
)
def test_a_difference_is_found(looks):
    assert compare(*looks) == SAID


@pytest.mark.parametrize(
    "looks",
    [
        [SAME],
        [BEHIND, SAME],
        [FEWER, FEWER, SAME],
        [*[FEWER] * 6, SAME],
        [*({"nodes": nodes} for nodes in range(10, 40)), SAME],
        [FEWER | {"version": "3.4.14"}],
        [{"healthy": False, "nodes": None}],
    ],
    ids=[
        "equal",
        "behind",
        "writes during the answers",
        "a large transaction",
        "many writes",
        "another version",
        "down",
    ],
)
def test_there_is_no_false_alarm(looks):
    assert compare(*looks) == ""


def test_a_server_that_stays_behind_is_not_compared():
    assert compare(BEHIND) is None


def test_a_difference_holds_until_the_servers_agree():
    assert (compare(BEHIND, known=SAID), compare(BEHIND, SAME, known=SAID)) == (SAID, "")
