# SPDX-License-Identifier: GPL-3.0-or-later
"""`make release` in a clone, whose tests and takeovers count as passed."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[3]


def git(clone: Path, *command: str) -> str:
    return subprocess.run(["git", *command], cwd=clone, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def release(clone: Path, *version: str) -> subprocess.CompletedProcess:
    return subprocess.run([clone / "tools/release.sh", *version], check=False, capture_output=True, text=True)


@pytest.fixture
def clone(tmp_path) -> Path:
    clone = tmp_path / "clone"
    git(tmp_path, "clone", "--quiet", str(ROOT), str(clone))
    git(clone, "config", "user.name", "Ann")
    git(clone, "config", "user.email", "ann@example.org")
    (clone / "changelogs/fragments").mkdir(exist_ok=True)
    (clone / "changelogs/fragments/new.yml").write_text("---\nminor_changes:\n  - site - does something new.\n")
    git(clone, "add", "--all")
    git(clone, "commit", "--quiet", "--message", "Do something new")
    (clone / "tests/passed/outages").mkdir(parents=True, exist_ok=True)
    for part in subprocess.check_output([clone / "tools/long_test.sh", "--records"], text=True).split():
        (clone / "tests/passed" / part).write_text(git(clone, "rev-parse", "HEAD") + "\n")
    git(clone, "add", "--all")
    git(clone, "commit", "--quiet", "--message", "Record the long tests")
    (clone / ".cache").mkdir()
    for passed in ("tested", "taken-over"):
        (clone / ".cache" / passed).write_text(git(clone, "rev-parse", "HEAD^{tree}") + "\n")
    return clone


@pytest.mark.ansible  # ansible-galaxy makes the archive
def test_one_command_makes_version_changelog_and_archive(clone):
    done = release(clone, "77.1.0")
    assert done.returncode == 0, done.stderr
    assert "site - does something new." in (clone / "CHANGELOG.rst").read_text().partition("v77.1.0")[2]
    assert git(clone, "log", "-1", "--format=%s") == "Release 77.1.0"
    assert "\nversion: 77.1.0\n" in (clone / "galaxy.yml").read_text()
    assert git(clone, "status", "--porcelain") == ""
    assert (clone / ".cache/aurora-cluster-77.1.0.tar.gz").exists()
    assert (clone / "tests/released/77.1.0.json").exists()
    assert "77.1.0 is released already" in release(clone, "77.1.0").stderr
    assert "changelogs/fragments is empty" in release(clone, "77.2.0").stderr


def test_a_tree_with_changes_has_a_version_that_is_not_released_yet():
    version = yaml.safe_load((ROOT / "galaxy.yml").read_text())["version"]
    released = (ROOT / f"tests/released/{version.partition('-')[0]}.json").exists()
    assert not (released and list(ROOT.glob("changelogs/fragments/*.yml"))), "set the next version in galaxy.yml"


def test_each_long_test_must_have_passed_since_the_last_release(clone):
    (clone / "tests/passed/hosts").unlink()
    (clone / "tests/passed/ha").write_text(git(clone, "rev-parse", "6f65dec2") + "\n")
    git(clone, "commit", "--quiet", "--all", "--message", "Forget")
    done = release(clone, "77.1.0")
    assert done.stderr.endswith("have not passed since the last release: make long-hosts long-ha\n")
    assert (done.returncode, git(clone, "status", "--porcelain")) == (1, "")


def test_each_round_of_outages_must_have_passed_since_the_last_release(clone):
    (clone / "tests/passed/outages/0").unlink()
    (clone / "tests/passed/outages/40").write_text(git(clone, "rev-parse", "6f65dec2") + "\n")
    git(clone, "commit", "--quiet", "--all", "--message", "Forget")
    done = release(clone, "77.1.0")
    assert done.stderr.endswith("release: make long-outages ROUNDS='0 40' AURORA=/path/to/archive.tar\n")
    assert done.returncode == 1


def test_all_rounds_of_outages_must_have_passed_on_the_same_files(clone):
    with_other_records = git(clone, "rev-parse", "HEAD")
    (clone / "README.md").write_text("changed")
    git(clone, "commit", "--quiet", "--all", "--message", "Change")
    (clone / "tests/passed/outages/6").write_text(with_other_records + "\n")
    (clone / "tests/passed/outages/7").write_text(git(clone, "rev-parse", "HEAD") + "\n")
    git(clone, "commit", "--quiet", "--all", "--message", "Record")
    assert "make long-outages ROUNDS='7' " in release(clone, "77.1.0").stderr


def test_clusters_of_earlier_releases_are_asked_for(clone):
    (clone / ".cache/taken-over").unlink()
    (clone / "tools/takeover.py").write_text("#!/bin/sh\necho asked; exit 3\n")
    git(clone, "commit", "--quiet", "--all", "--message", "Ask")
    (clone / ".cache/tested").write_text(git(clone, "rev-parse", "HEAD^{tree}") + "\n")
    done = release(clone, "77.1.0")
    assert (done.stdout.splitlines()[-1], done.returncode) == ("asked", 3)


def test_nothing_is_released_if_tests_would_be_left_out(clone):
    (clone / "tools/left_out.sh").write_text("#!/bin/sh\necho no Python 3.8\n")
    (clone / "Makefile").write_text("test:\n")
    git(clone, "commit", "--quiet", "--all", "--message", "Leave out")
    done = release(clone, "77.1.0")
    assert (done.returncode, done.stderr.endswith("cannot run them all:\nno Python 3.8\n")) == (1, True), done.stderr


def test_nothing_is_released_without_a_version_or_with_changes_that_are_not_committed(clone):
    assert "which version?" in release(clone).stderr
    (clone / "README.md").write_text("")
    assert "uncommitted changes" in release(clone, "77.1.0").stderr


def test_a_version_is_higher_than_the_last_release(clone):
    assert "0.3.5 is lower than the release" in release(clone, "0.3.5").stderr
    assert "which version?" in release(clone, "77.01.0").stderr


def test_a_shallow_clone_is_refused(clone):
    (clone / ".git/shallow").write_text(git(clone, "rev-parse", "HEAD") + "\n")
    assert "git fetch --unshallow" in release(clone, "77.1.0").stderr
