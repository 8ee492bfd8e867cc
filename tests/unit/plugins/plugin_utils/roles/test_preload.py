# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles import preload


@pytest.mark.parametrize("option", preload.LISTING)
def test_nothing_is_read_for_tasks_that_do_not_follow(monkeypatch, option):
    read = []
    monkeypatch.setattr(preload, "preload", read.append)
    assert (preload.preloaded("all"), len(read)) == ("all", 1)
    monkeypatch.setattr("ansible.context.CLIARGS", {option: True})
    assert (preload.preloaded("all"), len(read)) == ("all", 1)
