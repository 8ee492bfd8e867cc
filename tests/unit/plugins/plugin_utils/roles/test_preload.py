# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import fnmatch

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles import preload


@pytest.mark.parametrize("option", preload.LISTING)
def test_nothing_is_read_for_tasks_that_do_not_follow(monkeypatch, option):
    read = []
    monkeypatch.setattr(preload, "preload", read.append)
    assert (preload.preloaded("all"), len(read)) == ("all", 1)
    monkeypatch.setattr("ansible.context.CLIARGS", {option: True})
    assert (preload.preloaded("all"), len(read)) == ("all", 1)


def test_a_task_compiles_no_pattern_of_the_forms():
    fnmatch._compile_pattern.cache_clear()
    preload.preloaded("all")
    compiled = fnmatch._compile_pattern.cache_info().misses
    assert read({"mesos_slave_observer": True}, "mesos_slave_observer") is True
    assert fnmatch._compile_pattern.cache_info().misses == compiled
