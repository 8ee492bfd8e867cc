# SPDX-License-Identifier: GPL-3.0-or-later
"""A directory of packages, completed from this computer's own apt sources."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = [pytest.mark.system, pytest.mark.beyond_core]

ROOT = Path(__file__).parents[4]


def run(directory, *packages):
    done = subprocess.run(
        [sys.executable, ROOT / "plugins/modules/deb_bundle.py"],
        env={**os.environ, "PYTHONPATH": str(ROOT / "collections")},
        input=json.dumps({"ANSIBLE_MODULE_ARGS": {"path": str(directory), "packages": packages}}),
        capture_output=True,
        text=True,
        check=False,
    )
    return json.loads(done.stdout)


@pytest.fixture
def bundle(tmp_path):
    """A directory whose path has a blank, with one package that needs another of Debian's."""
    directory, tree = tmp_path / "my bundle", tmp_path / "demo"
    (tree / "DEBIAN").mkdir(parents=True)
    directory.mkdir()
    (tree / "DEBIAN/control").write_text(
        "Package: demo\nVersion: 1\nArchitecture: all\nMaintainer: nobody <nobody@example.org>\nDepends: netbase\nDescription: a test\n"
    )
    subprocess.run(["dpkg-deb", "--build", tree, directory / "demo_1_all.deb"], check=True, capture_output=True)
    return directory


@pytest.mark.slow
def test_what_a_package_needs_comes_beside_it_with_a_manifest(bundle):
    answer = run(bundle)
    assert any(name.startswith("netbase_") for name in answer["downloaded"]), answer
    subprocess.run(["sha256sum", "--check", "--quiet", "SHA256SUMS"], cwd=bundle, check=True)
    again = run(bundle)
    assert (again["changed"], again["downloaded"]) == (False, [])


@pytest.mark.slow
def test_a_package_that_no_source_has_is_named(bundle):
    answer = run(bundle, "no-such-package")
    assert answer["failed"]
    assert "Unable to locate package no-such-package" in answer["msg"]
    assert not (bundle / "SHA256SUMS").exists()
