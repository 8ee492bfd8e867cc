# SPDX-License-Identifier: GPL-3.0-or-later
"""The method of tests/bench/cluster.py, with given times in place of machines."""

from __future__ import annotations

import argparse
import importlib
import subprocess
from collections import Counter
from pathlib import Path
from types import ModuleType
from unittest.mock import Mock

import pytest

ROOT = Path(__file__).parents[3]


@pytest.fixture
def program(monkeypatch: pytest.MonkeyPatch) -> ModuleType:
    monkeypatch.syspath_prepend(ROOT / "tests/bench")
    return importlib.import_module("bench.cluster")


def test_all_sides_are_warmed_take_turns_and_get_their_median(
    program: ModuleType, monkeypatch: pytest.MonkeyPatch
) -> None:
    times = {"ours": [900, 100, 190, 120], "open": [700, 75, 70, 80], "shell": [800, 90, 50, 60]}
    events = []

    def deploy(side: str) -> object:
        if events[-1] != "new machines":  # a run without changes, or with more agents
            return program.Run(12, 14, 14, Counter(), 40, 8)
        events.append(side)
        return program.Run(times[side].pop(0), 77, 119, Counter(busy=1))

    bench = Mock(play=lambda *_words: deploy("ours"))
    bench.shell = lambda _packages: deploy("shell")
    bench.deploy_open = lambda: deploy("open")
    bench.machines = lambda: events.append("new machines") or 40
    bench.ping.return_value = program.Run(3, 6, 6, Counter(), 2, 2)
    bench.make_up.side_effect = [700, 150, 260, 140]
    for name, answer in {"list_packages": {}, "time_job": (2, 1), "read_cache_size": 0}.items():
        monkeypatch.setattr(program, name, Mock(return_value=answer))
    pages = {}
    monkeypatch.setattr(program, "write_section", lambda title, _script, text: pages.update({title: text}))

    program.write_sections(program.measure(bench, argparse.Namespace(runs=3, agents=[4, 8], without_up=False)), 3)

    first, second, third = ["ours", "open", "shell"], ["open", "shell", "ours"], ["shell", "ours", "open"]
    assert events[1::2] == [*first, *first, *second, *third]
    assert [call.args[0] for call in bench.agents.call_args_list] == [4, 8] * 3
    page = pages["Deployment"]
    assert "| 120.0 s (100.0-190.0); 77 module calls, 119 ssh calls | ÷ shell provisioner: 2.00 |" in page
    assert "`none` | 75.0 s (70.0-80.0); 77 module calls, 119 ssh calls | ÷ shell provisioner: 1.25 |" in page
    assert "14 module calls, 14 ssh calls | ÷ `ping`: 4.00 |" in page
    assert "| 150.0 s (140.0-260.0) | ÷ creating the machines and the shell provisioner: 1.50 |" in page
    assert "warms the caches | 900.0 s" in pages["Details of the deployment"]


def test_the_counter_tells_modules_from_other_calls(program: ModuleType, tmp_path: Path) -> None:
    counter, calls = tmp_path / "ssh", tmp_path / "calls"
    counter.write_text(importlib.import_module("_calls").COUNTER.format(calls=calls, program="echo"))
    counter.chmod(0o755)
    modules = [
        "/bin/sh -c '/usr/bin/python3 && sleep 0'",
        "/bin/sh -c /usr/bin/python3",
        "/bin/sh -c 'a=b /usr/bin/python3'",
    ]
    for command in (*modules, "/bin/sh -c 'dpkg-query python3\n && sleep 0'"):
        assert subprocess.check_output([counter, "one", command], text=True) == f"one {command}\n"
    assert calls.read_text().split() == ["module", "module", "module", "other"]


def test_a_deployment_without_a_counted_module_call_fails(
    program: ModuleType, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    bench = Mock(calls=program.Calls(tmp_path), inventories=[])

    def run(*_words, **_options):
        bench.calls.file.write_text("other\n")
        return Mock(returncode=0, stdout="")

    monkeypatch.setattr(program.subprocess, "run", run)
    with pytest.raises(SystemExit, match="No module call was counted"):
        program.Bench.play(bench, "site.yml")
    assert program.Bench.play(bench, "playbooks/provision.yml").ssh_calls == 1
