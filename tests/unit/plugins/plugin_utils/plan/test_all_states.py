# SPDX-License-Identifier: GPL-3.0-or-later
"""Each small state of an ensemble goes through each operation, and breaks no safety rule. `make long-states` has more states."""

from __future__ import annotations

import gc

import pytest
from ensembles import facts, rules, runs, truth

each_ensemble = pytest.mark.parametrize("component", truth.KINDS)


@pytest.fixture(autouse=True)
def _spare_the_collector():
    """The model caches many objects without cycles, which the collector would search again and again."""
    gc.disable()
    yield
    for cached in (facts.observe, runs.run, runs.advise, rules.follow_advice):
        cached.cache_clear()
    gc.enable()


@each_ensemble
@pytest.mark.parametrize("size", [1, 2, 3])
def test_no_state_breaks_a_rule(component, size):
    assert rules.list_faults(truth.list_worlds(component, size)) == []


@each_ensemble
def test_no_drawn_state_of_five_members_breaks_a_rule(component):
    assert rules.list_faults(truth.list_worlds(component, 5, sample=15)) == []


@each_ensemble
@pytest.mark.parametrize("second", ["behind", "unreadable"])
def test_a_choice_between_two_survivors_breaks_no_rule(component, second):
    assert list(rules.check_world(truth.make_world(component, second, "stopped", *["emptied"] * 3))) == []


@each_ensemble
def test_no_expired_certificate_breaks_a_rule(component):
    assert rules.list_faults(truth.list_expired_worlds(component)) == []


def test_a_wrong_clock_breaks_no_rule():
    worlds = truth.list_worlds(truth.ZOOKEEPER, 3, wrong_clock=True)
    assert (
        rules.list_faults({name: world for name, world in worlds.items() if all(map(rules.is_intact, world.members))})
        == []
    )


@each_ensemble
def test_a_damaged_first_member_does_not_wait_alone_for_a_quorum(component):
    assert (
        runs.run(truth.make_world(component, "damaged", "runs", "runs"), "restore", runs.OUTSIDER).outcome == "succeeds"
    )
