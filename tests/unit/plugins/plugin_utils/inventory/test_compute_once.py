# SPDX-License-Identifier: GPL-3.0-or-later
"""When the tasks of a run share a result. tests/layouts/test_growth.py shows that real tasks do."""

from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible.vars.hostvars import HostVars
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import shared
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import Play

OURS = Play("1", str(shared.PLAYBOOKS / "hosts.yml"))


@pytest.fixture
def ask(monkeypatch, tmp_path):
    monkeypatch.setattr(shared.constants, "DEFAULT_LOCAL_TMP", str(tmp_path))

    def compute(value, play=OURS, hosts=("a",), argument="x"):
        monkeypatch.setattr(shared, "find_play", lambda: play)
        return shared.compute_once(lambda *_given: int(value), hosts, HostVars(None, SimpleNamespace(), None), argument)

    return compute


def test_only_the_same_question_in_the_same_play_gets_the_first_answer(ask):
    assert [ask(0), ask(1)] == [0, 0]
    assert [ask(2, play=OURS._replace(identity="2")), ask(3, hosts=["a", "b"]), ask(4, argument="y")] == [2, 3, 4]


@pytest.mark.parametrize("play", [None, Play("1", "/srv/own/playbooks/site.yml")])
def test_nothing_is_shared_outside_our_plays(ask, play):
    assert [ask(1, play), ask(2, play)] == [1, 2]


def test_a_failure_is_not_kept(ask):
    with pytest.raises(ValueError, match="wrong"):
        ask("wrong")
    assert ask(1) == 1
