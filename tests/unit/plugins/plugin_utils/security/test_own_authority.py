# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's authority with its key: what it signs works for the daemons, or preflight refuses it."""

from __future__ import annotations

import datetime
import errno
import os
import shutil

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import secrets, stored
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.certificates import pem
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.verification import certificate_names
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID

NAMES = ["one", "192.0.2.1"]
KEY = ec.generate_private_key(ec.SECP256R1())
OWN_IDENTIFIER = x509.SubjectKeyIdentifier(bytes(range(8)))  # Go and GnuTLS do not use the key's SHA-1 either
ONE_DOMAIN = x509.NameConstraints([x509.DNSName("example.org")], None)
FOR_SERVERS = x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH])


def sign(name, key, *extensions):
    now = stored._now()
    builder = x509.CertificateBuilder(stored._name("company"), stored._name(name), key.public_key(), 1)
    builder = builder.not_valid_before(now - datetime.timedelta(1)).not_valid_after(now + datetime.timedelta(90))
    for extension in extensions:
        builder = builder.add_extension(extension, critical=False)
    return pem(builder.sign(KEY, hashes.SHA256()))


def list_names(store, host="one"):
    return certificate_names(x509.load_pem_x509_certificate(store.data(f"{host}.crt")))


@pytest.fixture
def bring(tmp_path):
    def put(*extensions):
        (tmp_path / "ca.crt").write_text(sign("company", KEY, x509.BasicConstraints(True, None), *extensions))
        (tmp_path / "ca.key").write_text(pem(KEY))
        return Secrets(str(tmp_path))

    return put


@pytest.mark.parametrize("extensions", [[], [OWN_IDENTIFIER]])
def test_an_ordinary_authority_signs_certificates_that_openssl_accepts(bring, extensions):
    store = bring(*extensions)
    assert store.certificate_problem("one", NAMES) == ""
    assert sorted(os.listdir(store.directory)) == ["ca.crt", "ca.key"]
    assert store.certificate("one", NAMES) == store.certificate("one", NAMES)
    assert store._refusal("one") == ""


def test_a_certificate_with_the_wrong_key_identifier_is_issued_again(bring):
    bring().certificate("one", NAMES)
    store = bring(OWN_IDENTIFIER)
    assert "not signed by ca.crt" in store._refusal("one")
    assert store.certificate_problem("one", NAMES) == ""
    store.certificate("one", NAMES)
    assert store._refusal("one") == ""


@pytest.mark.parametrize(
    ("extension", "reason"), [(ONE_DOMAIN, "permitted subtree violation"), (FOR_SERVERS, "certificate purpose")]
)
def test_an_authority_that_may_not_sign_for_the_machine_is_refused(bring, extension, reason):
    assert f"{reason}): use an authority" in bring(extension).certificate_problem("one", NAMES)


@pytest.mark.parametrize(("extension", "works"), [(ONE_DOMAIN, False), (FOR_SERVERS, True)])
def test_a_certificate_that_was_issued_without_preflight_stays_only_if_it_works(bring, extension, works):
    store = bring(extension)
    store.certificate("one", NAMES)
    assert (store.certificate_problem("one", NAMES) == "") == works


def test_only_a_generated_certificate_that_lacks_an_alias_is_issued_again(bring):
    store = bring()
    before = store.certificate("one", NAMES)
    assert store.list_missing_aliases("one", NAMES, ["www"]) == []
    after = store.certificate("one", NAMES, ["www"])
    assert (after != before, list_names(store)) == (True, [*NAMES, "www"])
    assert store.certificate("one", NAMES, ["WWW"]) == store.certificate("one", NAMES) == after


@pytest.mark.parametrize("has_key", [True, False])
def test_a_user_s_certificate_stays_and_its_missing_aliases_are_listed(bring, tmp_path, has_key):
    store, key = bring(), ec.generate_private_key(ec.SECP256R1())
    names = x509.SubjectAlternativeName([stored.encode_name(name) for name in (*NAMES, "*.example.org")])
    (tmp_path / "one.crt").write_text(own := sign("one", key, names))
    (tmp_path / "one.key").write_text(pem(key))
    if not has_key:
        (tmp_path / "ca.key").unlink()
    aliases = ["one.example.org", "www"]
    assert (store.certificate_problem("one", NAMES), store.list_missing_aliases("one", NAMES, aliases)) == ("", ["www"])
    assert store.certificate("one", NAMES, aliases)[0] == own


def test_an_alias_that_the_authority_may_not_sign_is_left_out(bring):
    store, host, aliases = bring(ONE_DOMAIN), "one.example.org", ["one", "www.example.org"]
    assert store.list_missing_aliases(host, [host], aliases) == ["one"]
    assert store.certificate(host, [host], aliases) == store.certificate(host, [host], aliases)
    assert (list_names(store, host), store._refusal(host)) == ([host, "www.example.org"], "")
    assert store.list_missing_aliases(host, [host], aliases) == ["one"]


def test_a_read_only_directory_keeps_a_certificate_that_lacks_an_alias(bring, monkeypatch):
    store = bring()
    before = store.certificate("one", NAMES)
    monkeypatch.setattr(os, "access", lambda *_given: False)  # root ignores a mode
    assert store.list_missing_aliases("one", NAMES, ["www"]) == ["www"]
    assert store.certificate("one", NAMES, ["www"]) == before


@pytest.mark.parametrize("is_replaced", [False, True])
def test_a_killed_run_blocks_no_second_try_and_a_user_s_key_stays(tmp_path, monkeypatch, is_replaced):
    def write_file(path, text, real=secrets.write_file):
        real(path, text)
        if path.endswith("ca.key"):
            shutil.copytree(tmp_path / "first", tmp_path / "killed")

    with monkeypatch.context() as patch:
        patch.setattr(secrets, "write_file", write_file)
        Secrets(str(tmp_path / "first")).authority()
    store = Secrets(str(tmp_path / "killed"))
    if is_replaced:
        (tmp_path / "killed/ca.key").write_text(pem(KEY))
        assert "ca.crt is missing" in store.certificate_problem("one", NAMES)
        with pytest.raises(ValueError, match=r"ca\.crt is missing"):
            store.authority()
        assert store.read("ca.key") == pem(KEY)
    else:
        assert store.certificate_problem("one", NAMES) == ""
        store.certificate("one", NAMES)
        assert (store._refusal("one"), store.read(stored.PENDING)) == ("", None)


@pytest.mark.parametrize("name", ["ca.key", "ca.crt"])
def test_a_full_disk_blocks_no_second_try(tmp_path, monkeypatch, name):
    def write_file(path, text, real=secrets.write_file):
        if path.endswith(name):
            raise OSError(errno.ENOSPC, "No space left on device")
        real(path, text)

    store = Secrets(str(tmp_path))
    with monkeypatch.context() as patch:
        patch.setattr(secrets, "write_file", write_file)
        with pytest.raises(OSError, match="No space"):
            store.authority()
    assert store.certificate_problem("one", NAMES) == ""
    store.certificate("one", NAMES)
    assert store._refusal("one") == ""
