# SPDX-License-Identifier: GPL-3.0-or-later
"""tools/takeover.py tells what a cluster has lost; on machines, `make release` runs it."""

from __future__ import annotations

import importlib.util
import subprocess
from pathlib import Path

TOOLS = Path(__file__).parents[3] / "tools"


def load(name: str):
    spec = importlib.util.spec_from_file_location(name, TOOLS / f"{name}.py")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def test_what_is_gone_or_other_is_lost_and_what_came_is_not():
    before = {"agents": {"a": "1", "b": "2"}, "processes": {"x": "7"}, "pauses": {"x": 1}}
    after = {"agents": {"b": "3", "c": "4"}, "processes": {"x": "7"}, "pauses": {"x": 9}}
    assert load("takeover").lost(before, before) == []
    assert load("takeover").lost(before, after) == [
        "agents: a was '1' and is None",
        "agents: b was '2' and is '3'",
    ]


def test_a_task_that_was_started_anew_has_another_process(tmp_path, monkeypatch):
    look = load("takeover_look")
    file = tmp_path / "beats"
    file.write_text("7 100\n7 101\n9 104\n")
    sizes = iter([1, 2])  # it goes on to write
    monkeypatch.setattr(look.Path, "stat", lambda _path: type("Stat", (), {"st_size": next(sizes)}))
    assert look.process(file) == ("7 9", 3)


def test_each_release_is_a_commit_of_this_history():
    releases = load("takeover").find_releases()
    assert releases["0.4.0"] == "6f65dec2"
    for commit in releases.values():
        subprocess.run(["git", "merge-base", "--is-ancestor", commit, "HEAD"], cwd=TOOLS, check=True)
