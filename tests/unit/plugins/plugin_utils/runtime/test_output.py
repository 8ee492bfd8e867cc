# SPDX-License-Identifier: GPL-3.0-or-later
"""What long steps show in each form of output."""

from __future__ import annotations

import time
from types import SimpleNamespace

import pytest
from ansible.utils.display import Display
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime import output


@pytest.mark.parametrize(
    ("callback", "at_once", "said"),
    [
        ("default", True, ["one: installing mesos", "one: installing mesos: 0 s"]),
        ("default", False, ["one: installing mesos: 0 s"]),
        ("aurora.cluster.brief", True, []),
    ],
)
def test_a_long_step_says_what_it_does_unless_the_callback_does(monkeypatch, callback, at_once, said):
    """With the strategy free, Ansible names a task when it is over: the screen stood still for up to 50 s."""
    shown: list[str] = []
    monkeypatch.setattr(Display(), "display", shown.append)
    monkeypatch.setattr(output, "time", SimpleNamespace(monotonic=lambda: 0))
    monkeypatch.setattr(output.constants, "DEFAULT_STDOUT_CALLBACK", callback)
    monkeypatch.setattr(output, "INTERVAL", 0.1)
    with output.progress("one: installing mesos", at_once):
        deadline = time.monotonic() + 60
        time.sleep(0.17)
        while len(shown) < len(said) and time.monotonic() < deadline:
            time.sleep(0.01)
    assert list(dict.fromkeys(shown)) == said  # the line with the time repeats
