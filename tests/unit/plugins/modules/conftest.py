# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of both clouds' modules share."""

from __future__ import annotations

import time
from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._clouds import client


@pytest.fixture
def idle_clock(monkeypatch):
    """Let only a cloud client's pauses count against job_timeout, so that a busy computer does not use up the time."""
    slept = []

    def sleep(seconds):
        slept.append(seconds)
        time.sleep(seconds)

    monkeypatch.setattr(client, "time", SimpleNamespace(sleep=sleep, monotonic=lambda: sum(slept), time=time.time))
