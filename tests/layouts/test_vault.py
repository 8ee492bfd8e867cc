# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster whose secrets are in git, as docs/own-playbooks.md describes it."""

from __future__ import annotations

import re
import subprocess

import pytest
from layouts.inventories import Layout
from layouts.runs import Run

LAYOUT = Layout("one machine", security="tls")


@pytest.mark.operation
@pytest.mark.xdist_group("vault")
@pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str)
def test_a_fresh_clone_has_all_secrets(cluster):
    def play(playbook, checkout, *options, status=0):
        settings = f"aurora_cluster_secrets_encrypted=yes aurora_cluster_secrets_directory={checkout}/.secrets"
        done = cluster.play(playbook, Run(), "-e", settings, *options)
        assert done.returncode == status, done.stdout[-3000:] + done.stderr
        return " ".join((done.stdout + done.stderr).split())

    def git(checkout, *words):
        author = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
        return subprocess.check_output(["git", *author, *words], cwd=checkout, text=True)

    lasting, clone = cluster.home / "lasting", cluster.home / "clone"
    (cluster.home / "password").write_text("of the vault")
    vault = f"--vault-password-file={cluster.home}/password"
    assert "--ask-vault-pass" in play("site", lasting, status=2)
    assert not lasting.exists()

    said = play("site", lasting, vault)
    assert said.count("This run creates secrets") == 1
    assert f"ansible-vault view {lasting}/.secrets/operator" in said
    for words in (["init"], ["add", "."], ["commit", "--message=Secrets"], ["clone", ".", clone]):
        git(lasting, *words)
    said = play("site", clone, vault)
    assert (re.findall(r"changed=[1-9]|creates secrets", said), git(clone, "status", "--short")) == ([], "")

    said = play("rotate", clone, vault)
    assert ("Commit this directory" in said, "does not support when" in said) == (True, False)
    assert ".secrets/operator" in git(clone, "diff", "--name-only")
    plain = git(clone, "grep", "--untracked", "--files-without-match", "ANSIBLE_VAULT").split()
    assert plain == [".secrets/.gitignore", ".secrets/ca.crt", ".secrets/one.crt"]
