# SPDX-License-Identifier: GPL-3.0-or-later
"""A part of the long tests is recorded only if it ran and passed on committed files, and GitHub runs each part."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[3]


@pytest.fixture
def checkout(tmp_path):
    """A repository whose scenarios end with the exit code in $STATUS."""
    (tmp_path / "tools").mkdir()
    shutil.copy(ROOT / "tools/long_test.sh", tmp_path / "tools")
    (tmp_path / "tools/molecule.sh").write_text('#!/bin/sh\nexit "$STATUS"\n')
    (tmp_path / "tools/molecule.sh").chmod(0o755)
    (tmp_path / ".gitignore").write_text(".cache\n")
    commit = "git init -q && git add . && git -c user.name=Ann -c user.email=ann@example.org commit -qm Begin"
    subprocess.run(["sh", "-c", commit], cwd=tmp_path, check=True)
    return tmp_path


def run(checkout, part, status=0):
    """Return the part's exit code, and whether it has a record."""
    environment = {**os.environ, "STATUS": str(status), "AURORA": ""}
    done = subprocess.run([checkout / "tools/long_test.sh", part], env=environment, check=False)
    return done.returncode, (checkout / "tests/passed" / part).exists()


def test_a_failure_removes_the_record(checkout):
    assert run(checkout, "ha") == (0, True)
    assert run(checkout, "ha", status=3) == (3, False)


def test_the_record_of_another_part_is_no_uncommitted_change(checkout):
    assert run(checkout, "ha") == (0, True)
    assert run(checkout, "grow") == (0, True)


def test_other_runs_leave_no_record(checkout):
    assert run(checkout, "aurora") == (0, False)
    assert run(checkout, "misspelt") == (2, False)
    (checkout / "uncommitted").touch()
    assert run(checkout, "ha") == (0, False)


def test_each_part_has_a_nightly_job_and_a_row_on_the_page():
    parts = subprocess.check_output([ROOT / "tools/long_test.sh"], text=True).split()
    workflow = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_text())
    assert workflow["jobs"]["long"]["strategy"]["matrix"]["part"] == parts
    page = (ROOT / "docs/maintaining.md").read_text()
    assert [part for part in parts if f"| `long-{part}` |" not in page] == []


def test_no_scenario_is_forgotten():
    parts = subprocess.check_output([ROOT / "tools/long_test.sh"], text=True).split()
    scenarios = {path.parent.name for path in ROOT.glob("molecule/*/molecule.yml")}
    whole_in_make_test = {"cloudstack"}
    assert scenarios - {*parts} == whole_in_make_test
    for name in whole_in_make_test:
        assert [path for path in ROOT.glob(f"molecule/{name}/tests/*.py") if "mark.operation" in path.read_text()] == []
