# SPDX-License-Identifier: GPL-3.0-or-later
"""tools/stages.sh fails if any target fails, in whichever list it is."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest

MAKEFILE = """
good other:\n\t@echo ran $@
bad:\n\t@false
first:\n\t@touch begun; timeout 30 sh -c 'until [ -e answered ]; do sleep 0.05; done'
second:\n\t@timeout 30 sh -c 'until [ -e begun ]; do sleep 0.05; done'; touch answered
"""


@pytest.fixture
def stages(tmp_path):
    (tmp_path / "tools").mkdir()
    (tmp_path / "tools/stages.sh").symlink_to(Path(__file__).parents[3] / "tools/stages.sh")
    (tmp_path / "Makefile").write_text(MAKEFILE)
    return lambda *lists: subprocess.run(
        [tmp_path / "tools/stages.sh", *lists], check=False, capture_output=True, text=True
    )


def test_lists_run_at_the_same_time(stages):
    done = stages("first good", "second other")
    assert done.returncode == 0
    assert done.stdout.index("ran good") < done.stdout.index("ran other")
    assert re.search(r"^other +passed +\d+ s, processor +\d+ s$", done.stdout, re.MULTILINE)


@pytest.mark.parametrize("lists", [("bad other", "good"), ("good", "bad other")])
def test_a_failure_fails_the_run_and_ends_its_list(stages, lists):
    done = stages(*lists)
    assert done.returncode == 1
    assert "bad            FAILED" in done.stdout
    assert "bad] " in done.stdout + done.stderr, "the error of make"
    assert "ran other" not in done.stdout
