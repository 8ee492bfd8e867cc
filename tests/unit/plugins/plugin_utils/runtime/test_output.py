# SPDX-License-Identifier: GPL-3.0-or-later
"""What long steps show in each form of output."""

from __future__ import annotations

import time
from pathlib import Path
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
    monkeypatch.setattr(Display(), "display", lambda text, stderr: shown.append(text))
    monkeypatch.setattr(output, "time", SimpleNamespace(monotonic=lambda: 0))
    monkeypatch.setattr(output.constants, "DEFAULT_STDOUT_CALLBACK", callback)
    monkeypatch.setattr(output, "INTERVAL", 0.1)
    with output.progress("one: installing mesos", at_once):
        deadline = time.monotonic() + 60
        time.sleep(0.17)
        while len(shown) < len(said) and time.monotonic() < deadline:
            time.sleep(0.01)
    assert list(dict.fromkeys(shown)) == said  # the line with the time repeats


@pytest.mark.parametrize(
    ("callback", "verbosity", "on_stderr"),
    [
        ("aurora.cluster.brief", 0, False),
        ("aurora.cluster.brief", 1, False),
        ("default", 0, False),
        ("ansible.builtin.default", 0, False),
        ("ansible.posix.json", 0, True),
        ("minimal", 0, True),
    ],
)
def test_standard_output_belongs_to_a_foreign_callback(monkeypatch, capsys, callback, verbosity, on_stderr):
    monkeypatch.setattr(output.constants, "DEFAULT_STDOUT_CALLBACK", callback)
    monkeypatch.setattr(Display(), "verbosity", verbosity)
    output.show_progress("one: installing mesos")
    line = "one: installing mesos\n"
    assert tuple(capsys.readouterr()) == (("", line) if on_stderr else (line, ""))


def test_no_other_plugin_prints_by_itself():
    """A warning always goes to standard error."""
    plugins = Path(output.__file__).parents[2]
    printing = {path.name for path in plugins.rglob("*.py") if "Display().display(" in path.read_text("utf-8")}
    assert printing == {"output.py", "warnings.py"}
