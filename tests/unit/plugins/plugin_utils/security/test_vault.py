# SPDX-License-Identifier: GPL-3.0-or-later
"""A secrets directory under Ansible Vault, and what git sees of it."""

from __future__ import annotations

import subprocess
import tempfile

import pytest
from ansible import constants
from ansible.parsing.vault import VaultLib, VaultSecret, VaultSecretsContext
from ansible_collections.aurora.cluster.plugins.plugin_utils._jobs.reach import holds_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import describe_login
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.stored import PASSWORDS

VAULT = VaultLib([("default", VaultSecret(b"right"))])


@pytest.fixture
def place(tmp_path):
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    return tmp_path / "secrets"


@pytest.fixture
def begin(monkeypatch, place):
    """Begin a run with these vault passwords, and return its store. The store's `said` has the warnings."""

    def act(*passwords, encrypt=True):
        context = VaultSecretsContext([(word, VaultSecret(word.encode())) for word in passwords])
        monkeypatch.setattr(VaultSecretsContext, "_current", context)
        monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", tempfile.mkdtemp(dir=place.parent))
        store = Secrets(str(place), encrypt=encrypt)
        store.said = []
        monkeypatch.setattr(secrets, "warn", store.said.append)
        return store

    return act


def list_shared(place):
    listed = subprocess.check_output(["git", "ls-files", "-z", "--others", "--exclude-standard"], cwd=place, text=True)
    return set(listed.split("\0")) - {"", ".gitignore"}


def test_new_secrets_are_encrypted_and_shared(begin, place):
    store = begin("right")
    made = store.identity(), store.certificate("one", ["one"])
    assert list_shared(place) == {*PASSWORDS, "ca.crt", "ca.key", "one.crt", "one.key"}
    for name in (*PASSWORDS, "ca.key", "one.key"):
        assert VAULT.decrypt((place / name).read_bytes()) == store.data(name)
    assert ["Commit this directory" in line for line in store.said] == [True]
    again = begin("right")
    again.review_vault()
    assert ((again.identity(), again.certificate("one", ["one"])), again.said) == (made, [])
    assert holds_secrets(str(place))


def test_a_run_that_only_issues_certificates_does_not_say_that_it_creates_secrets(begin):
    first = begin(encrypt=False)
    first.certificate("a", ["a"])
    assert [line.startswith("This run creates secrets") for line in first.said] == [True]
    later = begin(encrypt=False)
    later.certificate("b", ["b"])
    assert [line.startswith("This run adds certificates") for line in later.said] == [True]
    later.identity()
    assert later.said[1].startswith("This run creates secrets")


def test_a_plain_directory_stays_hidden_although_the_run_has_a_vault(begin, place):
    store = begin("right", encrypt=False)
    store.identity()
    store.review_vault()
    assert ((place / ".gitignore").read_text(), (place / "operator").read_text()) == ("*\n", store.password("operator"))
    assert ["Keep a copy" in line for line in store.said] == [True]


@pytest.mark.parametrize(("passwords", "remedy"), [((), "--ask-vault-pass"), (("a", "b"), "ENCRYPT_IDENTITY")])
def test_nothing_is_written_without_one_password(begin, place, passwords, remedy):
    with pytest.raises(ValueError, match=remedy):
        begin(*passwords).identity()
    assert not place.exists()


def test_a_new_file_gets_the_password_of_the_other_files(begin, place):
    begin("right").password("agent")
    with pytest.raises(ValueError, match="cannot decrypt agent"):
        begin("wrong").password("operator")
    assert not (place / "operator").exists()
    made = begin("wrong", "right").password("operator")
    assert VAULT.decrypt((place / "operator").read_bytes()).decode() == made


def test_a_shared_file_is_never_replaced_by_a_plain_file(begin, place):
    begin("right").password("operator")
    (place / "operator").unlink()  # as rotate does
    begin("right", encrypt=False).password("operator")
    assert VAULT.is_encrypted((place / "operator").read_bytes())


def test_git_follows_what_the_user_encrypts_and_decrypts(begin, place):
    plain = begin(encrypt=False)
    before = plain.identity(), plain.identify_authority()
    for name in ("operator", "ca.crt"):
        (place / name).write_bytes(VAULT.encrypt((place / name).read_bytes()))
    (place / "with-key.crt").write_bytes(VAULT.decrypt((place / "ca.crt").read_bytes()) + plain.data("ca.key"))
    (place / "appended").write_bytes(VAULT.encrypt("a") + b"plain text\n")
    (place / "*").write_bytes(VAULT.encrypt("a"))
    store = begin("right")
    store.review_vault()
    assert (store.identity(), store.identify_authority()) == before
    assert list_shared(place) == {"operator", "ca.crt", "*"}
    assert "not encrypted: agent, ca.key," in store.said[0]
    (place / "operator").write_text("plain")
    begin("right").review_vault()
    assert list_shared(place) == {"ca.crt", "*"}


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_file_from_windows_means_the_same(begin, place, encoding):
    made = begin("right").password("operator")
    (place / "operator").write_text((place / "operator").read_text(), encoding=encoding, newline="\r\n")
    assert begin("right").password("operator") == made


def test_the_login_names_the_place_of_the_password(begin, place):
    variables = {"aurora_cluster_security": "tls", "aurora_cluster_secrets_directory": str(place)}
    begin("right").password("operator")
    assert describe_login({"one": variables}, "one").endswith(f"ansible-vault view {place}/operator")
    variables["aurora_cluster_secrets"] = {"operator": "given"}
    assert describe_login({"one": variables}, "one").endswith("in aurora_cluster_secrets.operator.")


def test_the_passwords_of_jobs_are_neighbours_too(begin, place):
    place.mkdir()
    (place / "a-note").write_bytes(VAULT.encrypt("a", VaultSecret(b"of somebody else")))
    (place / "database").write_bytes(VAULT.encrypt("a", vault_id="prod"))
    assert begin(encrypt=False).find_vault_password() is None
    with pytest.raises(ValueError, match="cannot decrypt"):
        begin("wrong").password("cache")
    made = begin("wrong", "right").password("cache")
    assert (place / "cache").read_text().startswith("$ANSIBLE_VAULT;1.2;AES256;prod\n")
    assert VAULT.decrypt((place / "cache").read_bytes()).decode() == made
