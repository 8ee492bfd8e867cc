# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup `password` gives each clone of an inventory the same password."""

from __future__ import annotations

import subprocess

import pytest
from ansible.errors import AnsibleError
from ansible.parsing.vault import VaultSecret, VaultSecretsContext
from ansible.template import Templar
from ansible_collections.aurora.cluster.plugins.lookup import password


@pytest.fixture
def look_up(monkeypatch):
    monkeypatch.setattr(VaultSecretsContext, "_current", VaultSecretsContext([("default", VaultSecret(b"right"))]))

    def run(inventory, name="shop-redis"):
        variables = {"inventory_dir": str(inventory), "aurora_cluster_secrets_encrypted": "yes"}
        [found] = password.LookupModule(templar=Templar(variables=variables)).run([name], variables)
        return found

    return run


def test_a_clone_has_the_same_password(look_up, tmp_path):
    made = look_up(tmp_path / "first")
    for command in ("init --quiet", "add .", "checkout-index --all --prefix=../clone/"):
        subprocess.run(["git", *command.split()], cwd=tmp_path / "first", check=True)
    assert made not in (tmp_path / "clone/.secrets/shop-redis").read_text()
    assert look_up(tmp_path / "clone") == made != look_up(tmp_path / "other")


def test_a_plain_file_of_ansibles_lookup_is_kept_and_named(look_up, tmp_path, monkeypatch):
    monkeypatch.setattr(password, "warn", (said := []).append)
    (tmp_path / ".secrets").mkdir()
    (tmp_path / ".secrets/shop-redis").write_text("Former\n")
    assert [look_up(tmp_path), look_up(tmp_path)] == ["Former"] * 2
    assert ["shop-redis is not encrypted" in line for line in said] == [True]


@pytest.mark.parametrize("name", ["operator", "ca.key", "../shop", ""])
def test_other_files_are_refused(look_up, tmp_path, name):
    with pytest.raises(AnsibleError, match="name"):
        look_up(tmp_path, name)
    assert [*tmp_path.iterdir()] == []
