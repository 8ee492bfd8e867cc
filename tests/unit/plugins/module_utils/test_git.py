# SPDX-License-Identifier: GPL-3.0-or-later
"""`git add` does not pick up a file that may hold a secret."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._git import keep_out_of_git


def git(directory, *words):
    return subprocess.run(["git", *words], cwd=directory, check=True, capture_output=True, text=True).stdout


@pytest.mark.parametrize("name", ["plan.json", "out/#plan [1]*.json "])
@pytest.mark.parametrize("repository_first", [True, False])
def test_only_that_file_is_ignored(tmp_path, name, repository_first):
    path = tmp_path / name
    path.parent.mkdir(exist_ok=True)
    (tmp_path / ".gitignore").write_text("*.retry")
    if repository_first:
        git(tmp_path, "init")
    assert [keep_out_of_git(str(path)), keep_out_of_git(str(path))] == ["", ""]
    for file in (path, tmp_path / "hosts.json", tmp_path / "site.retry"):
        file.touch()
    git(tmp_path, "init")
    git(tmp_path, "add", "--all")
    assert [line for line in git(tmp_path, "ls-files").splitlines() if ".gitignore" not in line] == ["hosts.json"]
    if repository_first:
        assert (tmp_path / ".gitignore").read_text() == "*.retry"


def test_a_tracked_file_gets_a_warning(tmp_path):
    (tmp_path / "plan.json").touch()
    git(tmp_path, "init")
    git(tmp_path, "add", "--all")
    assert "git rm --cached" in keep_out_of_git(f"{tmp_path}/plan.json")
