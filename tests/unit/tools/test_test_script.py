# SPDX-License-Identifier: GPL-3.0-or-later
"""`make test` ends with one count of all its runs of pytest, and fails if any of them fails."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
PASSING = "def test_passes(): pass\n"
FOR_ROOT = "import pytest\n@pytest.mark.system\ndef test_needs_root(): assert False\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("more", "status", "count"),
    [("", 0, "2 passed, 0 failed, 0 skipped"), ("def test_fails(): 1 / 0\n", 1, "2 passed, 1 failed, 0 skipped")],
)
def test_one_count(tmp_path, more, status, count):
    shutil.copytree(ROOT / "tools", tmp_path / "tools")
    for directory, tests in {"tests/unit": PASSING + more, "embedded/aurora/tests": FOR_ROOT + PASSING}.items():
        (tmp_path / directory).mkdir(parents=True)
        (tmp_path / directory / "test_some.py").write_text(tests)
    environment = {"PATH": os.environ["PATH"], "PYTEST_XDIST_AUTO_NUM_WORKERS": "0"}
    done = subprocess.run([tmp_path / "tools/test.sh"], env=environment, check=False, capture_output=True, text=True)
    *_before, counted, advice = done.stdout.splitlines()
    assert (done.returncode, counted) == (status, count)
    assert "make test-all" in advice
    assert "Processor time: " in done.stderr
